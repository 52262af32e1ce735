package screen

import (
	"fmt"
	"maps"
	"math/rand/v2"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"raftviz/cluster/labtest"
	"raftviz/cluster/view"
	"raftviz/ui/frame"
	"raftviz/ui/internal/caption/story"
	"raftviz/ui/lessons/lessonstate"
	"raftviz/ui/lessons/lessonview"
	"raftviz/ui/screen/screentest"
	"raftviz/walkthrough"
)

// agreement compares the heavy frame, the Ready and the caption of a screen. It counts the titles of a Ready and the
// sentences about a node that it has read.
type agreement struct{ titles, sentences int }

var titleWithNode = regexp.MustCompile(`── (?:Ready|Ready #\d+|start) of ([^ ,]+)`)

// problem says how the parts of a screen disagree, "" if they agree.
func (a *agreement) problem(m *Model) string {
	f := m.Frame()
	node := f.ReadyNode()
	showsRequest := m.Viewer.Choice().Chosen && !f.Pinned && node == m.Viewer.Choice().Asked
	if (f.Pinned || !m.Viewer.Playing()) && node != f.Selected && !showsRequest {
		return fmt.Sprintf("%v has the frame, and %v the Ready", f.Selected, node)
	}
	if slices.ContainsFunc(f.Ready, func(s *view.Step) bool { return s.Node != node }) {
		return fmt.Sprintf("the Ready of %v has steps of another node", node)
	}
	title := titleWithNode.FindStringSubmatch(m.View())
	if title != nil {
		if a.titles++; title[1] != f.Node(node) {
			return fmt.Sprintf("the title names %s, but the Ready is that of %v", title[1], node)
		}
	}
	isLessonNews := m.HasLesson() && (m.Viewer.Playing() || title == nil) // they stay for a while, and are about any node
	if !f.Status.Explains || isLessonNews {
		return ""
	}
	return a.problemOfCaption(m, f)
}

func (a *agreement) problemOfCaption(m *Model, f *frame.Frame) string {
	line, caption := storyAt(&m.Viewer, m.Viewer.At()), f.Status.Note
	for _, ofCluster := range []string{m.Say(line.Text), m.Say(line.Heartbeats)} {
		caption = strings.Replace(caption, ofCluster, "", 1)
	}
	saysPin := (f.Pinned || m.Viewer.Choice().Chosen) && strings.Contains(caption, "screen stays on "+f.Node(f.Selected))
	for _, n := range m.Viewer.View().Nodes {
		for _, sentence := range sentencesAbout(m, n.ID) {
			switch {
			case !strings.Contains(sentence, f.Node(n.ID)) || !strings.Contains(caption, sentence):
			case n.ID == f.ReadyNode():
				a.sentences++
			case !saysPin && !n.Unobserved():
				return fmt.Sprintf("the Ready is that of %v, but the caption says %q", f.ReadyNode(), sentence)
			}
		}
	}
	return ""
}

// sentencesAbout returns what a caption can say about the last Ready of a node, and about its recent steps.
func sentencesAbout(m *Model, id view.NodeID) (all []string) {
	const recent = 12
	if steps := frame.ReadySteps(m.Viewer.Step, id, m.Viewer.Oldest(), m.Viewer.At()); steps != nil {
		all = append(all, m.Say(story.ReadyAt(m.Viewer.Step, m.Viewer.Oldest(), steps[0].Step)))
	}
	for at := m.Viewer.At(); at > max(m.Viewer.Oldest(), m.Viewer.At()-recent); at-- {
		if s := m.Viewer.Step(at); s.Node == id {
			all = append(all, m.Say(story.Step(&m.Viewer.Step(at-1).View, s)), m.Viewer.Situation().News(m.Language, s))
		}
	}
	return all
}

// subjectKeys move through the steps, play, pause, and choose nodes in each way.
var subjectKeys = []string{
	")", ")", "(", "space", "space", "space", "left", "right", "[", "]", "}", "P", "P", "P", "S", "T", "t", "s", "d", "u", ":step space 5 enter",
	"p enter enter", "c", "R", "tab", "alt+2", "0", "m right esc", "3 down down 1", "esc", "1", "2", "7 space 1", "9 space 1",
}

// agreesAfterRandomKeys also checks that a pause keeps the node of the Ready. A live cluster makes steps until it has paused.
func (a *agreement) agreesAfterRandomKeys(s *screen, seed uint64, presses int) {
	u := keyUser{screen: s, Rand: rand.New(rand.NewPCG(seed, 92))}
	check := func() {
		if problem := a.problem(u.M); problem != "" {
			u.fail("%s", problem)
		}
	}
	u.Press("1")
	if u.M.Layout().Panes[frame.FieldsPane].Empty() && u.M.HasLesson() { // the ring of this page has no Ready, but its row has
		u.Press("1")
	}
	for range presses {
		keys, played, before := subjectKeys[u.IntN(len(subjectKeys))], u.M.Player.On(), u.M.Frame().ReadyNode()
		awaitsReady := slices.ContainsFunc(u.M.Viewer.View().Nodes, func(n *view.Node) bool { return n.ReadyWaiting })
		if keys == ")" && u.M.mode.Traits().RealTime && !awaitsReady { // an idle live cluster would tick for seconds
			keys = "("
		}
		u.pressed = append(u.pressed, keys)
		for key := range strings.FieldsSeq(keys) {
			u.Press(strings.Replace(key, "space", " ", 1))
		}
		u.M.Overlay = nil
		if now := u.M.Frame().ReadyNode(); keys == "P" && played && now != before {
			u.fail("the pause has replaced the Ready of %v by that of %v", before, now)
		}
		check()
		for i := u.IntN(8); i > 0 && u.M.Viewer.Playing(); i-- {
			u.passTime()
			u.M.Overlay = nil
			check()
		}
	}
}

func (a *agreement) checkCoverage(t testing.TB) {
	if t.Logf("%+v", *a); a.titles == 0 || a.sentences == 0 {
		t.Errorf("the test has compared too little: %+v", *a)
	}
}

// TestTheScreenOfAProgram has the same check for a stepped program.
func TestTheCaptionTheFrameAndTheReadyAgree(t *testing.T) {
	modes := maps.Clone(modesWithNodes)
	modes["narrated"] = func(t *testing.T) *screen { return withFlags(t) }
	delete(modes, "touch")
	for mode, openMode := range modes {
		t.Run(mode, func(t *testing.T) {
			var a agreement
			for seed := range uint64(labtest.Size(1, 4)) {
				t.Run(fmt.Sprint("seed ", seed), func(t *testing.T) { a.agreesAfterRandomKeys(openMode(t), seed, labtest.Size(20, 200)) })
			}
			a.checkCoverage(t)
		})
	}
}

func agreesOnTheSubject(s *screen) {
	var a agreement
	a.agreesAfterRandomKeys(s, 0, 200)
	a.checkCoverage(s.T)
}

func TestEachStepOfEachLessonIsAboutOneNode(t *testing.T) {
	files := labtest.Glob(t, "../../walkthrough/course/en/*.md")
	var a agreement
	for i, file := range files {
		if i%labtest.Size(8, 1) != labtest.Size(3, 0) {
			continue
		}
		text, err := os.ReadFile(file)
		if err != nil {
			t.Fatal(err)
		}
		t.Run(filepath.Base(file), func(t *testing.T) {
			s := openLesson(t, 120, 36, string(text))
			s.M.appearance.NoMotion = false
			for step := range s.walk.Lesson.Steps {
				a.agreesInStep(s, step)
			}
		})
	}
	a.checkCoverage(t)
}

// agreesInStep reads a step of a lesson, pauses it on its way, looks back, and reads its result.
func (a *agreement) agreesInStep(s *lessonScreen, step int) {
	check := func(problem string) {
		if problem != "" {
			s.T.Fatalf("step %d: %s:\n%s", step+1, problem, s.M.View())
		}
	}
	s.walkTo(s.walk.Beginning(step))
	check(a.problem(s.M) + problemOfText(s.M))
	if s.walk.Ran || s.walk.Task() != nil {
		return
	}
	if s.walk.OpenQuestion() != nil {
		s.Press("1")
	}
	s.Press(" ")
	for i := 0; i < 4 && s.M.Player.On(); i++ {
		s.PlayNext()
	}
	if s.M.Player.On() {
		for _, key := range []string{"P", "left"} {
			s.Press(key)
			check(a.problem(s.M))
		}
		s.Press(" ")
	}
	if !s.walk.ShowsResult() {
		check("the step has not ended")
	}
	check(a.problem(s.M) + problemOfText(s.M))
}

// problemOfText says that a lesson names nodes, but not the one of the Ready below them. It returns "" if it does, or if
// the author has chosen the node.
func problemOfText(m *Model) string {
	f := m.Frame()
	marksOther := slices.ContainsFunc(f.Lesson.Marks, func(mark walkthrough.Mark) bool { return mark.Kind != "node" })
	if f.Page != frame.ClusterPage || f.Pinned || marksOther || f.Lesson.Step.Task != nil {
		return ""
	}
	shown, step := *f.Lesson, *f.Lesson.Step
	if shown.Step, shown.Outputs, step.Title = &step, nil, ""; step.Question != nil {
		question := *step.Question
		step.Question, question.Options = &question, make([]walkthrough.Option, len(question.Options))
	}
	text := lessonview.Spoken(m.Language, &shown)
	isNamed := func(n *view.Node) bool { return strings.Contains(text, n.ID.String()) }
	if slices.ContainsFunc(m.Viewer.View().Nodes, isNamed) && !isNamed(m.Viewer.View().Node(f.ReadyNode())) {
		return fmt.Sprintf("the text does not name %v, whose Ready is shown", f.ReadyNode())
	}
	return ""
}

func TestTheFrameGoesToTheNodeThatALessonIsAbout(t *testing.T) {
	for _, tt := range labtest.Sample([]struct {
		name, looks, text string
		want              view.NodeID
	}{
		{"without a name, the node that has acted", "", "Nothing.", 2},
		{"the first name", "", "n3 waits for n1.", 3},
		{"also in Chinese", "", "现在n3在等待。", 3},
		{"unless the text names the node that has acted", "", "n3 waits for n2.", 2},
		{"or the cluster lacks it", "", "n4 waits for n1.", 1},
		{"a mark comes before a name", "", "n2 has asked [it](raft:node/3).", 3},
		{"another mark can be in the Ready", "", "n3 waits for [it](raft:message/MsgVote).", 2},
		{"a view of one node follows the steps", " view=ready", "n3 waits.", 2},
		{"a pin comes first", " node=1", "[n3](raft:node/3) waits.", 1},
	}, 4) {
		text := strings.Replace(screentest.OwnLesson("settle\ncampaign 2\nready 2"), "```raft", "```raft"+tt.looks, 1)
		for _, plays := range []bool{false, true} {
			t.Run(fmt.Sprint(tt.name, ", plays: ", plays), func(t *testing.T) {
				s := openLesson(t, 120, 36, text+"\n"+tt.text+"\n")
				s.M.appearance.NoMotion = !plays
				s.walkTo(lessonstate.Position{Step: 1})
				s.Press(" ")
				s.PlayToTheEnd()
				s.frames(tt.want, tt.want)
			})
		}
	}
}

func TestTheCaptionOfAPinnedNodeSaysThatAnotherOneActs(t *testing.T) {
	s := openNarrated(t, electedScript+"put x 1\nnext\n")
	s.Press("alt+2", "0", " ")
	s.caption("n3 has saved x=1. The others still wait for it. The screen stays on n2.")
	s.Press(" ")
	s.caption("where raft reads the log. The screen stays on n2.")
}
