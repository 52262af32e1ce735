package stack

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"raftviz/cluster/userfile"
)

func TestModulesHaveTheLinkedVersions(t *testing.T) {
	required, err := os.ReadFile("../../../go.mod")
	if err != nil {
		t.Fatal(err)
	}
	for _, m := range modules {
		if !strings.Contains(string(required), "\t"+m.path+" "+m.version+"\n") {
			t.Errorf("go.mod does not require %s %s; correct modules in source.go", m.path, m.version)
		}
	}
}

func TestTheModuleCacheCanBeSetWithGoEnv(t *testing.T) {
	file := filepath.Join(t.TempDir(), "env")
	t.Setenv("GOENV", file)
	t.Setenv("GOPATH", "")
	for _, c := range []struct{ written, variable, want string }{
		{"GOFLAGS=-v\nGOMODCACHE=/a b\n", "", "/a b"},
		{"GOPATH=/go\n", "", filepath.FromSlash("/go/pkg/mod")},
		{"GOMODCACHE=/a\n", "/b", "/b"},
	} {
		if err := os.WriteFile(file, []byte(c.written), 0o600); err != nil {
			t.Fatal(err)
		}
		t.Setenv("GOMODCACHE", c.variable)
		if got := (sources{files: userfile.Local}).moduleCache(); got != c.want {
			t.Errorf("%+v: got %s", c, got)
		}
	}
}
