package screen

import (
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"strings"
	"time"

	"github.com/muesli/termenv"

	"raftviz/cluster/say"
	"raftviz/cluster/script"
	"raftviz/cluster/session"
	"raftviz/cluster/view"
	"raftviz/ui/frame"
	"raftviz/ui/grid"
	"raftviz/ui/internal/engine"
	"raftviz/ui/internal/player"
)

// Picture draws the screen without a terminal, after a script has run. The same script gives the
// same bytes.
//
// If a line of the script fails, the result is a *script.Error with its number. A violated
// property is no failure: the picture shows it.
type Picture struct {
	// Script is the path of the script, "-" for the standard input.
	Script string
	// Recording is the recording of a real cluster, instead of a script; nil for none.
	Recording *Recording
	// Width and Height are the size of the screen in columns and rows.
	Width, Height int
	// Node is the selected node, 0 for the one that acted last.
	Node int
	// From is the step at which a recording begins.
	From int
	Appearance
}

// Newest stands for the newest step in the parameter `at` of Screenshot.
const Newest = -1

// Screenshot runs the script, and returns a picture of the screen that shows step `at`. The
// extension of file decides the format, SVG for .svg and text for .txt. Screenshot does not write
// the file.
func (p Picture) Screenshot(at int, file string) (picture string, err error) {
	ext := filepath.Ext(file)
	if ext != ".svg" && ext != ".txt" {
		return "", say.Errorf("%q has the extension %q; allowed are .svg and .txt", file, ext)
	}
	h, err := p.open()
	if err != nil {
		return "", err
	}
	defer func() { err = errors.Join(err, h.engine.Close()) }()
	if err := h.runLines(optionsInScript, h.showOutcome); err != nil {
		return "", err
	}
	if at != Newest && at < h.trace.oldest && p.Recording == nil {
		if err := h.runAgain(p, at); err != nil {
			return "", err
		}
	}
	if at != Newest {
		out := h.engine.Run(fmt.Sprintf("goto %d", at))
		if out.Err != nil {
			return "", out.Err
		}
		h.showOutcome(out)
	}
	if err := h.selectNode(p.Node); err != nil {
		return "", err
	}
	if ext == ".svg" {
		return h.draw().SVG(h.look), nil
	}
	return plainText(h.draw()), nil
}

// runAgain replaces the screen by one that has run the script only up to a step, which the cluster had dropped.
func (h *headless) runAgain(p Picture, last int) error {
	if err := h.engine.Close(); err != nil {
		return err
	}
	again, err := p.screen(h.script)
	if err != nil {
		return err
	}
	*h = *again
	h.engine.StopAt(last)
	if err := h.runLines(optionsInScript, h.showOutcome); !errors.Is(err, engine.ErrStopped) {
		return err
	}
	h.showOutcome(h.engine.Run(""))
	return nil
}

// plainText returns the text of the screen, without blanks at the ends of the lines.
func plainText(g *grid.Grid) string {
	var b strings.Builder
	for line := range strings.Lines(g.Render(grid.Plain()) + "\n") {
		b.WriteString(strings.TrimRight(line, " \n") + "\n")
	}
	return b.String()
}

// headless is a screen without a terminal.
type headless struct {
	*Model
	script *script.Script
	look   *grid.Look
}

// open reads the script, and returns a screen on which its lines have not run yet. If the script
// does not begin with the command "cluster", the screen has a cluster with the default settings.
func (p Picture) open() (*headless, error) {
	if p.Recording != nil {
		h, err := p.screen(&script.Script{})
		if err == nil {
			h.start()
		}
		return h, err
	}
	s, err := script.Open(p.Script, os.Stdin)
	if err != nil {
		return nil, err
	}
	h, err := p.screen(s)
	if err != nil {
		return nil, err
	}
	if len(s.Lines) == 0 || !s.Lines[0].Command.StartsCluster() {
		h.showOutcome(h.engine.Run("cluster"))
		_ = h.selectNode(p.Node) // a line can still add it
	}
	return h, nil
}

// screen returns a screen for a script, without a cluster. The theme "auto" is dark here, because
// there is no terminal with a background.
func (p Picture) screen(s *script.Script) (*headless, error) {
	if p.Width < frame.MinWidth || p.Height < frame.MinHeight || p.Width > maxWidth || p.Height > maxHeight {
		return nil, say.Errorf("a screen of %dx%d is out of range; allowed are %dx%d to %dx%d",
			p.Width, p.Height, frame.MinWidth, frame.MinHeight, maxWidth, maxHeight)
	}
	on := session.New("")
	on.Keep(session.ScriptSteps)
	m := newModel(on, grid.Plain())
	if p.Recording != nil {
		m = p.Recording.model(grid.Plain())
	}
	h := &headless{m, s, LookOf(p.Theme, true)}
	h.width, h.height = p.Width, p.Height
	h.maxWait = time.Hour // no command runs in the background
	h.deadline = time.Now().Add(h.maxWait)
	return h, h.applyAppearance(p.Appearance)
}

// runLines runs the lines of the script, and calls done with the outcome of each. A violated
// property does not end the script.
func (h *headless) runLines(options func(remaining []string) []session.Option, done func(engine.Outcome)) error {
	stored := session.StoredIn(h.script)
	if err := h.engine.Pin(stored); err != nil {
		return err
	}
	lines := say.Each(h.script.Lines, func(l script.Line) string { return l.Command.String() })
	for i, l := range h.script.Lines {
		h.overlay = nil
		out := h.engine.RunLine(l, options(lines[i:])...)
		if err := stored.Ran(l, out.Lab, out.Err); err != nil {
			return err
		}
		done(out)
	}
	if n := len(h.script.Lines); n > 0 {
		if err := h.engine.Last().Lab.CheckGiven(); err != nil { // no step has checked the logs
			return &script.Error{Name: h.script.Name, Line: h.script.Lines[n-1].Number, Err: err}
		}
	}
	h.warnOfDifference(stored)
	return nil
}

// draw draws the screen, after the lookups for its view.
func (h *headless) draw() *grid.Grid {
	h.cmds = nil
	h.mode.Update(h.Model, nil)
	for _, look := range h.cmds {
		h.route(look())
	}
	return h.Model.draw()
}

func (h *headless) showOutcome(out engine.Outcome) { h.report(h.applyOutcome(out), 0) }

// selectNode selects a node. It does nothing if node is 0, and returns an error if the shown step
// has no such node.
func (h *headless) selectNode(node int) error {
	if node == 0 {
		return nil
	}
	id := h.view().Numbered(node)
	if id == 0 {
		nodes := say.Each(h.view().Nodes, func(n *view.Node) view.NodeID { return n.ID })
		return say.Errorf("there is no node %d at step %d; the nodes are %s", node, h.at, say.Join(nodes, ", "))
	}
	h.selected, h.pinned = id, true
	return nil
}

const (
	// stepsPerPace is the number of steps that are shown in the time of a command's last frame.
	stepsPerPace = 4
	// maxFrames is the largest number of steps that the recording shows of one command. If there
	// are more, it skips steps at equal distances.
	maxFrames = 24
	// lastPaces is the time of the last frame of the recording, as a multiple of the pace.
	lastPaces = 3
)

// Record writes a recording of the screen while the script runs, as asciicast v2. For each
// command it has frames of the steps, and a last frame that stays for the time pace.
func (p Picture) Record(to io.Writer, pace time.Duration) error {
	r := &recording{to: json.NewEncoder(to), palette: grid.NewPalette(LookOf(p.Theme, true), termenv.TrueColor)}
	err := p.film(pace, r.frame, func(script string) {
		r.write(map[string]any{"version": 2, "width": p.Width, "height": p.Height, "title": "raftviz: " + script})
	})
	if r.shown != nil {
		r.now += lastPaces * pace
		r.output("\x1b[?25h")
	}
	return errors.Join(err, r.err)
}

// RecordSVG writes the same frames as Record, as a picture that plays again and again.
func (p Picture) RecordSVG(to io.Writer, pace time.Duration) error {
	var film grid.Film
	last := grid.New(0, 0)
	err := p.film(pace, func(g *grid.Grid, shownFor time.Duration) {
		film.Add(g, shownFor)
		last = g
	}, func(string) {})
	if err != nil {
		return err
	}
	film.Add(last, pace)
	_, err = io.WriteString(to, film.SVG(LookOf(p.Theme, true)))
	return err
}

// film runs the script. It calls begin with the script's name, and then add with each frame and its time.
func (p Picture) film(pace time.Duration, add func(*grid.Grid, time.Duration), begin func(script string)) (err error) {
	h, err := p.open()
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, h.engine.Close()) }()
	begin(h.script.Name)
	before, empty := 0, true
	show := func(shownFor time.Duration) {
		if h.at < p.From {
			return
		}
		motion := &h.play.Motion
		if h.at == before+1 && moves(h.Model) {
			motion.Start(shownFor)
		}
		for ; motion.Left() > 0; motion.Next() {
			add(h.draw(), player.MotionFrame)
			shownFor -= player.MotionFrame
		}
		add(h.draw(), shownFor)
		before, empty = h.at, false
	}
	showsAll := func([]string) []session.Option { return nil }
	err = h.runLines(showsAll, func(out engine.Outcome) {
		h.drawSteps(out, p.From, func() { show(pace / stepsPerPace) })
		h.showOutcome(out)
		_ = h.selectNode(p.Node) // a later line can still add it
		show(pace)
	})
	if err == nil && empty {
		if h.at < p.From {
			return say.Errorf("there is no step %d; the script ends at step %d", p.From, h.at)
		}
		show(pace)
	}
	if err != nil {
		return err
	}
	return h.selectNode(p.Node)
}

// drawSteps calls show for the steps of a command from step `from` on, except the last one. If there
// are more than maxFrames, it skips some.
func (h *headless) drawSteps(out engine.Outcome, from int, show func()) {
	first, last := max(out.First, from, 1), out.Steps-1
	if first >= last {
		return
	}
	h.status.Line, h.status.Note, h.state.Upcoming = out.Line, "", nil
	for at := first; at < last; at += max((last-first+maxFrames-1)/maxFrames, 1) {
		h.grow(out.Lab, at+1)
		h.at = at
		h.follow(at)
		h.adapt(h.view())
		show()
	}
}

// recording writes an asciicast. It has no date and no name of a machine, so that the same script
// gives the same recording.
type recording struct {
	to      *json.Encoder
	palette *grid.Palette
	// now is the time of the next frame. shown has the lines of the last one, nil before the
	// first.
	now   time.Duration
	shown []string
	err   error
}

// frame adds a frame that stays for the given time. It writes only the lines that differ from the
// last frame.
func (r *recording) frame(g *grid.Grid, shownFor time.Duration) {
	lines := strings.Split(g.Render(r.palette), "\n")
	var b strings.Builder
	if r.shown == nil {
		b.WriteString("\x1b[?25l\x1b[2J") // no cursor, a blank screen
	}
	for y, line := range lines {
		if r.shown == nil || r.shown[y] != line {
			fmt.Fprintf(&b, "\x1b[%d;1H\x1b[0m%s", y+1, line)
		}
	}
	r.shown = lines
	r.output(b.String())
	r.now += shownFor
}

func (r *recording) output(text string) { r.write([]any{r.now.Seconds(), "o", text}) }

// write adds a line of JSON, unless there was an error before.
func (r *recording) write(v any) {
	if r.err == nil {
		r.err = r.to.Encode(v)
	}
}
