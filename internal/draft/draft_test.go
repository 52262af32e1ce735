package draft

import (
	"fmt"
	"hash/crc32"
	"path/filepath"
	"strings"
	"testing"

	"raftviz/cluster/labtest"
	"raftviz/cluster/say"
	"raftviz/cluster/script"
	"raftviz/cluster/session"
	"raftviz/ui/lang"
	"raftviz/ui/pictures"
	"raftviz/walkthrough"
)

func TestMain(m *testing.M) { labtest.MainInMemory(m) }

func parse(t *testing.T, commands string) *script.Script {
	s, err := script.Parse("demo.raft", strings.ReplaceAll(commands, "; ", "\n"))
	if err != nil {
		t.Fatal(err)
	}
	return s
}

// draftOf returns a draft whose pictures have passed their check too.
func draftOf(t *testing.T, in lang.Language, s *script.Script) *walkthrough.Lesson {
	t.Helper()
	text, warning, err := Write(t.Context(), in, s)
	if err != nil || warning != nil {
		t.Fatal(err, warning)
	}
	l, _ := walkthrough.Parse("demo.md", text)
	if warnings, err := pictures.Check(l); err != nil || warnings != nil {
		t.Errorf("%v, %v:\n%s", err, warnings, text)
	}
	return l
}

func TestADraftHasAPageForEachAction(t *testing.T) {
	for commands, want := range map[string]string{
		"until leader != 0; put x 1; put y 2; next; first 3 settle; crash 3; run 30":       "Time passes | put x 1 | crash 3",
		"cluster nodes=9; note <b>*Nine*</b> [nodes]; run 30":                              "<b>*Nine*</b> [nodes]",
		"cluster; given logs=1,2 | 1,2 | 1,3 term=4; campaign 3; settle":                   "campaign 3",
		"cluster names=a_1,b,c; stall a_1 2; settle; partition a_1 | b c; run 1; cut 2->3": "stall a_1 2 | partition a_1 | b,c | cut b->c",
	} {
		titles := say.Each(draftOf(t, lang.English, parse(t, commands)).Steps, func(s walkthrough.Step) string { return s.Title })
		if got := strings.Join(titles, " | "); got != want {
			t.Errorf("%s has the pages %s, want %s", commands, got, want)
		}
	}
}

func TestTheScriptOfEachBrokenRuleGivesACorrectLesson(t *testing.T) {
	files, _ := filepath.Glob("../../cluster/testdata/rules/*.raft")
	if files == nil {
		t.Fatal("the scripts were not found")
	}
	for _, file := range labtest.Sample(files, 8) {
		t.Run(filepath.Base(file), func(t *testing.T) {
			s, err := script.Open(file, nil)
			if err != nil {
				t.Fatal(err)
			}
			draftOf(t, lang.Chinese, s)
		})
	}
}

func TestASessionThatGivesNoLessonHasOneClearError(t *testing.T) {
	for commands, want := range map[string]string{
		"cluster":                  "demo.raft: the session has no commands",
		"settle; loop all mine.go": "demo.raft:2: loop: a lesson cannot use files",
		"settle; crash 7":          "demo.raft:2: crash",
	} {
		if _, _, err := Write(t.Context(), lang.English, parse(t, commands)); err == nil || !strings.HasPrefix(err.Error(), want) {
			t.Errorf("%s has the error %v, want %s", commands, err, want)
		}
	}
}

func TestTheTextHasTheNamesOfThePicture(t *testing.T) {
	s := parse(t, "cluster names=alpha,beta,gamma; until leader != 0; settle; crash alpha")
	s.Name = "week\x1b7.raft" // Go and TOML quote this differently
	text := draftOf(t, lang.English, s).Source()
	if !strings.Contains(text, "[gamma](raft:node/3) leads") || !strings.Contains(text, "[alpha](raft:node/1) is down") {
		t.Errorf("the draft is\n%s", text)
	}
}

// olderSession returns the session of a release in which the text `was` meant what `now` means today.
func olderSession(t *testing.T, commands, now, was string) *script.Script {
	on := session.New("")
	defer on.Close()
	for _, l := range parse(t, commands).Lines {
		if _, err := on.Run(l.Command); err != nil {
			t.Fatal(err)
		}
	}
	saved, _ := on.Saved()
	checksum := func(text string) string {
		commands, _, _ := strings.Cut(text, "# end: ")
		return fmt.Sprintf("%08x", crc32.ChecksumIEEE([]byte(commands)))
	}
	older := strings.NewReplacer(now, was, "fields 00000005", "fields 00000004").Replace(saved)
	return parse(t, strings.Replace(older, checksum(saved), checksum(older), 1))
}

func TestADraftKeepsTheMeaningOfAnOlderSession(t *testing.T) {
	const commands = "cluster; until leader != 0; settle; http PUT /a%250Ab 1; until node(1).applied == 5; crash 1"
	for _, c := range []struct{ now, was, want string }{
		{"/a%250Ab", "/a%0Ab", "\nhttp PUT /a%250Ab 1\nuntil "},
		{"leader != 0", "term == 2", "\nstep "},
		{"leader != 0", "false", "\nstep "},
	} {
		s := olderSession(t, commands, c.now, c.was)
		stored, on := session.StoredIn(s), session.New("")
		defer on.Close()
		l := draftOf(t, lang.English, s)
		_, _ = on.Do("cluster")
		for _, step := range l.Steps {
			for _, line := range step.Lines {
				_, _ = on.Run(line.Command) // the state is compared below
			}
		}
		if differs := stored.Warning(on.Lab()); differs != nil || !strings.Contains(l.Source(), c.want) {
			t.Errorf("%s: %v; the draft is\n%s", c.was, differs, l.Source())
		}
	}
}

func TestADraftThatDiffersFromItsSessionHasAWarning(t *testing.T) {
	s := olderSession(t, "cluster; run 2", "run 2", "run 3")
	if _, warning, err := Write(t.Context(), lang.English, s); warning == nil || err != nil {
		t.Errorf("the warning is %v, and the error %v", warning, err)
	}
}

func TestAKeyThatNoCommandCanStoreTodayGivesNoDraft(t *testing.T) {
	s := olderSession(t, "cluster; run 20; http PUT /%E9 1", "# end", "# line 3: as in 0.9.0\n# end")
	if _, _, err := Write(t.Context(), lang.English, s); err == nil || !strings.HasPrefix(err.Error(), "demo.raft:3: ") {
		t.Errorf("the error is %v", err)
	}
}

func TestACommandWhoseOldStepsNoLessonCanMakeGivesNoDraft(t *testing.T) {
	for file, want := range map[string]string{"removed-15da7045": "restart: it made other steps in 0.13.0", "alone-90e240a9": ":14: restart: "} {
		s, err := script.Open("../../cluster/session/testdata/"+file+".raft", nil)
		if err != nil {
			t.Fatal(err)
		}
		if _, _, err := Write(t.Context(), lang.English, s); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%s: the error is %v, want %q", file, err, want)
		}
	}
}
