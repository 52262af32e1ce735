package screen

import (
	"cmp"
	"errors"
	"time"

	"raftviz/cluster/command"
	"raftviz/cluster/say"
	"raftviz/cluster/script"
	"raftviz/cluster/session"
	"raftviz/cluster/view"
	"raftviz/ui/frame"
	"raftviz/ui/grid"
	"raftviz/ui/screen/cmdrunner"
)

// Headless is a screen without a terminal. Its commands have ended when they return.
type Headless struct{ *Model }

// NewHeadless returns a screen of width by height cells. It shows o.Recording, or runs o.Commands in o.Mode on o.Session, which
// is a new session by default. It also uses o.Appearance and o.Tools, and ignores the other options. The caller must close the screen.
func NewHeadless(o Options, width, height int) (Headless, error) {
	if width < frame.MinWidth || height < frame.MinHeight || width > frame.MaxWidth || height > frame.MaxHeight {
		return Headless{}, say.Errorf("a screen of %dx%d is out of range; allowed are %dx%d to %dx%d",
			width, height, frame.MinWidth, frame.MinHeight, frame.MaxWidth, frame.MaxHeight)
	}
	on := cmp.Or(o.Session, session.New(""))
	on.Keep(session.ScriptSteps)
	m := newModel(on, grid.Plain(), o.Commands...)
	m.SwitchTo(cmp.Or[Mode](o.Mode, &narrator{}))
	if o.Recording != nil {
		m = modelOfRecording(o.Recording)
	}
	if err := m.tools.equip(m, Options{Tools: o.Tools}); err != nil {
		return Headless{}, err
	}
	m.Width, m.Height = width, height
	m.maxWait = time.Hour // no command runs in the background
	m.deadline = time.Now().Add(m.maxWait)
	if err := m.applyAppearance(o.Appearance); err != nil {
		return Headless{}, err
	}
	m.Viewer.BeginRing(o.startsWithNumbers())
	m.start()
	return Headless{m}, nil
}

// Close ends the cluster. A Recording stays open.
func (h Headless) Close() error { return h.Engine.Close() }

// HideKeys leaves out the keys, which a picture on paper does not need.
func (h Headless) HideKeys() { h.noKeys = true }

// Do runs a command line, and shows its outcome unless there is an error.
func (h Headless) Do(line string) error {
	out := h.Engine.Run(command.Read(line))
	if out.Err == nil {
		h.tellAfterScript(h.showOutcome(out))
	}
	return out.Err
}

// RunScript runs a script. If a line fails, the result is a *script.Error. A violated property does not end the script.
func (h Headless) RunScript(s *script.Script) error {
	return h.runLines(s, optionsInScript, func(out cmdrunner.Outcome, isLast bool) {
		if shown := h.showOutcome(out); isLast {
			h.tellAfterScript(shown)
		}
	})
}

// RunScriptUpTo is RunScript for the part of a script that ends with step last.
func (h Headless) RunScriptUpTo(s *script.Script, last int) error {
	h.Engine.StopAt(last)
	if err := h.RunScript(s); !errors.Is(err, cmdrunner.ErrStopped) {
		return err
	}
	h.tellAfterScript(h.showOutcome(h.Engine.Run(command.Line{})))
	return nil
}

// PlayScript is RunScript for a film that begins at step `from`. It calls show while the screen shows a step within a
// command, and with ended set when it shows the command's outcome.
func (h Headless) PlayScript(s *script.Script, from int, show func(ended bool)) error {
	showsAll := func([]command.Line) []session.Option { return nil }
	return h.runLines(s, showsAll, func(out cmdrunner.Outcome, isLast bool) {
		isTick := out.GoesByTick() // it is one picture, as after the key
		if !isTick {
			h.drawSteps(out, from, func() { show(false) })
		}
		if shown := h.showOutcome(out); isLast || isTick || out.GoesByReady() {
			h.tellAfterScript(shown)
		}
		show(true)
	})
}

// PlayMotion calls show for each frame in which the shown step moves something, if the step stays for the given time.
func (h Headless) PlayMotion(stays time.Duration, show func()) {
	motion := &h.Player.Motion
	if moves(h.Model) {
		motion.Start(stays)
	}
	for ; motion.Left() > 0; motion.Next() {
		show()
	}
}

// SelectNode selects a node. It does nothing if node is 0, and returns an error if the shown step
// has no such node.
func (h Headless) SelectNode(node int) error {
	if node == 0 {
		return nil
	}
	id := h.Viewer.View().Numbered(node)
	if id == 0 {
		nodes := say.Each(h.Viewer.View().Nodes, func(n *view.Node) view.NodeID { return n.ID })
		return say.Errorf("there is no node %d at step %d; the nodes are %s", node, h.Viewer.At(), say.Join(nodes, ", "))
	}
	h.Viewer.PinNode(id)
	return nil
}

// Draw draws the screen, after the lookups for its view.
func (h Headless) Draw() *grid.Grid {
	h.cmds = nil
	h.mode.Update(h.Model, nil)
	for _, look := range h.cmds {
		h.route(look())
	}
	return h.draw()
}

// Drawn returns the frame as the user would see it after a key, with the places of its items.
func (h Headless) Drawn() *frame.Frame {
	h.Draw() // it makes the lookups
	return h.Model.Drawn()
}

// runLines runs the lines of a script, and calls done with the outcome of each.
func (h Headless) runLines(s *script.Script, options func(remaining []command.Line) []session.Option, done func(out cmdrunner.Outcome, isLast bool)) error {
	stored := session.StoredIn(s)
	if err := h.Engine.Pin(stored); err != nil {
		return err
	}
	lines := say.Each(s.Lines, func(l script.Line) command.Line { return l.Command.Line() })
	for i, l := range s.Lines {
		h.Overlay = nil
		out := h.Engine.RunLine(l, options(lines[i:])...)
		if err := stored.Ran(l, out.Lab, out.Err); err != nil {
			return err
		}
		done(out, i == len(s.Lines)-1)
	}
	if n := len(s.Lines); n > 0 {
		if err := h.Engine.Last().Lab.CheckGiven(); err != nil { // no step has checked the logs
			return &script.Error{Name: s.Name, Line: s.Lines[n-1].Number, Err: err}
		}
	}
	h.Status.Prepend(h.Say(stored.Warning(h.Viewer.Lab())))
	return nil
}

// showOutcome shows a line of a script as if the user had typed it.
func (h Headless) showOutcome(result cmdrunner.Outcome) Outcome {
	out := h.applyOutcome(result)
	out.follow(h.Model)
	h.Status.SetEcho(out.Text)
	h.Report(out, 0)
	return out
}

// maxFrames is the largest number of steps that a film shows of one command.
const maxFrames = 24

// drawSteps calls show for the steps of a command from step `from` on, except the last one. If there
// are more than maxFrames, it skips steps at equal distances.
func (h Headless) drawSteps(out cmdrunner.Outcome, from int, show func()) {
	first, last := max(out.First, from, 1), out.Steps-1
	if first >= last {
		return
	}
	h.Status.Show(frame.Status{Line: out.Text})
	h.Status.SetEcho(out.Text)
	state := h.Viewer.State()
	state.Upcoming = nil
	h.Viewer.SetState(state)
	for at := first; at < last; at += max((last-first+maxFrames-1)/maxFrames, 1) {
		h.Viewer.Grow(out.Lab, at+1)
		h.Viewer.GoTo(at)
		h.Viewer.SelectActingNode()
		h.Viewer.Adapt()
		show()
	}
}
