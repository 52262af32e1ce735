package build

import (
	"os"
	"path/filepath"
	"testing"

	"raftviz/cluster/debuggee"
)

// parseMain parses declarations as a file of package main.
func parseMain(t *testing.T, source string) *goFile {
	t.Helper()
	path := filepath.Join(t.TempDir(), "main.go")
	if err := os.WriteFile(path, []byte("package main\n"+source), 0o600); err != nil {
		t.Fatal(err)
	}
	f, err := parseFile(path, "main.go")
	if err != nil {
		t.Fatal(err)
	}
	return f
}

func TestOnlyClearEvidenceShowsAParameter(t *testing.T) {
	t.Parallel()
	// want is the line of the evidence, 0 for none. The source begins in line 2.
	for source, want := range map[string]int{
		`func f() { cut(uri, "wait=commit") }`:                                        2,
		"\nconst p = `?wait=commit`":                                                  3,
		`func f() { if r.URL.Query().Get("wait") == "commit" {} }`:                    2,
		"func f() { q := r.URL.Query()\nswitch q[\"wait\"][0] { case \"commit\": } }": 3,
		"const w, c = \"wait\", \"commit\"\nfunc f() { _ = r.FormValue(w) == c }":     3,

		`func f() { flag.Duration("wait", 0, "") }`:                          0,
		`func f() { flag.String("wait", "commit", "") }`:                     0,
		`func f() { time.ParseDuration(r.URL.Query().Get("wait")) }`:         0,
		`func f() { _ = r.Header.Get("wait") == "commit" }`:                  0,
		`func f() { times["wait"], times["commit"] = 1, 2 }`:                 0,
		`func f() { r.URL.Query().Get("wait") }; func g() { log("commit") }`: 0,
		`func f() { log("wait=commit is not supported") } // "wait=commit"`:  0,
	} {
		got := 0
		if at := findParameter(parseMain(t, source), "wait=commit"); at != nil {
			got = at.Line
		}
		if got != want {
			t.Errorf("%s: the evidence is in line %d, want %d", source, got, want)
		}
	}
}

func TestAProgramKnowsTheParametersOfAllItsFiles(t *testing.T) {
	t.Parallel()
	m := &marker{Source: &debuggee.Source{}}
	for _, file := range []struct {
		source     string
		wait, read bool
	}{
		{`const a = "other"`, false, false},
		{`const b = "wait=commit"`, true, false},
		{`const c = "consistency=linearizable"`, true, true},
		{`const d = "other"`, true, true},
	} {
		m.markFile(parseMain(t, file.source))
		if knowsWait, knowsRead := m.WaitNamed != nil, m.ReadNamed != nil; knowsWait != file.wait || knowsRead != file.read {
			t.Errorf("after %s: it knows the wait: %v, and the read: %v, want %v and %v", file.source, knowsWait, knowsRead, file.wait, file.read)
		}
	}
}
