package session

import (
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"reflect"
	"strings"
	"testing"

	"raftviz/cluster/labtest"
	"raftviz/cluster/say"
	"raftviz/cluster/view"
)

// savedText returns a saved session of more than 1,024 steps.
func savedText(t testing.TB) string {
	s := newSession(t, "cluster seed=3 snapshot=3", "tick 1", "settle", "until leader != 0", "crash 3", "first 40 run 9", "expect node(3).up == false", "restart 3", "run 60")
	text, err := s.Saved()
	if err != nil {
		t.Fatal(err)
	}
	return text
}

// loadText writes a text to a file and loads it. It returns the output and the error. In the error, FILE
// replaces the name of the file.
func loadText(t testing.TB, s *Session, text string) (string, error) {
	t.Helper()
	path := filepath.Join(t.TempDir(), "a.raft")
	if err := os.WriteFile(path, []byte(text), 0o644); err != nil {
		t.Fatal(err)
	}
	output, err := s.Do("load " + path)
	if err != nil {
		return say.English(output), errors.New(strings.ReplaceAll(err.Error(), path, "FILE"))
	}
	return say.English(output), nil
}

func TestLoadSaysWhatIsWrongWithAFile(t *testing.T) {
	labtest.RealFiles(t)
	for _, tt := range []struct{ name, text, want string }{
		{"unknown commands", "settle\n\nsetle\ntik\n", "FILE:3: unknown command \"setle\"; did you mean settle?\nFILE:4: unknown command \"tik\"; did you mean tick?"},
		{"command of a session", "settle\ngoto 1\n", "FILE:2: goto: works only on the screen; a script can change, show and check the cluster"},
		{"failing command", "settle\nput x 1 via 7\n", "FILE:2: put: unknown node 7; nodes are 1, 2, 3"},
		{"failing expect", strings.Replace(savedText(t), "== false", "== true", 1), "FILE:7: expect: does not hold: node(3).up == true"},
		{"no command", "# nothing\n", "FILE: has no command"},
		{"binary", "settle\n\x00", "FILE: is a binary file; a script is UTF-8 text"},
		{"second cluster", "settle\ncluster\n", "FILE:2: cluster: there is a cluster already; in a script, only the first command can start one"},
		{"invalid settings", "cluster nodes=3 heartbeat=10 election=5\n", "cluster: heartbeat=10 is out of range; 1-4 is allowed"},
	} {
		t.Run(tt.name, func(t *testing.T) {
			t.Setenv("TMPDIR", t.TempDir())
			s := newWithLeader(t)
			before := fmt.Sprint(s.Branches())
			if _, err := loadText(t, s, tt.text); err == nil || !strings.HasPrefix(err.Error(), "load: "+tt.want) {
				t.Errorf("\n got %v\nwant load: %s", err, tt.want)
			}
			if after := fmt.Sprint(s.Branches()); after != before {
				t.Errorf("the branches are %s, want %s", after, before)
			}
			if n := clusterDirs(t); n != 1 {
				t.Errorf("there are directories of %d clusters, want 1", n)
			}
		})
	}
}

func TestLoadComparesTheChecksums(t *testing.T) {
	text := savedText(t)
	commands, saved, _ := cutEnd(text)
	// ending returns the file with a changed last line, which has the checksums.
	ending := func(change func(*endLine)) string {
		e := saved
		change(&e)
		return commands + e.String()
	}
	old, err := os.ReadFile("testdata/format1.raft")
	if err != nil {
		t.Fatal(err)
	}
	const same = "the replay ended in the same state"
	const withoutPins = `; the session was edited, so its pins (the comments "# line") are not used, and it runs as a plain script`
	for _, tt := range []struct{ name, text, want string }{
		{"as saved", text, same},
		{"with other line ends", strings.ReplaceAll(text, "\n", "\r\n"), same},
		{"without the last line end", strings.TrimSuffix(text, "\n"), same},
		{"with a comment added", "# A comment.\n" + text, same + withoutPins},
		{"with a command changed", strings.Replace(text, "run 60", "run 59", 1),
			"the replay ended in another state: the file was changed after it was saved" + withoutPins},
		{"with another number of steps", ending(func(e *endLine) { e.steps, e.state = 7, 0 }),
			"the replay ended in another state: the saved session had 7 steps"},
		{"with another state", ending(func(e *endLine) { e.state = 0 }),
			"the replay ended in another state after the same number of steps"},
		{"of a program", programHeader + "raftviz debug --run s.raft node\n" + ending(func(e *endLine) { e.state = 0 }),
			"the saved nodes were a program, and raftviz's own end in another state; start that program from the home screen or with raftviz debug, and load the file there"},
		{"of another version", ending(func(e *endLine) { e.fields = 0 }),
			"another version of raftviz saved the file, so the states are not compared"},
		{"cut short", text[:strings.Index(text, "crash 3")], "the file has no checksums to compare with"},
		{"cut short in the last line", text[:len(text)-7], `the line "# end:" is damaged or missing, so the pins (the comments "# line") are not used, and the file runs as a plain script`},
		{"with a command behind the end", text + "tick 1\n", "the line with the checksums is damaged or not the last, so nothing is compared"},
		{"of the first format", string(old), "an older version of raftviz wrote the checksums in the file, so they are ignored"},
	} {
		t.Run(tt.name, func(t *testing.T) {
			s := newSession(t)
			output, err := loadText(t, s, tt.text)
			if want := fmt.Sprintf("step %d of %[1]d; %s\n", s.At(), tt.want); err != nil || output != want {
				t.Errorf("\n got %q, %v\nwant %q", output, err, want)
			}
		})
	}
}

func TestASessionOfTheFirstFormatIsReplayed(t *testing.T) {
	s := newSession(t, "load testdata/format1.raft")
	if got := s.View(); got.Step != 109 || got.Node(3).Up {
		t.Errorf("the replay ends at step %d, want 109; n3 is up: %v, want false", got.Step, got.Node(3).Up)
	}
}

// This test also finds new fields that the checksum of a state does not cover.
func TestTheChecksumCoversEveryFieldOfANode(t *testing.T) {
	v := *newWithLeader(t).View()
	n := *v.Nodes[0]
	v.Nodes = []*view.Node{&n}
	original := stateSum(&v)
	// check changes one field after the other.
	check := func(of reflect.Value) {
		for i := range of.NumField() {
			field := of.Field(i)
			old := reflect.ValueOf(field.Interface())
			switch {
			case !field.IsZero():
				field.SetZero()
			case field.CanInt():
				field.SetInt(1)
			case field.CanUint():
				field.SetUint(1)
			case field.Kind() == reflect.Bool:
				field.SetBool(true)
			case field.Kind() == reflect.String:
				field.SetString("x")
			case field.Kind() == reflect.Pointer:
				field.Set(reflect.New(field.Type().Elem()))
			case field.Kind() == reflect.Struct:
				field.Field(0).SetBool(true)
			default:
				field.Set(reflect.MakeSlice(field.Type(), 1, 1))
			}
			if stateSum(&v) == original {
				t.Errorf("the checksum does not cover %v.%s", of.Type(), of.Type().Field(i).Name)
			}
			field.Set(old)
		}
	}
	check(reflect.ValueOf(&n).Elem())
	disk := *n.Disk
	n.Disk = &disk
	check(reflect.ValueOf(&disk).Elem())
}

func TestLoadRunsAScriptOnANewBranch(t *testing.T) {
	s := newWithLeader(t)
	output, err := loadText(t, s, "\ufeffhelp tick\r\ncluster nodes=1\r\ntick all 3\r\nexpect tick == 3\r\nshow kv\r\n")
	if err != nil || !strings.HasPrefix(output, "step 3 of 3 in a; ") {
		t.Errorf("load returns %q, %v; want step 3 of the branch a", output, err)
	}
	want := []Branch{{"main", "", 0, 121, 121, false, false}, {"a", "", 0, 3, 3, true, false}}
	if got := s.Branches(); fmt.Sprint(got) != fmt.Sprint(want) {
		t.Errorf("the branches are %v, want %v", got, want)
	}
	if output, err = loadText(t, s, "settle"); err != nil || !strings.Contains(output, " in a-1; ") {
		t.Errorf("the second load returns %q, %v; want the branch a-1", output, err)
	}
	mustDo(t, s, "branch a")
	mustDo(t, s, "back")
	mustDo(t, s, "crash 1")
	if got := s.Branches()[3]; got.Parent != "a" || got.Newest != 3 {
		t.Errorf("the new branch is %v; want one of a that ends at step 3", got)
	}
}

func TestALoadCanBeCancelled(t *testing.T) {
	labtest.RealFiles(t)
	text := savedText(t)
	_, saved, _ := cutEnd(text)
	t.Setenv("TMPDIR", t.TempDir())
	s := newWithLeader(t)
	cancelled := errors.New("cancelled")
	s.Progress(func(done, total int) error {
		if done != 1024 || total != saved.steps {
			t.Errorf("the progress is %d of %d, want 1024 of %d", done, total, saved.steps)
		}
		return cancelled
	})
	if _, err := loadText(t, s, text); err == nil || !strings.HasSuffix(err.Error(), ": cancelled") {
		t.Errorf("the error is %v, want cancelled", err)
	}
	if len(s.Branches()) != 1 || clusterDirs(t) != 1 {
		t.Errorf("the branches are %v with directories of %d clusters, want one of each", s.Branches(), clusterDirs(t))
	}
}
