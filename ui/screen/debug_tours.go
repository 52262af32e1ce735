package screen

import (
	"slices"
	"strconv"
	"strings"

	"raftviz/cluster"
	"raftviz/cluster/debuggee/linelog"
	"raftviz/cluster/say"
	"raftviz/cluster/session"
	"raftviz/cluster/view"
	"raftviz/ui/frame"
	"raftviz/ui/internal/caption/subject"
	"raftviz/ui/screen/keyaction"
)

// This file leads through a tour of raftexample. The tour runs its commands on a new branch, and then opens the walk at some of
// the recorded lines.

// lineTour is a tour through the lines of raftexample.
type lineTour struct {
	title say.Word
	// scene has the commands that start the cluster and prepare it. action has those whose lines the stops show.
	scene, action []string
	stops         []tourStop
	// filesStop is the number of the stop that shows its node's files instead of its line, 0 for none.
	filesStop int
	// next says what the user can do after the last stop.
	next func(m *Model) string
}

// tourStop is the first run of a line, from the step of the stop before it on.
type tourStop struct {
	node view.NodeID
	// function is as in linelog.Line. call is a part of the line.
	function, call string
	says           say.Word
}

// tourRun is a tour whose commands have run. The zero value is no tour.
type tourRun struct {
	*lineTour
	lab *cluster.Lab
	// lines has the line of each stop. at is the index of the last one that was shown, and end the tour's last step.
	lines   []*linelog.Line
	at, end int
}

// close ends the tour. Its cluster stays.
func (r *tourRun) close() { *r = tourRun{} }

const toursTitle say.Word = "tours of raftexample"

func tourItems(m *Model) (items []Item) {
	for i := range lineTours {
		t := &lineTours[i]
		items = append(items, Item{Key: strconv.Itoa(i + 1), Does: m.Say(t.title), Name: m.F("%d stops", len(t.stops)), Act: queued(t.start)})
	}
	return items
}

// openTours opens the menu with which raftexample begins.
func openTours(m *Model) {
	m.OpenMenu(Menu{Title: m.Say(toursTitle), Items: func(m *Model) []Item {
		return append(tourItems(m), Item{Key: "0", Does: m.T("no tour: step it yourself"), Act: func(*Model) {}})
	}})
}

// start runs the commands of the tour, and shows its first stop. The user's earlier cluster stays on its branch.
func (t *lineTour) start(m *Model) {
	if m.home != nil {
		closeHome(m)
	}
	if m.Status.Refuse(whyNoLines(m)) {
		return
	}
	m.Pause()
	hadWork := m.hasWork()
	run := func(lines []string, then func()) {
		m.runLines(readLines(lines...), !hadWork, func(Outcome) { then() }, session.WithoutOutput, session.WithoutBreakpoints)
	}
	run(t.scene, func() {
		first := 0
		if len(t.scene) > 1 {
			first = m.Viewer.At() + 1
		}
		run(append(m.linesToNameTour(), t.action...), func() { t.showFirstStop(m, first) })
	})
}

// linesToNameTour returns the commands that give the shown branch the name of a tour. They delete the branch of the last tour,
// unless the user has changed it.
func (m *Model) linesToNameTour() (lines []string) {
	taken := map[string]bool{}
	for _, b := range m.Viewer.State().Branches {
		if b.Name == m.tourBranch {
			lines = append(lines, "delete-branch "+b.Name)
		} else {
			taken[b.Name] = true
		}
	}
	name := "tour"
	for i := 2; taken[name]; i++ {
		name = "tour-" + strconv.Itoa(i)
	}
	return append(lines, "rename-branch "+m.Viewer.State().Branch.Name+" "+name)
}

// noteChangeOfTour makes the branch of the last tour the user's own, if a command has changed it.
func (m *Model) noteChangeOfTour(before []session.Branch) {
	newestIn := func(branches []session.Branch) int {
		if i := slices.IndexFunc(branches, func(b session.Branch) bool { return b.Name == m.tourBranch }); i >= 0 {
			return branches[i].Newest
		}
		return -1
	}
	if m.tourBranch != "" && newestIn(before) != newestIn(m.Viewer.State().Branches) {
		m.tourBranch = ""
	}
}

// showFirstStop finds the lines of the stops, from a step on.
func (t *lineTour) showFirstStop(m *Model, step int) {
	run := tourRun{lineTour: t, lab: m.Viewer.Lab(), end: m.Viewer.Newest()}
	for _, stop := range t.stops {
		log := m.logOf(stop.node)
		later := log.Lines[log.First(step):]
		i := slices.IndexFunc(later, func(l *linelog.Line) bool { return stop.isAt(l, run.lab) })
		if i < 0 {
			m.Status.ShowError(m.F("the tour cannot go on: %v has not run %s in %s", stop.node, stop.call, stop.function))
			return
		}
		run.lines, step = append(run.lines, later[i]), later[i].Step
	}
	m.tour, m.tourBranch = run, m.Viewer.State().Branch.Name
	m.tour.showStop(m)
}

func (s tourStop) isAt(l *linelog.Line, lab *cluster.Lab) bool {
	if l.Function != s.function || l.IsEntry {
		return false
	}
	return strings.Contains(strings.Split(*lab.Program().Files[l.File], "\n")[l.Line-1], s.call)
}

func (r *tourRun) showStop(m *Model) {
	if r.at+1 == r.filesStop {
		r.showFiles(m)
		return
	}
	m.openWalk(r.stops[r.at].node, r.lines[r.at], "")
}

// isTouring reports whether the screen shows a walk in the steps of a tour. The user can have left its stop with the walk's keys.
func (m *Model) isTouring() bool {
	return m.tour.lineTour != nil && m.tour.lab == m.Viewer.Lab() && m.tour.end == m.Viewer.Newest() && (m.shownWalk() != nil || m.tour.isAtFiles(m))
}

// caption returns the sentence of the shown stop, "" at another line.
func (r *tourRun) caption(m *Model) string {
	if !m.isTouring() || m.walk.line != r.lines[r.at] {
		return ""
	}
	return m.F("Stop %d of %d: %s", r.at+1, len(r.stops), r.stops[r.at].says)
}

// move goes to the next stop, or to the previous one if by is -1. After the last one, the user has the tour's cluster.
func (r *tourRun) move(m *Model, by int) {
	if !m.isTouring() { // a key has waited for the one that ended the tour
		return
	}
	if r.at = max(r.at+by, 0); r.at < len(r.stops) {
		r.showStop(m)
		return
	}
	r.finish(m)
}

// leave is what esc does in a tour. The first press only says what the next one does.
func (r *tourRun) leave(m *Model) {
	warning := m.F("Press %s again to end the tour, or %s for its next stop.", m.Keys.Of(keyaction.Leave), m.Keys.Of(keyaction.Step))
	if m.Status.Current().Note == warning {
		r.finish(m)
		return
	}
	m.Status.Clear()
	m.Status.Explain(warning)
}

// finish ends the tour, and shows its last step.
func (r *tourRun) finish(m *Model) {
	next := r.next
	r.close()
	m.returnToNewest(func(m *Model) {
		m.Status.Clear()
		m.Status.Explain(subject.Sentences(m.T("The tour has ended."), next(m), m.F(":%s has six tours.", examplesWord)))
	})
}

// supplyTourKeys lets the keys for a step and for going back move between the stops during a tour.
func supplyTourKeys(m *Model) {
	for id, by := range map[keyaction.ID]int{keyaction.Step: 1, keyaction.Back: -1} {
		usual := *m.Keys.row(id)
		do := func(m *Model) {
			if m.isTouring() {
				m.inTurn(func(m *Model) { m.tour.move(m, by) })
			} else {
				usual.do(m)
			}
		}
		m.Keys.Supply(id, do, func(m *Model) string { return Unless(m.isTouring(), usual.whyNot(m)) })
	}
}

// tourHints returns the keys of the bottom line during a tour. A narrow screen drops the last ones.
func (m *Model) tourHints() []frame.Hint {
	next, previous := m.hintFor(keyaction.Step, m.T("next stop")), m.hintFor(keyaction.Back, m.T("previous stop"))
	if m.tour.isAtFiles(m) {
		return []frame.Hint{next, previous}
	}
	if m.Viewer.IsInExact() || m.Viewer.HasSelected() || m.walk.line.IsFatal {
		return append([]frame.Hint{next, previous}, m.walkHints()...)
	}
	return slices.Concat([]frame.Hint{next}, m.Hints(keyaction.NextLine, keyaction.StepOver, keyaction.StepOut),
		[]frame.Hint{m.hintFor(keyaction.Crash, m.T("crash here")), previous}, m.Hints(keyaction.PreviousLine))
}
