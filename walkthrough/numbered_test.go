package walkthrough

import (
	"maps"
	"os"
	"path/filepath"
	"strings"
	"testing"
)

const olderProgress = `reader = 'x'
[lessons.election]
step = 8
minutes = 7
answers = {2 = 1, 5 = 99, 7 = 2}
[lessons.other]
stars = 3
answers = {1 = 3}
`

// savedAgain sets the progress of a lesson in a file with olderProgress. It returns the new content.
func savedAgain(t *testing.T, lesson string, r Reached) (*Progress, string) {
	t.Helper()
	file := filepath.Join(t.TempDir(), "progress.toml")
	if err := os.WriteFile(file, []byte(olderProgress), 0o600); err != nil {
		t.Fatal(err)
	}
	p, _ := OpenProgress(file)
	p.Set(Own("en").Find(lesson), r)
	if err := p.Save(); err != nil {
		t.Fatal(err)
	}
	p, err := OpenProgress(file)
	if err != nil {
		t.Fatal(err)
	}
	data, _ := os.ReadFile(file)
	return p, string(data)
}

func TestSaveKeepsOlderAnswersAndUnknownFields(t *testing.T) {
	_, text := savedAgain(t, "election", Reached{Step: 8}) // its stored number is 9
	for _, want := range []string{"step = 9", "reader = 'x'", "minutes = 7", "stars = 3", "2 = 1", "7 = 2", "1 = 3"} {
		if !strings.Contains(text, want+"\n") {
			t.Errorf("the file does not have %q:\n%s", want, text)
		}
	}
}

func TestOlderAnswersCountUntilTheLessonStartsAgain(t *testing.T) {
	election := Own("zh").Find("election")
	p, _ := savedAgain(t, "ready", Reached{Step: 1})
	// The question of step 7 has changed.
	if got, want := p.Of(election).Chosen, map[string]string{"2": `node(1).role == "candidate"`}; !maps.Equal(got, want) {
		t.Errorf("the answers are %v, want %v", got, want)
	}
	p, text := savedAgain(t, "election", Reached{Chosen: map[string]string{}})
	if got := p.Of(election).Chosen; len(got) > 0 {
		t.Errorf("the answers are %v after a new start:\n%s", got, text)
	}
}

func TestOlderAnswersFollowTheOrderOfAUsersLesson(t *testing.T) {
	l := lesson(t, "## A\n\n```question\nWho?\n- a :: leader == 1\n- b :: leader == 2\n- c :: leader == 3\n- d :: leader == 0\n```\n\n```raft\nsettle\n```\n")
	p, _ := OpenProgress("")
	for i, want := range []string{"leader == 1", "leader == 2", "leader == 3", "leader == 0"} {
		p.Set(l, Reached{Answers: map[string]int{"0": i + 1}})
		if got := p.Of(l).Chosen["0"]; got != want {
			t.Errorf("answer %d is %q, want %q", i+1, got, want)
		}
	}
}
