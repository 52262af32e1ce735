package lessonstate

import (
	"encoding/json"
	"strings"
	"testing"

	"raftviz/walkthrough"
)

// Other checksums would drop the votes of all saved classes.
func TestTheChecksumsOfAnOutlineStay(t *testing.T) {
	t.Parallel()
	lesson, err := walkthrough.Open("../../../cmd/raftviz/testdata/released/quorums.md", nil)
	if err != nil {
		t.Fatal(err)
	}
	const want = `[{"title":"One node is down","number":1,"commands":"359ff4e2","question":"9b372dc2",` +
		`"options":[{"id":"3bc6e664","text":"ea3ffee1"},{"id":"3a048c53","text":"469042b7"}]},` +
		`{"title":"Write two keys","number":2,"commands":"3b7bf75b","task":"95586193-85ebcbc4"}]`
	if got, _ := json.Marshal(OutlineOf(lesson)[1:3]); string(got) != want {
		t.Errorf("the outline is\n%s\nwant\n%s", got, want)
	}
}

func TestALessonOfTheCourseHasOneOutline(t *testing.T) {
	t.Parallel()
	english, chinese := OutlineOf(walkthrough.OwnLesson("en", "tour")), OutlineOf(walkthrough.OwnLesson("zh", "tour"))
	if Compare(english, chinese).Exists() || len(Outline(nil).OrReleased("tour")) != 5 {
		t.Errorf("the outlines are\n%v\n%v\nand that of 0.13.0 is\n%v", english, chinese, Outline(nil).OrReleased("tour"))
	}
}

func TestAPositionFollowsItsStep(t *testing.T) {
	t.Parallel()
	outline := func(titles string) (o Outline) {
		for i, title := range titles {
			o = append(o, outlineStep{Title: string(title), Number: i})
		}
		return o
	}
	for now, want := range map[string]Position{"xabc": {2, true}, "cab": {2, true}, "axc": {1, true}, "ac": {1, false}, "c": {0, false}, "a": {0, false}} {
		if got := Compare(outline("abc"), outline(now)).Position(Position{1, true}); got != want {
			t.Errorf("in %s, the step b is at %v, want %v", now, got, want)
		}
	}
}

func TestAVoteOnTheReleasedQuestionAboutALeaderThatSendsFirstStillCounts(t *testing.T) {
	t.Parallel()
	const step = 10
	now := OutlineOf(walkthrough.OwnLesson("en", "save-before-send"))
	released := append(Outline{}, now...)
	released[step].Question = "53b4d657"
	if _, isSame := Compare(released, now).Same(step); !isSame {
		t.Error("the question has changed")
	}
}

func TestAQuestionWithoutConditionsIsFoundAfterANewWording(t *testing.T) {
	t.Parallel()
	ask := func(edits ...string) Outline {
		const text = "+++\ntitle = 'A'\nlang = 'en'\nminutes = 1\n+++\n## Safety\n~~~question\nIs it safe?\n- [x] yes\n- [ ] no\n~~~\n"
		lesson, err := walkthrough.Parse("a.md", strings.NewReplacer(edits...).Replace(text))
		if err != nil {
			t.Fatal(err)
		}
		return OutlineOf(lesson)
	}
	released := ask()
	released[0].Plain = nil
	for _, tt := range []struct {
		edits                  []string
		isSame, isSameReleased bool
	}{
		{[]string{"it safe", "it\nsafe", "Safety", "Other"}, true, true},
		{[]string{"it safe", "that safe"}, true, true},
		{[]string{"yes", "certainly"}, true, true},
		{[]string{"yes", "certainly", "] no", "] never"}, true, false},
		{[]string{"safe?", "lost?", "Safety", "Loss"}, false, false},
		{[]string{"] yes", "] yes :: true", "] no", "] no :: false", "~~~\n", "~~~\n~~~raft\nsettle\n~~~\n"}, false, false},
	} {
		_, isSame := Compare(ask(), ask(tt.edits...)).Same(0)
		_, isSameReleased := Compare(released, ask(tt.edits...)).Same(0)
		if isSame != tt.isSame || isSameReleased != tt.isSameReleased {
			t.Errorf("after %q, it is the same question: %v, and with an outline of 0.17.0: %v", tt.edits, isSame, isSameReleased)
		}
	}
	if Compare(released, ask()).Exists() {
		t.Error("an outline of 0.17.0 looks like an edit")
	}
}
