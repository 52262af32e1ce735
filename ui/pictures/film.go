package pictures

import (
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"strings"
	"time"

	"github.com/muesli/termenv"

	"raftviz/cluster/say"
	"raftviz/ui/grid"
	"raftviz/ui/screen/player"
)

// This file records the screen while a script runs.

const (
	// stepsPerPace is the number of steps that are shown in the time of a command's last frame.
	stepsPerPace = 4
	// lastPaces is the time of the last frame of the recording, as a multiple of the pace.
	lastPaces = 3
)

// Record writes a recording of the screen while the script runs, as asciicast v2. For each
// command it has frames of the steps, and a last frame that stays for the time pace.
func (p Picture) Record(to io.Writer, pace time.Duration) error {
	r := &castWriter{to: json.NewEncoder(to), palette: grid.NewPalette(p.look(), termenv.TrueColor)}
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
	_, err = io.WriteString(to, film.SVG(p.look()))
	return err
}

// film runs the script. It calls begin with the script's name, and then add with each frame and its time.
func (p Picture) film(pace time.Duration, add func(*grid.Grid, time.Duration), begin func(script string)) (err error) {
	h, s, err := p.open()
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, h.Close()) }()
	begin(s.Name)
	before, empty := 0, true
	show := func(shownFor time.Duration) {
		if h.Viewer.At() < p.From {
			return
		}
		if h.Viewer.At() == before+1 {
			h.PlayMotion(shownFor, func() {
				add(h.Draw(), player.MotionFrame)
				shownFor -= player.MotionFrame
			})
		}
		add(h.Draw(), shownFor)
		before, empty = h.Viewer.At(), false
	}
	err = h.PlayScript(s, p.From, func(ended bool) {
		if !ended {
			show(pace / stepsPerPace)
			return
		}
		_ = h.SelectNode(p.Node) // a later line can still add it
		show(pace)
	})
	if err == nil && empty {
		if h.Viewer.At() < p.From {
			return say.Errorf("there is no step %d; the script ends at step %d", p.From, h.Viewer.At())
		}
		show(pace)
	}
	if err != nil {
		return err
	}
	return h.SelectNode(p.Node)
}

// castWriter writes an asciicast. It has no date and no name of a machine, so that the same script
// gives the same recording.
type castWriter struct {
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
func (r *castWriter) frame(g *grid.Grid, shownFor time.Duration) {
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

func (r *castWriter) output(text string) { r.write([]any{r.now.Seconds(), "o", text}) }

// write adds a line of JSON, unless there was an error before.
func (r *castWriter) write(v any) {
	if r.err == nil {
		r.err = r.to.Encode(v)
	}
}
