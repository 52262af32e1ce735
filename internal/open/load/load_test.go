package load

import (
	"bytes"
	"compress/gzip"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"raftviz/internal/open/evidence"
)

const incidents = "../testdata/incidents/"

func open(t *testing.T, paths ...string) *evidence.Evidence {
	t.Helper()
	e, err := Open(t.Context(), paths, Options{})
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() {
		if err := Close(e); err != nil {
			t.Error(err)
		}
	})
	return e
}

// summary returns the names of the members, with L for those with a log, and D for those with data.
func summary(e *evidence.Evidence) string {
	var words []string
	for _, m := range e.Members {
		word := m.Name
		if m.HasLog {
			word += "+L"
		}
		if m.Data != nil {
			word += "+D"
		}
		words = append(words, word)
	}
	return strings.Join(words, " ")
}

func TestOpenFindsOutWhatEachPathIs(t *testing.T) {
	for name, c := range map[string]struct {
		paths []string
		want  string
	}{
		"folder with logs and data directories": {[]string{"stalled-leader-with-data"}, "alpha+L+D beta+L+D gamma+L+D"},
		"data directory and log of others":      {[]string{"stalled-leader-with-data/alpha", "stalled-leader-with-data/beta.log"}, "alpha+D beta+L gamma"},
		"folder of a member":                    {[]string{"stalled-leader-with-data/alpha/member"}, "alpha+D beta gamma"},
		"pattern":                               {[]string{"stalled-leader-with-data/*.log"}, "alpha+L beta+L gamma+L"},
		"the same file twice":                   {[]string{"stalled-leader-with-data/alpha.log", "stalled-leader-with-data/*.log"}, "alpha+L beta+L gamma+L"},
		"a member that never started":           {[]string{"member-that-never-started"}, "alpha+L+D beta+L+D gamma+L+D "},
	} {
		t.Run(name, func(t *testing.T) {
			paths := slices.Clone(c.paths)
			for i := range paths {
				paths[i] = incidents + paths[i]
			}
			e := open(t, paths...)
			if got := summary(e); got != c.want {
				t.Errorf("the members are %q, want %q", got, c.want)
			}
			for _, m := range e.Members {
				for i := 0; m.Data != nil && i < len(m.Data.Records); i++ {
					if f := e.Files[m.Data.Records[i].File]; f.Member != m.ID || !strings.HasSuffix(f.Path, ".wal") {
						t.Fatalf("record %d of %s is in %s", i, m.Name, f.Path)
					}
				}
			}
		})
	}
}

func TestALogInAFolderIsReadOrNamedAsSkipped(t *testing.T) {
	const line = `{"level":"info","ts":"2026-03-02T09:00:01.300000Z","logger":"raft","msg":"a1a1a1a1a1a1a1a1 became leader at term 2"}` + "\n"
	for name, isRead := range map[string]bool{"log-alpha": true, "alpha_log": true, "log": true, "alpha": false, "catalog": false} {
		folder := t.TempDir()
		if err := os.WriteFile(filepath.Join(folder, name), []byte(line), 0o600); err != nil {
			t.Fatal(err)
		}
		_, err := Open(t.Context(), []string{folder}, Options{})
		isNamed := err != nil && strings.Contains(err.Error(), `"`+name+`" were skipped for their names`)
		if isRead && err != nil || !isRead && !isNamed {
			t.Errorf("a folder with the log %s gives the error %v", name, err)
		}
	}
}

func TestWrongPathsGetOneClearLine(t *testing.T) {
	empty, other := t.TempDir(), t.TempDir()
	if err := os.WriteFile(filepath.Join(other, "notes.log"), []byte("a shopping list\n"), 0o600); err != nil {
		t.Fatal(err)
	}
	for _, c := range []struct {
		paths []string
		want  string
	}{
		{[]string{incidents + "nothing.log"}, "nothing.log does not exist"},
		{[]string{incidents + "*.nothing"}, "*.nothing does not exist"},
		{[]string{empty}, "has neither the data of a member nor a log"},
		{[]string{other}, "has neither the data of a member nor a log"},
		{[]string{filepath.Join(other, "notes.log")}, "has no line of etcd or raft"},
		{[]string{incidents + "stalled-leader-with-data/alpha", incidents + "member-that-never-started/beta.log"}, "members of different clusters (beta: b828308a80d3b7d0; alpha: df589155262f8a10)"},
	} {
		_, err := Open(t.Context(), c.paths, Options{})
		if err == nil || !strings.Contains(err.Error(), c.want) || strings.Contains(err.Error(), "\n") {
			t.Errorf("%v: %v, want %q", c.paths, err, c.want)
		}
	}
}

func TestCompressedLogsNeedNoFileAfterClose(t *testing.T) {
	plain, err := os.ReadFile(incidents + "stalled-leader-with-data/alpha.log")
	if err != nil {
		t.Fatal(err)
	}
	var b bytes.Buffer
	w := gzip.NewWriter(&b)
	if _, err := w.Write(plain); err != nil || w.Close() != nil {
		t.Fatal(err)
	}
	path := filepath.Join(t.TempDir(), "alpha.log.1.gz")
	if err := os.WriteFile(path, b.Bytes(), 0o600); err != nil {
		t.Fatal(err)
	}
	e, err := Open(t.Context(), []string{filepath.Dir(path)}, Options{})
	if err != nil {
		t.Fatal(err)
	}
	if got := summary(e); got != "alpha+L beta gamma" {
		t.Errorf("the members are %q", got)
	}
	if err := Close(e); err != nil {
		t.Error(err)
	}
	if _, err := os.Stat(e.Files[0].Content); !os.IsNotExist(err) {
		t.Errorf("the unpacked file %s is still there", e.Files[0].Content)
	}
}

func TestProgressReachesTheTotal(t *testing.T) {
	var done, total int64
	e, err := Open(t.Context(), []string{incidents + "stalled-leader-with-data"}, Options{Progress: func(d, all int64) { done, total = d, all }})
	if err != nil {
		t.Fatal(err)
	}
	if done == 0 || done != total || len(e.Lines) == 0 {
		t.Errorf("the progress ends at %d of %d bytes", done, total)
	}
}

func TestOneBadFileDoesNotHideTheOthers(t *testing.T) {
	t.Parallel()
	empty := filepath.Join(t.TempDir(), "previous.log") // as kubectl logs --previous leaves it
	if err := os.WriteFile(empty, nil, 0o600); err != nil {
		t.Fatal(err)
	}
	e := open(t, incidents+"killed/alpha.log", empty)
	if got := summary(e); got != "alpha+L beta gamma" {
		t.Errorf("the members are %q", got)
	}
	if text := e.Problems[0].Text.String(); !strings.Contains(text, "previous.log has no line of etcd or raft") {
		t.Errorf("the first problem is %q", text)
	}
}

func TestDirectoryOfAnotherUser(t *testing.T) {
	if os.Geteuid() <= 0 {
		t.Skip("root may read everything, and Windows has no such permissions")
	}
	dir := t.TempDir()
	if err := os.CopyFS(dir, os.DirFS(incidents+"data-lost/alpha")); err != nil {
		t.Fatal(err)
	}
	for _, closed := range []string{"member/wal", "member"} {
		path := filepath.Join(dir, closed)
		if err := os.Chmod(path, 0); err != nil {
			t.Fatal(err)
		}
		if _, err := Open(t.Context(), []string{dir}, Options{}); err == nil || !strings.Contains(err.Error(), "permission denied") {
			t.Errorf("with a closed folder %s, the error is %v", closed, err)
		}
		if err := os.Chmod(path, 0o700); err != nil {
			t.Fatal(err)
		}
	}
}
