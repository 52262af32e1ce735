// Package logforms writes plain logs of etcd again in the forms in which people have them: support bundles, exports of
// log stores, logs of programs that embed etcd or raft, and copies from a terminal. It is for tests.
package logforms

import (
	"archive/tar"
	"archive/zip"
	"bytes"
	"compress/gzip"
	"encoding/csv"
	"encoding/json"
	"maps"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"time"

	"raftviz/cluster/say"
)

// Form is one way to store the logs of a cluster.
type Form struct {
	Name string
	// Lossy is set if the form loses fields or the exact times of lines.
	Lossy bool
	write writer
}

// Fixed returns a form that has the given files, because it was recorded beside the plain logs.
func Fixed(name string, files map[string][]byte) Form {
	return Form{Name: name, write: func([]line) map[string][]byte { return files }}
}

// Write returns the files of the form by their relative paths. logs has the log of each member by its name.
func (f Form) Write(logs map[string][]byte) map[string][]byte {
	var all []line
	for _, name := range slices.Sorted(maps.Keys(logs)) {
		all = append(all, parse(name, string(logs[name]))...)
	}
	slices.SortStableFunc(all, func(a, b line) int { return a.at.Compare(b.at) })
	return f.write(all)
}

// Save writes files into a folder.
func Save(dir string, files map[string][]byte) error {
	for name, content := range files {
		path := filepath.Join(dir, name)
		if err := os.MkdirAll(filepath.Dir(path), 0o700); err != nil {
			return err
		}
		if err := os.WriteFile(path, content, 0o600); err != nil {
			return err
		}
	}
	return nil
}

// Tar returns the files as a tar archive that is compressed with gzip.
func Tar(files map[string][]byte) []byte {
	var b bytes.Buffer
	packed := gzip.NewWriter(&b)
	w := tar.NewWriter(packed)
	for _, name := range slices.Sorted(maps.Keys(files)) {
		must(0, w.WriteHeader(&tar.Header{Name: name, Mode: 0o600, Size: int64(len(files[name]))}))
		must(w.Write(files[name]))
	}
	must(0, w.Close())
	must(0, packed.Close())
	return b.Bytes()
}

// Zip returns the files as a zip archive.
func Zip(files map[string][]byte) []byte {
	var b bytes.Buffer
	w := zip.NewWriter(&b)
	for _, name := range slices.Sorted(maps.Keys(files)) {
		must(must(w.Create(name)).Write(files[name]))
	}
	must(0, w.Close())
	return b.Bytes()
}

func must[T any](value T, err error) T {
	if err != nil {
		panic(err)
	}
	return value
}

type object = map[string]any

// line is a line of a member's log.
type line struct {
	member, text string
	// at is the time at which a collector read the line. It never goes back.
	at time.Time
	// fields is nil if the line is not JSON.
	fields object
}

func (l line) iso() string { return l.at.Format("2006-01-02T15:04:05.000000000Z") }
func (l line) pod() string { return "etcd-" + l.member }

var dateTime = regexp.MustCompile(`(\d{4})[-/](\d\d)[-/](\d\d)[T ](\d\d:\d\d:\d\d(?:\.\d+)?)`)

func firstTime(text string) (t time.Time) {
	if m := dateTime.FindStringSubmatch(text); m != nil {
		t, _ = time.Parse("2006 01 02 15:04:05", strings.Join(m[1:], " "))
	}
	return t
}

func parse(member, log string) (all []line) {
	at := firstTime(log)
	for text := range strings.Lines(log) {
		if t := firstTime(text[:min(len(text), 60)]); t.After(at) {
			at = t
		}
		l := line{member: member, text: strings.TrimSuffix(text, "\n"), at: at}
		d := json.NewDecoder(strings.NewReader(text))
		d.UseNumber()
		if d.Decode(&l.fields) != nil {
			l.fields = nil
		}
		all = append(all, l)
	}
	return all
}

type (
	// writer makes files of the lines of all members.
	writer func([]line) map[string][]byte
	// content makes one file.
	content func([]line) string
)

// in writes one file, or one for each member if the path has a "*" for its name.
func in(path string, c content) writer {
	return func(all []line) map[string][]byte {
		byFile := map[string][]line{}
		for _, l := range all {
			name := strings.ReplaceAll(path, "*", l.member)
			byFile[name] = append(byFile[name], l)
		}
		files := map[string][]byte{}
		for name, lines := range byFile {
			files[name] = []byte(c(lines))
		}
		return files
	}
}

func archive(name string, pack func(map[string][]byte) []byte, w writer) writer {
	return func(all []line) map[string][]byte { return map[string][]byte{name: pack(w(all))} }
}

func text(f func(line) string) content {
	return func(all []line) string { return strings.Join(say.Each(all, f), "\n") + "\n" }
}

func newestFirst(c content) content {
	return func(all []line) string {
		slices.Reverse(all)
		return c(all)
	}
}

func jsonLines(f func(line) any) content {
	return text(func(l line) string { return string(must(json.Marshal(f(l)))) })
}

// document writes an indented JSON array in place of the "*" in frame.
func document(frame string, f func(line) any) content {
	return func(all []line) string {
		return strings.Replace(frame, "*", string(must(json.MarshalIndent(say.Each(all, f), "", "  "))), 1)
	}
}

func table(header string, f func(line) []string) content {
	return func(all []line) string {
		b := bytes.NewBufferString(header + "\n")
		must(0, csv.NewWriter(b).WriteAll(say.Each(all, f)))
		return b.String()
	}
}
