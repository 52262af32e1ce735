package explore

import (
	"cmp"

	"raftviz/cluster/explore/internal/engine"
)

// confirm returns an error unless the lines of a finding end on real files as they do in memory.
func confirm(f *Finding) error {
	inMemory, onFiles := f.goal().inMemory(), f.goal().onRealFiles()
	want, err := inMemory.play(f.faults())
	if err != nil {
		return err
	}
	got, err := onFiles.play(f.faults())
	if onFiles.Steps() != inMemory.Steps() || textOf(got) != textOf(want) {
		return cmp.Or(err, engine.ErrUnconfirmed)
	}
	return err
}

// textOf returns the Text of a finding, "" for nil.
func textOf(f *Finding) string {
	if f == nil {
		return ""
	}
	return f.Text
}
