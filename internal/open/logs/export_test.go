package logs

import (
	"fmt"
	"regexp"
	"strings"

	"raftviz/internal/open/evidence"
)

// SampleLine is a warning of etcd that matches one message of the table.
type SampleLine struct {
	Kind evidence.Kind
	Line string
}

// SampleLines returns an example for each message of the table.
func SampleLines() (all []SampleLine) {
	values := map[string]string{
		"member": "a1", "peer": "b1", "former": "c1", "took": "120ms", "message": "MsgVote", "answer": "vote", "unit": "", "alarm": "NOSPACE",
		"config": "voters=(161)", "peers": "a1", "attributes": "{Name:a ClientURLs:[]}", "port": "peer", "noleader": "RAFT NO LEADER",
		"initial": "--initial-cluster", "removal": "permanently removed", "closing": "server stopped", "request": "lease not found",
	}
	value := func(field string) string {
		if v, ok := values[strings.Trim(field, "{}!")]; ok {
			return v
		}
		return "7"
	}
	for _, m := range messages {
		line := fmt.Sprintf(`{"level":"warn","ts":"2026-01-01T12:00:00.1Z","msg":%q`, regexp.MustCompile(`{[a-z_]+}`).ReplaceAllStringFunc(m.text, value))
		for pair := range strings.FieldsSeq(m.json) {
			key, field, _ := strings.Cut(pair, "=")
			line += fmt.Sprintf(",%q:%q", key, value(field))
		}
		all = append(all, SampleLine{m.kind, line + "}"})
	}
	return all
}
