package session

import (
	"errors"
	"fmt"
	"reflect"
	"slices"
	"strings"
	"testing"

	"raftviz/cluster/internal/pin"
	"raftviz/cluster/labtest"
	"raftviz/cluster/say"
	"raftviz/cluster/setting"
)

func guestAfter(t *testing.T, script string) *Session {
	s := ForGuest(Limits{Steps: 50_000, Kept: 4000, Branches: 8, Line: 1000})
	t.Cleanup(func() { s.Close() })
	for _, line := range labtest.Lines(script) {
		if _, err := s.Do(line, ByKey); err != nil && !errors.As(err, new(*Break)) {
			t.Fatal(line, err)
		}
	}
	return s
}

// describeWork returns the branches with their scripts and checksums, and the breakpoints.
func describeWork(s *Session) string {
	text := fmt.Sprintln(s.Branches(), say.Each(s.breakpoints.describe(), commentOf))
	for _, b := range s.branches {
		text += fmt.Sprintln(b.file("save"))
	}
	return text
}

func alwaysFits(float64) bool { return true }

func TestARestoredSessionIsTheShelvedOne(t *testing.T) {
	t.Parallel()
	for _, script := range []string{
		"until leader != 0; put x 1; settle; expect leader != 0; back 9; crash leader; run 2; fork other; branch main",
		"cluster nodes=2; given 1 log=1,2 term=2; campaign 1; settle; rerun seed=5; back 3",
		"breakpoint leader != 0; run 50; watch leader; put x 1; undo; cluster seed=3; step 4; delete-branch main",
	} {
		s := guestAfter(t, script)
		want := describeWork(s)
		shelf := s.Shelve(1 << 20)
		stop := errors.New("stop")
		s.Progress(func(int, int) error { return stop })
		if _, err := shelf.Restore(alwaysFits); err != stop || s.Lab() != nil {
			t.Errorf("%s: a stopped restore gives %v, and the branches %v", script, err, s.Branches())
		}
		leftOut, err := shelf.Restore(alwaysFits)
		if got := describeWork(s); got != want || leftOut != nil || err != nil {
			t.Errorf("%s: %v, %v, and\n%s\nwant\n%s", script, leftOut, err, got, want)
		}
	}
}

func TestARestoredBranchEndsBeforeTheCommandThatDoesNotFit(t *testing.T) {
	t.Parallel()
	s := guestAfter(t, "settle; run 2; run 3; run 1; fork other; back 1")
	shelf, fits := s.Shelve(1<<20), func(float64) bool { return s.Lab().View().Tick < 4 }
	s.Progress(func(int, int) error {
		if !fits(1) {
			t.Error("a server can measure the session while it is too large")
		}
		return nil
	})
	leftOut, err := shelf.Restore(fits)
	if got, want := describeWork(s), describeWork(guestAfter(t, "settle; run 2; fork other")); got != want || err != nil {
		t.Errorf("%v, and\n%s\nwant\n%s", err, got, want)
	}
	if want := `main has the first 2 of its 4 commands. There is no room for the next one, "run 3".`; !strings.Contains(fmt.Sprint(leftOut), want) {
		t.Error(leftOut)
	}
}

func TestAShelfKeepsTheCommandsOfTheCurrentBranchFirst(t *testing.T) {
	t.Parallel()
	s := guestAfter(t, "run 2; run 3; fork other")
	leftOut, err := s.Shelve(3 * (shelvedCommandBytes + len("run 2"))).Restore(alwaysFits)
	if want := "[The branch main has the first 1 of its 2 commands. The server could not keep more.]"; fmt.Sprint(leftOut) != want || err != nil {
		t.Error(leftOut, err)
	}
}

// reread returns a session with the commands of another one, after an edit of their JSON.
func reread(t *testing.T, from *Session, edits ...string) (s *Session, leftOut []*say.Text) {
	t.Helper()
	text, _ := from.CopyShelf(1 << 20).MarshalJSON()
	for old := range slices.Chunk(edits, 2) {
		if !strings.Contains(string(text), old[0]) {
			t.Fatalf("%s has no %s", text, old[0])
		}
	}
	s = guestAfter(t, "")
	shelf, err := s.ReadShelf([]byte(strings.NewReplacer(edits...).Replace(string(text))))
	if err == nil {
		leftOut, err = shelf.Restore(alwaysFits)
	}
	if err != nil {
		t.Fatal(err)
	}
	return s, leftOut
}

func TestAStoredUntilKeepsItsStepsIfItsConditionChanges(t *testing.T) {
	t.Parallel()
	from := guestAfter(t, "until leader != 0")
	pinned := fmt.Sprintf(`,"steps":%d`, from.At())
	for _, stored := range []string{pinned, ""} { // 0.13.0 has no pin
		if s, leftOut := reread(t, from, "leader != 0", "tick == 1", pinned, stored); s.At() != from.At() || leftOut != nil {
			t.Errorf("the replay has %d steps, want %d: %v", s.At(), from.At(), leftOut)
		}
	}
}

func TestAStoredCommandKeepsTheMeaningOfItsRelease(t *testing.T) {
	t.Parallel()
	from := guestAfter(t, "until leader != 0; http PUT /a%01b 1")
	current := fmt.Sprintf(`"newerThan":%q`, pin.Releases[0])
	older, _ := reread(t, from, current, `"newerThan":"0.9.0"`)
	again, _ := reread(t, older)
	same, _ := reread(t, from)
	for s, want := range map[*Session]pin.Release{older: pin.Release10, again: pin.Release10, same: ""} {
		if got := s.current.done[1].command.Pin().Release; got != want {
			t.Errorf("the command has the meaning of %q, want %q", got, want)
		}
	}
}

func TestABranchEndsBeforeTheCommandThatCannotBeRepeated(t *testing.T) {
	t.Parallel()
	from := guestAfter(t, "run 2; fork other; run 3; run 1; branch main")
	s, leftOut := reread(t, from, `"run 3"`, `"run 4"`)
	if got, want := describeWork(s), describeWork(guestAfter(t, "run 2; fork other; branch main")); got != want {
		t.Errorf("the session is\n%s\nwant\n%s", got, want)
	}
	if want := "other has the first 1 of its 3 commands. The next one cannot be repeated: the replay made"; !strings.Contains(fmt.Sprint(leftOut), want) {
		t.Error(leftOut)
	}
}

func TestANewBranchIsYoungerThanTheRestoredOnes(t *testing.T) {
	t.Parallel()
	s, _ := reread(t, guestAfter(t, "run 1; fork second"))
	if _, err := s.Do("fork third"); err != nil {
		t.Fatal(err)
	}
	if s, _ = reread(t, s); s.Branches()[2].Name != "third" {
		t.Errorf("the branches are %v", s.Branches())
	}
}

func TestReleasedShelfKeepsItsKeys(t *testing.T) {
	t.Parallel()
	const released = `{"branches":[{"name":"a","number":2,"parent":"b","fork":3,"shown":4,"automatic":true,"ofLesson":true,"isAttempt":true,` +
		`"setup":"cluster","given":["given 1 log=1"],"commands":[{"text":"run 1","end":5,"ending":2,"continued":true,"byKey":true,"steps":6}],` +
		`"total":7}],"breakpoints":[["watch","leader"]]}`
	shelf, err := guestAfter(t, "").ReadShelf([]byte(released))
	if err != nil {
		t.Fatal(err)
	}
	want := shelvedBranch{
		blank: branch{name: "a", number: 2, fork: 3, shown: 4, automatic: true, ofLesson: true}, parentName: "b", awaitsRules: true,
		settings: setting.Defaults(), given: []string{"given 1 log=1"}, total: 7, newerThan: pin.Release10,
		commands: []shelvedCommand{{"run 1", pin.Pin{Steps: 6, ByKey: true}, 5, violating, true}},
	}
	if !reflect.DeepEqual(shelf.branches[0], want) || shelf.breakpoints[0] != [2]string{"watch", "leader"} {
		t.Errorf("the shelf has %+v and %v", shelf.branches[0], shelf.breakpoints)
	}
}
