package session

import (
	"hash/crc32"
	"os"
	"strings"
	"testing"
)

func TestASessionWithAnotherResultLoadsAndSaysWhere(t *testing.T) {
	// Another version could have saved this text: its checksum is right.
	commands, end, _ := cutEnd(strings.Replace(savedText(t), "== false", "== true", 1))
	end.commands = crc32.ChecksumIEEE([]byte(commands))
	first, err := os.ReadFile("testdata/format1.raft")
	if err != nil {
		t.Fatal(err)
	}
	for _, tt := range []struct {
		text, want string
		steps      int
	}{
		{commands + end.String(), "first in line 7: expect node(3).up == true no longer holds", end.steps},
		{strings.Replace(string(first), `== "1"`, `== "2"`, 1), `first in line 18: expect node(2).kv["x"] == "2" no longer holds`, 109},
		{strings.ReplaceAll(string(first), "1 in flight", "2 in flight"), `first in line 5: "tick 10, 1 in flight" was saved as "tick 10, 2 in flight"`, 109},
	} {
		s := newSession(t)
		if output, err := loadText(t, s, tt.text); err != nil || !strings.Contains(output, tt.want) || s.At() != tt.steps {
			t.Errorf("load returns %q, %v; want step %d and %q", output, err, tt.steps, tt.want)
		}
	}
}
