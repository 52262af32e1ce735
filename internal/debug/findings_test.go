//go:build unix

package debug_test

import (
	"fmt"
	"path/filepath"
	"strings"
	"testing"

	"raftviz/cluster/debuggee"
	"raftviz/cluster/labtest"
	"raftviz/cluster/script"
	"raftviz/cluster/transcript"
	"raftviz/cluster/view"
	"raftviz/internal/debug"
)

// variant is a run of the program in testdata/subject.
type variant struct {
	words, script string
	// want and unwanted are parts of the output. fails is a part of the script's error, "" for none.
	want, unwanted []string
	fails          string
}

const (
	// The subject answers a request only at a tick.
	answered    = "; settle; run 1; "
	staleRead   = elected + "put x 1" + answered + "cut 1->3; put x 2" + answered + "get x via 3" + answered
	removal     = elected + "remove 3; run 2; contract"
	threeVoters = "; expect len(node(1).voters) == 3"
)

// tokenInReady leaves n2 with a Ready whose MsgHeartbeatResp has the token of a read.
const tokenInReady = elected + "read x via 2; ready 2; settle 1; deliver 1->2 MsgHeartbeat; stage 2 1; "

func variants(place func(text string) string) map[string]variant {
	return map[string]variant{
		"a correct program": {script: elected + "put x 1 via 2" + answered + "get x via 3" + answered + "add 4; run 2; remove 3; run 3; check; contract",
			want: []string{"is answered by n3: x=1", "holds for 2 operations"}, unwanted: []string{"warning", "assumed"}},
		"a stale read": {words: "stale", script: staleRead, fails: "this assumes that a put replaces the value"},
		"a counter": {script: elected + "put c incr" + answered + "read c" + answered + "check",
			want: []string{"linearizability not checked: the values of c cannot be judged, because a probe has read c=1 after put c=incr",
				"linearizability is not checked"}},
		"a stale read beside a counter": {words: "stale", script: elected + "put c incr" + answered + "read c; " + staleRead, fails: "reads of x"},
		"a value before the first put":  {words: "zero", script: elected + "read x" + answered, want: []string{"has read x=0 before any put"}},
		"a put that changes another key": {words: "lower-case", script: elected + "put x 1" + answered + "put X 2" + answered + "read x" + answered,
			want: []string{"has read x=2 after put X=2"}},
		"a line end": {words: "line-end", script: elected + "put x 1" + answered + "read x" + answered, want: []string{`has read x=1\n after`}},
		"a panic in a handler": {words: "panic", script: elected + "read x" + answered, fails: "an HTTP handler of n1 has panicked",
			want: []string{"warning an HTTP handler of n1 has panicked in step ", "in a handler (" + place(`panic("in a handler")`) + ")"}},
		"a conflict":              {script: elected + "put x conflict" + answered, want: []string{"PUT /kv/x gets 409"}, unwanted: []string{"cannot know"}},
		"a repeated token":        {words: "ask-again", script: tokenInReady + "tick 2; settle; contract"},
		"one token for two reads": {words: "one-token", script: tokenInReady + "read y via 2; settle; contract"},

		"all skip a change":      {words: "skip", script: removal + threeVoters, want: []string{"has not called ApplyConfChange for it"}},
		"all cancel a change":    {words: "cancel", script: removal + threeVoters, want: []string{"has set its NodeID to zero"}},
		"both ways":              {words: "skip-1 cancel", script: removal + threeVoters},
		"a later node skips":     {words: "skip-2", script: removal, fails: "it rejected 2/5 remove n3, which n1 has applied"},
		"the first node cancels": {words: "cancel-1", script: removal, fails: "it applied 2/5 remove n3, which n1 has rejected"},
		"all skip each change":   {words: "skip-all", script: "settle; contract", fails: "did not call ApplyConfChange for 1/1"},
		"all cancel each change": {words: "cancel-all", script: "settle; contract", fails: "did not call ApplyConfChange for 1/1"},
		"the last voter": {words: "skip", script: "cluster nodes=1; " + elected + "remove 1; settle; contract",
			want: []string{"and the program skips it"}, unwanted: []string{"the lab"}},

		"a stopped node": {words: "stop", script: "put x 1 via 1; run 30; expect leader != 0", fails: "does not hold",
			want: []string{"gets 503: raft: stopped", "warning n3 has called Stop at " + place("node.Stop()\n\t}\n\thttp")}},
		"a stop in a Ready": {words: "stop-in-statement", script: elected + "run 2; contract", want: []string{"n1: warning: n1 has called Stop"}},
		"another cluster ID": {words: "other-cluster-3", script: elected + "expect leader == 1 && node(3).lead == 0",
			want: []string{"warning the transport of n1 has the ClusterID 0x10, but that of n3 has 0x11"}},
		"no handler": {words: "no-handler", script: elected + "expect leader == 0; check",
			want: []string{"warning nobody serves the transports of n1 and n2"}},
		"one node without a handler": {words: "no-handler-2", script: elected + "expect node(2).lead == 1", unwanted: []string{"warning"}},
		"a late handler":             {words: "late-handler", script: elected + "expect leader == 1", unwanted: []string{"warning"}},
		"a missing peer":             {words: "no-add-peer", script: elected + "add 4; run 2", want: []string{"warning the transport of n1 has no peer n4"}},

		"Propose in another case": {words: "propose-in-loop short-timeout",
			script: "settle; put x 1 via 1; tick 1 40; expect node(1).term == 1; campaign 2; run 3; read x via 1; run 3; contract",
			want:   []string{"waits in Propose at " + place("_ = node.Propose(context.Background(), data)"), "is answered by n1: x=1"}},
		"Propose in a statement": {words: "propose-in-statement-1",
			script: "settle; cut 2->1; cut 3->1; campaign 1; settle; heal; campaign 2; run 3; expect node(1).commit == node(2).last; contract",
			want:   []string{"waits in Propose at " + place("_ = node.Propose(context.Background(), nil)")}},
		"a Ready of a loop that waits": {words: "propose-in-loop", script: "put x 1 via 1; ready 1", fails: "the Ready loop of n1 waits in Propose"},
	}
}

func TestAFindingRestsOnWhatTheProgramDoes(t *testing.T) {
	labtest.OnlyLong(t)
	t.Parallel()
	dir, file := subjectFolder(t), filepath.Join(t.TempDir(), "variant")
	options := debug.Options{Arguments: []string{"--variant", file}, Patience: patience, Put: "PUT /kv/{key}", Read: "GET /kv/{key}"}
	p := must(debug.BuildWith(t.Context(), dir, options))
	place := func(text string) string {
		before, _, _ := strings.Cut(*p.Files[p.File], text)
		return fmt.Sprintf("%s:%d", p.File, strings.Count(before, "\n")+1)
	}
	for name, v := range variants(place) {
		t.Run(name, func(t *testing.T) {
			write(t, file, v.words)
			v.check(t, p)
		})
	}
	t.Run("a body has its content type", func(t *testing.T) {
		write(t, file, "")
		withJSON := *p
		withJSON.Declared = must(debuggee.Declare(`PUT /kv/{key} ["{value}"]`, "GET /kv/{key}"))
		variant{script: elected + "put x 1" + answered + "read x" + answered, want: []string{"x=some JSON"}}.check(t, &withJSON)
	})
	t.Run("a saved session and a new build keep the requests", func(t *testing.T) {
		write(t, file, "")
		r, saved := start(t, p), t.TempDir()+"/a.raft"
		r.do(elected + "rebuild; put x 1" + answered + "save " + saved)
		r.saw(view.Acknowledged, "PUT /kv/x gets 204")
		if want := `--put 'PUT /kv/{key}' --read 'GET /kv/{key}' `; !strings.Contains(read(saved), want) {
			t.Errorf("the file lacks %q:\n%s", want, read(saved))
		}
	})
}

func (v variant) check(t *testing.T, p *debuggee.Program) {
	var printed strings.Builder
	lines := must(script.Parse("variant", strings.ReplaceAll(v.script, ";", "\n")))
	format := transcript.Commands(func(_ view.Weight, text string) string { return text })
	err := transcript.Run(t.Context(), lines, start(t, p).Session, &printed, format)
	if (err != nil) != (v.fails != "") || !strings.Contains(fmt.Sprint(err), v.fails) {
		t.Errorf("the error is %v, want %q", err, v.fails)
	}
	output := strings.Join(strings.Fields(printed.String()), " ")
	for _, want := range v.want {
		if !strings.Contains(output, want) {
			t.Errorf("the output lacks %q", want)
		}
	}
	for _, unwanted := range v.unwanted {
		if strings.Contains(output, unwanted) {
			t.Errorf("the output has %q", unwanted)
		}
	}
	if t.Failed() {
		t.Log("\n" + printed.String())
	}
}
