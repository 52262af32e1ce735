package transcript

import (
	"bytes"
	"encoding/json"
	"errors"
	"fmt"
	"path/filepath"
	"testing"

	"raftviz/cluster/record"
	"raftviz/cluster/session"
)

func TestSavedSessionRunsToTheSameFinalView(t *testing.T) {
	stop := errors.New("the user stops the command")
	for _, tt := range []struct {
		name string
		// lines has the commands of the session. Some of them fail. "stop 7" stops the next command after 7 steps.
		lines []string
	}{
		{"all commands succeed", []string{"until leader != 0", "put x 1", "settle", "expect term == 2"}},
		{"the user stops commands", []string{"until leader != 0", "put x 1", "stop 7", "settle", "crash 2", "stop 40", "run 30", "restart 2", "run 9"}},
		{"commands fail", []string{"settle", "until leader == 9 within 7", "tick 8", "campaign 2", "stage 2 9", "run 5", "expect leader == 9"}},
		{"the session continues from an older step", []string{"run 30", "goto 55", "crash 1 at save-wal power", "run 20", "back 9", "isolate 2", "run 40"}},
		{"a breakpoint stops a command", []string{"breakpoint leader != 0", "run 40", "put x 1", "run 4"}},
		{"links lose messages", []string{"cluster nodes=5 seed=18446744073709551615 delay=1 snapshot=3", "link all delay=1..4 loss=20%", "run 60", "add 6", "run 30", "remove 1", "run 30"}},
	} {
		t.Run(tt.name, func(t *testing.T) {
			s := session.New("")
			defer s.Close()
			for _, line := range tt.lines {
				stepsLeft := 0
				if n, _ := fmt.Sscanf(line, "stop %d", &stepsLeft); n == 1 {
					s.Watch(func(int) error {
						if stepsLeft--; stepsLeft == 0 {
							return stop
						}
						return nil
					})
					continue
				}
				_, err := s.Do(line)
				t.Log(line, err)
				s.Watch(nil)
			}
			path := filepath.Join(t.TempDir(), "saved.raft")
			if _, err := s.Do("save " + path); err != nil {
				t.Fatal(err)
			}
			want, err := json.Marshal(record.Final{Final: record.Of(s.Lab().View())})
			if err != nil {
				t.Fatal(err)
			}
			lines := bytes.Split(bytes.TrimSpace(output(t, path, JSON)), []byte("\n"))
			if got := lines[len(lines)-1]; !bytes.Equal(got, want) {
				t.Errorf("the final view of the script is\n%s\nand that of the session is\n%s", got, want)
			}
		})
	}
}
