package explore

import (
	"fmt"
	"slices"
	"strings"

	"raftviz/cluster/act"
	"raftviz/cluster/command"
	"raftviz/cluster/explore/internal/engine"
	"raftviz/cluster/rule"
	"raftviz/cluster/view"
)

// The size of scenes. A scene has at least minSceneLines, and more if the script would have more than maxScenes.
const (
	minSceneLines = 3
	maxScenes     = 6
	// maxSentences limits the comment of a scene. A cluster that does not recover repeats itself for hundreds of ticks.
	maxSentences = 9
)

// toldRun is an attempt whose script gets comments.
type toldRun struct{ *engine.Attempt[Finding] }

// commentsOf returns the comments that stand before each line of an attempt, and before the check that follows the last one.
// They tell what happens in each scene, and mark the breach and the harm. All of it comes from the events of the steps.
func commentsOf(t toldRun) [][]string {
	comments := make([][]string, len(t.Lines)+1)
	begins := scenesOf(t)
	for i, from := range begins[:len(begins)-1] {
		text := fmt.Sprintf("Scene %d. %s", i+1, strings.Join(t.tell(from, begins[i+1]), " "))
		comments[from] = append([]string{""}, engine.Comment(strings.TrimSpace(text))...)
	}
	told := map[string]bool{}
	if index := t.Lab.Settings().Index; index > 0 {
		comments[0] = []string{fmt.Sprintf("# The nodes start from a snapshot at index %d.", index)}
	}
	comments[0] = slices.Insert(comments[0], 0, "")
	for i := range t.Lines {
		for _, remark := range t.remarks(i, told) {
			comments[i] = append(comments[i], engine.Comment(remark)...)
		}
	}
	f, last := t.Found, len(t.Lines)-1
	if f.faultLines > 0 {
		last++
	}
	if f.breached == 0 {
		comments[last] = append(comments[last], engine.Comment(withFullStop("The harm: "+f.Text))...)
	}
	return comments
}

// scenesOf returns the index of the first line of each scene, and the number of lines. The lines before the first scene are
// the setup.
func scenesOf(t toldRun) (begins []int) {
	lines := make([]engine.Action, len(t.Lines))
	for i, l := range engine.ParseAll(t.Lines) {
		lines[i].Line = l
	}
	setup := min(engine.SetupOf(lines), len(lines)-1)
	size := max(minSceneLines, (len(lines)-setup)/maxScenes)
	begins = []int{setup}
	for i := setup + 1; i < len(lines); i++ {
		isLongEnough := i-begins[len(begins)-1] >= size
		beginsRecovery := i == t.Found.faultLines
		isTurn := opensScene(lines[i].Line) && !opensScene(lines[i-1].Line) && !t.isInRecovery(i)
		if isLongEnough && isTurn || beginsRecovery {
			begins = append(begins, i)
		}
	}
	return append(begins, len(lines))
}

func (t toldRun) isInRecovery(line int) bool {
	return t.Found.faultLines > 0 && line >= t.Found.faultLines
}

// opensScene reports whether a line is a decision of somebody outside the cluster.
func opensScene(l engine.Line) bool {
	continues := l.Does(command.RunsReady, command.RunsStages, command.Delivers, command.Settles, command.Restarts, command.DefersMessages)
	return !continues && !l.Does(command.ChecksSafety, command.ExpectsViolation)
}

// eachEvent calls f for the events of the lines from index `from` up to, but not including, `to`.
func (t toldRun) eachEvent(from, to int, f func(*view.Step, *view.Event)) {
	begin := 0
	if from > 0 {
		begin = t.Ends[from-1]
	}
	for step := begin; step < t.Ends[to-1]; step++ {
		s := t.Lab.Step(step)
		for i := range s.Events {
			f(s, &s.Events[i])
		}
	}
}

// details has the events whose sentences a long summary leaves out, in this order.
var details = []view.EventKind{view.SavedWAL, view.CommitAdvanced, view.Applied, view.Voted, view.Proposed}

// tell returns the sentences about a scene.
func (t toldRun) tell(from, to int) []string {
	var sentences []string
	for omitted := range len(details) + 1 {
		if sentences = t.tellWithout(from, to, details[:omitted]); len(sentences) <= maxSentences {
			return sentences
		}
	}
	return append(sentences[:maxSentences], "And so on.")
}

// tellWithout returns the sentences about a scene, but none for some kinds of events. It tells nothing twice that happens
// again and again while the cluster should recover.
func (t toldRun) tellWithout(from, to int, omitted []view.EventKind) (sentences []string) {
	waits := t.isInRecovery(from)
	if waits {
		sentences = []string{"From here on there are no faults."}
	}
	t.eachEvent(from, to, func(s *view.Step, e *view.Event) {
		if slices.Contains(omitted, e.Kind) {
			return
		}
		text := sentenceOf(t.Lab.Step(max(0, s.Step-1)), s, e)
		if text != "" && !(waits && slices.Contains(sentences, text+".")) {
			sentences = append(sentences, text+".")
		}
	})
	return sentences
}

// withFullStop returns a text as a sentence. Some messages of raft end with a question mark.
func withFullStop(text string) string {
	if strings.HasSuffix(text, "?") || strings.HasSuffix(text, ".") {
		return text
	}
	return text + "."
}

// remarks returns what a reader must know about one line: a breach, a symptom, or which message a number means. told has the
// mistakes that were named already.
func (t toldRun) remarks(line int, told map[string]bool) (remarks []string) {
	once := func(key any, text string) {
		if !told[fmt.Sprint(key)] {
			told[fmt.Sprint(key)] = true
			remarks = append(remarks, text)
		}
	}
	hasNumber := engine.Arg[act.Which](engine.Parse(t.Lines[line]), "WHICH").ID != 0
	t.eachEvent(line, line+1, func(s *view.Step, e *view.Event) {
		switch {
		case e.Kind == view.RuleBroken && e.Node == 0:
			once(s.Step, fmt.Sprintf("Each node %s.", e.Rule().Summary()))
		case e.Kind == view.RuleBroken:
			once(s.Step, fmt.Sprintf("%v %s.", e.Node, e.Rule().Summary()))
		case e.Kind == view.Deviated:
			once(e.Reason, fmt.Sprintf("%v.", e.Reason))
		case e.Kind == view.Breached:
			once(e.Reason, fmt.Sprintf("The breach: %v.", e.Reason))
		case e.Kind == view.Omitted && e.Rule().Breaches() == 0:
			once(e.Node, fmt.Sprintf("The breach: %v did not %v.", e.Node, e.Reason))
		case e.Kind == view.Sent && sendsOldSnapshot(s.View.Node(e.Node), e.Ready()):
			once(e.Node, fmt.Sprintf("The breach: %v %s.", e.Node, rule.SkipSnapshotConfState.Summary()))
		case e.Kind == view.Violated && t.Found.afterSymptom && e.Violation().Property == view.StateMachineSafety:
			once("symptom", fmt.Sprintf("The mistake shows at once, and the script expects that: %v. The harm comes later.", e.Violation().Text))
		case s.Message != nil && hasNumber:
			once(s.Step, fmt.Sprintf("#%d is %v.", s.Message.ID, s.Message))
		}
	})
	return remarks
}

// sendsOldSnapshot reports whether a node breaks rule.SkipSnapshotConfState in a Ready. No event says so.
func sendsOldSnapshot(n *view.Node, rd *view.Ready) bool {
	return n.Broken.Has(rule.SkipSnapshotConfState) && slices.ContainsFunc(rd.Messages, func(m *view.Message) bool {
		return m.Snapshot != nil && m.Snapshot.Config.String() != n.Config.String()
	})
}
