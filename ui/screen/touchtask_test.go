package screen

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"raftviz/cluster/command"
	"raftviz/cluster/labtest"
	"raftviz/cluster/view"
	"raftviz/ui/frame"
	"raftviz/ui/internal/code/nodecode"
	"raftviz/ui/screen/screentest"
	"raftviz/walkthrough"
)

// tapsFor returns the items that lead from a menu to a command, nil if none do.
func tapsFor(m *Model, from Item, line string) []string {
	from.Act(m)
	items := m.Overlay.(*Menu).Items(m)
	m.Overlay = nil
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
	s.T.Helper()
	if c, _ := command.Parse(line); c.Spec.Does(command.RunsToReady) {
		for range c.Args.Int("COUNT") {
			s.tapButton("actions", "next Ready")
		}
		return
	}
	if c, _ := command.Parse(line); c.Spec.Does(command.SetsLoop) {
		s.tapLoop(c.Args["STAGE..."].(view.Loop))
		return
	}
	taps := tapsFor(s.M, Item{Act: func(m *Model) { m.tools.openMenu(m, ActionsMenu) }}, line)
	for _, f := range s.M.Viewer.View().Messages {
		link := fmt.Sprintf("%d->%d", f.From, f.To)
		if name, which, _ := strings.Cut(line, " "); taps == nil && (which == link || which == "all") {
			taps = tapsFor(s.M, Item{Act: func(m *Model) { m.tools.openMenu(m, ActionsMenu) }}, fmt.Sprintf("%s #%d", name, f.ID))
		}
	}
	if taps == nil {
		s.T.Fatalf("no taps lead to %q:\n%s", line, s.M.View())
	}
	s.tapButton("actions", taps...)
}

// tapLoop switches on the calls of a loop and moves them to their places, until the task is solved.
func (s *screen) tapLoop(want view.Loop) {
	s.T.Helper()
	for place, stage := range want.Stages() {
		for range view.Stages() {
			loop, _ := givenLoop(&s.M.Viewer)
			if slices.Index(loop.Stages(), stage) == place || s.M.mode.Lesson().Attempt.Reached {
				break
			}
			if CallOf(s.M.Viewer.Item(frame.SourcePane)) != stage {
				s.ClickAt(s.FindItem(frame.Item{Kind: frame.Code, Step: s.M.Viewer.At(), Name: nodecode.File, Number: uint64(nodecode.Find().Stages[stage])}))
			}
			switch now := slices.Index(loop.Stages(), stage); {
			case now < 0:
				s.tapButton("on / off")
			case now < place:
				s.tapButton("later")
			default:
				s.tapButton("earlier")
			}
		}
	}
}

func taskOfATeacher(t *testing.T) *walkthrough.Lesson {
	task := "```task\nWrite the colour.\nstudent faults=0\nexpect node(2).kv[\"colour\"] == \"deep red\"\nhint: Put it.\nsolution:\nput colour 'deep red'\nsettle\n```\n"
	l, err := walkthrough.Parse("ours.md", screentest.OwnLesson("settle\ncampaign 1\nsettle")+task)
	if err != nil {
		t.Fatal(err)
	}
	return l
}

func taskOnPhone(t *testing.T, l *walkthrough.Lesson, step int) *lessonScreen {
	s := lessonOnPhone(t, l)
	s.walkTo(s.walk.Beginning(step))
	return s
}

func TestEachTaskCanBeSolvedByTaps(t *testing.T) {
	for _, l := range append(labtest.Sample(walkthrough.Own("en").Lessons, 12), taskOfATeacher(t)) {
		for _, step := range l.Tasks() {
			t.Run(fmt.Sprint(l.Name, step+1), func(t *testing.T) {
				t.Parallel()
				s := taskOnPhone(t, l, step)
				for _, move := range l.Steps[step].Task.Solution {
					if !move.Command.Spec.Checks && !s.M.mode.Lesson().Attempt.Reached {
						s.tapMove(move.Command.String())
					}
				}
				s.Shows("Solved in")
			})
		}
	}
}

func TestATaskOffersHighButtonsAndOnlyItsMoves(t *testing.T) {
	s := taskOnPhone(t, taskOfATeacher(t), 1)
	x, y := s.Find("[hint]")
	s.ClickAt(x, y+1)
	s.Shows("Put it.")
	s.ClickAt(s.FindItem(frame.Item{Kind: frame.Node, Node: 2}))
	s.Shows("campaign 2")
	s.Lacks("crash")
}

func TestASecondClickOffersTheMovesOfATask(t *testing.T) {
	s := taskOnPhone(t, taskOfATeacher(t), 1)
	s.M.appearance.touch = false
	for range 2 {
		s.Lacks("╭── n2 ─", "esc close")
		s.ClickAt(s.FindItem(frame.Item{Kind: frame.Node, Node: 2}))
	}
	s.Click("campaign")
	s.Status("campaign 2", "")
}
