package screen

import (
	"cmp"
	"maps"

	"raftviz/cluster/command"
	"raftviz/cluster/say"
	"raftviz/ui/frame"
	"raftviz/ui/screen/cmdrunner"
)

// This file keeps the work of a guest's screen without its clusters, and restores it.

// Shelved is a screen that a Restart has closed.
type Shelved struct {
	work   *cmdrunner.Shelved
	resume Action
	// lesson is the mode that resume continues, nil for a lab. Other modes can refer to steps.
	lesson Mode
	state  ShelvedState
}

// ShelvedState has the fields of a Model that a restored screen gets back. It is part of the file of a class.
type ShelvedState struct {
	View    string     `json:"view"`
	Ring    bool       `json:"ring"`
	Unsaved bool       `json:"unsaved"`
	InFiles savedSteps `json:"inFiles"`
}

func shelveState(m *Model) ShelvedState {
	return ShelvedState{View: m.Viewer.Page().String(), Ring: m.Viewer.Ring(), Unsaved: m.Work.unsaved, InFiles: maps.Clone(m.Work.inFiles)}
}

// Copy is the work of a guest's screen, which can stay open. Mode can be nil, and only the guest's updates may use it.
type Copy struct {
	*cmdrunner.Copy
	Mode  Mode
	State ShelvedState
}

// CopyWork returns the work of a guest's screen after its last finished command. ok is false if it has none of its own.
func CopyWork(m *Model) (c Copy, ok bool) {
	work := m.Engine.Copy()
	if IsRestoring(&m.State) || work == nil || !hasOwnWork(&m.State, m.Busy()) {
		return c, false
	}
	return Copy{work, m.mode, shelveState(m)}, true
}

// Copy returns the work of the closed screen.
func (s *Shelved) Copy() Copy { return Copy{s.work.Copy(), s.lesson, s.state} }

// NewShelved returns a closed screen from the parts of a Copy. A nil mode stands for a lab.
func NewShelved(work *cmdrunner.Shelved, mode Mode, state ShelvedState) *Shelved {
	mode = cmp.Or(mode, Lab())
	s := &Shelved{work: work, resume: mode.Shelve(), state: state}
	if mode.Lesson() != nil {
		s.lesson = mode
	}
	return s
}

// hasOwnWork reports whether a screen has a cluster of its own, in which the user has done something.
func hasOwnWork(m *State, isBusy bool) bool {
	if m.Viewer.Lab() == nil || m.Viewer.Lab().Recorded() {
		return false
	}
	isUntouched := len(m.Viewer.State().Branches) == 1 && m.Viewer.Newest() == 0 && !m.Viewer.Lab().Given().Exists()
	return !isUntouched || isBusy || m.HasLesson()
}

// shelve ends the commands of a screen, and returns its work. It returns nil if the screen has none of its own.
func shelve(m *Model) *Shelved {
	wasBusy := m.Busy()
	m.running = nil
	m.Pause()
	if r, restores := m.mode.(*restoring); restores {
		m.Engine.AbortRestore(r.from.work)
		return nil // the user still has r.from
	}
	if !hasOwnWork(&m.State, wasBusy) {
		return nil
	}
	return NewShelved(m.Engine.Shelve(), m.mode, shelveState(m))
}

// Options returns the options for a screen that restores the work. That screen then calls done, with a sentence for each
// branch that it has shortened. If it fails or is stopped, it closes, and Options can be called again.
func (s *Shelved) Options(done func(m *Model, leftOut []string)) Options {
	return Options{Commands: []string{"cluster"}, Mode: &restoring{from: s, done: done}}
}

// restoring is the mode of a screen while it restores work. It shows an empty cluster meanwhile.
type restoring struct {
	labMode
	from *Shelved
	done func(m *Model, leftOut []string)
}

// IsRestoring reports whether a screen runs the commands of a Shelved.
func IsRestoring(m *State) bool {
	_, restores := m.mode.(*restoring)
	return restores
}

func (r *restoring) Start(m *Model, lines []string) {
	m.Begin(lines[0], func(Outcome) {
		var leftOut []*say.Text
		var err error // the outcome also has an error if the user's key has come too late to stop the work
		restore := func(e *cmdrunner.Engine) (out cmdrunner.Outcome) {
			leftOut, out = e.Restore(r.from.work)
			err = out.Err
			return out
		}
		m.BeginWork(command.Line{Text: "recover"}, restore, func(Outcome) { r.finish(m, leftOut, err) })
	})
}

func (r *restoring) finish(m *Model, leftOut []*say.Text, err error) {
	if err != nil {
		m.failure = say.Errorf("not restored: %w; :recover tries again", err)
		m.leave()
		return
	}
	state := r.from.state
	page, _ := frame.ParsePage(state.View)
	m.Viewer.SetPage(page)
	m.Viewer.SetRing(state.Ring)
	m.Work.unsaved, m.Work.inFiles = state.Unsaved, maps.Clone(state.InFiles)
	r.from.resume(m)
	r.done(m, say.Each(leftOut, func(t *say.Text) string { return m.Say(t) }))
}
