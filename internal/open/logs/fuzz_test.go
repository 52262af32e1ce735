package logs

import (
	"context"
	"math/rand/v2"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"raftviz/internal/open/tools/logforms"
)

// FuzzRead reads malformed logs. Each kept line must have a place in the file, and Order must keep all
// lines.
func FuzzRead(f *testing.F) {
	for _, format := range []string{"json", "capnslog", "compose", "cri", "journal", "journaljson", "raft"} {
		lines := strings.SplitAfter(content(f, format+"-gamma"), "\n")
		for i := 0; i < len(lines); i += 40 {
			f.Add(strings.Join(lines[i:min(i+6, len(lines))], ""))
		}
	}
	f.Add(`{"log":"{\"level\":\"info\",\"msg\":\"1 became leader at term 2\"}\n","time":"2021-09-11T14:46:23.6Z"}`)
	f.Add("Feb 29 23:59:60 h etcd[1]: 1 became leader at term 2\n\x00\x00raft2021/09/11 14:46:23 FATAL: x")
	f.Add("2021-09-11T14:46:23.606939Z\tINFO\traft/raft.go:77\t1 became leader at term 3\t{\"a\": 1}\n[a] 1 | b")
	for _, form := range logforms.All {
		for _, file := range form.Write(map[string][]byte{"a": []byte(`{"level":"info","ts":"2021-09-11T14:46:23.606939Z","caller":"etcdserver/zap_raft.go:77","msg":"1 became leader at term 2"}`)}) {
			f.Add(string(file))
		}
	}
	f.Add("\x1f\x8b\x08")
	f.Add("\x28\xb5\x2f\xfd\x04")
	f.Fuzz(func(t *testing.T, content string) {
		path := filepath.Join(t.TempDir(), "member.log")
		if err := os.WriteFile(path, []byte(content), 0o600); err != nil {
			t.Fatal(err)
		}
		log, err := readAsOneLog(context.Background(), path)
		if err != nil {
			return
		}
		defer Remove(log.File)
		seen := map[int64]bool{}
		for _, l := range log.Lines {
			if seen[l.Offset] || l.Offset >= log.File.Bytes || l.Number < 1 || log.File.Content == path && int(l.Number) > log.File.LastNumber {
				t.Fatalf("line %+v in %+v", l, log.File)
			}
			seen[l.Offset] = true
			if _, err := Text(log.File, l.Offset); err != nil {
				t.Fatal(err)
			}
		}
		if lines, _ := Order([]*Log{log}); len(lines) != len(log.Lines) {
			t.Fatalf("%d of %d lines are in order", len(lines), len(log.Lines))
		}
	})
}

// TestSplicedLinesAreParsedUnchanged joins random parts of lines of all forms. The parser reuses memory, and must never
// write into the buffer of the file.
func TestSplicedLinesAreParsedUnchanged(t *testing.T) {
	t.Parallel()
	const log = `{"level":"info","ts":"2021-09-11T14:46:23.6Z","caller":"a.go:7","msg":"1 became leader at term 2","error":"x"}` +
		"\n2021-09-11 14:46:23.7 I | raft: x\nraft2021/09/11 14:46:23 INFO: x\n2021-09-11T14:46:23+02:00\tinfo\ta.go:7\tx\t{\"a\": 1}\npanic: x"
	var lines []string
	for _, form := range logforms.All {
		for _, file := range form.Write(map[string][]byte{"a": []byte(log)}) {
			lines = append(lines, strings.Split(string(file), "\n")...)
		}
	}
	random := rand.New(rand.NewPCG(1, 2))
	s := scanner{byHost: true, byName: map[string]*writer{}, programs: map[string]bool{}}
	for range 50_000 {
		text := ""
		for range 1 + random.IntN(3) {
			line := lines[random.IntN(len(lines))]
			line = line[:random.IntN(len(line)+1)]
			text += line[random.IntN(len(line)+1)*random.IntN(2):]
		}
		buffer := []byte(text + "\nnext")
		if s.take(buffer[:len(text)], 1, 0); string(buffer) != text+"\nnext" {
			t.Fatalf("%q became %q", text, buffer)
		}
	}
}
