package eventlook

import (
	"raftviz/cluster/view"
	"raftviz/ui/paint"
)

// looks has a row for each kind of event. There are no defaults: write noGlyph, noSign, idle or noTerm.
var looks = [...]struct {
	glyph func(*view.Event) Glyph
	sign  func(*view.Event) string
	pace  func(*view.Step, *view.Event) Pace
	term  string
}{
	view.Started:           {glyph(9, '▲', paint.Good), noSign, notable, noTerm},
	view.Ticked:            {noGlyph, sign("·"), idle, "tick"},
	view.Took:              {noGlyph, sign("▷"), idle, subjectsTerm},
	view.SavedSnapshot:     {noGlyph, syncSign, notable, "save-snapshot"},
	view.SavedWAL:          {noGlyph, syncSign, idle, subjectsTerm},
	view.AppliedSnapshot:   {snapshotGlyph, noSign, decisive, "apply-snapshot"},
	view.AppendedStorage:   {noGlyph, noSign, idle, "append-storage"},
	view.Sent:              {noGlyph, sign("→"), idle, subjectsTerm},
	view.Published:         {glyph(Weak, '·', paint.Text), noSign, idle, "Applied"},
	view.Applied:           {noGlyph, noSign, idle, subjectsTerm},
	view.ConfigChanged:     {configGlyph, noSign, notableOnLeader, subjectsTerm},
	view.ConfigRejected:    {configGlyph, sign("✗"), notable, subjectsTerm},
	view.Undecodable:       {failureGlyph, sign("✗"), notable, subjectsTerm},
	view.TriggeredSnapshot: {snapshotGlyph, noSign, idle, "trigger-snapshot"},
	view.Compacted:         {noGlyph, noSign, notable, "Compacted"},
	view.Advanced:          {noGlyph, noSign, idle, "advance"},
	view.Delivered:         {noGlyph, sign("←"), deliveryPace, subjectsTerm},
	view.Arrived:           {noGlyph, noSign, idle, subjectsTerm},
	view.Dropped:           {noGlyph, sign("✗"), decisive, subjectsTerm},
	view.Lost:              {noGlyph, sign("✗"), idle, subjectsTerm}, // idle, because a broken link repeats it with each heartbeat
	view.Duplicated:        {noGlyph, noSign, idle, subjectsTerm},
	view.Delayed:           {noGlyph, noSign, idle, subjectsTerm},
	view.SentByHand:        {noGlyph, noSign, idle, subjectsTerm},
	view.Held:              {noGlyph, noSign, notable, subjectsTerm},
	view.Unreachable:       {noGlyph, noSign, idle, noTerm}, // idle, because a broken link repeats it with each heartbeat
	view.SnapshotReported:  {noGlyph, noSign, idle, noTerm},
	view.LinksChanged:      {noGlyph, noSign, decisive, noTerm},
	view.RoleChanged:       {roleGlyph, roleSign, decisive, "RaftState"},
	view.TermChanged:       {termGlyph, noSign, termPace, "Term"},
	view.Voted:             {voteGlyph, noSign, decisive, "Vote"},
	view.LeaderChanged:     {noGlyph, noSign, idle, "Lead"},
	view.Overwrote:         {noGlyph, sign("✗"), decisive, subjectsTerm},
	view.CommitAdvanced:    {glyph(4, '◎', paint.Good), sign("✓"), notableOnLeader, "Commit"},
	view.Proposed:          {commandGlyph, noSign, idle, subjectsTerm},
	view.Refused:           {failureGlyph, sign("✗"), decisive, noTerm},
	view.Acknowledged:      {answerGlyph, sign("✓"), notable, subjectsTerm},
	view.Abandoned:         {failureGlyph, sign("✗"), notable, subjectsTerm},
	view.Got:               {answerGlyph, noSign, idle, subjectsTerm},
	view.ConfigProposed:    {commandGlyph, noSign, idle, "ConfChange"},
	view.TransferStarted:   {commandGlyph, noSign, idle, "Transferee"},
	view.ToldToForget:      {noGlyph, noSign, idle, noTerm},
	view.Campaigned:        {commandGlyph, noSign, idle, noTerm},
	view.TimeoutSet:        {commandGlyph, noSign, idle, "ElectionTimeout"},
	view.Armed:             {commandGlyph, noSign, notable, "CrashAt"},
	view.CrashPlanned:      {commandGlyph, noSign, notable, noTerm},
	view.DiskArmed:         {commandGlyph, noSign, notable, "FailDiskAt"},
	view.ClockSet:          {commandGlyph, noSign, notable, "ClockSkew"},
	view.DiskSet:           {commandGlyph, noSign, notable, "FsyncTicks"},
	view.FsyncBegan:        {noGlyph, noSign, notable, "FsyncLeft"},
	view.TickMissed:        {noGlyph, sign("·"), idle, "tick"},
	view.Stalled:           {commandGlyph, noSign, notable, "StalledTicks"},
	view.Wiped:             {commandGlyph, noSign, notable, noTerm},
	view.Crashed:           {glyph(10, '✗', paint.Bad), sign("✗"), decisive, noTerm},
	view.Stopped:           {stopGlyph, stopSign, decisive, "Failure"},
	view.RuleBroken:        {noGlyph, noSign, notable, "Broken"},
	view.RuleObeyed:        {noGlyph, noSign, notable, "Broken"},
	view.LoopChanged:       {noGlyph, noSign, notable, noTerm},
	view.Omitted:           {failureGlyph, noSign, idle, noTerm}, // idle, because a later question can ask for the fault
	view.Violated:          {noGlyph, sign("✗"), decisive, subjectsTerm},
	view.Breached:          {noGlyph, noSign, idle, noTerm}, // idle, because a later question can ask for the fault
	view.Noted:             {noGlyph, noSign, idle, noTerm},
	view.Watched:           {noGlyph, noSign, idle, noTerm},
	view.Unwatched:         {noGlyph, noSign, idle, noTerm},
	view.Raft:              {noGlyph, noSign, ownVotePace, noTerm},
	view.ActivityChanged:   {noGlyph, noSign, notable, noTerm},
	view.VoteIgnored:       {glyph(3, '✗', paint.Warn), sign("✗"), notable, "Vote"},
	view.PreVoted:          {noGlyph, noSign, idle, noTerm},
	view.VoteRejected:      {noGlyph, noSign, idle, noTerm},
	view.ConfigSwitched:    {configGlyph, noSign, notableOnLeader, noTerm},
	view.SlowDisk:          {warningGlyph, noSign, notable, noTerm},
	view.SlowApply:         {noGlyph, noSign, idle, noTerm},
	view.LateHeartbeat:     {warningGlyph, noSign, notable, noTerm},
	view.ConnectionLost:    {warningGlyph, noSign, notable, noTerm},
	view.ConnectionBack:    {noGlyph, noSign, idle, noTerm},
	view.ClockDiffers:      {warningGlyph, noSign, notable, noTerm},
	view.LogEnded:          {glyph(10, '?', paint.Bad), sign("✗"), notable, noTerm},
	view.Untracked:         {noGlyph, noSign, idle, subjectsTerm},
	view.Logged:            {noGlyph, noSign, idle, noTerm},
	view.Warned:            {warningGlyph, noSign, notable, noTerm},
	view.Ended:             {glyph(10, '▼', paint.Dim), noSign, idle, noTerm},
	view.Recovered:         {noGlyph, noSign, idle, noTerm},
	view.Ignored:           {noGlyph, sign("✗"), notable, subjectsTerm},
	view.Rejected:          {noGlyph, sign("✗"), idle, "Reject"}, // idle, because the answer follows
	view.Deviated:          {failureGlyph, noSign, notable, "Broken"},
	view.SteppedDown:       {noGlyph, noSign, idle, "RaftState"}, // idle, because the step also changes the role
	view.TransferAborted:   {noGlyph, sign("✗"), notable, noTerm},
	view.ConfigUnapplied:   {noGlyph, noSign, notable, subjectsTerm},
	view.LeaderNotVoter:    {noGlyph, noSign, notable, subjectsTerm},
	view.ReadPostponed:     {noGlyph, noSign, idle, noTerm},
	view.ReadIndexed:       {noGlyph, noSign, idle, noTerm},
	view.ReadConfirmed:     {noGlyph, noSign, notable, noTerm},
	view.Queued:            {noGlyph, noSign, idle, "lane"},
	view.Responded:         {noGlyph, noSign, idle, "Responses"},
	view.GotResponses:      {noGlyph, noSign, idle, "Responses"},
	view.KeptStore:         {noGlyph, noSign, idle, "Applied"},
	view.SkippedApplied:    {noGlyph, noSign, idle, "Applied"},
	view.Overtaken:         {noGlyph, noSign, idle, "apply thread"},
	view.LaneStalled:       {commandGlyph, noSign, notable, "lane"},
	view.LaneResumed:       {noGlyph, noSign, notable, "lane"},
	view.RanStatement:      {noGlyph, noSign, idle, noTerm},
	view.Answered:          {answerGlyph, noSign, notable, noTerm},
	view.Filled:            {commandGlyph, noSign, notable, "entry"},
	view.Compared:          {commandGlyph, noSign, notable, "state-machine-safety"},
}

var (
	noGlyph       = func(*view.Event) Glyph { return Glyph{} }
	snapshotGlyph = glyph(7, '░', paint.Snapshot)
	configGlyph   = glyph(6, '±', paint.Accent)
	failureGlyph  = glyph(6, '✗', paint.Warn)
	warningGlyph  = glyph(5, '!', paint.Warn)
	answerGlyph   = glyph(5, '✓', paint.Good)
	commandGlyph  = glyph(5, '›', paint.Command)
	noSign        = sign("")
)

const (
	noTerm       = "event" // the glossary says only what an event is
	subjectsTerm = noTerm  // the inspector explains the event's Subject instead
)
