package truth

import (
	"fmt"
	"math/rand/v2"
	"os"
	"path/filepath"
	"regexp"
	"runtime"
	"slices"
	"strings"
	"testing"
	"time"

	"raftviz/cluster/command"
	"raftviz/cluster/labtest"
	"raftviz/cluster/program"
	"raftviz/cluster/session"
	"raftviz/cluster/view"
	"raftviz/internal/debug"
)

// This file judges the sentences about a lab whose nodes are processes of the small node. Three things differ:
//
//   - programChecks has further checks, and replaces some.
//   - A check does not see the last values of a node that is down: see withoutUnknown.
//   - No text may speak of what is unknown, or advise a command that a program refuses: see claimsUnknown.

// programSpeakers has the names of the speakers that are asked about a program.
var programSpeakers = append([]string{"why", "why, the cause", "causes", "trace", "trace-events", "reasons", "show", "check", "summary", "idle"}, screenSpeakers...)

func TestEachStatementAboutAProgramIsTrue(t *testing.T) {
	labtest.OnlyLong(t)
	open := buildSmallNode(t)
	for _, scene := range labtest.Sample(programScenes, 2) {
		t.Run(scene.name, func(t *testing.T) { scene.play(t, open) })
	}
	t.Run("seeds", func(t *testing.T) {
		const stepsOfRun = 4
		first, last := chosenSeeds(t, labtest.Size(1, 8))
		j := judge{}
		for seed := first; seed <= last; seed++ {
			r := generateOnProgram(t, seed, open)
			j.run(r, r.someSteps(rand.New(rand.NewPCG(uint64(seed), 0)), stepsOfRun), func(sp *speaker) int { return sp.steps })
		}
		j.report(t, last-first+1, 0)
	})
}

// mistakes lets one build stand for several wrong programs. A process makes a mistake once it has got an entry with the name
// of the mistake and its own ID, as after "put no-advance-2 1".
const mistakes = `
var made = map[string]bool{}

func makes(mistake string, rd raft.Ready) bool {
	for _, e := range rd.Entries {
		made[mistake] = made[mistake] || bytes.Contains(e.Data, append([]byte(mistake), '-', '0'+byte(*id)))
	}
	return made[mistake]
}
`

// buildSmallNode builds the small node with mistakes. Each call of the result returns a new session for it.
func buildSmallNode(t *testing.T) func() *session.Session {
	if runtime.GOOS == "windows" {
		t.Skip("stepping a program needs Unix")
	}
	const save, advance = "saveWAL(rd)", "node.Advance()"
	plant := strings.NewReplacer(
		save, `if makes("panic", rd) { panic("planted") } else if makes("quit", rd) { os.Exit(0) } else if !makes("no-save", rd) { `+save+` }`,
		"\tstartRaft()\n", "\tstartRaft()\n\tsnapshots.Load()\n", // as the store of raftexample does
		advance, `if makes("stray-snapshot", rd) { snapshots.SaveSnap(raftpb.Snapshot{Metadata: raftpb.SnapshotMetadata{Term: 2, Index: 5}}) }
			if !makes("no-advance", rd) { `+advance+` }`,
	)
	files := map[string][]byte{"main.go": []byte(plant.Replace(labtest.JoinGoFiles(program.SmallNodeFiles())) + mistakes)}
	for _, name := range []string{"go.mod", "go.sum"} {
		text, err := os.ReadFile("../../../cmd/raftviz/smallnode/" + name + ".txt")
		if err != nil {
			t.Fatal(err)
		}
		files[name] = text
	}
	dir := t.TempDir()
	t.Setenv("TMPDIR", t.TempDir())
	for name, text := range files {
		if err := os.WriteFile(filepath.Join(dir, name), text, 0o600); err != nil {
			t.Fatal(err)
		}
	}
	built, err := debug.BuildWith(t.Context(), dir, debug.Options{Arguments: []string{"--snapshot", "6"}, Patience: time.Minute})
	if err != nil {
		t.Fatal(err)
	}
	return func() *session.Session { return session.OfProgram(built) }
}

// runOnProgram returns a run that has started its cluster.
func runOnProgram(t *testing.T, name, setup string, open func() *session.Session) *run {
	r := newRun(name)
	r.session, r.open = open(), open
	if err := r.do(setup); err != nil {
		t.Fatal(err)
	}
	return r
}

// generateOnProgram is generate for a program, which refuses some of the commands. Every second run has a mistake.
func generateOnProgram(t *testing.T, seed int, open func() *session.Session) *run {
	g := newGenerator(seed)
	g.run = runOnProgram(t, g.name, fmt.Sprintf("cluster nodes=%d seed=%d", pick(g, 1, 2, 3, 3, 3, 3), seed), open)
	g.commands("until leader != 0;settle")
	choices := slices.Concat(g.choices(), families["crashes"], families["reads"])
	const commands = 14
	for i := range commands {
		if seed%2 == 0 && i == 2 {
			g.commands("put " + pick(g, "no-advance", "no-save", "panic") + "-$node 1;settle")
		}
		g.commands(pick(g, choices...))
	}
	return g.run
}

func (r *run) isOfProgram() bool { return r.lab.Program() != nil }

// withoutUnknown returns a view in which the processes that have ended have no configuration, and those that have shut down
// have no term and no log. So a sentence that tells last values as present facts fails its check.
func withoutUnknown(v *view.View) *view.View {
	known := *v
	known.Nodes = slices.Clone(v.Nodes)
	for i, n := range v.Nodes {
		if !n.Up {
			blank := *n
			blank.Config = &view.Config{}
			if hasShutDown(n) {
				blank.Term, blank.Vote, blank.Commit, blank.Log = 0, 0, 0, view.NewLog(0, 0)
			}
			known.Nodes[i] = &blank
		}
	}
	return &known
}

var (
	// unknownTopics matches the words for what raftviz does not see in a program, and for other sources of steps.
	unknownTopics = regexp.MustCompile(`\b(appl(y|ies|ied|ying)|stores?|disks?|files?|stages?|recording|(this|another) process)\b`)
	// advice matches a command that a text suggests.
	advice = regexp.MustCompile(`(?:try: |")([a-z-]+)`)
)

// claimsUnknown reports whether a text about a program has an unknown topic, or names a command that does not work. It is
// also asked about texts without a check.
func claimsUnknown(s *statement) bool {
	for _, match := range advice.FindAllStringSubmatch(s.format, -1) {
		if spec := command.Find(match[1]); spec != nil && (command.Command{Spec: spec}).CheckProgram() != nil {
			return true
		}
	}
	_, hasOwnCheck := programChecks[s.format]
	return unknownTopics.MatchString(s.format) && !hasOwnCheck && !slices.Contains(slices.Concat(aboutRaftOnly, aboutFiles), s.format) && !claimsNothingOnScreen(s)
}

// checkOf returns the check of a statement. ok is false if the speaker only passes the text on.
func (sp *speaker) checkOf(s *statement) (c check, ok bool) {
	isFalse := fact(func(*statement) bool { return false })
	ofProgram, isForPrograms := programChecks[s.format]
	c, ok = sp.checks[s.format]
	switch {
	case !s.isOfProgram():
		return c, ok
	case claimsUnknown(s):
		s.detail = "\nthis is not known of a program, or not possible with one"
		return isFalse, true
	case isForPrograms && ok:
		return ofProgram, true
	}
	return c, ok
}
