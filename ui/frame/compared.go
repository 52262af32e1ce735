package frame

import "raftviz/cluster/view"

// Compared returns the last comparison of the stores up to the shown step, nil for none.
func (f *Frame) Compared() *view.Comparison {
	if t := f.View().Timing; t != nil {
		return t.Compared
	}
	return nil
}
