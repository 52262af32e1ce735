//go:build unix

package debug_test

import (
	"fmt"
	"maps"
	"slices"
	"strings"
	"testing"

	"raftviz/cluster/debuggee"
	"raftviz/cluster/labtest"
	"raftviz/cluster/view"
)

// These are statements of the small node's loop.
const (
	save    = "saveWAL(rd)"
	store   = "must(storage.Append(rd.Entries))"
	send    = "send(rd.Messages)"
	advance = "node.Advance()"
	first   = "saveSnapshot(rd.Snapshot)"
)

// sendFirst moves only the messages. The fsync of send keeps its place among the other effects.
var sendFirst = []string{
	send, "", first, send + "\n" + first,
	"func publish(entries []raftpb.Entry) {", "func publish(entries []raftpb.Entry) {\nif len(pendingChanges()) > 0 { must(wal.Sync()) }",
}

// voteTwice kills n2 after the first statement for its vote. If that sends the vote, n1 and n3 both win term 2.
const voteTwice = "settle; cut 1->3; cut 3->1; campaign 1; ready 1; deliver 1->2; stage 2; crash 2; settle; restart 2; settle; campaign 3; settle"

// placeOf returns the file and the line of a text.
func placeOf(p *debuggee.Program, text string) string {
	before, _, _ := strings.Cut(*p.Files[p.File], text)
	return fmt.Sprintf("%s/main.go:%d", p.Name, strings.Count(before, "\n")+1)
}

var (
	catchUp      = elected + "isolate 3; " + strings.Repeat("put x 1; settle; ", 11) + "heal; run 1"
	lateFollower = elected + "put x 1; settle; put x 2; ready 1; drop 1->3; settle 1,2; drop 1->3; read x via 3; settle"
)

// plantedMistakes has edits of the small node, each with a script that shows its mistake.
var plantedMistakes = map[string]struct {
	edits  []string
	script string
	// want are parts of the findings. The breaches name the line with the text at.
	want []string
	at   string
}{
	"send before save": {sendFirst, voteTwice, []string{"its vote for n1 before it saved", "restarted without this vote", "both elected"}, send},
	"no save":          {[]string{save, ""}, "settle", []string{"had not saved entry 1/1"}, advance},
	"a save of the wrong entries": {[]string{save, "must(wal.Save(rd.HardState, rd.CommittedEntries))", send, "",
		advance, advance + "; " + send}, elected, []string{"had not saved entry 2/4"}, advance},
	"no fsync":   {[]string{"wal = openWAL(snapshot)", "wal = openWAL(snapshot); wal.SetUnsafeNoFsync()"}, "settle", []string{"did not call fsync"}, save},
	"no Append":  {[]string{store, ""}, "settle", []string{"had not appended entry 1/1"}, advance},
	"no Advance": {[]string{advance, ""}, elected, []string{"did not call Advance"}, "\ttriggerSnapshot()"},
	"no Send":    {[]string{send, ""}, elected, []string{"did not send the MsgVote"}, advance},
	"no ApplyConfChange": {[]string{"node.ApplyConfChange(change)", "&raftpb.ConfState{Voters: []uint64{1, 2, 3}}"}, "settle",
		[]string{"did not call ApplyConfChange for 1/1"}, advance},
	"no Sync after a snapshot": {[]string{"if !raft.IsEmptySnap(rd.Snapshot) {", "if false {"}, catchUp + "; crash 3; restart 3",
		[]string{"before an fsync of its commit index", "restarted with a log that ends at 4"}, send},
	"a read that does not wait": {[]string{" && r.readIndex <= applied", ""}, lateFollower, []string{"linearizability"}, ""},
	"a put that does not wait": {[]string{"if !waits {", "if true {"}, elected + "isolate 1; put x 1; campaign 2; settle",
		[]string{"put x=1 (request 1) was acknowledged at 2/5"}, ""},
}

func TestAScriptFindsEachPlantedMistake(t *testing.T) {
	labtest.OnlyLong(t)
	t.Parallel()
	for _, name := range labtest.Sample(slices.Sorted(maps.Keys(plantedMistakes)), 8) {
		tt := plantedMistakes[name]
		t.Run(name, func(t *testing.T) {
			r := start(t, smallNode(t, tt.edits...))
			r.do(tt.script)
			for _, want := range tt.want {
				if found := r.findings(); !strings.Contains(found, want) {
					t.Errorf("the findings lack %q:\n%s", want, found)
				}
			}
			for breach := range strings.Lines(r.events(view.Breached)) {
				isWanted := func(want string) bool { return strings.Contains(breach, want) }
				if line := placeOf(r.Lab().Program(), tt.at); slices.ContainsFunc(tt.want, isWanted) && !isWanted(line) {
					t.Errorf("%s does not name %s", breach, line)
				}
			}
		})
	}
	correct := smallNode(t)
	for _, script := range []string{voteTwice, catchUp + "; crash 3; restart 3", lateFollower} {
		r := start(t, correct)
		r.do(script)
		r.findsNothing()
	}
}

// loopOfPackage has other names, a label, and all work in one call.
const loopOfPackage = `package engine

import (
	ctx "context"

	consensus "go.etcd.io/etcd/raft/v3"
)

type Engine struct {
	Raft   consensus.Node
	Handle func(consensus.Ready)
}

func (e Engine) Run(until ctx.Context) {
	var work consensus.Ready
	for ok := true; ok; {
	choice:
		select {
		case <-until.Done():
			return
		case work, ok = <-e.Raft.Ready(): if !ok { break choice }
			e.Handle(work)
			continue
		}
	}
}
`

func TestCorrectVariantsHaveNoFinding(t *testing.T) {
	labtest.OnlyLong(t)
	t.Parallel()
	cases := map[string][]string{
		"the leader sends first, and all apply after Advance": {
			send, "if !leads { " + send + " }", first, "leads := node.Status().Lead == *id\nif leads { " + send + " }\n" + first,
			advance, "", "publish(rd.CommittedEntries)", advance + "\npublish(rd.CommittedEntries)",
		},
		"single entries and messages, from a goroutine": {
			save, "for i := range rd.Entries { must(wal.Save(raftpb.HardState{}, rd.Entries[i:i+1])) }\nsaveWAL(raft.Ready{HardState: rd.HardState, Snapshot: rd.Snapshot})",
			store, "for i := range rd.Entries { must(storage.Append(rd.Entries[i:i+1])) }",
			send, "go func(all []raftpb.Message) { for i := range all { transport.Send(all[i:i+1]) } }(withCurrentSnapshot(rd.Messages))",
		},
	}
	for _, name := range labtest.Sample(slices.Sorted(maps.Keys(cases)), 2) {
		edits := cases[name]
		t.Run(name, func(t *testing.T) { takeTour(t, smallNode(t, edits...)) })
	}
	t.Run("another package, in a workspace", func(t *testing.T) {
		source := edited(t, "	\"go.uber.org/zap\"", "	\"go.uber.org/zap\"\n\"smallnode/engine\"")
		head, loop, _ := strings.Cut(source, "for ctx.Err() == nil {")
		_, loop, _ = strings.Cut(loop, "<-node.Ready():")
		body, rest, _ := strings.Cut(loop, "\n\t\t}\n\t}")
		dir := module(t, head+"go func() { for range ticker.C { node.Tick() } }()\nengine.Engine{Raft: node, Handle: func(rd raft.Ready) {"+body+"}}.Run(ctx)"+rest)
		write(t, dir+"/engine/run.go", "\ufeff"+strings.ReplaceAll(loopOfPackage, "\n", "\r\n"))
		runGo(t, dir, "work", "init", ".")
		takeTour(t, build(t, dir, "--snapshot=4")).saw(view.RanStatement, "engine/run.go:22: e.Handle(work)\n")
	})
}
