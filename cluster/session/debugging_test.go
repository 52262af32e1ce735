package session

import (
	"errors"
	"os"
	"regexp"
	"strings"
	"testing"

	"raftviz/cluster/say"
)

// In the page, a command begins with a colon. Its output can follow, in which "…" stands for any text.
func TestThePageAboutDebuggingHasTheRealOutput(t *testing.T) {
	page, err := os.ReadFile("../../docs/asking.md")
	if err != nil {
		t.Fatal(err)
	}
	tasks := regexp.MustCompile("(?s)```\n:(.*?)\n```").FindAllStringSubmatch(string(page), -1)
	if len(tasks) != 6 {
		t.Fatalf("the page has %d tasks, want 6", len(tasks))
	}
	for _, task := range tasks {
		s := New("")
		t.Cleanup(func() { s.Close() })
		for part := range strings.SplitSeq(task[1], "\n:") {
			line, want, _ := strings.Cut(part, "\n")
			output, err := s.Do(line)
			if err != nil && !errors.As(err, new(*Break)) {
				t.Fatalf("%s: %v", line, err)
			}
			got := strings.TrimSpace(say.English(output) + say.Printer{}.Say(err))
			pattern := "(?s)^" + strings.ReplaceAll(regexp.QuoteMeta(want), "…", ".*") + "$"
			if want != "" && !regexp.MustCompile(pattern).MatchString(got) {
				t.Errorf("%s prints:\n%s\nthe page has:\n%s", line, got, want)
			}
		}
	}
}
