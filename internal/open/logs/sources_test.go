package logs

import (
	"flag"
	"io/fs"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"
)

var sources = flag.String("sources", "", "folders with the sources of etcd 3.4 to 3.7 and of their raft, separated by commas")

// TestMessagesAreInTheSources looks for the text and the JSON names of each message in one file of etcd or raft.
// With -v, it says which folders have each message.
func TestMessagesAreInTheSources(t *testing.T) {
	if *sources == "" {
		t.Skip("needs -sources")
	}
	// These come from older versions, Go, systemd and k3s, or are put together from several strings.
	elsewhere := regexp.MustCompile(`voted\} for|msgApp rejection|\[q|apply entries|^read-only|^flag |^invalid |^fatal error|process exited|^Failed to test|^Waiting for other|^forgot to|^rejected connection on|^cluster version of remote|^the running cluster|^/health error;`)
	field, found := regexp.MustCompile(`{[a-z_]+}`), map[message][]string{}
	for dir := range strings.SplitSeq(*sources, ",") {
		err := filepath.WalkDir(dir, func(path string, _ fs.DirEntry, err error) error {
			if err != nil || !strings.HasSuffix(path, ".go") || strings.HasSuffix(path, "_test.go") {
				return err
			}
			content, err := os.ReadFile(path)
			code := strings.NewReplacer("%q", `"%s"`, "zap.Error(", `"error"`, "%+v to cluster", "{Name: ClientURLs:} to cluster").Replace(string(content))
			for _, m := range messages {
				parts := field.Split(m.text, -1)
				for pair := range strings.FieldsSeq(m.json) {
					key, _, _ := strings.Cut(pair, "=")
					parts = append(parts, `"`+key+`"`)
				}
				if !slices.ContainsFunc(parts, func(part string) bool { return !strings.Contains(code, part) }) {
					found[m] = append(found[m], filepath.Base(dir))
				}
			}
			return err
		})
		if err != nil {
			t.Fatal(err)
		}
	}
	for _, m := range messages {
		if t.Log(slices.Compact(found[m]), m.text); found[m] == nil && !elsewhere.MatchString(m.text) {
			t.Errorf("no source has %q with %q", m.text, m.json)
		}
	}
}
