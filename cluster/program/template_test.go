package program

import (
	"strings"
	"testing"
)

func TestTheTemplateNamesTheCallsThatTheLabAdds(t *testing.T) {
	rest := template
	for _, method := range []struct{ name, call string }{
		{"SaveWAL", "wal.Sync"},
		{"AppendStorage", "MemoryStorage.SetHardState"},
		{"Send", "MsgSnap"},
		{"Publish", "node.ApplyConfChange"},
	} {
		var comment string
		comment, rest, _ = strings.Cut(rest, "\n\t"+method.name+"(")
		if !strings.Contains(comment, method.call) {
			t.Errorf("the comment of %s does not name %s", method.name, method.call)
		}
	}
}
