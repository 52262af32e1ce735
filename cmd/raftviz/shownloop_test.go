package main

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"raftviz/cluster/labtest"
	"raftviz/cluster/program"
	"raftviz/ui"
)

// TestTheLoopOnTheScreenPassesLoopCheck copies the short and the long form of the loop from the code pane.
func TestTheLoopOnTheScreenPassesLoopCheck(t *testing.T) {
	labtest.OnlyLong(t)
	script := filepath.Join(t.TempDir(), "start.raft")
	if err := os.WriteFile(script, []byte("cluster\n"), 0o666); err != nil {
		t.Fatal(err)
	}
	for height, lines := range map[int]int{24: 11, 50: 15} {
		screen, err := ui.Picture{Script: script, Width: 120, Height: height, Appearance: ui.Appearance{View: "ready"}}.Screenshot(ui.Newest, "a.txt")
		if err != nil {
			t.Fatal(err)
		}
		_, pane, _ := strings.Cut(screen, "the Ready loop ─")
		loop := ""
		for _, row := range strings.Split(pane, "\n")[1 : 1+lines] {
			loop += string([]rune(row)[66:]) + "\n" // behind the stages and the marks
		}
		file := filepath.Join(t.TempDir(), "loop.go")
		if err := program.WriteTemplate(file); err != nil {
			t.Fatal(err)
		}
		template, err := os.ReadFile(file)
		if err != nil {
			t.Fatal(err)
		}
		const head = "\nfunc readyLoop(n Node) {\n"
		before, _, _ := strings.Cut(string(template), head)
		if err := os.WriteFile(file, []byte(before+head+loop+"\n}\n"), 0o666); err != nil {
			t.Fatal(err)
		}
		var out strings.Builder
		check := loopCheck{file: file, out: file + ".raft", seeds: 1, to: &out}
		if err := check.run(t.Context()); err != nil {
			t.Errorf("%v\n%s\n%s", err, loop, &out)
		}
	}
}
