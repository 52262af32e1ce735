package notate

import (
	"io/fs"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"
)

// ownPosition matches a format of a position. raft's own dump has "Log:" before it.
var ownPosition = regexp.MustCompile(`(?:^|[^:])%[dv]/%[dv]|\+ *"/" *\+ *(?:number|strconv)`)

func TestNoPaneFormatsAPositionItself(t *testing.T) {
	err := filepath.WalkDir("../../..", func(path string, _ fs.DirEntry, err error) error {
		if err != nil || filepath.Ext(path) != ".go" || strings.HasSuffix(path, "_test.go") {
			return err
		}
		source, err := os.ReadFile(path)
		for i, line := range strings.Split(string(source), "\n") {
			if ownPosition.MatchString(line) {
				t.Errorf("%s:%d formats a position; use Position, Run or At", path, i+1)
			}
		}
		return err
	})
	if err != nil {
		t.Fatal(err)
	}
}
