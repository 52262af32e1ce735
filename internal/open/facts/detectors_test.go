package facts_test

import (
	"fmt"
	"path/filepath"
	"strings"
	"testing"

	"raftviz/internal/open/evidence"
	"raftviz/internal/open/facts"
	"raftviz/internal/open/load"
	"raftviz/internal/open/tools/logforms"
)

func read(t *testing.T, dir string) *evidence.Evidence {
	t.Helper()
	e, err := load.Open(t.Context(), []string{dir}, load.Options{})
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { _ = load.Close(e) })
	return e
}

// table has stories for logforms.Sketch, and the facts that they show.
type table map[string]struct{ story, want string }

// run derives only one kind of facts, so it also tests what the detector says that it needs.
func (cases table) run(t *testing.T, kind facts.Set, describe func(*facts.Facts) []string) {
	t.Parallel()
	for name, c := range cases {
		dir := t.TempDir()
		if err := logforms.Save(dir, logforms.Sketch(c.story)); err != nil {
			t.Fatal(err)
		}
		if got := strings.Join(describe(facts.Only(read(t, dir), kind)), "; "); got != c.want {
			t.Errorf("%s: got %q, want %q", name, got, c.want)
		}
	}
}

func seconds(t int64) string {
	if t == facts.Forever {
		return ""
	}
	return fmt.Sprintf("%.3g", float64(t-logforms.SketchTime(0).UnixNano())/1e9)
}

func span(s facts.Span) string { return seconds(s.From) + "-" + seconds(s.To) }

// mark returns a word after a blank if it applies.
func mark(applies bool, word string) string {
	if applies {
		return " " + word
	}
	return ""
}

func lives(f *facts.Facts) (all []string) {
	for _, p := range f.Lives {
		all = append(all, fmt.Sprintf("%x %s", uint64(p.Member), span(p.Span))+mark(p.Begun, "begun")+mark(p.End != facts.None, "ended"))
	}
	return all
}

func TestLives(t *testing.T) {
	table{
		"a second start is a new process": {"a1 0 starts\n a1 1 leads 2\n a1 5 starts", "a1 0-1 begun; a1 5-5 begun"},
		"a start after older complaints":  {"a1 0 probes b1 i/o timeout\n a1 5 starts", "a1 0-0; a1 5-5 begun"},
		"lines during the shutdown":       {"a1 0 leads 2\n a1 3 stops\n a1 4 loses-stream b1 EOF", "a1 0-4 ended"},
		"lines long after the end":        {"a1 0 leads 2\n a1 3 stops\n a1 9 campaigns 2", "a1 0-3 ended; a1 9-9"},
		"raft's first lines begin a process": {
			"a1 0 leads 2\n a1 4.5 follows b1 3\n a1 5 a1 became follower at term 3\n a1 5 newRaft a1 [peers: [], term: 3, commit: 1, applied: 0, lastindex: 1, lastterm: 1]",
			"a1 0-4.5; a1 5-5 begun",
		},
		"but not before another first line": {"a1 0 leads 2\n a1 4.5 a1 became follower at term 3\n a1 5 starting an etcd server", "a1 0-4.5; a1 5-5 begun"},
		"each fatal error ends a process":   {"a1 0 odd | level=fatal\n a1 5 odd | level=fatal", "a1 0-0 ended; a1 5-5 ended"},
	}.run(t, 0, lives)
}

func configs(f *facts.Facts) (all []string) {
	if c := f.Lives[0].History.Config(facts.Forever); c != nil {
		all = append(all, fmt.Sprint(len(c.Voters), " voters"))
	}
	for _, c := range f.Changes {
		all = append(all, fmt.Sprintf("%x changed", uint64(c.Member)))
	}
	return all
}

func TestConfigs(t *testing.T) {
	table{
		"an addition": {"a1 0 starts\n a1 5 added member | added-peer-id=d1", "4 voters; d1 changed"},
		"raft's lines, from two members": {
			"a1 0 a1 switched to configuration voters=(161 177)\n b1 0 b1 switched to configuration voters=(161 177)\n" +
				"a1 15 a1 switched to configuration voters=(161 177 193)\n b1 15 b1 switched to configuration voters=(161 177 193)\n" +
				"a1 19 a1 switched to configuration voters=(161 177)\n b1 19 b1 switched to configuration voters=(161 177)",
			"2 voters; c1 changed; c1 changed",
		},
		"an old addition":          {"a1 0 starting an etcd server\n a1 1 added member | added-peer-id=d1", ""},
		"a candidate asks all":     {"a1 0 campaigns 2\n a1 0 asks b1 3\n a1 0 asks c1 3\n a1 2 campaigns 3", "3 voters"},
		"the log ends in the list": {"a1 0 campaigns 2\n a1 0 asks b1 3", ""},
		"a cut line hides them":    {"a1 0 starts\n a1 5 a1 switched to configu", ""},
	}.run(t, facts.Configs, configs)
}

func leaders(f *facts.Facts) (all []string) {
	for _, r := range f.Leaders {
		text := fmt.Sprintf("%x leads %d", uint64(r.Leader), r.Term)
		if r.Lost != facts.None {
			text += " until " + seconds(f.Time(r.Lost))
		}
		all = append(all, text)
	}
	for _, s := range f.Searches {
		all = append(all, fmt.Sprintf("%x searches %s", uint64(s.Life.Member), span(s.Span)))
	}
	return all
}

func TestLeaders(t *testing.T) {
	const (
		// This is how raft in etcd 3.2 and older reads a response with a higher term.
		mistakes = `a1 0 leads 2
			a1 5 a1 [term: 2] received a MsgAppResp message with higher term from c1 [term: 6]
			a1 5 raft.node: a1 changed leader from a1 to c1 at term 6
		`
		winsAgain = "a1 7 campaigns 6\n a1 7 loses c1 7\n a1 7 leads 7\n"
	)
	table{
		"old raft names a candidate":     {mistakes + winsAgain, "a1 leads 2 until 5; a1 leads 7; a1 searches 5-7"},
		"old raft names the leader":      {mistakes + "c1 4 leads 6", "a1 leads 2 until 4; c1 leads 6; a1 searches 5-5"},
		"the named one sends heartbeats": {mistakes + "a1 60 compacts 7", "a1 leads 2 until 5; c1 leads 6; a1 searches 5-5"},
		"its own log denies it":          {"a1 5 follows c1 6\n c1 1 c1 became candidate at term 6\n c1 3 c1 became candidate at term 7", "a1 searches 5-5"},
		"its own log ends too early":     {"a1 5 follows c1 6\n c1 1 c1 became candidate at term 6", "c1 leads 6"},
		"its own log begins too late":    {"a1 5 follows c1 6\n c1 7 c1 became follower at term 6\n c1 9 c1 became follower at term 7", "c1 leads 6"},
		"two logs name one leader":       {"a1 0 leads 2\n b1 0 follows a1 2", "a1 leads 2"},
		"the first timeout is the end": {
			"b1 0 follows a1 2\n b1 5 campaigns 2\n b1 5 loses a1 3\n b1 6 leads 3", "a1 leads 2 until 5; b1 leads 3; b1 searches 5-6"},
		"a member is alone with its timeout": {
			"b1 0 follows a1 2\n b1 5 campaigns 2\n b1 5 loses a1 3\n b1 20 follows c1 3", "a1 leads 2 until 20; c1 leads 3; b1 searches 5-20"},
		"the log lacks the election": {"a1 4 steps-down 7", "a1 leads 7 until 4; a1 searches 4-4"},
	}.run(t, facts.Leaders, leaders)
}

func outages(f *facts.Facts) (all []string) {
	for _, o := range f.Outages {
		how := [...]string{"unanswered", "unresolved", "timed out", "refused", "closed", "aborted"}[o.How]
		all = append(all, fmt.Sprintf("%x %s %s", uint64(o.Peer), span(o.Span), how)+mark(o.Back != facts.None, "back"))
	}
	return all
}

func TestBreaks(t *testing.T) {
	const led = "a1 0 leads 2\n"
	table{
		"a new stream ends it":   {led + "a1 5 loses-stream b1 unexpected EOF\n a1 9 connects b1", "b1 5-9 aborted back"},
		"a quick reconnection":   {led + "a1 5 loses-stream b1 EOF\n a1 5.2 connects b1", ""},
		"a stale probe":          {led + "a1 5 connects b1\n a1 8 probes b1 i/o timeout", ""},
		"two members complain":   {led + "a1 5 probes b1 i/o timeout\n c1 8 probes b1 connection refused\n a1 10 probes b1 i/o timeout", "b1 5-10 refused"},
		"probes far apart":       {led + "a1 5 probes b1 i/o timeout\n a1 30 probes b1 i/o timeout", "b1 5-5 timed out; b1 30-30 timed out"},
		"the writer itself ends": {led + "a1 5 stops\n a1 5 loses-stream b1 EOF", ""},
		"the peer was removed":   {led + "a1 5 removed member | removed-remote-peer-id=b1\n a1 5 loses-stream b1 EOF", ""},
	}.run(t, facts.Breaks, outages)
}

func downs(f *facts.Facts) (all []string) {
	for _, d := range f.Downs {
		all = append(all, fmt.Sprintf("%x %s", uint64(d.Member), span(d.Span))+mark(d.Stated(), "stated"))
	}
	return all
}

func TestDowns(t *testing.T) {
	const unknown = " Running http and grpc server on single port. | level=warn"
	table{
		"its own lines":            {"a1 0 starts\n a1 5 stops\n a1 9 starts", "a1 5-9 stated"},
		"a log that only ends":     {"a1 0 starts\n b1 9 campaigns 2", ""},
		"another member sees it":   {"a1 0 starts\n b1 5 loses-stream a1 unexpected EOF", "a1 5-"},
		"a member without a log":   {"b1 5 probes a1 connection refused", "a1 5-"},
		"a timeout shows no end":   {"b1 5 probes a1 i/o timeout", ""},
		"the next log is missing":  {"a1 0 starts\n a1 5 stops\n b1 5 loses-stream a1 EOF\n b1 9 connects a1", "a1 5-9 stated"},
		"it writes later lines":    {"a1 0 starts\n a1 5 stops\n a1 60 slow fdatasync | took=2s", "a1 5-60 stated"},
		"a start that only warns":  {"a1 0 starts\n a1 5 listener failed | level=fatal\n a1 6" + unknown, "a1 5-6 stated"},
		"a warning while it stops": {"a1 0 starts\n a1 5 stops\n a1 6" + unknown, "a1 5- stated"},
		"its stream stays open":    {"a1 0 starts\n b1 0 connects a1\n b1 9 probes a1 connection refused", ""},
		"an embedded server stops": {"a1 0 starts\n a1 5 skipped leadership transfer for single voting member cluster", "a1 5- stated"},
		"added and never seen":     {"a1 0 starts\n a1 5 added member | added-peer-id=d1", "d1 5-"},
	}.run(t, facts.Downs, downs)
}

func stalls(f *facts.Facts) (all []string) {
	for _, s := range f.Stalls {
		all = append(all, fmt.Sprintf("%x %s", uint64(s.Life.Member), span(s.Span))+mark(s.Late != nil, "late"))
	}
	return all
}

func TestStalls(t *testing.T) {
	const (
		led      = "a1 0 starts\n b1 0 starts\n a1 0 connects b1\n b1 0 connects a1\n a1 1 leads 2\n b1 1 follows a1 2\n"
		election = "b1 5 campaigns 2\n b1 5 loses a1 3\n b1 5 asks a1 3\n b1 5.1 leads 3\n"
		late     = "leader failed to send out heartbeat on time | level=warn | exceeded-duration="
	)
	table{
		"a leader misses the election":   {led + election + "a1 9 grants b1 3", "a1 5-9 late"},
		"a leader steps down on time":    {led + election + "a1 5.9 steps-down 2", ""},
		"a member misses the complaints": {led + "a1 10 probes b1 i/o timeout\n a1 15 probes b1 i/o timeout\n b1 16 connects a1", "b1 10-16"},
		"both members complain":          {led + "a1 10 probes b1 i/o timeout\n b1 10 probes a1 i/o timeout", ""},
		"a leader measures its pause":    {led + "a1 10 " + late + "4s", "a1 6-10"},
		"a short pause":                  {led + "a1 10 " + late + "1s", ""},
		"a member misses a compaction":   {led + "a1 10 compacts 7\n b1 15 compacts 7", "b1 10-15"},
		"a clock was set":                {led + "a1 10 compacts 7\n b1 15 compacts 7\n a1 20 compacts 9\n b1 25 compacts 9", ""},
	}.run(t, facts.Stalls, stalls)
}

func barriers(f *facts.Facts) (all []string) {
	for _, t := range f.TLSFaults {
		all = append(all, fmt.Sprintf("TLS of %x", uint64(t.Owner))+mark(t.Back != facts.None, "back"))
	}
	for _, w := range f.WrongAddresses {
		all = append(all, fmt.Sprintf("address of %x %s", uint64(w.Life.Member), span(w.Span)))
	}
	return all
}

func TestBarriers(t *testing.T) {
	const (
		expired = " x509: certificate has expired\n"
		moved   = `a1 0 added member | added-peer-id=b1 | added-peer-peer-urls=http://b:1
			b1 5 starting an etcd server | initial-advertise-peer-urls=http://b:2
		`
		refused = "a1 9 probes b1 connection refused\n"
	)
	table{
		"the peer's certificate":     {"a1 0 probes b1" + expired, "TLS of b1"},
		"its own certificate":        {"a1 0 probes b1 remote error: tls: bad certificate", "TLS of a1"},
		"an unknown host":            {"a1 0 rejected connection | error=" + expired, "TLS of 0"},
		"a stale probe after a mend": {"a1 0 probes b1" + expired + "a1 4 connects b1\n a1 5 probes b1" + expired, "TLS of b1 back"},
		"a new flag":                 {moved + refused, "address of b1 5-"},
		"a new flag without effect":  {moved, ""},
		"reached at the stored URL":  {moved + "a1 8 loses-stream b1 i/o timeout\n" + refused, ""},
		"the cluster learns the URL": {moved + refused + "a1 20 updated member | updated-remote-peer-id=b1 | updated-remote-peer-urls=http://b:2", "address of b1 5-20"},
	}.run(t, facts.Barriers, barriers)
}

func alarms(f *facts.Facts) (all []string) {
	for _, a := range f.Alarms {
		all = append(all, a.Name+mark(a.Disarmed != facts.None, "disarmed"))
	}
	return all
}

func TestAlarms(t *testing.T) {
	const raised = " alarm raised | alarm=NOSPACE\n"
	table{
		"two members log one alarm": {"a1 0" + raised + "b1 0" + raised, "NOSPACE"},
		"it returns":                {"a1 0" + raised + "a1 5 alarm disarmed | alarm=NOSPACE\n a1 9" + raised, "NOSPACE disarmed; NOSPACE"},
		"another one is disarmed":   {"a1 0" + raised + "a1 5 alarm disarmed | alarm=CORRUPT", "NOSPACE"},
	}.run(t, facts.Alarms, alarms)
}

func TestDetectorsReadOnlyWhatTheyNeed(t *testing.T) {
	t.Parallel()
	dirs, _ := filepath.Glob("../testdata/incidents/*")
	if len(dirs) == 0 {
		t.Fatal("there are no recordings")
	}
	for _, dir := range dirs {
		e := read(t, dir)
		all := facts.Of(e)
		for kind, describe := range map[facts.Set]func(*facts.Facts) []string{
			facts.Configs: configs, facts.Leaders: leaders, facts.Breaks: outages, facts.Barriers: barriers, facts.Downs: downs, facts.Stalls: stalls, facts.Alarms: alarms,
		} {
			if got, want := fmt.Sprint(describe(facts.Only(e, kind))), fmt.Sprint(describe(all)); got != want {
				t.Errorf("%s: got %s, but with all facts %s", dir, got, want)
			}
		}
	}
}
