package diagnose

import (
	"fmt"
	"time"

	"raftviz/cluster/say"
)

// calendar formats the times of one report.
type calendar struct{ severalDays bool }

// clock returns a time with seconds: "16:37:19". It has the date if the logs are of several days.
func (h calendar) clock(t int64) string { return h.format(t, "15:04:05") }

// millis returns a time with milliseconds: "16:37:19.740". If the log has only whole seconds, so has the result.
func (h calendar) millis(t int64) string {
	if t%int64(time.Second) == 0 {
		return h.clock(t)
	}
	return h.format(t, "15:04:05.000")
}

func (h calendar) format(t int64, layout string) string {
	if t == 0 {
		return "--:--:--" // the line has no time
	}
	if h.severalDays {
		layout = "2006-01-02 " + layout
	}
	return time.Unix(0, t).UTC().Format(layout)
}

// period returns "from … to …" for two formatted times, and "at …" if they are the same.
func period(from, to string) *say.Text {
	if from == to {
		return say.New("at %v", from)
	}
	return say.New("from %v to %v", from, to)
}

// rounded is a duration that is printed with two or three digits: "292 ms", "2.9 s", "12 s", "5 min".
type rounded time.Duration

func (d rounded) String() string {
	switch t := time.Duration(d); {
	case t < 10*time.Millisecond:
		return fmt.Sprintf("%.1f ms", float64(t)/float64(time.Millisecond))
	case t < time.Second:
		return fmt.Sprintf("%d ms", t/time.Millisecond)
	case t < 10*time.Second && t%time.Second != 0:
		return fmt.Sprintf("%.1f s", t.Seconds())
	case t < 3*time.Minute:
		return fmt.Sprintf("%.0f s", t.Seconds())
	case t < 3*time.Hour:
		return fmt.Sprintf("%.0f min", t.Minutes())
	}
	return fmt.Sprintf("%.0f h", time.Duration(d).Hours())
}
