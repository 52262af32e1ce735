package stack

import (
	"fmt"
	"os"
	"path/filepath"
	"runtime"
	"slices"
	"strconv"
	"strings"
	"testing"

	"github.com/cockroachdb/datadriven"
	"go.etcd.io/etcd/raft/v3/raftpb"

	"raftviz/cluster/internal/raftcalls"
	"raftviz/cluster/say"
	"raftviz/cluster/userfile"
	"raftviz/cluster/view"
)

// stackOf reads frames such as "(*raft).Step:10", the outermost one first.
func stackOf(frames string) []runtime.Frame {
	return say.Each(strings.Fields(frames), func(frame string) runtime.Frame {
		function, line, _ := strings.Cut(frame, ":")
		number, _ := strconv.Atoi(line)
		return runtime.Frame{Function: "go.etcd.io/raft/v3." + function, File: "raft.go", Line: number}
	})
}

func queued(kind raftpb.MessageType, to ...view.NodeID) raftcalls.Envelopes {
	var list []byte
	for _, id := range to {
		list = raftcalls.Envelope{Type: kind, To: id}.Append(list)
	}
	return raftcalls.Envelopes(list)
}

// treeOf returns the tree of a call of n1 in step 7, which finds one message in raft's queue. It reads no source.
func treeOf(method raftcalls.Method, messages raftcalls.Envelopes, callbacks ...raftcalls.Callback) *Tree {
	call := raftcalls.Call{Node: 1, Method: method, Type: raftpb.MsgProp, Added: raftcalls.Added{Messages: messages}}
	return New(&raftcalls.Trace{Step: 7, Calls: []raftcalls.Traced{{Call: call, Version: view.Raft37, Callbacks: callbacks, Queued: 1}}}, userfile.Access{})
}

func TestATreeMergesStacksAndSelectsTheSender(t *testing.T) {
	t.Parallel()
	sends := stackOf("(*raft).Step:1 stepLeader:2 (*raft).bcastAppend.func1:3 (*raft).maybeSendAppend:4 (*raftLog).term:5")
	reads := raftcalls.Callback{Name: "Term", Stack: stackOf("(*raft).Step:1 (*raft).hup:6")}
	logs := raftcalls.Callback{Name: raftcalls.Logger, Logged: "hello", Stack: stackOf("(*raft).Step:8 (*raftLog).term:9")}
	trees := map[string]*Tree{
		"no call":     New(&raftcalls.Trace{Step: 7}, userfile.Access{}),
		"no callback": treeOf(raftcalls.StorageApplyResp, ""),
		"a broadcast": treeOf(raftcalls.Step, queued(raftpb.MsgApp, 2, 3, 4),
			raftcalls.Callback{Name: "Term", Stack: sends}, raftcalls.Callback{Name: "Entries", Stack: sends}, raftcalls.Callback{Name: "Term", Stack: sends},
			raftcalls.Callback{Name: "Term", Stack: sends, Messages: queued(raftpb.MsgApp, 2)}),
		"a logged line":        treeOf(raftcalls.Tick, "", logs, reads),
		"only a read":          treeOf(raftcalls.Ready, "", reads),
		"an unobserved sender": treeOf(raftcalls.Tick, queued(raftpb.MsgHeartbeat, 2), reads),
		"a message to itself":  treeOf(raftcalls.Tick, queued(raftpb.MsgVoteResp, 1), reads),
	}
	datadriven.RunTest(t, "testdata/trees.txt", func(_ *testing.T, d *datadriven.TestData) string {
		return strings.NewReplacer("\n\n", "\n", modules[view.Raft37].version, "VERSION").Replace(trees[d.Input].String())
	})
}

func TestOnlyAFrameCanBeSelected(t *testing.T) {
	t.Parallel()
	tree := treeOf(raftcalls.Tick, "", raftcalls.Callback{Name: "Term", Stack: stackOf("a:1 b:2")})
	if !tree.Select(1) || tree.Rows[tree.Selected].Function != "a" || tree.Select(3) {
		t.Errorf("the tree has the frames 1 and 2:\n%s", tree)
	}
}

func TestAnExcerptLacksTheCommonIndentation(t *testing.T) {
	t.Parallel()
	p := Place{File: "tracker/a.go", Source: []string{"func f() {", "\tif x {", "", "\t\ty()", "\t}"}, module: &modules[view.Raft35]}
	for line, want := range map[int]string{1: `1 ["func f() {" "  if x {" ""]`, 2: `1 ["func f() {" "  if x {" ""]`, 4: `3 ["" "  y()" "}"]`, 5: `4 ["  y()" "}"]`} {
		p.Line = line
		if first, lines := p.Around(3); fmt.Sprintf("%d %q", first, lines) != want {
			t.Errorf("line %d: got %d %q, want %s", line, first, lines, want)
		}
	}
	p.Line, p.Source = 8, slices.Repeat([]string{"x"}, 20)
	lines := strings.Split(p.excerpt(), "\n")
	if !strings.HasSuffix(lines[0], "/raft/tracker/a.go#L8") || lines[1] != "     2  x" || lines[7] != ">    8  x" || len(lines) != 15 {
		t.Errorf("the excerpt is %q", lines)
	}
}

func TestAPlaceHasItsSourceIfTheFileHasItsLine(t *testing.T) {
	t.Parallel()
	file := filepath.Join(t.TempDir(), "progress.go")
	if err := os.WriteFile(file, []byte("a\nb"), 0o600); err != nil {
		t.Fatal(err)
	}
	s := sources{userfile.Local, map[string][]string{}}
	for line, want := range map[int]string{2: "tracker/progress.go progress.go:2 [a b]", 3: "tracker/progress.go progress.go:3 []"} {
		p := s.place(view.Raft37, runtime.Frame{Function: "go.etcd.io/raft/v3/tracker.(*Progress).IsPaused", File: file, Line: line})
		if got := fmt.Sprint(p.File, " ", p.Short(), " ", p.Source); got != want {
			t.Errorf("got %s, want %s", got, want)
		}
	}
}
