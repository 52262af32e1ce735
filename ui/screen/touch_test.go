package screen

import (
	"fmt"
	"math/rand/v2"
	"os"
	"regexp"
	"slices"
	"strings"
	"testing"

	"raftviz/cluster/labtest"
	"raftviz/ui/frame"
	"raftviz/ui/lang"
	"raftviz/ui/screen/keyaction"
	"raftviz/ui/screen/screentest"
	"raftviz/walkthrough"
)

// The page has so many cells on a phone of 390×844 pixels.
const phoneWidth, phoneHeight = 48, 49

func openPhone(t *testing.T) *screen {
	s := open(t, phoneWidth, phoneHeight, "cluster seed=1", "settle", "campaign 1", "settle")
	useTouch(s.M)
	return s
}

func lessonOnPhone(t *testing.T, l *walkthrough.Lesson) *lessonScreen {
	s := showLesson(t, phoneWidth, phoneHeight, l)
	s.M.Language = lang.Of(l.Language)
	useTouch(s.M)
	return s
}

// tapButton taps the button with a label, and then items of menus, each in its second row.
func (s *screen) tapButton(label string, items ...string) {
	s.T.Helper()
	all := touchButtons(s.M, s.M.Frame())
	i := slices.IndexFunc(all, func(b Button) bool { return b.Label == label })
	if i < 0 {
		s.T.Fatalf("there is no button %q among %v", label, all)
	}
	s.Send(buttonPress(all[i].Name))
	s.tapItems(items...)
}

func (s *screen) tapItems(items ...string) {
	s.T.Helper()
	for _, label := range items {
		i := slices.IndexFunc(s.M.Frame().Dialog.Menu, func(it frame.MenuItem) bool { return strings.TrimSuffix(it.Does, " …") == label })
		x, y := s.FindItem(frame.Item{Kind: frame.Option, Number: uint64(i)})
		s.ClickAt(x, y+1)
	}
}

func TestATapOnANodeOffersItsActions(t *testing.T) {
	s := openPhone(t)
	for _, taps := range [][]string{
		{"crash 2", "crash"},
		{"restart 2", "restart"},
		{"put y 2 via 2", "put", "y=2"},
		{"cut 2->3", "faults", "cut one direction of a link", "3"},
		{"mend 2->3", "faults", "mend a cut link", "2->3"},
		{"partition 1,3 | 2", "faults", "partition the network", "○ n2", "○ n3", "○ n1", "✓ n2", "done"},
		{"crash 2 at send", "faults", "crash n2 before a stage", "send"},
	} {
		s.ClickAt(s.FindItem(frame.Item{Kind: frame.Node, Node: 2}))
		s.tapItems(taps[1:]...)
		s.Status(taps[0], "")
	}
}

func TestATapOnAMessageOffersItsActions(t *testing.T) {
	s := openPhone(t)
	s.Do("put x 1", "ready 1")
	id := s.M.Viewer.View().Messages[1].ID
	x, y := s.FindItem(frame.Item{Kind: frame.Message, Number: uint64(id), Step: s.M.Viewer.At()})
	s.ClickAt(x, y+1) // a finger has missed the arrow
	s.tapItems(fmt.Sprintf("#%d n1→n3 MsgApp", id), "inspect")
	s.tapButton("close")
	s.ClickAt(x, y)
	s.tapItems("drop")
	s.Status(fmt.Sprint("drop #", id), "")
}

func TestEachViewLeadsToTheNodesByButtons(t *testing.T) {
	s := openPhone(t)
	for p := range frame.Pages {
		if s.tapButton("view", p.String()); s.M.Viewer.Page() != p {
			t.Errorf("the view is %v, want %v", s.M.Viewer.Page(), p)
		}
		s.tapButton("actions", "n3", "tick", "1")
		s.Status("tick 3 1", "")
	}
}

func TestALateTapOnAButtonDoesNothing(t *testing.T) {
	s := openPhone(t)
	before := s.M.View()
	for _, name := range []string{"menu-close", "lesson-steps"} {
		if s.Send(buttonPress(name)); s.M.View() != before {
			t.Errorf("%s has changed the screen:\n%s", name, s.M.View())
		}
	}
}

func TestALessonHasWordsForEachScreen(t *testing.T) {
	s := openLesson(t, 80, 24, strings.Replace(screentest.OwnLesson("step"), "A text", "Press `space`, [or `1`](raft:touch \"or tap\")[ above](raft:small)!", 1))
	s.Shows("Press space, or 1 above!")
	s.M.Width = phoneWidth
	s.Shows("Press space, or 1!")
	useTouch(s.M)
	s.Shows("Press [step], or tap!")
}

func TestTextsNameTheButtonsOfThePage(t *testing.T) {
	page, err := os.ReadFile("../../cmd/raftviz/internal/web/index.html")
	if err != nil {
		t.Fatal(err)
	}
	for _, b := range keyTable() {
		if b.button == "" || b.ID == keyaction.LessonSteps || b.ID == keyaction.LessonSkip || b.Place == inLoop { // touchButtons supplies these
			continue
		}
		if want := fmt.Sprintf(`data-zh="%s">%s</button>`, lang.Chinese.Within("button", b.button), b.button); !strings.Contains(string(page), want) {
			t.Errorf("the page has no %s", want)
		}
	}
}

// buttonNames returns all names of buttons that a lesson can use.
func buttonNames(m *Model) []string {
	view := m.Within("button", "view")
	names := []string{"[" + view + "]", "[" + m.Within("button", "actions") + "]", "[" + view + " › " + m.Keys.TapLabel(keyaction.Back) + "]"}
	for _, name := range m.Keys.buttons {
		names = append(names, name)
	}
	for _, name := range frame.ViewNames() {
		names = append(names, "["+view+" › "+m.T(name)+"]")
	}
	return names
}

func spansOf(l *walkthrough.Lesson) (all []walkthrough.Span) {
	for _, step := range l.Steps {
		for _, b := range slices.Concat(step.Before, step.After) {
			all = append(all, b.Spans...)
		}
		if step.Task != nil {
			all = slices.Concat(all, step.Task.Text, slices.Concat(step.Task.Hints...))
		}
	}
	return all
}

func TestTheCourseNamesButtonsAndNoKeysOnAPhone(t *testing.T) {
	key, button := regexp.MustCompile(`^([!-~←→]|space|backspace|enter|esc|tab|home|ctrl.*)$`), regexp.MustCompile(`\[.*?\]`)
	for _, code := range []string{"en", "zh"} {
		lessons := walkthrough.Own(code).All()
		m := lessonOnPhone(t, lessons[0]).M
		for _, l := range lessons {
			for _, span := range spansOf(l) {
				if span.Style == walkthrough.Literal && key.MatchString(m.lessonWords(span)) {
					t.Errorf("%s names the key %s; add a link to raft:touch", l.File, span.Text)
				}
				if name := button.FindString(span.Other.Text); name != "" && !slices.Contains(buttonNames(m), name) {
					t.Errorf("%s: there is no button %s", l.File, name)
				}
			}
		}
	}
}

func TestAPhoneShowsTheMarksOfTheCourseAndHighAnswers(t *testing.T) {
	lessons := slices.Concat(walkthrough.Own("en").All(), walkthrough.Own("zh").All())
	for _, l := range lessons[:labtest.Size(2, len(lessons))] {
		s := lessonOnPhone(t, l)
		w := s.M.mode.Lesson()
		for at := w.Beginning(0); at.Step < len(l.Steps); at = w.After(at) {
			s.walkTo(at)
			f := s.M.Drawn()
			for _, mark := range f.Lesson.Marks {
				if len(f.AreasOf(mark)) == 0 {
					t.Errorf("%s: %v is not seen:\n%s", l.File, mark, s.M.View())
				}
			}
			if q := w.OpenQuestion(); q != nil {
				s.tapEachAnswer(len(q.Options))
			}
		}
	}
}

// tapEachAnswer fails unless the second row of each answer chooses it.
func (s *screen) tapEachAnswer(count int) {
	for n, w := 1, s.M.mode.Lesson(); n <= count; n++ {
		x, y := s.FindItem(frame.Item{Kind: frame.Press, Name: fmt.Sprint("lesson-answer-", n)})
		if s.ClickAt(x, y+1); !slices.Contains(w.Answers[w.Step].Options(), n-1) {
			s.T.Errorf("answer %d has only one row:\n%s", n, s.M.View())
		}
	}
}

func TestNarrowLogsListTheContentOfTheirEntries(t *testing.T) {
	s := openPhone(t)
	s.Do("put x blue", "settle")
	s.tapButton("view", "logs")
	s.Shows("▐2/5▌      x=blue")
}

func TestATapOnTheHeadingOfALogOffersItsNode(t *testing.T) {
	s := openPhone(t)
	s.tapButton("view", "logs")
	s.Click("n2 ▪ ")
	s.tapItems("crash")
	s.Status("crash 2", "")
}

func TestRandomTapsKeepTheScreenWhole(t *testing.T) {
	for i, settings := range []string{"nodes=1", "nodes=9", "names=a,b,c", "raft=3.7 async=true"} {
		s, random := open(t, phoneWidth, phoneHeight, "cluster "+settings, "campaign 1", "step 40"), rand.New(rand.NewPCG(1, uint64(i)))
		useTouch(s.M)
		for range labtest.Size(10, 1500) {
			f := s.M.Drawn()
			if buttons := touchButtons(s.M, f); len(f.HitAreas) == 0 || random.IntN(4) == 0 {
				s.Send(buttonPress(buttons[random.IntN(len(buttons))].Name))
			} else {
				area := f.HitAreas[random.IntN(len(f.HitAreas))].Rect
				s.ClickAt(area.X, area.Y)
			}
			if err := checkScreen(s.M); err != nil {
				t.Fatalf("%s: %v\n%s", settings, err, s.M.View())
			}
		}
	}
}

func TestTheFooterAndTheTabsOfAPhoneOnItsSideNameNoKeys(t *testing.T) {
	s := open(t, 110, 22, "cluster seed=1", "settle", "campaign 1", "settle")
	useTouch(s.M)
	s.Lacks("p put", "q quit", "3 logs", "› logs")
	s.Click("[put")
	s.Lacks("esc close", "esc cancel", "enter ")
}

func TestTheCaptionsOfAPhoneNameOnlyWhatATapCanDo(t *testing.T) {
	s := openPhone(t)
	named := []keyaction.ID{keyaction.NextNode, keyaction.Redo, keyaction.Branches, keyaction.Quit, keyaction.View(frame.ReadyPage)}
	for _, id := range named {
		if s.M.Keys.buttons[id.Name()] == "" {
			t.Errorf("texts name the key %s", s.M.Keys.Of(id))
		}
	}
	s.Do("partition 1 | 2,3")
	if advice := new(narrator).whatNext(s.M, false); !strings.Contains(advice, "and then [heal every link and partition]") {
		t.Errorf("the advice is %q", advice)
	}
	s.Do("heal")
	if advice := nameExperiment(&s.M.State); !strings.Contains(advice, "and then [make a follower need a snapshot]") {
		t.Errorf("the advice is %q", advice)
	}
	s.tapButton("actions", "undo")
	s.tapButton("actions", "redo")
	s.Status("redo", "")
}
