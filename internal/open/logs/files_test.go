package logs

import (
	"bytes"
	"context"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"reflect"
	"slices"
	"strings"
	"testing"

	"github.com/klauspost/compress/gzip"
	"github.com/klauspost/compress/zstd"
	"github.com/ulikunitz/xz"
	"golang.org/x/text/encoding/unicode"

	"raftviz/cluster/view"
	"raftviz/internal/open/evidence"
)

// pack returns the content after a writer has packed it.
func pack[W io.WriteCloser](t *testing.T, content string, open func(io.Writer) (W, error)) string {
	var b bytes.Buffer
	w, err := open(&b)
	if err != nil {
		t.Fatal(err)
	}
	if _, err := io.WriteString(w, content); err != nil {
		t.Fatal(err)
	}
	if err := w.Close(); err != nil {
		t.Fatal(err)
	}
	return b.String()
}

func TestPackedFilesAreReadLikePlainOnes(t *testing.T) {
	t.Parallel()
	plain := content(t, "json-alpha")
	bzip2, err := os.ReadFile("testdata/part.bz2")
	if err != nil {
		t.Fatal(err)
	}
	utf16, err := unicode.UTF16(unicode.LittleEndian, unicode.UseBOM).NewEncoder().String(plain)
	if err != nil {
		t.Fatal(err)
	}
	want := read(t, plain)
	for name, packed := range map[string]string{
		"gzip":   pack(t, plain, func(w io.Writer) (*gzip.Writer, error) { return gzip.NewWriter(w), nil }),
		"zstd":   pack(t, plain, func(w io.Writer) (*zstd.Encoder, error) { return zstd.NewWriter(w) }),
		"xz":     pack(t, plain, func(w io.Writer) (*xz.Writer, error) { return xz.NewWriter(w) }),
		"bzip2":  string(bzip2),
		"UTF-16": utf16,
	} {
		got := read(t, packed)
		if name == "bzip2" {
			want := want.Lines[:len(got.Lines)]
			if !reflect.DeepEqual(got.Lines, want) || len(want) < 20 {
				t.Errorf("bzip2: other lines")
			}
		} else if !reflect.DeepEqual(got.Lines, want.Lines) {
			t.Errorf("%s: other lines", name)
		}
		last := got.Lines[len(got.Lines)-1]
		if text, err := Text(got.File, last.Offset); err != nil || !strings.HasPrefix(text, `{"level":`) || !strings.Contains(plain, text+"\n") {
			t.Errorf("%s: the text is %q, %v", name, text, err)
		}
		if err := Remove(got.File); err != nil {
			t.Errorf("%s: %v", name, err)
		}
		if _, err := os.Stat(got.File.Content); !os.IsNotExist(err) {
			t.Errorf("%s: the temporary file is still there", name)
		}
	}
	if err := Remove(want.File); err != nil {
		t.Error(err)
	}
	if _, err := os.Stat(want.File.Path); err != nil {
		t.Errorf("Remove has removed a file of the user: %v", err)
	}
}

func TestCutPackedFileIsReadAsFarAsPossible(t *testing.T) {
	t.Parallel()
	packed := pack(t, content(t, "json-alpha"), func(w io.Writer) (*gzip.Writer, error) { return gzip.NewWriter(w), nil })
	log := read(t, packed[:len(packed)*2/3])
	defer Remove(log.File)
	if len(log.Lines) < 10 || len(log.Problems) != 1 {
		t.Errorf("%d lines, problems %v", len(log.Lines), log.Problems)
	}
}

// TestDamageCostsOnlyTheDamagedLines adds damage to a log, which must not change the lines after it.
func TestDamageCostsOnlyTheDamagedLines(t *testing.T) {
	t.Parallel()
	plain := content(t, "json-gamma")
	want := ofRaft(read(t, plain).Lines)
	for name, damaged := range map[string]string{
		"CRLF":            strings.ReplaceAll(plain, "\n", "\r\n"),
		"zeros in front":  strings.Repeat("\x00", 3*bufferBytes+5) + plain,
		"long line":       strings.Repeat("x", 3*bufferBytes+5) + "\n" + plain,
		"binary":          "\x00\xff\xfe{\"\\" + strings.Repeat("\x80\n\x01", 1000) + "\n" + plain,
		"cut last line":   plain + `{"level":"info","ts":"2026-12-17T16:37:22.5`,
		"cut message":     plain + `{"level":"info","ts":"2026-12-17T16:37:22.593585Z","msg":"4fa144323b14869d [logterm: 2, ind`,
		"no last newline": strings.TrimSuffix(plain, "\n"),
	} {
		log := read(t, damaged)
		if got := ofRaft(log.Lines); !slices.Equal(got, want) {
			t.Errorf("%s: other lines", name)
		}
		for _, l := range log.Lines {
			if text, err := Text(log.File, l.Offset); err != nil || !strings.HasPrefix(text, "{") || !strings.Contains(plain, text) {
				t.Fatalf("%s: the text of line %d is %q, %v", name, l.Number, text, err)
			}
		}
	}
}

func TestErrorsAreOneClearLine(t *testing.T) {
	t.Parallel()
	dir := t.TempDir()
	other := filepath.Join(dir, "other.log")
	if err := os.WriteFile(other, []byte("nothing\nof interest\n"), 0o600); err != nil {
		t.Fatal(err)
	}
	for path, want := range map[string]string{
		dir:           "is a directory, not a log file",
		other:         "has no line of etcd or raft",
		other + ".gz": "no such file or directory",
	} {
		if _, err := readAsOneLog(context.Background(), path); err == nil || !strings.Contains(err.Error(), want) || strings.Contains(err.Error(), "\n") {
			t.Errorf("%s: %v", path, err)
		}
	}
	ctx, cancel := context.WithCancel(context.Background())
	cancel()
	if _, err := readAsOneLog(ctx, other); err != context.Canceled {
		t.Errorf("after cancel: %v", err)
	}
}

func TestRotatedFilesInAnyOrder(t *testing.T) {
	t.Parallel()
	lines := strings.SplitAfter(content(t, "json-beta"), "\n")
	part := func(from, to int) *Log { return read(t, strings.Join(lines[from:to], "")) }
	want, _ := Order([]*Log{part(0, len(lines))})
	for name, logs := range map[string][]*Log{
		"rotated":     {part(100, len(lines)), part(0, 50), part(50, 100)},
		"overlapping": {part(40, 110), part(90, len(lines)), part(0, 60)},
		"twice":       {part(0, len(lines)), part(0, len(lines))},
	} {
		got, _ := Order(logs)
		if !slices.Equal(ofRaft(got), ofRaft(want)) || len(got) != len(want) {
			t.Errorf("%s: %d lines, want %d", name, len(got), len(want))
		}
	}
}

// TestOneFileOfAllMembers reads the output of "docker compose logs", in which the members take turns.
func TestOneFileOfAllMembers(t *testing.T) {
	t.Parallel()
	names := []string{"alpha", "beta", "gamma"}
	var members [][]string
	var logs []*Log
	for _, name := range names {
		members = append(members, strings.SplitAfter(content(t, "json-"+name), "\n"))
		logs = append(logs, read(t, content(t, "json-"+name)))
	}
	var merged strings.Builder
	for i := range 200 {
		for m, name := range names {
			if i < len(members[m])-1 {
				fmt.Fprintf(&merged, "%s-1  | %s", name, members[m][i])
			}
		}
	}
	log := read(t, merged.String())
	if log.File.Member != 0 {
		t.Errorf("the file belongs to %x", log.File.Member)
	}
	if want := (view.Names{alpha: "alpha", beta: "beta", gamma: "gamma"}); !reflect.DeepEqual(log.Names, want) {
		t.Errorf("names are %v", log.Names)
	}
	got, _ := Order([]*Log{log})
	want, _ := Order(logs)
	if len(got) != len(want) {
		t.Fatalf("%d lines, want %d", len(got), len(want))
	}
	for i := range got {
		if got[i].Member != want[i].Member || got[i].Kind != want[i].Kind || got[i].Time != want[i].Time {
			t.Fatalf("line %d: got %+v, want %+v", i, got[i], want[i])
		}
	}
}

func TestNobodyIsBlamedForLinesOfMixedMembers(t *testing.T) {
	t.Parallel()
	const slow = "2026-12-17 16:37:03.5 W | wal: sync duration of 2s, expected less than 1s\n"
	for name, test := range map[string]struct {
		text string
		want view.NodeID
	}{
		"one member":            {"raft2026/12/17 16:37:03 INFO: 1 became leader at term 2\n" + slow, 1},
		"two members":           {"raft2026/12/17 16:37:03 INFO: 1 became leader at term 2\n" + slow + "raft2026/12/17 16:37:03 INFO: 2 became follower at term 2\n", 0},
		"two members with pods": {"[pod/a] raft2026/12/17 16:37:03 INFO: 1 became leader at term 2\n[pod/b] " + slow + "[pod/b] raft2026/12/17 16:37:03 INFO: 2 became follower at term 2\n", 2},
	} {
		lines := read(t, test.text).Lines
		i := slices.IndexFunc(lines, func(l evidence.Line) bool { return l.Kind == evidence.SlowDisk })
		if i < 0 || lines[i].Member != test.want {
			t.Errorf("%s: the lines are %+v, want a slow disk of member %d", name, lines, test.want)
		}
	}
}

func TestNamesOfMembersWithoutALog(t *testing.T) {
	t.Parallel()
	want := view.Names{alpha: "alpha", beta: "beta", gamma: "gamma"}
	if got := read(t, content(t, "json-gamma")).Names; !reflect.DeepEqual(got, want) {
		t.Errorf("names are %v", got)
	}
}

// TestPanicIsOneLine reads what a member writes that has lost a part of its log.
func TestPanicIsOneLine(t *testing.T) {
	t.Parallel()
	const text = "tocommit(49) is out of range [lastIndex(20)]. Was the raft log corrupted, truncated, or lost?"
	log := read(t, content(t, "raft-gamma")+
		`{"level":"panic","ts":"2026-12-17T16:40:00Z","msg":"`+text+`","stacktrace":"raft.(*raftLog).commitTo"}
panic: `+text+`

goroutine 1 [running]:
`+`{"level":"fatal","ts":"2026-12-17T16:41:00Z","msg":"discovery failed","error":"listen tcp: address already in use"}
`)
	last := log.Lines[len(log.Lines)-2:]
	if last[0].Kind != evidence.CommitLost || last[0].Member != gamma {
		t.Errorf("line before the last one: %+v", last[0])
	}
	if last[1].Kind != evidence.Panicked || last[1].Text.Reason != "discovery failed: listen tcp: address already in use" {
		t.Errorf("last line: %+v %+v", last[1], last[1].Text)
	}
}

func TestRepeatedLinesAreMerged(t *testing.T) {
	t.Parallel()
	var b strings.Builder
	for i := range 3000 {
		fmt.Fprintf(&b, slowApply+"\n", fmt.Sprintf("2026-12-17T16:37:%02d.%03dZ", i/1000, i%1000), 100+i%7)
	}
	log := read(t, b.String())
	if len(log.Lines) != 3 || log.Lines[1].Count != 1000 || log.Lines[1].Took != 106e6 {
		t.Errorf("lines are %+v", log.Lines)
	}
}

func TestOldestOfVeryManyLinesAreDropped(t *testing.T) {
	t.Parallel()
	r := reader{log: &Log{File: &evidence.File{}, Names: view.Names{}}, maxLines: 100}
	r.resetMerging()
	for i := range 1030 {
		r.log.File.LastNumber++
		r.line(new(parser).parse(fmt.Appendf(nil, "raft2026/12/17 16:37:03 INFO: 1 became follower at term %d", i+1)))
	}
	if n, first := len(r.log.Lines), r.log.Lines[0]; n != 80 || first.Term != 951 || first.Number != 951 {
		t.Errorf("%d lines from term %d on", n, first.Term)
	}
	if len(r.log.Problems) != 1 || r.log.Problems[0].Text.String() != "The file has too many lines of raft. Only the lines from 951 on are shown." {
		t.Errorf("problems are %v", r.log.Problems)
	}
}
