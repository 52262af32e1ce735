//go:build unix

package debug_test

import (
	"io"
	"strings"
	"testing"

	"raftviz/cluster/labtest"
	"raftviz/cluster/script"
	"raftviz/cluster/transcript"
)

func TestAScriptFailsIfItDoesNotExpectTheEndOfTheProgram(t *testing.T) {
	labtest.OnlyLong(t)
	t.Parallel()
	p := smallNode(t,
		"func main() {", `func main() { if strings.Count(strings.Join(os.Args, ""), "http://") == 1 { panic("alone") }`,
		"s.values[c.Key] = c.Val", `if c.Val == "boom" { panic("boom") } else if c.Val == "exit" { os.Exit(0) }; s.values[c.Key] = c.Val`,
		"func serve(w http.ResponseWriter, r *http.Request) {",
		`func serve(w http.ResponseWriter, r *http.Request) { if r.URL.Path == "/panic" { panic("oops") } else if r.URL.Path == "/exit" { os.Exit(3) }`)
	const boom = "put x boom; settle; "
	for lines, want := range map[string]string{
		"put x 1; settle; crash 2; remove 3; run 5": "",
		boom:                                            "s:5: n1 stopped: panic: boom",
		"remove 3; run 5; restart 3; run 5":             "",
		"put x exit; settle":                            "n1 stopped: the program ended with exit status 0",
		boom + "put y 1 via 1":                          "s:5: n1 stopped: panic: boom",
		boom + "expect leader != 1":                     "n1 stopped: panic: boom",
		boom + "expect leader == 7":                     "does not hold",
		boom + `expect node(1).failure contains "boom"`: "",
		boom + `happened node(1).failure != ""`:         "",
		boom + `expect node(1).failure contains "other" || tick >= 0`:           "n1 stopped: panic: boom",
		`http GET /exit via 2; settle; expect node(2).failure != ""; ` + boom:   "n1 stopped: panic: boom",
		"http GET /exit via 2; settle; restart 2; settle":                       "n2 stopped: the program ended with exit status 3",
		"http GET /panic; settle; put x 1; settle; expect answer.status == 204": "an HTTP handler of n1 has panicked",
		"http GET /panic; settle; expect answer.status == 0; put x 1; settle":   "",
	} {
		s := must(script.Parse("s", strings.Join(labtest.Lines(elected+lines), "\n")))
		err := transcript.Run(t.Context(), s, start(t, p).Session, io.Discard, transcript.Quiet)
		if want == "" && err != nil || want != "" && (transcript.ExitStatus(err) != transcript.ExitUnmet || !strings.Contains(err.Error(), want)) {
			t.Errorf("%s: the error is %v, want %q", lines, err, want)
		}
	}
	err := transcript.Run(t.Context(), must(script.Parse("s", "cluster nodes=1")), start(t, p).Session, io.Discard, transcript.Quiet)
	if transcript.ExitStatus(err) != transcript.ExitUnmet || !strings.Contains(err.Error(), "panic: alone") {
		t.Errorf("after a panic at the start, the error is %v", err)
	}
}

func TestAScriptFailsIfItDoesNotExpectABreach(t *testing.T) {
	labtest.OnlyLong(t)
	t.Parallel()
	p := smallNode(t, sendFirst...)
	errorOf := func(text string) error {
		return transcript.Run(t.Context(), must(script.Parse("s", text)), start(t, p).Session, io.Discard, transcript.Quiet)
	}
	for lines, want := range map[string]string{
		"settle":                              "",
		elected + "put x 1":                   `s:3: n2 breached save-before-send`,
		elected + "breached save-before-send": "",
		elected + "breached send-all":         "no breach of send-all was seen",
		elected + "expect leader == 7":        "does not hold",
		"settle; breached save-before-send":   "no breach of save-before-send was seen",
	} {
		err := errorOf(strings.Join(labtest.Lines(lines), "\n"))
		if want == "" && err != nil || want != "" && (transcript.ExitStatus(err) != transcript.ExitUnmet || !strings.Contains(err.Error(), want)) {
			t.Errorf("%s: the error is %v, want %q", lines, err, want)
		}
	}
	r := start(t, p)
	r.do(elected + "put x 1")
	saved := must(r.Saved())
	if err := errorOf(saved); err != nil {
		t.Errorf("a saved session fails: %v", err)
	}
	if err := errorOf(strings.Replace(saved, "put x 1", "put x 2", 1)); transcript.ExitStatus(err) != transcript.ExitUnmet {
		t.Errorf("an edited session has the error %v", err)
	}
}
