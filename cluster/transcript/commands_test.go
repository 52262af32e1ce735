package transcript

import (
	"context"
	"errors"
	"strings"
	"testing"

	"raftviz/cluster/labtest"
	"raftviz/cluster/script"
	"raftviz/cluster/session"
	"raftviz/cluster/view"
)

// end returns the summary at the end of an output.
func end(out string) string { return out[strings.LastIndex(out, "\n\n")+2:] }

func TestSummarySaysHowTheRunEnded(t *testing.T) {
	for name, tt := range map[string]struct{ script, want string }{
		"all is well": {"settle\ncampaign 1\nsettle\nexpect leader == 1", `
steps   79 in 0 ticks
checks  1 held
leader  n1 leads term 2
safety  no property is violated
`},
		"two leaders": {"settle\ncampaign 1\nsettle\nisolate 1\nsettle\ncampaign 2\nsettle", `
steps   119 in 0 ticks
leader  n1 leads term 2, n2 leads term 3
safety  no property is violated
`},
		"no leader": {"settle\ncampaign 1\nsettle\ncrash 1\ncrash 2", `
steps   81 in 0 ticks
leader  no node has led since step 80 (tick 0); the last leader was n1
        because   n1 is down
                  n2 is down
                  n3 has no quorum without n1, n2
safety  no property is violated
`},
		"an expectation fails": {"settle\ncampaign 1\nsettle\nexpect term == 2\nexpect leader == 2", `
steps   79 in 0 ticks
checks  1 held, 1 failed
leader  n1 leads term 2
safety  no property is violated
status  1, because the condition in line 5 does not hold
`},
		"a command is wrong": {"until leader == 3\ntick 5", `
status  2, because the command in line 2 fails
`},
		"a property is violated": {"settle\nviolate forget-vote-on-restart on 1\ncampaign 2\nsettle 2\nsettle 1\ncrash 1\nrestart 1\nsettle 1\ndeliver 1->2\ncampaign 3\nsettle 3\nsettle 1\ndeliver 1->3", `
status  1, because the script does not expect that election-safety is violated
`},
	} {
		t.Run(name, func(t *testing.T) {
			out, _ := run(t, context.Background(), tt.script, plain)
			if got := "\n" + end(out); !strings.HasSuffix(got, tt.want) {
				t.Errorf("the output is\n%s\nwant at its end%s", out, tt.want)
			}
		})
	}
}

// A command with many elections has a few lines.
func TestACommandHasAFewLines(t *testing.T) {
	labtest.OnlyLong(t)
	out, err := run(t, context.Background(), "link all loss=60%\nrun 40000\n", plain)
	if lines := strings.Count(out, "\n"); err != nil || lines > 20 || !strings.Contains(out, "more events like these") {
		t.Errorf("the output has %d lines, want at most 20 with a note of what is left out (%v):\n%s", lines, err, out)
	}
}

func TestImportantPartsAreMarked(t *testing.T) {
	marked := map[string]view.Weight{}
	_, err := run(t, context.Background(), "settle\ncampaign 1\nsettle\ncrash 1\n", Commands(func(w view.Weight, text string) string {
		marked[text] = w
		return text
	}))
	for text, want := range map[string]view.Weight{"n1 became leader at term 2": view.Notable, "n1 crashed: it lost the commit index 4, which raft learns again": view.Bad, "1 step": view.Minor} {
		if got, ok := marked[text]; !ok || got != want {
			t.Errorf("%q has the weight %d, want %d (%v, %v)", text, got, want, marked, err)
		}
	}
}

func TestAMistakeInASavedCheckCountsAsHeldWithAWarning(t *testing.T) {
	const saved = "cluster\nexpect ready(1).entries != nil\n# end: 0 steps, commands 00000000, fields 00000004, state 00000000\n"
	out, err := run(t, context.Background(), saved, plain)
	if err != nil || !strings.Contains(out, "warning: expect: entries") || !strings.Contains(out, "1 held") {
		t.Errorf("got %v and\n%s", err, out)
	}
}

func TestACommandWithAnOldMeaningNamesItsRelease(t *testing.T) {
	s, err := script.Open("../session/testdata/snapshot-90e240a9.raft", nil)
	if err != nil {
		t.Fatal(err)
	}
	on := session.New("")
	defer on.Close()
	var out strings.Builder
	err = errors.Join(session.StoredIn(s).Pin(on), Run(t.Context(), s, on, &out, plain))
	if err != nil || strings.Count(out.String(), "as in 0.16.0") != 1 {
		t.Errorf("got %v and\n%s", err, &out)
	}
}
