package linewalk

import (
	"fmt"
	"maps"
	"slices"
	"strings"
	"testing"

	"raftviz/cluster/debuggee/linelog"
	"raftviz/cluster/view"
)

// A handler calls propose twice, and ends. The loop then begins a Ready, and is held between its statements. The applier waits for
// ever. Each row has the step, the goroutine, the call, the depth, the function, the line, and "+" for the head of a function.
const story = `
1 1 1 0 serve 10 +
1 1 1 0 serve 11
1 1 2 1 propose 20 +
1 2 3 0 apply 31
1 1 2 1 propose 21
1 1 1 0 serve 11
1 1 4 1 propose 20 +
1 1 1 0 serve 12
2 3 5 1 loop 41
2 3 6 2 save 50 +
4 3 5 1 loop 42`

func readStory() Log {
	log := Log{Node: 1}
	for row := range strings.Lines(strings.TrimSpace(story)) {
		l := &linelog.Line{Site: &linelog.Site{IsEntry: strings.Contains(row, "+")}}
		fmt.Sscan(row, &l.Step, &l.Goroutine, &l.Call, &l.Depth, &l.Function, &l.Line)
		log.Lines = append(log.Lines, l)
	}
	log.After = func(int) *linelog.Memory {
		return &linelog.Memory{Goroutines: []*linelog.Goroutine{
			{Number: 2, Stack: []*linelog.Site{{Function: "apply"}}},
			{Number: 3, Stack: []*linelog.Site{{Function: "main"}, {Function: "loop"}}},
		}}
	}
	return log
}

func TestWhereAMoveLeads(t *testing.T) {
	const notYet = -1
	log := readStory()
	for _, c := range []struct {
		name               string
		move               Move
		from, stop, to, in int
	}{
		{name: "next goes into a call", move: Next, from: 1, to: 2},
		{name: "next changes the goroutine", move: Next, from: 2, to: 3},
		{name: "next needs a further step", move: Next, from: 10, to: notYet},
		{name: "over passes a call", move: Over, from: 1, to: 5},
		{name: "over passes another goroutine", move: Over, from: 2, to: 4},
		{name: "over returns to the caller", move: Over, from: 4, to: 5},
		{name: "over crosses steps", move: Over, from: 8, to: 10},
		{name: "over ends at a breakpoint", move: Over, from: 1, stop: 4, to: 4},
		{name: "over leaves a goroutine that has ended", move: Over, from: 7, to: 8},
		{name: "over waits with its goroutine", move: Over, from: 3, to: notYet, in: 2},
		{name: "out passes the rest of the call", move: Out, from: 2, to: 5},
		{name: "out of a handler follows its end", move: Out, from: 0, to: 8},
		{name: "out of the loop never comes", move: Out, from: 8, to: notYet, in: 3},
	} {
		to, waits := log.Find(log.Lines[c.from], c.move, 4, func(l *linelog.Line) bool { return l == log.Lines[c.stop] })
		in := 0
		if waits != nil {
			in = waits.Number
		}
		if got := slices.Index(log.Lines, to); got != c.to || in != c.in {
			t.Errorf("%s: it leads to %d and waits in %d, want %d and %d", c.name, got, in, c.to, c.in)
		}
	}
}

func TestOverDoesNotTakeTheGoroutineOfALaterProcessForItsOwn(t *testing.T) {
	log := readStory()
	up := log.After
	log.After = func(step int) *linelog.Memory {
		if step == 3 {
			return nil
		}
		return up(step)
	}
	log.Lines[10].Goroutine, log.Lines[10].Depth = 2, -1
	if to, _ := log.Find(log.Lines[3], Over, 4, func(*linelog.Line) bool { return false }); to != log.Lines[4] {
		t.Errorf("over leads to %v", to)
	}
}

func TestTheCallsHaveARowForEachCallAndEachTurn(t *testing.T) {
	calls, present := Place{readStory(), 5}.Calls(300)
	var got []string
	for _, c := range calls {
		got = append(got, fmt.Sprint(c.Index, " ", strings.Repeat(">", c.Indent), c.Name, " ", c.GoesOn))
	}
	want := []string{
		"0 serve false", "2 >propose false", "3 apply true", "4 propose true", "5 serve true", "6 >propose false", "8 loop true", "9 >save false",
	}
	if !slices.Equal(got, want) || present != 4 {
		t.Errorf("the calls are %q, at row %d", got, present)
	}
}

func TestCallsThatRepeatShareARow(t *testing.T) {
	log := readStory()
	log.Lines = slices.Delete(log.Lines, 3, 5)
	calls, present := Place{log, 4}.Calls(300)
	if want := (Call{Index: 2, Name: "propose", Indent: 1, Repeats: 1}); calls[present] != want || calls[present+1].Name != "loop" {
		t.Errorf("the calls are %v, at row %d", calls, present)
	}
}

func TestAWalkBeginsInMainOrInTheCallOfAStatement(t *testing.T) {
	log := readStory()
	log.Lines[2].Function = "main"
	for want, cause := range map[int]*view.Step{
		2:  {View: view.View{Step: 1}, Kind: view.KindStart},
		0:  {View: view.View{Step: 1}, Kind: view.KindRequest},
		9:  {View: view.View{Step: 2}, Kind: view.KindStage},
		10: {View: view.View{Step: 4}, Kind: view.KindStage},
	} {
		if got := log.BeginningOf(cause); got != want {
			t.Errorf("a %v in step %d begins at line %d, want %d", cause.Kind, cause.Step, got, want)
		}
	}
}

func TestATransferBelongsToItsSenderTheNextLineAndItsReceiver(t *testing.T) {
	log := readStory()
	sendOf := func(l *linelog.Line) *linelog.Send {
		if l != log.Lines[2] {
			return nil
		}
		return &linelog.Send{Receiver: log.Lines[3]}
	}
	for i := range log.Lines {
		if sender, _ := (Place{log, i}).Transfer(sendOf); (sender == log.Lines[2]) != (2 <= i && i <= 4) {
			t.Errorf("line %d has the sender %v", i, sender)
		}
	}
}

func TestTheStackHasTheCallersFromEarlierSteps(t *testing.T) {
	for index, want := range map[int]string{4: "serve › propose", 7: "serve", 9: "main › loop › save", 10: "main › loop"} {
		if got := Path(Place{readStory(), index}.Stack()); got != want {
			t.Errorf("line %d has the stack %q, want %q", index, got, want)
		}
	}
}

func TestDoneLeavesOutOtherCallsAndEarlierRounds(t *testing.T) {
	var log Log
	for i, number := range []int{1, 2, 3, 4, 5, 2, 3, 9, 5} {
		log.Lines = append(log.Lines, &linelog.Line{Site: &linelog.Site{Source: view.Source{Line: number}}, Call: number / 9, Step: i})
	}
	done := Place{log, 8}.Done()
	if got := slices.Sorted(maps.Keys(done)); !slices.Equal(got, []int{1, 2, 3}) || done[3].Step != 6 {
		t.Errorf("done are the lines %v", got)
	}
	if got := slices.Sorted(maps.Keys(Place{log, 5}.Done())); !slices.Equal(got, []int{1, 2, 3, 4, 5}) {
		t.Errorf("at the head of the loop, done are the lines %v", got)
	}
}

func TestTheCauseIsWhatTheUserHasDoneLast(t *testing.T) {
	snapshot := []view.Event{{Kind: view.TriggeredSnapshot}}
	steps := []*view.Step{
		{Kind: view.KindStart},
		{Command: 1, Kind: view.KindTick, Node: 1},
		{Command: 2, Kind: view.KindRequest, Node: 3},
		{Command: 3, Kind: view.KindMember, Node: 3},
		{Command: 3, Kind: view.KindStart, Node: 4},
		{Command: 4, Kind: view.KindStart, Node: 2},
		{Command: 5, Kind: view.KindStage, Node: 1, Events: snapshot},
		{Command: 5, Kind: view.KindStage, Node: 2, Events: snapshot},
	}
	for _, c := range []struct {
		at       int
		selected view.NodeID
		isFixed  bool
		want     int
	}{
		{at: 1, selected: 2, want: 0},
		{at: 2, selected: 1, want: 2},
		{at: 2, selected: 1, isFixed: true, want: 0},
		{at: 4, selected: 4, want: 3},
		{at: 4, selected: 4, isFixed: true, want: 4},
		{at: 5, selected: 3, want: 5},
		{at: 7, selected: 1, want: 6},
	} {
		cause := Cause(func(i int) *view.Step { return steps[i] }, 0, c.at, c.selected, c.isFixed)
		if got := slices.Index(steps, cause); got != c.want {
			t.Errorf("%+v: the cause is step %d", c, got)
		}
	}
}

func TestAShortNameHasNoReceiver(t *testing.T) {
	for name, want := range map[string]string{"main": "main", "kvstore.Propose": "Propose", "node.run.func": "func in run", "run.func.func": "func in run"} {
		if got := ShortName(name); got != want {
			t.Errorf("%s is %q, want %q", name, got, want)
		}
	}
}
