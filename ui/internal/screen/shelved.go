package screen

import (
	"raftviz/cluster/say"
	"raftviz/ui/frame"
	"raftviz/ui/internal/screen/cmdrunner"
)

// This file keeps the work of a guest's screen without its clusters, and restores it.

// Shelved is a screen that a Restart has closed.
type Shelved struct {
	work   *cmdrunner.Shelved
	resume Action
	// The other fields are those of the Model.
	page    frame.Page
	ring    bool
	unsaved bool
	inFiles savedSteps
}

// shelve ends the commands of a screen, and returns its work. It returns nil if the screen has none of its own.
func shelve(m *Model) *Shelved {
	wasBusy := m.Busy()
	m.running = nil
	m.Pause()
	if r, restores := m.mode.(*restoring); restores {
		m.engine.AbortRestore(r.from.work)
		return nil // the user still has r.from
	}
	if m.trace.lab == nil || m.trace.lab.Recorded() {
		return nil
	}
	isUntouched := len(m.state.Branches) == 1 && m.trace.newest() == 0 && !m.trace.lab.Given().Exists()
	if isUntouched && !wasBusy && !m.hasLesson() {
		return nil
	}
	return &Shelved{work: m.engine.Shelve(), resume: m.mode.Shelve(), page: m.page, ring: m.ring, unsaved: m.unsaved, inFiles: m.inFiles}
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

func (r *restoring) Start(m *Model, lines []string) {
	m.Begin(lines[0], func(Outcome) {
		var leftOut []*say.Text
		var err error // the outcome also has an error if the user's key has come too late to stop the work
		restore := func(e *cmdrunner.Engine) (out cmdrunner.Outcome) {
			leftOut, out = e.Restore(r.from.work)
			err = out.Err
			return out
		}
		m.BeginWork("recover", restore, func(Outcome) { r.finish(m, leftOut, err) })
	})
}

func (r *restoring) finish(m *Model, leftOut []*say.Text, err error) {
	if err != nil {
		m.failure = say.Errorf("not restored: %w; :recover tries again", err)
		m.leave()
		return
	}
	m.page, m.ring, m.unsaved, m.inFiles = r.from.page, r.from.ring, r.from.unsaved, r.from.inFiles
	r.from.resume(m)
	r.done(m, say.Each(leftOut, func(t *say.Text) string { return m.Say(t) }))
}
