package story

import (
	"raftviz/cluster/say"
	"raftviz/cluster/view"
)

// Ready is ReadyAt for a single step. It cannot say that a leader has stepped down, or that an entry was overwritten.
func Ready(s *view.Step) *say.Text { return ReadyAt(func(int) *view.Step { return s }, s.Step, s.Step) }
