package load

import (
	"os"
	"path/filepath"
	"strings"

	"raftviz/cluster/say"
	"raftviz/internal/open/evidence"
	"raftviz/internal/open/raftrec"
)

// isRecording reports whether a regular file is a recording of a user's program, by its name or by its content.
func isRecording(path string) bool {
	return filepath.Ext(strings.TrimSuffix(path, ".old")) == ".raftrec" || raftrec.IsRecording(path)
}

// addRecordings reads and checks the recordings, and adds the result to the evidence.
func (f *inputs) addRecordings(e *evidence.Evidence, o Options) error {
	paths := unique(f.recordings, func(path string) string { return path })
	if len(paths) == 0 {
		return nil
	}
	members, problems, err := raftrec.Read(f.ctx, paths, raftrec.Options{Values: o.Values, Decoder: o.Decoder})
	if err != nil {
		return err
	}
	for _, p := range problems {
		p.File = f.shown(p.File)
		e.Problems = append(e.Problems, p)
	}
	if len(members) == 0 {
		if len(e.Members) > 0 {
			return nil
		}
		return say.Errorf("open: %s has no records", f.shown(paths[0]))
	}
	if o.Since+o.Until != "" {
		e.Problems = append(e.Problems, evidence.Problem{Text: say.New("--since and --until do not limit recordings.")})
	}
	shown, size := map[string]string{}, int64(0)
	for _, path := range paths {
		file := &evidence.File{Path: f.shown(path)}
		if info, err := os.Stat(path); err == nil {
			file.Bytes = info.Size()
		}
		e.Files, shown[path], size = append(e.Files, file), file.Path, size+file.Bytes
	}
	for _, m := range members {
		for i := range m.Records {
			m.Records[i].Source.File = shown[m.Records[i].Source.File]
		}
	}
	report := f.progress.add(size)
	e.Program = raftrec.Check(members, e, func(share float64) { report(int64(share*float64(size)), size) })
	return nil
}
