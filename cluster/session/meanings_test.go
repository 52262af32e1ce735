package session

import (
	"errors"
	"fmt"
	"slices"
	"strings"
	"testing"

	"raftviz/cluster"
	"raftviz/cluster/labtest"
	"raftviz/cluster/view"
)

// 0.16.0 has saved each file itself. The same commands as a script end in another state.
func TestSessionsOf016KeepTheMeaningOfTheirCommands(t *testing.T) {
	for _, name := range []string{"loop", "snapshot", "read", "alone"} {
		text := readFile(t, "testdata/"+name+"-90e240a9.raft")
		s := newSession(t)
		loadsWhole(t, s, text)
		mustDo(t, s, "undo")
		_, _ = s.Do("redo") // it can repeat a violation
		loadsWhole(t, s, mustSave(t, s))

		commands, end, _ := cutEnd(text)
		typed := newSession(t)
		for line := range strings.Lines(commands) {
			_, _ = typed.Do(line) // a violation ends no session
		}
		if end.matches(typed.View()) {
			t.Errorf("%s: the typed commands have the meaning of 0.16.0", name)
		}
		loadsWhole(t, typed, mustSave(t, typed))
	}
}

func TestAKeyInASessionOf016KeepsBothPins(t *testing.T) {
	commands, end, _ := cutEnd(readFile(t, "testdata/snapshot-90e240a9.raft"))
	commands += fmt.Sprintf(keyFormat, 6)
	end.commands = sumCommands(commands)
	s := newSession(t)
	loadsWhole(t, s, commands+end.String())
	loadsWhole(t, s, mustSave(t, s))
	if saved := mustSave(t, s); !strings.Contains(saved, "# line 6: as in 0.16.0\n# line 6: by key\n") {
		t.Errorf("a pin is lost:\n%s", saved)
	}
}

func TestASavedClassKeepsTheMeaningOf016(t *testing.T) {
	const stored = `cluster; settle; campaign 1; settle; fail-disk 3 at trigger-snapshot`
	s := newSession(t, labtest.Lines(stored)...)
	c, err := s.current.parse("snapshot 3")
	if err != nil {
		t.Fatal(err)
	}
	for _, got := range []string{string(findMeaning(c, "0.10.0")), string(findMeaning(c, "0.13.0"))} {
		if got != "0.16.0" {
			t.Errorf("an older class has the meaning of %q, want 0.16.0", got)
		}
	}
	if got := findMeaning(c, "0.16.0"); got != "" {
		t.Errorf("a new class has the meaning of %q", got)
	}
}

func TestACommandDoesWhatItSays(t *testing.T) {
	const (
		led    = "cluster catchup=0; settle; campaign 1; settle; put x 1; settle; "
		slow   = led + "slow-disk 3 2; snapshot 3; "
		behind = led + `crash 3; put y 2; settle; snapshot 1; restart 3; until ready(3).snapshot != nil; until node(3).stage == "save-wal"; `
	)
	for name, commands := range map[string]string{
		"no Advance only stalls": led + "loop all save-wal append-storage send publish; put y 2; run 5; expect node(1).applied == 5",
		"a failing disk":         led + "fail-disk 3 at trigger-snapshot; snapshot 3; expect !node(3).up; restart 3; expect node(3).snapshot == 0",
		"a planned crash":        led + "crash 3 at trigger-snapshot; snapshot 3; expect !node(3).up; restart 3; expect node(3).snapshot == 0",
		"a compaction":           led + "crash 3 at trigger-snapshot; compact 3 4; expect !node(3).up",
		"no snapshot, no fault":  led + "snapshot 3; crash 3 at trigger-snapshot; snapshot 3; compact 3 5; compact 3 9; expect node(3).up",
		"a slow disk":            slow + "put y 2; run 3; expect node(3).snapshot == 0 && node(3).applied == 5; run 1; expect node(3).snapshot == 5; until caughtUp",
		"a crash in the wait":    slow + "run 1; crash 3; restart 3; run 9; expect node(3).snapshot == 0",
		"a stall in the wait":    slow + "stall 3 6; run 6; expect node(3).snapshot == 0; run 1; expect node(3).snapshot == 5",
		"alone drops an unused snapshot": behind + "crash 3; crash 1; crash 2; restart 3 alone; run 30; run 30; put z 1; settle; crash 3; restart 3; " +
			"run 30; run 30; run 30; expect leader == 3 && node(3).voters == [3] && node(3).snapshot == 0",
	} {
		s := newSession(t)
		for _, line := range labtest.Lines(commands) {
			_, err := s.Do(line)
			isSecondHistory := strings.Contains(commands, " alone") && errors.As(err, new(*cluster.Violated))
			if err != nil && !isSecondHistory {
				t.Errorf("%s: %s: %v", name, line, err)
				break
			}
		}
	}
}

func TestAReadIsAnsweredAfterTheStagesUpToPublish(t *testing.T) {
	s := newSession(t)
	commands, _, _ := cutEnd(readFile(t, "testdata/read-90e240a9.raft"))
	for line := range strings.Lines(commands) {
		mustDo(t, s, line)
	}
	waitsForRead := func() bool {
		return slices.ContainsFunc(s.View().Requests, func(r *view.Request) bool { return r.Kind == view.ReadRequest })
	}
	for s.View().Node(3).Stage <= view.Publish {
		if !waitsForRead() {
			t.Fatalf("the read is answered before %v", s.View().Node(3).Stage)
		}
		mustDo(t, s, "stage 3")
	}
	if waitsForRead() {
		t.Error("the read still waits before Advance")
	}
}

func TestASnapshotOnASlowDiskIsRefusedWhileTheLoopIsBusy(t *testing.T) {
	const slow = "cluster; settle; campaign 1; settle; slow-disk 1 2; "
	for commands, want := range map[string]string{
		slow + "snapshot 1":      `it continues after "run 4"`,
		slow + "tick 1; stage 1": "must first finish its Ready",
	} {
		s := newSession(t, labtest.Lines(commands)...)
		if _, err := s.Do("snapshot 1"); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%s: the error is %v, want %q", commands, err, want)
		}
	}
}

func TestOtherFormsOfAnOldSessionKeepTheMeaningOf016(t *testing.T) {
	text := readFile(t, "testdata/snapshot-90e240a9.raft")
	commands, _, _ := strings.Cut(text, pinMark)
	for name, form := range map[string]string{
		"the first format":  firstHeader + "\n" + commands,
		"an edited comment": strings.Replace(text, "settle\n", "settle # all have x\n", 1),
	} {
		s := newSession(t)
		if _, err := loadText(t, s, form); err != nil || !s.View().Node(3).Up {
			t.Errorf("%s: the snapshot has met the failing disk, or the error is %v", name, err)
		}
	}
}
