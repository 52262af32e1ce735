package frametest

import (
	"maps"
	"regexp"
	"slices"
	"strings"
	"sync"
	"testing"

	"go.etcd.io/etcd/raft/v3/raftpb"

	commands "raftviz/cluster/command"
	"raftviz/cluster/rule"
	"raftviz/cluster/say"
	"raftviz/cluster/view"
	"raftviz/ui/lang"
)

// terms has names that are the same in every language: identifiers of raft and etcd, keys, and
// words of the command language. allowed adds the names that the program has in tables.
var terms = strings.Fields(`
	candidate pre-candidate learner match next no-op
	API Advance Append ApplyConfChange ApplySnapshot BRANCH COMMAND COND COUNT CRC Commit
	Committed CommittedEntries Compact ConfChange ConfChangeV ConfState CreateSnapshot Entries FILE HardState
	Hint InitialState KiB LoadNewestAvailable Log MemoryStorage Messages MiB MsgSnap MustSync NAME
	Node Normal RULE Raft MaxInflightMsgs MaxUncommittedEntriesSize RawNode ReadIndex ReadStates
	raftLog unstable offset stableSnapTo findConflict commitTo msgsAfterAppend Step stepLeader stepCandidate stepFollower
	isUpToDate canVote VoteResult maybeAppend maybeCommit resetRandomizedElectionTimeout tocommit
	tickElection tickHeartbeat propc recvc confc tickc readyc advancec
	currentTerm votedFor lastLogIndex commitIndex lastApplied
	NewRawNode Bootstrap Campaign TransferLeader Logger Config Applied restart-applied safe lease
	Ready Rejected ReportSnapshot ReportUnreachable STAGE STEP STEPS Save SaveSnap SaveSnapshot
	SetHardState Snapshot Snapshotter SoftState StateProbe StateReplicate StateSnapshot Storage Sync
	TICKS Term ValidSnapshotEntries WAL WHICH autoleave enter esc etcd etcdserver follower issue
	kvstore leader rafthttp server false fsync learners loadState newLogWithSize raft raftexample raftviz
	rawnode snap space tab true via voters wal quorum tick probe replicate peer URL TCP UTC bug nil goroutine pre-cand cand
	election-timeout heartbeat-interval ElectionTick HeartbeatTick PreVote CheckQuorum MaxSizePerMsg ReadOnlyOption
	DisableProposalForwarding MaxCommittedSizePerReady MaxInflightBytes StepDownOnRemoval DisableConfChangeValidation ForgetLeader
	AsyncStorageWrites MsgStorageAppend MsgStorageApply MsgStorageAppendResp MsgStorageApplyResp Responses Resp async lane append apply Config README docs loops
	HTTP RestartNode peers grade acknowledgement contrib open lab force-new-cluster serve debug LESSON ctrl-r Step theme dark light ascii ASCII shift option Mac LC_ALL LC_MESSAGES LANG ALL MESSAGES
	EntryNormal EntryConfChange RequestCtx RejectHint LogTerm Index Data Metadata Voters Learners VotersOutgoing LearnersNext AutoLeave
	Type From Vote Lead RaftState StateLeader StateFollower StateCandidate Reject Context len xff xclip wl-clipboard
	RecentActive inflights ErrProposalDropped
	curl my-key hello XPUT XPOST XDELETE
	REST PUT GET POST DELETE Propose ProposeConfChange Lookup Process Send Handler ServeHTTP Tick Fatal AddPeer RemovePeer
	raftNode raftStorage transport httpKVAPI appliedIndex snapshotIndex proposeC confChangeC commitC errorC stopc
	httpstopc httpdonec snapshotterReady newKVStore serveHTTPKVAPI startRaft replayWAL readCommits getSnapshot
	snapshotter serveChannels saveSnap publishEntries publishSnapshot maybeTriggerSnapshot processMessages
	ErrorC ListenAndServe applyDoneC confState snapCount snapdir waldir serveRaft writeError ticker goroutines event func join kill lines variables var
`)

// allowed returns all names that are the same in every language.
var allowed = sync.OnceValue(func() []string {
	all := slices.Concat(terms, rule.Every.Names(), say.Each(rule.Obligations(), rule.Obligation.String), view.PropertyNames(),
		slices.Collect(maps.Values(raftpb.MessageType_name)), slices.Collect(maps.Values(raftpb.ConfChangeType_name)))
	for _, name := range raftpb.MessageType_name { // as in the table of Readies
		all = append(all, strings.TrimPrefix(name, "Msg"))
	}
	for _, s := range commands.Specs() {
		all = append(all, s.Name)
	}
	for _, s := range view.AllStages() {
		all = append(all, s.String())
	}
	return all
})

// CommandLines returns the words that the usages and the examples of all commands have.
func CommandLines() (words []string) {
	for _, s := range commands.Specs() {
		for _, line := range append([]string{s.Usage()}, s.Examples...) {
			words = append(words, word.FindAllString(line, -1)...)
		}
	}
	return words
}

// word matches a word. Words may have hyphens, and may end in … if they were cut.
var word = regexp.MustCompile(`[0-9A-Za-z]+(-[0-9A-Za-z]+)*…?`)

// untranslated has the words of all texts for which the program found no translation.
var untranslated = struct {
	sync.Mutex
	words []string
}{}

func init() {
	lang.Untranslated = func(text string) {
		untranslated.Lock()
		defer untranslated.Unlock()
		for _, w := range word.FindAllString(text, -1) {
			if !slices.Contains(untranslated.words, w) { // a list that keeps growing would disturb the tests that count allocations
				untranslated.words = append(untranslated.words, w)
			}
		}
	}
}

// OnlyTerms fails the test if a screen in another language has English words that the program does
// not even try to translate. It allows words of texts that have no translation yet, names that are
// the same in every language, and the given names.
func OnlyTerms(t testing.TB, screen string, names ...string) {
	t.Helper()
	untranslated.Lock()
	defer untranslated.Unlock()
	names = slices.Concat(names, allowed(), untranslated.words)
	for line := range strings.SplitSeq(screen, "\n") {
		for _, w := range word.FindAllString(line, -1) {
			if !isTerm(w, names) {
				t.Errorf("%q is left in English: %s", w, strings.TrimSpace(line))
			}
		}
	}
}

// isTerm reports whether a word is one of the names. It also allows words with fewer than three
// letters or with a digit, such as n1 and the names of files.
func isTerm(w string, names []string) bool {
	w, cut := strings.CutSuffix(w, "…")
	switch {
	case len(w) < 3 || strings.ContainsAny(w, "0123456789"):
		return true
	case cut:
		return slices.ContainsFunc(names, func(name string) bool { return strings.HasPrefix(name, w) })
	}
	return slices.Contains(names, w)
}
