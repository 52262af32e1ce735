package screen

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"raftviz/cluster/command"
	"raftviz/ui/frame"
	"raftviz/walkthrough"
)

// tapsFor returns the items that lead from a menu to a command, nil if none do.
func tapsFor(m *Model, from Item, line string) []string {
	from.Act(m)
	items := m.overlay.(*Menu).Items(m)
	m.overlay = nil
	for _, it := range items {
		label, opens := strings.CutSuffix(it.Does, " …")
		if c, err := command.Parse(it.Line); err == nil && c.Spec != nil && !it.Complete && c.String() == line {
			return []string{label}
		}
		if opens || strings.HasPrefix(label, "○") {
			if rest := tapsFor(m, it, line); rest != nil {
				return append([]string{label}, rest...)
			}
		}
	}
	return nil
}

// tapMove makes a move by taps. A finger names a message by its number, and not by its link.
func (s *screen) tapMove(line string) {
	s.t.Helper()
	taps := tapsFor(s.m, actionsMenu(s.m), line)
	for _, f := range s.m.view().Messages {
		link := fmt.Sprintf("%d->%d", f.From, f.To)
		if name, which, _ := strings.Cut(line, " "); taps == nil && (which == link || which == "all") {
			taps = tapsFor(s.m, actionsMenu(s.m), fmt.Sprintf("%s #%d", name, f.ID))
		}
	}
	if taps == nil {
		s.t.Fatalf("no taps lead to %q:\n%s", line, s.m.View())
	}
	s.tapButton("actions", taps...)
}

func taskOfATeacher(t *testing.T) *walkthrough.Lesson {
	task := "```task\nWrite the colour.\nstudent faults=0\nexpect node(2).kv[\"colour\"] == \"deep red\"\nhint: Put it.\nsolution:\nput colour 'deep red'\nsettle\n```\n"
	l, err := walkthrough.Parse("ours.md", ownLesson("settle\ncampaign 1\nsettle")+task)
	if err != nil {
		t.Fatal(err)
	}
	return l
}

func taskOnPhone(t *testing.T, l *walkthrough.Lesson, step int) *lessonScreen {
	s := lessonOnPhone(t, l)
	s.send(func() { s.m.lesson().walkTo(s.m, walkOf(s.m).Beginning(step)) })
	return s
}

func TestEachTaskCanBeSolvedByTaps(t *testing.T) {
	for _, l := range append(slices.Clone(walkthrough.Own("en").Lessons), taskOfATeacher(t)) {
		for _, step := range l.Tasks() {
			t.Run(fmt.Sprint(l.Name, step+1), func(t *testing.T) {
				t.Parallel()
				s := taskOnPhone(t, l, step)
				for _, move := range l.Steps[step].Task.Solution {
					if !move.Command.Spec.Checks && !walkOf(s.m).Attempt.Reached {
						s.tapMove(move.Command.String())
					}
				}
				s.shows("Solved in")
			})
		}
	}
}

func TestATaskOffersHighButtonsAndOnlyItsMoves(t *testing.T) {
	s := taskOnPhone(t, taskOfATeacher(t), 1)
	x, y := s.find("[hint]")
	s.clickAt(x, y+1)
	s.shows("Put it.")
	s.clickAt(s.findItem(frame.Item{Kind: frame.Node, Node: 2}))
	s.shows("campaign 2")
	s.hides("crash")
}

func TestASecondClickOffersTheMovesOfATask(t *testing.T) {
	s := taskOnPhone(t, taskOfATeacher(t), 1)
	s.m.appearance.touch = false
	for range 2 {
		s.hides("═ n2 ═")
		s.clickAt(s.findItem(frame.Item{Kind: frame.Node, Node: 2}))
	}
	s.click("campaign")
	s.status("campaign 2", "")
}
