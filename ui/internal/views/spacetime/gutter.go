package spacetime

import (
	"fmt"
	"strconv"
	"time"

	"raftviz/cluster/walltime"
	"raftviz/ui/frame"
	"raftviz/ui/grid"
	"raftviz/ui/paint"
)

// gutter has the columns left of the lanes: the step and the tick of each row, and the command that
// caused it. For a recording, it has the wall-clock time instead of the tick and the command. A narrow
// pane has only that.
type gutter struct {
	step, tick, command int // the columns after the ends of the texts; step is 0 if there is none
	width               int
}

const (
	gutterWidth  = 12 // the usual width without commands; split needs it before the gutter exists
	commandWidth = 19
)

// newGutter returns the gutter of a pane of the given width. A narrow pane has no room for
// commands.
func newGutter(f *frame.Frame, width int) gutter {
	if f.Recorded() {
		return recordedGutter(f, width)
	}
	g := gutter{step: 2 + max(len(strconv.Itoa(f.Newest)), 4)}
	g.tick = g.step + 2 + max(len(strconv.Itoa(f.Step(f.Newest).Tick)), 3)
	g.command = g.tick
	// The commands of a lesson are too long for the column, and its text has those that matter.
	if f.Commands != nil && f.Lesson == nil && width-g.tick-commandWidth >= len(f.Nodes())*(readableLane+3) {
		g.command += commandWidth
	}
	g.width = g.command + 1
	return g
}

// clockWidth is the width of a time: "16:37:19.740".
const clockWidth = 12

func recordedGutter(f *frame.Frame, width int) (g gutter) {
	g.tick = 2 + clockWidth
	if width-g.tick >= len(f.Nodes())*(readableLane+3) {
		g.step = 3 + max(len(strconv.Itoa(f.Newest)), 4)
		g.tick += g.step
	}
	g.command = g.tick
	g.width = g.tick + 1
	return g
}

// drawTimes draws the steps and the times of a recording. A row in the same second as the row before it has
// only the milliseconds, so that a gap between two rows is easy to see.
func (g gutter) drawTimes(p *picture, c grid.Canvas) {
	c.Right(g.tick, 0, paint.Faint, p.f.T("time"))
	second, date := "", ""
	for r := p.lo; r < p.hi; r++ {
		y, row := p.y(r)+1, &p.rows[r]
		switch row.kind {
		case quiet:
			style := paint.Warn
			if row.rounds > 0 { // the cluster was not silent
				style = paint.Faint
			}
			c.Right(g.tick, y, style, p.f.F("%s later", lasted(row.pause)))
			continue
		case present:
			g.drawPresent(p, c, y)
			continue
		}
		if g.step > 0 {
			g.drawStep(c, y, row)
		}
		at := p.f.Step(row.first).Time()
		if at == 0 {
			continue
		}
		clock := walltime.Clock(at)
		begin := clock[:len(clock)-len(".000")]
		day := walltime.Date(at)
		if date != "" && day != date {
			clock, begin = day, "" // the next row has the time
		} else if begin == second {
			clock = clock[len(begin):]
		}
		c.Right(g.tick, y, paint.Dim, clock)
		second, date = begin, day
	}
}

// lasted returns a duration in columns of the gutter: "2.8 s", "1h3m20s".
func lasted(d time.Duration) string {
	if d < time.Minute {
		return fmt.Sprintf("%.1f s", d.Seconds())
	}
	return d.Round(time.Second).String()
}

// draw draws the gutter below its titles, and the line for the current step.
func (g gutter) draw(p *picture, c grid.Canvas) {
	if g.step > 0 {
		c.Right(g.step, 0, paint.Faint, p.f.T("step"))
	}
	if r := p.rowOfItem(p.f.Cursors[frame.SpaceTimePane]); p.visible(r) {
		c.Text(1, p.y(r)+1, paint.AccentStrong, "▸")
	}
	if p.f.Recorded() {
		g.drawTimes(p, c)
		return
	}
	c.Right(g.tick, 0, paint.Faint, p.f.T("tick"))
	for r := p.lo; r < p.hi; r++ {
		y, row := p.y(r)+1, &p.rows[r]
		switch row.kind {
		case quiet:
			if row.ticks > 1 {
				c.Right(g.tick, y, paint.Faint, p.f.F("%d ticks", row.ticks))
			}
			continue
		case present:
			g.drawPresent(p, c, y)
			continue
		}
		g.drawStep(c, y, row)
		if r == p.lo || p.rows[r-1].after.Tick != row.after.Tick || p.rows[r-1].kind == quiet {
			c.Right(g.tick, y, paint.Dim, number(uint64(row.after.Tick)))
		}
		if g.command > g.tick {
			c.Within(g.tick+2, y, commandWidth-3+p.countLeadingBlanks(p.y(r)), paint.Command, p.newCommand(r))
		}
	}
}

// drawStep draws the number of a row's first step, and "+" if the row also shows later steps.
func (g gutter) drawStep(c grid.Canvas, y int, r *row) {
	c.Right(g.step, y, paint.Dim, number(uint64(r.first)))
	if r.last > r.first {
		c.Text(g.step, y, paint.Faint, "+")
	}
}

// newCommand returns the command that caused a row, "" if the row before it has the same command.
func (p *picture) newCommand(r int) string {
	line := p.commandOf(&p.rows[r])
	if r > 0 && p.commandOf(&p.rows[r-1]) == line {
		return ""
	}
	return line
}

// commandOf returns the command of a row's first step, and "…" after it if another command caused the last step.
func (p *picture) commandOf(r *row) string {
	line := p.f.Commands(r.command)
	if r.kind == eventful && p.f.Commands(r.lastCommand) != line {
		return line + " …"
	}
	return line
}

// drawPresent marks the current step. If it is not the newest one, a line across all lanes
// separates it from the later steps.
func (g gutter) drawPresent(p *picture, c grid.Canvas, y int) {
	if !p.f.Past() && g.step > 0 {
		c.Right(g.step, y, paint.AccentStrong, number(uint64(p.f.At)))
		c.Right(g.tick, y, paint.Accent, p.f.T("now"))
		return
	}
	now := grid.Fit(g.width+p.x[0]-4, p.f.F("now: step %d", p.f.At), p.f.F("now %d", p.f.At))
	if p.f.Recorded() {
		now = p.f.F("step %d", p.f.At)
	}
	for x := 1 + c.Text(1, y, paint.AccentStrong, "━ "+now); x < c.W()-1; x++ {
		if cell := p.at(x-g.width, y-1); x < g.width || cell == nil || cell.empty() {
			c.Repeat(x, y, 1, paint.Accent, '━')
		}
	}
}
