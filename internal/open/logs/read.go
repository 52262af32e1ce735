// Package logs reads the log files of the members of a cluster. It keeps the lines of raft and etcd that can explain an
// election. messages.go has a table of their texts. The package knows the log formats of etcd 3.2 to 3.6, of raft's own
// logger, and of the usual log collectors.
package logs

import (
	"bufio"
	"bytes"
	"io"
	"os"
	"slices"
	"time"

	"raftviz/cluster/say"
	"raftviz/cluster/view"
	"raftviz/internal/open/evidence"
	"raftviz/internal/open/facts"
)

// Log is a log file that was read.
type Log struct {
	File *evidence.File
	// Lines are the kept lines in the order of the file. Order sets their field File.
	Lines []evidence.Line
	// Names has the names of the members that the file mentions.
	Names    view.Names
	Problems []evidence.Problem
	// Origin is a name for the writer of the file, which package load takes from the paths. It is the same for rotated
	// files, and differs for h1/etcd.log and h2/etcd.log.
	Origin string
	// Host is the host, pod or container before the lines, and Group is their channel in Fabric. Only ReadAll sets them.
	Host, Group string
	// Container is the container that a header above the lines names, as in `minikube logs`. It is "" for none.
	Container string
	// EtcdFailed is set if a fatal line names a package of etcd.
	EtcdFailed bool

	// period has the earliest and the latest time of all lines, also of those that are not kept.
	period facts.Span
}

const (
	// bufferBytes is the size of the buffer for reading.
	bufferBytes = 256 << 10
	// maxLineBytes is the maximum length of a line. The rest of a longer line is ignored.
	maxLineBytes = 64 << 10
	// mergeWithin is the maximum time between the first and the last of several lines that are merged into one.
	mergeWithin = int64(time.Second)
	// maxLines is the maximum number of kept lines, which need about 200 MB. If there are more, the older half is
	// dropped.
	maxLines = 2_000_000
)

// Remove removes the temporary file of a log, if it has one. After that, Text does not work for this log.
func Remove(file *evidence.File) error {
	if file.Content == file.Path {
		return nil
	}
	if err := os.Remove(file.Content); !os.IsNotExist(err) { // the logs of one file share it
		return err
	}
	return nil
}

// Text returns the text of the line that begins at the offset, without its line break. It returns at most 64 KB.
func Text(file *evidence.File, offset int64) (string, error) {
	f, err := os.Open(file.Content)
	if err != nil {
		return "", err
	}
	defer f.Close()
	line, err := bufio.NewReader(io.NewSectionReader(f, offset, maxLineBytes)).ReadBytes('\n')
	if err != nil && err != io.EOF {
		return "", err
	}
	return string(withoutColours(trim(line))), nil
}

// trim removes the line break, and the zero bytes that a crash can leave in a file.
func trim(line []byte) []byte { return bytes.Trim(line, "\r\n\x00") }

// reader reads one file.
type reader struct {
	log      *Log
	maxLines int
	// sources has the number of the process that wrote each line of the log: see sourceID. sourceIDs has these numbers
	// by the names of the processes.
	sources   []int32
	sourceIDs map[string]int32
	// panicked is the number of the last line about a panic.
	panicked int
	// loggedPanic is the text of the last such line, if a logger wrote it.
	loggedPanic string
	// temporary is set while the lines come from an etcd that is no member: see understand.
	temporary bool
	// ofExample is set after a line of raftexample.
	ofExample bool
	// repeats has the index of the last line for each key. The next line with this key can be merged into it.
	repeats map[repeat]int
	// texts has the texts of earlier lines, so that equal texts share their memory.
	texts map[evidence.Text]*evidence.Text
	// current is the line that match fills. It is used for all lines, so that a line that is not kept needs no new memory.
	current evidence.Line
	// spare is the first JSON line of etcd that is not kept, nil for none. It stands for a file that has no other lines.
	spare *evidence.Line
}

// repeat identifies the lines that can be merged.
type repeat struct {
	kind   evidence.Kind
	peer   view.NodeID
	source int32
	index  uint64
}

// line adds the last line of the file so far to the log, if its kind is known.
func (r *reader) line(e *parsedLine) {
	l := &r.current
	if !r.understand(e, l) {
		r.noteSpare(e)
		return
	}
	if l.Kind == evidence.Panicked || l.Kind == evidence.CommitLost {
		// After the logger has written the text of a panic, Go prints it again. Other goroutines can write in between.
		followsClosely := r.panicked > 0 && r.log.File.Lines-r.panicked <= 2
		again := e.panicked && (followsClosely || string(e.text) == r.loggedPanic)
		r.panicked, r.loggedPanic = r.log.File.Lines, ""
		if e.logged {
			r.loggedPanic = string(e.text)
		}
		if again {
			return
		}
	}
	if id := e.field(localKey); id != nil && l.Member == 0 {
		setID(&l.Member, id)
	}
	l.Time, l.Offset, l.Number = e.at, r.log.File.LastOffset, int32(r.log.File.LastNumber)
	r.add(r.sourceID(e))
}

// sourceID returns a number for the process that wrote a line. It is 0 if the envelope names none.
func (r *reader) sourceID(e *parsedLine) int32 {
	name := append(e.host, e.process...)
	if len(name) > 0 && r.sourceIDs[string(name)] == 0 {
		r.sourceIDs[string(name)] = int32(len(r.sourceIDs) + 1)
	}
	return r.sourceIDs[string(name)]
}

var (
	errorKey = []byte(`"error":`)
	localKey = []byte(`"local-member-id":`)
)

// add appends the current line to the log, or merges it into an earlier line.
func (r *reader) add(source int32) {
	l, log := r.current, r.log
	if l.What().Merged() {
		key := repeat{l.What(), l.Peer, source, l.Index}
		if i, ok := r.repeats[key]; ok {
			first := &log.Lines[i]
			// The goroutines of a process do not write their lines exactly in the order of their times.
			if d := l.Time - first.Time; -mergeWithin < d && d < mergeWithin && l.Term == first.Term {
				first.Count++
				first.Took = max(first.Took, l.Took)
				return
			}
		}
		r.repeats[key] = len(log.Lines)
		l.Count = 1
	}
	if l.Text != nil {
		if same := r.texts[*l.Text]; same != nil {
			l.Text = same
		} else {
			r.texts[*l.Text] = l.Text
		}
	}
	if len(log.Lines) == r.maxLines {
		r.dropOldest()
	}
	if n := len(log.Lines); n == cap(log.Lines) { // append alone would copy millions of lines too often
		log.Lines, r.sources = slices.Grow(log.Lines, max(n, 64)), slices.Grow(r.sources, max(n, 64))
	}
	log.Lines = append(log.Lines, l)
	r.sources = append(r.sources, source)
}

// dropOldest drops the older half of the lines. It first uses them to find the members and their names.
func (r *reader) dropOldest() {
	r.findMembers()
	r.findNames()
	half := len(r.log.Lines) / 2
	text := say.New("The file has too many lines of raft. Only the lines from %d on are shown.", r.log.Lines[half].Number)
	r.log.Problems = []evidence.Problem{{File: r.log.File.Path, Text: text}}
	r.log.Lines, r.sources = slices.Delete(r.log.Lines, 0, half), slices.Delete(r.sources, 0, half)
	r.resetMerging()
}

func (r *reader) resetMerging() {
	r.repeats = map[repeat]int{}
	r.texts = map[evidence.Text]*evidence.Text{}
}
