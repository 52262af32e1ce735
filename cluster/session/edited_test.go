package session

import (
	"hash/crc32"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"raftviz/cluster/command"
	"raftviz/cluster/script"
)

const unusedPins = `(the comments "# line") are not used`

// savedWithPins returns a session with each kind of pin and two breakpoints, as this build and two releases write it.
func savedWithPins(t *testing.T) (files map[string]string, loop string) {
	loop = filepath.Join(t.TempDir(), "loop.go")
	writeLoop(t, loop, correctEnd)
	s := newSession(t, "cluster", "loop all "+command.Quote(loop), "until leader != 0", "settle")
	if _, err := s.Do("crash 1", ByKey); err != nil {
		t.Fatal(err)
	}
	mustDo(t, s, "break election")
	mustDo(t, s, "watch leader")
	const comments = "# breakpoint: \"election\"\n# watch: \"leader\"\n"
	plain := mustSave(t, s)
	commands, end, _ := cutEnd(plain)
	end.commands = crc32.ChecksumIEEE([]byte(commands + comments))
	return map[string]string{
		"now": WithBreakpoints(plain, s.breakpoints.describe()), "0.13.0": commands + comments + end.String(), "0.12.0": plain + comments,
	}, loop
}

var breakpointEdits = map[string]func(string) string{
	"none": func(text string) string { return text },
	"delete all": func(text string) string {
		return regexp.MustCompile(`(?m)^# (breakpoint|watch).*\n`).ReplaceAllString(text, "")
	},
	"delete one": strings.NewReplacer("# watch: \"leader\"\n", "").Replace,
	"change":     strings.NewReplacer(`"election"`, `"commit"`).Replace,
	"unquote":    strings.NewReplacer(`"election"`, "commit").Replace,
	"add":        strings.NewReplacer(endMark, "# watch: \"term\"\n"+endMark).Replace,
	"add on top": func(text string) string { return "# watch: \"term\"\n" + text },
}

// pinned returns the lines of a text after Pin, and what is said about them without a replay.
func pinned(t *testing.T, text string) (lines []script.Line, warning string) {
	t.Helper()
	parsed, err := script.Parse("a.raft", text)
	if err != nil {
		t.Fatal(err)
	}
	stored := StoredIn(parsed)
	if err := stored.Pin(newSession(t)); err != nil {
		t.Fatal(err)
	}
	if note := stored.Warning(nil); note != nil {
		warning = note.String()
	}
	return parsed.Lines, warning
}

func TestEditingABreakpointKeepsThePins(t *testing.T) {
	files, loop := savedWithPins(t)
	if err := os.Remove(loop); err != nil {
		t.Fatal(err)
	}
	for release, saved := range files {
		for name, edit := range breakpointEdits {
			t.Run(release+"/"+name, func(t *testing.T) {
				loadsWhole(t, newSession(t), edit(saved))
				lines, warning := pinned(t, edit(saved)+"seeds 2\n")
				if crash := lines[4].Command; !crash.Pin().ByKey || warning != "" {
					t.Errorf("%v has the pin %+v, and the warning is %q", crash, crash.Pin(), warning)
				}
			})
		}
	}
}

func TestEditingABreakpointKeepsTheSavedTextOfAChangedLoop(t *testing.T) {
	files, loop := savedWithPins(t)
	writeLoop(t, loop, silentEnd)
	for name, edit := range breakpointEdits {
		if got := loadsWhole(t, newSession(t), edit(files["now"])); !strings.Contains(got, "run its saved text") {
			t.Errorf("%s: load says %q", name, got)
		}
		if got := loadsWhole(t, newSession(t), WithHeader(edit(files["now"]), "# a\n")); !strings.Contains(got, "run its saved text") {
			t.Errorf("%s: with a header, load says %q", name, got)
		}
	}
}

func TestUnusedPinsAreReported(t *testing.T) {
	files, loop := savedWithPins(t)
	saved := files["now"]
	withoutEnd, _, _ := cutEnd(saved)
	edits := map[string]string{
		"another command":   strings.Replace(saved, "crash 1", "crash 2", 1) + "seeds 2\n",
		"moved lines":       strings.Replace(saved, "settle\n", "settle\nexpect true\n", 1),
		"no-break space":    strings.Replace(saved, "# end: ", "#\u00a0end: ", 1),
		"no-break comments": strings.ReplaceAll(saved, "# ", "#\u00a0"),
		"no last line":      withoutEnd,
	}
	for name, text := range edits {
		if lines, warning := pinned(t, text); lines[4].Command.Pin().ByKey || !strings.Contains(warning, unusedPins) {
			t.Errorf("%s: line 5 has the pin %+v, and the warning is %q", name, lines[4].Command.Pin(), warning)
		}
	}
	if err := os.Remove(loop); err != nil {
		t.Fatal(err)
	}
	for name, text := range edits {
		if _, err := loadText(t, newSession(t), text); err == nil || !strings.Contains(err.Error(), unusedPins) {
			t.Errorf("%s: without the loop's file, load ends with %v", name, err)
		}
	}
}

func TestASessionThatNamesAnotherLoopRunsIt(t *testing.T) {
	files, loop := savedWithPins(t)
	writeLoop(t, filepath.Join(filepath.Dir(loop), "other.go"), correctEnd+"\n// another text")
	if _, warning := pinned(t, strings.Replace(files["now"], "loop.go", "other.go", 1)); !strings.Contains(warning, "the new text of") {
		t.Errorf("the warning is %q", warning)
	}
}
