package lessons

import (
	"strings"
	"testing"

	tea "github.com/charmbracelet/bubbletea"

	"raftviz/ui/lessons/lessonstate"
	"raftviz/ui/screen"
	"raftviz/ui/screen/screentest"
	"raftviz/walkthrough"
)

func TestTheFirstLessonsAddOnePartAtATime(t *testing.T) {
	const messages, logs, ready = "vote for me?", "▐1▌", "HardState"
	for _, size := range [][2]int{{80, 24}, {120, 36}, {200, 50}} {
		for _, tt := range []struct {
			lesson       string
			step         int
			shows, lacks []string
		}{
			{"five-minutes", 0, []string{"n1", "kv "}, []string{"follower", "vote", "election", logs, ready, "Ready", "events\n"}},
			{"five-minutes", 1, []string{"follower", messages}, []string{"  logs  ", "Msg", "match", ready, "Ready", "disk up"}},
			{"five-minutes", 4, []string{"▐y=1 ✓"}, []string{"[y=1", "applied", "match", "is no leader", "has committed", ready}},
			{"five-minutes", 5, []string{"▐y=1 ✓"}, []string{"applied", ready}},
			{"tour", 0, []string{"follower", " Logs "}, []string{ready}},
			{"tour", 2, []string{ready}, nil},
		} {
			s := openCourseAt(t, tt.lesson, 1)
			s.Resize(size[0], size[1])
			s.Send(func() { s.lesson().walkTo(s.M, lessonstate.Position{Step: tt.step, Ran: true}) })
			s.Shows(tt.shows...)
			s.Lacks(tt.lacks...)
		}
	}
}

func TestFreePlayInTheRowShowsAllParts(t *testing.T) {
	s := openCourseAt(t, "five-minutes", 1)
	s.Resize(120, 36)
	s.Press(")", "1")
	s.Shows("▐1▌", "HardState")
}

func TestNoTextOfTheScreenAnswersAnOpenQuestion(t *testing.T) {
	const elected = "settle\ncampaign 1\nsettle\n"
	for _, tt := range []struct{ view, setup, answer string }{
		{"logs", elected + "crash 1\n", "A node votes only for"},
		{"disk", elected, "a restart recovers"},
		{"cluster", elected + "put x 1\n", "needs 1"},
		{"cluster", elected + "isolate 1\n", "cannot commit"},
		{"cluster", elected + "isolate 1\nput x 1\ncampaign 2\nsettle\n", "can never be committed"},
	} {
		question := "## Asked\n```question\nWell?\n- yes :: true\n- no :: false\n```\n```raft view=" + tt.view + "\n" + tt.setup + "---\nexpect true\n```\n"
		head, _, _ := strings.Cut(screentest.OwnLesson("settle"), "## ")
		s := openLesson(t, 160, 40, head+question)
		s.Lacks(tt.answer)
		s.Press("1", " ")
		s.Shows(tt.answer)
	}
}

func TestTheNextLessonStaysInItsGroup(t *testing.T) {
	t.Setenv("XDG_STATE_HOME", t.TempDir())
	course := walkthrough.Own("en")
	if next := lessonstate.New(course.Find("loop"), nil, course, nil).Next(); next.Name != "find-the-bug" {
		t.Errorf("after loop comes %s", next.Name)
	}

	progress, _ := screen.LocalUser().OpenProgress()
	for _, name := range walkthrough.Groups[0].Names {
		progress.Set(course.Find(name), walkthrough.Reached{Finished: true})
	}
	last := course.Find("replication")
	o := Show(Walk{Lesson: last, Course: course, Progress: progress})
	o.Lessons = Course()
	s := &lessonScreen{screentest.Open(t, 80, 24, withTools(o).Probe), progress}
	s.Send(func() { s.lesson().walkTo(s.M, lessonstate.Position{Step: len(last.Steps)}) })
	s.Shows("the last lesson of the group “The basics”", "space all lessons")
	s.Press(" ")
	s.Shows("The protocol", "▸    ○ Two sides of a partition")
	s.Press("up")
	s.Shows("▸    ✓ Replication and commit")
	s.Click("The protocol")
	s.Shows("▸    ✓ Replication and commit")
	s.Wheel(tea.MouseButtonWheelDown, 1)
	s.Shows("▸    ○ Two sides of a partition")
	s.Wheel(tea.MouseButtonWheelUp, 1)
	s.Shows("▸    ✓ Replication and commit")
}

func TestAStepCanAskForTheRingOrTheRow(t *testing.T) {
	head, _, _ := strings.Cut(screentest.OwnLesson("settle"), "## ")
	steps := "## Ring\nSee.\n```raft view=ring show=messages\nsettle\ncampaign 1\nready 1\n```\n## Row\nSee.\n```raft view=cluster\nsettle\n```\n"
	s := openLesson(t, 80, 24, head+steps)
	s.Send(func() { s.lesson().walkTo(s.M, lessonstate.Position{Step: 0, Ran: true}) })
	s.Shows("Cluster", "vote for me?")
	s.Lacks("Ready", "1/3")
	s.Send(func() { s.lesson().walkTo(s.M, lessonstate.Position{Step: 1, Ran: true}) })
	s.Shows("election ▱", "vote n1")
	if s.M.Layout().Ring.Nodes > 0 {
		s.failf("want the row of boxes")
	}
}
