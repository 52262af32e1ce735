package sim

import (
	"raftviz/cluster/disk"
	"raftviz/cluster/internal/steplog"
	"raftviz/cluster/safety"
	"raftviz/cluster/view"
)

// Log records the steps, and has the clock.
type Log struct {
	*Env
	members *Members
	steplog.Recorder
	Names view.Names
	// Commands has the texts of all commands so far. A step belongs to the last one.
	Commands []string
	Tick     int
	// Round is the node that got the last tick of the current round, 0 between rounds. In a round
	// every node that is up gets one tick.
	Round view.NodeID
	// SkipsPastFiles makes a lab faster that no screen shows. It then knows only the newest files.
	SkipsPastFiles bool
}

// View returns the state of the cluster after the last step. It is safe to call at any time.
func (l *Log) View() *view.View { return &l.History.Step(l.History.Len() - 1).View }

// Record ends the current step. The caller sets its Kind and, if they apply, Node, Stage and
// Message. A recording also sets Time and Source.
func (l *Log) Record(s view.Step) error {
	l.Mode.BeforeStep()
	l.noteFiles()
	s.View = view.View{
		Tick: l.Tick, Origin: s.Origin, Names: l.Names,
		Messages: l.Net.InFlight(), Links: l.Net.Links(), Requests: l.Requests.Listed(),
	}
	s.Command = int32(len(l.Commands))
	violation, err := l.Recorder.Record(&s, l.Round)
	if violation != nil {
		err = &safety.Violated{Violation: violation}
	}
	return l.Mode.AfterStep(err)
}

// forgetFilesEvery is the number of steps after which the members forget the files of dropped steps.
const forgetFilesEvery = 1024

// noteFiles notes the state of the files of the nodes that the current step has changed.
func (l *Log) noteFiles() {
	if l.SkipsPastFiles {
		return
	}
	step := l.Len()
	for _, n := range l.Changed() {
		switch m := l.members.Get(n.ID); {
		case m == nil || m.Now.Remote:
		case m.Node == nil:
			m.past.Note(step, l.Dir.Closed(m.ID))
		case !m.Node.Writing(): // else the step of that stage notes them
			m.past.Note(step, m.Node.Files())
		}
	}
	if step%forgetFilesEvery == 0 {
		for _, m := range l.members.All {
			m.past.Forget(l.History.Oldest())
		}
	}
}

// TakeFiles reads the part of a member's files that can change, as it was after a kept step. If the files cannot be known,
// the error is disk.ErrGone, here or in the List method of the result.
func (l *Log) TakeFiles(m *Member, step int) (*disk.Taken, error) {
	switch isPast := step < l.Len()-1; {
	case isPast && l.SkipsPastFiles:
		return nil, disk.ErrGone
	case isPast:
		return m.past.Take(step)
	case m.Node == nil:
		return l.Dir.Take(m.ID)
	}
	return m.Node.Files().Take()
}
