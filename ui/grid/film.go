package grid

import (
	"fmt"
	"strings"
	"time"
)

// Film is a sequence of grids of the same size. The zero value is empty.
type Film struct {
	w, h   int
	length time.Duration
	// runs are the different runs of all frames, in the order in which they appear first. times has for each of them
	// when it appears, disappears, appears again, and so on.
	runs  []placedRun
	times map[placedRun][]time.Duration
}

type placedRun struct {
	run
	y int
}

// Add adds a frame that stays for the given time.
func (f *Film) Add(g *Grid, shownFor time.Duration) {
	if f.times == nil {
		f.w, f.h, f.times = g.w, g.h, map[placedRun][]time.Duration{}
	}
	start := f.length
	f.length += shownFor
	for y := range g.h {
		for _, r := range g.runs(y) {
			p := placedRun{r, y}
			times := f.times[p]
			if times == nil {
				f.runs = append(f.runs, p)
			}
			if n := len(times); n > 0 && times[n-1] == start {
				times[n-1] = f.length
			} else {
				f.times[p] = append(times, start, f.length)
			}
		}
	}
}

// SVG returns the film as a picture that plays again and again. A viewer without animation shows the first frame.
func (f *Film) SVG(look *Look) string {
	var order []string
	groups := map[string]string{} // runs that appear together share the beginning of a group
	for _, r := range f.runs {
		var b strings.Builder
		if r.draw(&b, r.y, look); b.Len() == 0 {
			continue
		}
		group := f.group(f.times[r])
		if groups[group] == "" {
			order = append(order, group)
		}
		groups[group] += b.String()
	}
	return picture(f.w, f.h, look, func(b *strings.Builder) {
		for _, group := range order {
			b.WriteString(group + groups[group] + "</g>\n")
		}
	})
}

// group returns the beginning of an SVG group that appears and disappears at the given times.
func (f *Film) group(times []time.Duration) string {
	var values, keys []string
	if times[0] > 0 {
		values, keys = []string{"hidden"}, []string{"0"}
	}
	for i, t := range times {
		if t < f.length || i == 0 {
			values = append(values, [...]string{"visible", "hidden"}[i%2])
			keys = append(keys, fmt.Sprintf("%.6f", float64(t)/float64(f.length)))
		}
	}
	if len(values) == 1 {
		return "<g>\n"
	}
	return fmt.Sprintf(`<g visibility="%s"><animate attributeName="visibility" calcMode="discrete" values="%s" keyTimes="%s" dur="%.3fs" repeatCount="indefinite"/>`+"\n",
		values[0], strings.Join(values, ";"), strings.Join(keys, ";"), f.length.Seconds())
}
