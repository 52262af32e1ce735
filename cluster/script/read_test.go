package script

import (
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"raftviz/cluster/command"
	"raftviz/cluster/internal/pin"
	"raftviz/cluster/say"
	"raftviz/cluster/userfile"
)

func TestReadSaysWhatIsWrongWithAScript(t *testing.T) {
	for _, tt := range []struct{ name, text, want string }{
		{"binary", "settle\n\x00", "stdin: is a binary file; a script is UTF-8 text"},
		{"not UTF-8", "settle\nnote \xff\n", "stdin:2: the line is not UTF-8 text"},
		{"control character", "settle\nnote \x1b[31m\n", `stdin:2: the line has the control character '\x1b'; a command is one line of text`},
		{"too large", strings.Repeat("# 34567\n", userfile.MaxScriptBytes/8) + "\n", "stdin: is too large; a script has at most 16 MiB"},
		{"huge line", "settle\n\nnote " + strings.Repeat("x", command.MaxLine), "stdin:3: the line is 65541 bytes long; at most 65536 are allowed"},
		{"several lines", "settle\ntik\n\ntick 12", "stdin:2: unknown command \"tik\"; did you mean tick?\nstdin:4: tick: \"12\" is out of range; nodes are 1-9; \"run 12\" runs that many ticks"},
		{"second cluster", "cluster\ncluster", "stdin:2: cluster: there is a cluster already; in a script, only the first command can start one"},
		{"late cluster", "help\nsettle\ncluster", "stdin:3: cluster: there is a cluster already; in a script, only the first command can start one"},
	} {
		t.Run(tt.name, func(t *testing.T) {
			_, err := Open("-", strings.NewReader(tt.text))
			if err == nil || err.Error() != tt.want {
				t.Errorf("got  %v\nwant %s", err, tt.want)
			}
		})
	}
}

func TestReadNamesOnlyTheFirstWrongLines(t *testing.T) {
	_, err := Open("-", strings.NewReader(strings.Repeat("nope\n", 100)))
	if got := strings.Count(err.Error(), "\n") + 1; got != maxErrors {
		t.Errorf("%d lines are named, want %d", got, maxErrors)
	}
}

func TestReadIgnoresBlankLinesAndComments(t *testing.T) {
	s, err := Open("-", strings.NewReader("\ufeffcluster nodes=1\r\n\r\n  # comment\n\tsettle # comment\nnote last line"))
	if err != nil {
		t.Fatal(err)
	}
	var got []string
	for _, l := range s.Lines {
		got = append(got, l.Command.String())
	}
	if want := "cluster nodes=1, settle, note last line"; strings.Join(got, ", ") != want {
		t.Errorf("got %q, want %s", got, want)
	}
	if s.Lines[2].Number != 5 {
		t.Errorf("the last line has number %d, want 5", s.Lines[2].Number)
	}
}

func TestOpenSaysWhatIsWrongWithAFile(t *testing.T) {
	dir := t.TempDir()
	missing := filepath.Join(dir, "missing.raft")
	if _, err := Open(missing, nil); err == nil || err.Error() != missing+": cannot be opened: no such file or directory" {
		t.Errorf("the error for a missing file is %v", err)
	}
	if _, err := Open(dir, nil); err == nil || err.Error() != dir+": cannot be read: is a directory" {
		t.Errorf("the error for a directory is %v", err)
	}
}

// The file has 100 MB, most of which take no space on the disk.
func TestOpenRefusesALargeFile(t *testing.T) {
	path := filepath.Join(t.TempDir(), "large.raft")
	f, err := os.Create(path)
	if err != nil {
		t.Fatal(err)
	}
	if _, err := f.WriteString(strings.Repeat("# 34567\n", userfile.MaxScriptBytes/8+1)); err != nil {
		t.Fatal(err)
	}
	if err := f.Truncate(100 << 20); err != nil {
		t.Fatal(err)
	}
	if err := f.Close(); err != nil {
		t.Fatal(err)
	}
	if _, err := Open(path, nil); err == nil || !strings.HasSuffix(err.Error(), ": is too large; a script has at most 16 MiB") {
		t.Errorf("the error is %v; want one that the file is too large", err)
	}
}

func TestAScriptIsReadAsItIsTyped(t *testing.T) {
	const end = "\n" + pin.EndMark + "1 steps"
	for text, want := range map[string]string{
		"crash 3; settle;run 2；heal;":                      "1 crash 3, 1 settle, 1 run 2, 1 heal",
		"put x 1;settle\nput y 2;\nhttp GET /x; settle":    "1 put x 1, 1 settle, 2 put y 2, 3 http GET /x, 3 settle",
		"cluster nodes=1 names=a;; crash a; # down":        "1 cluster nodes=1 names=a, 1 crash 1",
		"put k a;b; put l 'c; settle'; put m ;; settle":    "1 put k a;b, 1 put l 'c; settle', 1 put m ;, 1 settle",
		"settle; heal # not; crash 1\n# not; crash 1":      "1 settle, 1 heal",
		"settle; note a; crash 1\nnote a\u3000b":           "1 settle, 1 note a; crash 1, 2 note a\u3000b",
		"expect let a = 1; tick > a; heal":                 "1 expect let a = 1; tick > a, 1 heal",
		"expect true; tick > 1":                            "1 expect true; tick > 1",
		"\u00a0:crash\u20033\n\u3000# no\nheal\u200b":      "1 crash 3, 3 heal",
		"put x \u00a01\u00a0\nput x 1\u202fvia\u202f2":     "1 put x 1, 2 put x 1 via 2",
		"put\u00a0k\u00a0'a\u00a0b'\nput name Ann\u00a0Li": "1 put k a\u00a0b, 2 put name Ann\u00a0Li",
		"put k a;settle\nput k\u00a0 1;" + end:             "1 put k a;settle, 2 put k\u00a0 1;",
		"crash\u00a03; heal" + end + "\nput k a;settle":    "1 crash 3, 1 heal, 3 put k a, 3 settle",
		"settle; settel; heal":                             `a:1: unknown command "settel;"; "help" lists the commands`,
	} {
		s, err := Parse("a", text)
		got := strings.Join(say.Each(s.Lines, func(l Line) string { return fmt.Sprint(l.Number, " ", l.Command) }), ", ")
		if err != nil {
			got = err.Error()
		}
		if got != want {
			t.Errorf("%q gives %q, want %q", text, got, want)
		}
	}
}
