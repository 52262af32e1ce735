package reportview

import (
	"context"
	"slices"

	"raftviz/cluster/fromcopies"
	"raftviz/cluster/say"
	"raftviz/cluster/session"
	"raftviz/cluster/view"
	"raftviz/internal/open/copies"
	"raftviz/internal/open/datadir"
	"raftviz/internal/open/diagnose"
	"raftviz/internal/open/evidence"
	"raftviz/internal/open/load"
	"raftviz/internal/open/logs"
	"raftviz/internal/open/replay"
	"raftviz/ui/screen/recording"
)

// files implements frame.Files.
type files struct{ *diagnose.Report }

// Of returns the recording and the report for the evidence of a cluster, which must have at least one member.
func Of(e *evidence.Evidence) *recording.Recording {
	steps := replay.Of(e)
	r := files{diagnose.Of(e).Folded()}
	return recording.New(steps, r.reportOn(steps), r.Lab)
}

// Open reads the log files and data directories of a real cluster, or the recordings of a program.
func Open(ctx context.Context, paths []string) (*recording.Recording, error) {
	e, err := load.Open(ctx, paths, load.Options{})
	if err != nil {
		return nil, err
	}
	opened := Of(e)
	opened.Remove = func() error { return load.Close(e) }
	return opened, nil
}

// HasData reports whether a data directory was opened.
func (r files) HasData() bool {
	return slices.ContainsFunc(r.Evidence.Members, func(e *evidence.Member) bool { return e.Data != nil })
}

// Line reads the original text of a line again. It returns "" for places in files without lines.
func (r files) Line(s view.Source) (string, error) {
	i := slices.IndexFunc(r.Evidence.Files, func(f *evidence.File) bool { return f.Path == s.File })
	if i < 0 || s.Line == 0 {
		return "", nil
	}
	text, err := logs.Text(r.Evidence.Files[i], s.Offset)
	if err != nil {
		return "", say.Errorf("%s cannot be read again: %w", s.File, err)
	}
	return text, nil
}

// Sources returns the places of all lines that prove an incident.
func (r files) Sources(incident int) (all []view.Source) {
	for _, reason := range r.Incidents[incident].Because {
		all = append(all, reason.Lines...)
	}
	return all
}

// Lab returns the session of a lab that starts from copies of the data directories.
func (r files) Lab() (*session.Session, error) {
	lab, err := copies.Start(r.Evidence, 1, copies.Logged(r.Evidence))
	if err != nil {
		return nil, say.Errorf("open: %w", err)
	}
	return session.Copied(lab, func(dir string) (*fromcopies.Copy, error) { return copies.Read(dir, datadir.Options{}) }), nil
}
