package draft

import (
	"path/filepath"
	"strings"
	"testing"

	"raftviz/cluster/labtest"
	"raftviz/cluster/say"
	"raftviz/cluster/script"
	"raftviz/ui"
	"raftviz/ui/lang"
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
	text, err := Write(t.Context(), in, s)
	if err != nil {
		t.Fatal(err)
	}
	l, _ := walkthrough.Parse("demo.md", text)
	if warnings, err := ui.CheckPictures(l); err != nil || warnings != nil {
		t.Errorf("%v, %v:\n%s", err, warnings, text)
	}
	return l
}

func TestADraftHasAPageForEachAction(t *testing.T) {
	for commands, want := range map[string]string{
		"until leader != 0; put x 1; put y 2; next; first 3 settle; crash 3; run 30": "Time passes | put x 1 | crash 3",
		"cluster nodes=9; note <b>*Nine*</b> [nodes]; run 30":                        "<b>*Nine*</b> [nodes]",
		"cluster; given logs=1,2 | 1,2 | 1,3 term=4; campaign 3; settle":             "campaign 3",
	} {
		titles := say.Each(draftOf(t, lang.English, parse(t, commands)).Steps, func(s walkthrough.Step) string { return s.Title })
		if got := strings.Join(titles, " | "); got != want {
			t.Errorf("%s has the pages %s, want %s", commands, got, want)
		}
	}
}

func TestTheScriptOfEachBrokenRuleGivesACorrectLesson(t *testing.T) {
	files, _ := filepath.Glob("../../../../cluster/testdata/rules/*.raft")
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
		if _, err := Write(t.Context(), lang.English, parse(t, commands)); err == nil || !strings.HasPrefix(err.Error(), want) {
			t.Errorf("%s has the error %v, want %s", commands, err, want)
		}
	}
}
