package screen

import (
	"errors"
	"maps"
	"math/rand/v2"
	"regexp"
	"slices"
	"strings"
	"testing"

	"raftviz/cluster"
	"raftviz/cluster/labtest"
	"raftviz/cluster/session"
	"raftviz/cluster/view"
)

func branchName(b session.Branch) string { return b.Name }

// mainCalls has the five stages that each put needs, and their calls.
var mainCalls = map[string]string{
	"save-wal": "saveWAL", "append-storage": "storage.Append", "send": "send", "publish": "publish", "advance": "node.Advance",
}

// allOrders returns the 120 orders of mainCalls.
func allOrders() [][]string {
	orders := [][]string{nil}
	for _, stage := range []string{"save-wal", "append-storage", "send", "publish", "advance"} {
		var longer [][]string
		for _, order := range orders {
			for i := range len(order) + 1 {
				longer = append(longer, slices.Insert(slices.Clone(order), i, stage))
			}
		}
		orders = longer
	}
	return orders
}

// loopLine returns the command for an order, with the stages for snapshots around it.
func loopLine(order []string) string {
	return "loop all save-snapshot apply-snapshot " + strings.Join(order, " ") + " trigger-snapshot"
}

// sentencesFor returns the sentence for each pair of stages that an order has in this sequence.
func sentencesFor(order []string, pairs ...[2]string) (all []string) {
	for _, p := range pairs {
		if slices.Index(order, p[0]) < slices.Index(order, p[1]) {
			all = append(all, "The loop calls "+mainCalls[p[0]]+" before "+mainCalls[p[1]]+". ")
		}
	}
	return all
}

// endsInHarm replays a saved session, and reports whether a property is violated or a node has stopped by itself.
func endsInHarm(t *testing.T, saved string) bool {
	on := session.New("")
	defer on.Close()
	for line := range strings.Lines(saved) {
		if _, err := on.Do(line); errors.As(err, new(*cluster.Violated)) {
			return true
		}
	}
	for _, n := range on.View().Nodes {
		if n.Failure != nil {
			return true
		}
	}
	return false
}

// The expected answers come from raft's documentation, and not from the search or the checks of the contract.
func TestEachOrderOfTheCallsGetsATrueAnswer(t *testing.T) {
	for _, order := range labtest.Sample(allOrders(), 50) {
		t.Run(strings.Join(order, ","), func(t *testing.T) {
			t.Parallel()
			harms := sentencesFor(order, [2]string{"send", "save-wal"}, [2]string{"publish", "save-wal"}, [2]string{"advance", "append-storage"})
			breaches := sentencesFor(order, [2]string{"advance", "save-wal"}, [2]string{"advance", "publish"})
			s := open(t, 160, 40, "cluster", "settle", loopLine(order))
			s.Press("M", "!")
			answer := s.M.Status.Current().Note
			says := func(mistakes []string, rest string) bool {
				return slices.ContainsFunc(mistakes, func(m string) bool { return strings.HasPrefix(answer, m+rest) })
			}
			switch saved, _ := s.M.Saved(); {
			case strings.Contains(answer, "correct"), s.M.Finding.ShowsHarm(&s.M.State) != (harms != nil):
			case harms != nil && says(harms, "") && strings.Contains(saved, strings.Join(order, " ")) && endsInHarm(t, saved):
				return
			case harms == nil && says(breaches, "No harm was found in 100 runs, but ") && strings.Contains(answer, "cannot make a race"):
				return
			case harms == nil && breaches == nil && strings.HasPrefix(answer, "Nothing found: 100 runs"):
				return
			}
			t.Errorf("the answer is %q; want a harm of %q, or else a breach of %q", answer, harms, breaches)
		})
	}
}

func TestTheCallsThatAnAnswerNamesAreWrongInTheLoop(t *testing.T) {
	labtest.OnlyLong(t)
	calls := map[string]string{"save-snapshot": "saveSnapshot", "apply-snapshot": "applySnapshot", "trigger-snapshot": "triggerSnapshot"}
	maps.Copy(calls, mainCalls)
	position := func(stages []view.Stage, call string) int {
		return slices.IndexFunc(stages, func(s view.Stage) bool { return calls[s.String()] == call })
	}
	named := regexp.MustCompile(`^The loop (?:lacks|calls (\S+) before) (\S+)\. `)
	for seed := range uint64(labtest.Size(1, 30)) {
		stages := view.Stages()
		rand.New(rand.NewPCG(seed, 0)).Shuffle(len(stages), func(i, j int) { stages[i], stages[j] = stages[j], stages[i] })
		stages = slices.DeleteFunc(stages, func(s view.Stage) bool { return s == view.Stages()[seed%6] || s == view.Stage(seed%9) })
		s := open(t, 160, 40, "cluster", "settle", "loop all "+view.LoopOf(stages).String())
		s.Press("M", "!")
		match := named.FindStringSubmatch(s.M.Status.Current().Note)
		if match == nil {
			t.Errorf("%v lacks a call, and has the answer %q", stages, s.M.Status.Current().Note)
			continue
		}
		early, needed := position(stages, match[1]), position(stages, match[2])
		isMissing := match[1] == "" && needed < 0
		isInverted := 0 <= early && early < needed && position(view.Stages(), match[1]) > position(view.Stages(), match[2])
		if !isMissing && !isInverted {
			t.Errorf("%v has the answer %q", stages, s.M.Status.Current().Note)
		}
	}
}

func TestAnAnswerNamesTheMistakeOfAnUnfinishedLoop(t *testing.T) {
	labtest.OnlyLong(t)
	for loop, want := range map[string]string{
		"empty": "The loop lacks send. Watch",
		"save-wal apply-snapshot append-storage send publish advance save-snapshot": "The loop calls saveWAL before saveSnapshot. Watch",
		"save-snapshot save-wal append-storage send publish apply-snapshot advance": "The loop calls storage.Append before applySnapshot. Watch",
		"save-snapshot apply-snapshot append-storage publish save-wal send advance": "The loop calls publish before saveWAL. " +
			"This does harm in a cluster of only 1 node",
	} {
		s := open(t, 160, 40, "cluster", "settle", "loop all "+loop)
		s.Press("M", "!")
		if got := s.M.Status.Current().Note; !strings.HasPrefix(got, want) {
			t.Errorf("%s has the answer %q, want %q", loop, got, want)
		}
	}
}

func TestEachSentenceAppearsWhenThePictureShowsIt(t *testing.T) {
	s := open(t, 80, 24, "cluster", "settle", "loop all "+sendsBeforeSave)
	s.Press("M", "!")
	var told []string
	for s.M.Player.On() {
		s.M.Player.playSteps(s.M)
		note, v := s.M.Status.Current().Note, s.M.Viewer.View()
		if len(told) > 0 && note == told[len(told)-1] {
			continue
		}
		told = append(told, note)
		isShown := map[int]bool{
			1: v.Node(2).Up,
			2: !v.Node(2).Up && v.Node(1).Up && strings.HasSuffix(note, "although it had not, and then crashed."),
			3: !v.Node(1).Up && v.Node(2).Up && v.Leader() == 0 && strings.HasSuffix(note, "n2 restarted without x=1."),
			4: v.Leader() == 3 && strings.HasSuffix(note, "n3 leads now, and x=1 is gone."),
		}
		if !isShown[len(told)] || s.M.CutsStatus() {
			t.Errorf("text %d does not fit the picture:\n%s", len(told), s.M.View())
		}
	}
	if len(told) != 4 {
		t.Errorf("the texts are %q", told)
	}
}

func TestNoKeyChangesALoopThatIsNotShown(t *testing.T) {
	const call = "saveWAL(rd)"
	s := open(t, 120, 36, "cluster", "settle", "loop all append-storage send save-wal publish advance")
	s.Press("M", "!")
	s.Resize(80, 24)
	s.Press("esc")
	s.Shows(call)

	s = open(t, 80, 24, "cluster", "settle")
	s.Press("2", "M")
	s.Resize(80, 16)
	s.M.Viewer.Zoom(false)
	s.Lacks(call)
	before := s.M.Viewer.At()
	if s.Press("x"); s.M.Viewer.At() != before {
		t.Error("the key has changed the loop")
	}
	s.Shows(call)
}
