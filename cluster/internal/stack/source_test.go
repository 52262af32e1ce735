package stack

import (
	"os"
	"strings"
	"testing"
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
