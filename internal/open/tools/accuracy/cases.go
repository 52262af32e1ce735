package accuracy

import (
	"bytes"
	"encoding/json"
	"io/fs"
	"maps"
	"path"
	"path/filepath"
	"regexp"
	"slices"
	"time"

	"raftviz/internal/open/tools/logforms"
)

// Recording is the truth of a run, and the log of each member by its name.
type Recording struct {
	Truth
	Logs map[string][]byte
	// goreman has the lines of all members of raftexample in one file. It is nil for etcd.
	goreman []byte
}

const (
	// Raftexample is the Version of a recording of raftexample.
	Raftexample = "raftexample"
	// GoremanFile is the file of such a recording that has its logs as goreman prints them.
	GoremanFile = "goreman.txt"
)

// Case is a part or another form of a recording's logs.
type Case struct {
	// Group is the row of the table. Name is unique in the recording.
	Group, Name string
	logs        map[string][]byte
	// form is nil for plain files.
	form *logforms.Form
	// shift was added to the times of one log.
	shift time.Duration
}

// AllLogs is the group of the case that has the whole log of each member.
const AllLogs = "all logs"

// Read reads a directory with truth.json and the logs.
func Read(files fs.FS, dir string) (*Recording, error) {
	r := &Recording{Logs: map[string][]byte{}}
	text, err := fs.ReadFile(files, path.Join(dir, "truth.json"))
	if err != nil {
		return nil, err
	}
	if err := json.Unmarshal(text, &r.Truth); err != nil {
		return nil, err
	}
	for _, l := range r.Lives {
		if r.Logs[l.Member], err = fs.ReadFile(files, path.Join(dir, l.Member+".log")); err != nil {
			return nil, err
		}
	}
	if r.Version == Raftexample {
		if r.goreman, err = fs.ReadFile(files, path.Join(dir, GoremanFile)); err != nil {
			return nil, err
		}
	}
	r.addUnplannedElections()
	return r, nil
}

// Cases returns the cases of the recording, with up to the given number of export formats. The seed selects them.
func (r *Recording) Cases(formats int) []Case {
	var all []Case
	// add uses the logs of all members if only is "".
	add := func(group, name, only string, part func([]byte) []byte) {
		logs := map[string][]byte{}
		for member, log := range r.Logs {
			if only != "" && only != member {
				continue
			}
			if log = part(log); len(log) > 0 {
				logs[member] = log
			}
		}
		if len(logs) > 0 {
			all = append(all, Case{Group: group, Name: name, logs: logs})
		}
	}
	add(AllLogs, "all", "", bytes.Clone)
	members := slices.Sorted(maps.Keys(r.Logs))
	for _, m := range members {
		add("one log", "only-"+m, m, bytes.Clone)
		add("the last 20 lines", "tail-"+m, m, tail)
	}
	add("the last 20 lines", "tails", "", tail)
	add("without the beginning", "rotated", "", since(r.Ready.Add(3*time.Second)))
	add("without the beginning", "second-half", "", since(r.Ready.Add(r.End.Sub(r.Ready)/2)))
	if r.Version == Raftexample { // The other forms are those of etcd's loggers, and need a time in each line.
		asGoreman := logforms.Fixed("goreman", map[string][]byte{GoremanFile: r.goreman})
		return append(all, Case{Group: "as goreman prints them", Name: asGoreman.Name, logs: r.Logs, form: &asGoreman})
	}
	add("warnings only", "warnings", "", warnings)
	for i, shift := range []time.Duration{3 * time.Second, -40 * time.Second} {
		m, logs := members[(r.Seed+i)%len(members)], maps.Clone(r.Logs)
		logs[m] = shifted(logs[m], shift)
		all = append(all, Case{Group: "a shifted clock", Name: []string{"ahead-", "behind-"}[i] + m, logs: logs, shift: shift})
	}
	for i := range min(formats, len(logforms.All)) {
		form := &logforms.All[(r.Seed*formats+i)%len(logforms.All)]
		all = append(all, Case{Group: "export formats", Name: form.Name, logs: r.Logs, form: form})
	}
	return all
}

// Write writes the files of the case to a directory.
func (c *Case) Write(dir string) error {
	if c.form != nil {
		return logforms.Save(dir, c.form.Write(c.logs))
	}
	files := map[string][]byte{}
	for name, log := range c.logs {
		files[name+".log"] = log
	}
	return logforms.Save(dir, files)
}

// Paths returns the arguments for "raftviz open" after Write: the plain logs, or the directory of an export.
func (c *Case) Paths(dir string) []string {
	if c.form != nil {
		return []string{dir}
	}
	return []string{filepath.Join(dir, "*.log")}
}

// complete reports whether the case has all lines of all members.
func (c *Case) complete() bool {
	return c.Group == AllLogs || c.shift != 0 || c.form != nil && !c.form.Lossy
}

var (
	// stamp finds the time of a line, up to its seconds. All members run in UTC.
	stamp   = regexp.MustCompile(`^.{0,30}?(\d{4}([-/])\d\d[-/]\d\d([T ])\d\d:\d\d:\d\d)`)
	warning = regexp.MustCompile(`^(\{"level":"(warn|error|panic|fatal)|\S+ \S+ ([WEC] \||WARN|ERROR)|panic: )`)
)

// timeOf returns the time of a line and its layout. The time is zero if the line has none.
func timeOf(line []byte) (at time.Time, layout string) {
	if m := stamp.FindStringSubmatch(string(line[:min(len(line), 50)])); m != nil {
		layout = "2006" + m[2] + "01" + m[2] + "02" + m[3] + time.TimeOnly
		at, _ = time.Parse(layout, m[1])
	}
	return at, layout
}

func tail(log []byte) []byte {
	lines := slices.Collect(bytes.Lines(log))
	return bytes.Join(lines[max(0, len(lines)-20):], nil)
}

func since(begin time.Time) func([]byte) []byte {
	return func(log []byte) []byte {
		for line := range bytes.Lines(log) {
			if at, _ := timeOf(line); at.After(begin) {
				break
			}
			log = log[len(line):]
		}
		return log
	}
}

func warnings(log []byte) (kept []byte) {
	for line := range bytes.Lines(log) {
		if warning.Match(line) {
			kept = append(kept, line...)
		}
	}
	return kept
}

func shifted(log []byte, by time.Duration) (changed []byte) {
	for line := range bytes.Lines(log) {
		if at, layout := timeOf(line); !at.IsZero() {
			line = bytes.Replace(line, at.AppendFormat(nil, layout), at.Add(by).AppendFormat(nil, layout), 1)
		}
		changed = append(changed, line...)
	}
	return changed
}
