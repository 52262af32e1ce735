package transcript

import (
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"strings"
	"syscall"
	"testing"

	"raftviz/cluster/record"
	"raftviz/cluster/script"
	"raftviz/cluster/session"
	"raftviz/cluster/view"
)

// run runs a script and returns its output.
func run(t *testing.T, ctx context.Context, text string, f Format) (string, error) {
	t.Helper()
	s, err := script.Parse("a.raft", text)
	if err != nil {
		t.Fatal(err)
	}
	on := session.New("")
	defer on.Close()
	var out bytes.Buffer
	err = Run(ctx, s, on, &out, f)
	return out.String(), err
}

func TestRunEndsAtTheFirstFailure(t *testing.T) {
	for _, tt := range []struct {
		name, text, want string
		status           int
	}{
		{"all hold", "settle\nexpect term == 1\n", "", exitHeld},
		{"empty", "# nothing\n", "", exitHeld},
		{"expect", "settle\n\nexpect leader == 1\nnote unseen", "a.raft:3: expect: does not hold: leader == 1\n  leader = 0", ExitUnmet},
		{"until", "until leader == 1 && leader == 2 within 3", "a.raft:1: until: did not hold within 3 ticks: leader == 1 && leader == 2\n  leader = 0", ExitUnmet},
		{"node", "tick 5", "a.raft:1: tick: unknown node 5; nodes are 1, 2, 3", ExitWrong},
		{"message", "deliver #41", `a.raft:1: deliver: no message in flight matches "#41"; in flight: none`, ExitWrong},
	} {
		for name, f := range formats {
			t.Run(tt.name+"/"+name, func(t *testing.T) {
				out, err := run(t, context.Background(), tt.text, f)
				got := ""
				if err != nil {
					got = err.Error()
				}
				if got != tt.want {
					t.Errorf("error:\n%s\nwant:\n%s", got, tt.want)
				}
				if got := ExitStatus(err); got != tt.status {
					t.Errorf("exit status %d, want %d", got, tt.status)
				}
				if strings.Contains(out, "unseen") {
					t.Error("the script continued after the failure")
				}
				checkComplete(t, name, out)
			})
		}
	}
}

// plain is the format for people without colours.
var plain = Commands(func(_ view.Weight, text string) string { return text })

var formats = map[string]Format{"commands": plain, "trace": Trace, "json": JSON, "quiet": Quiet}

// checkComplete checks that the output is complete in its format.
func checkComplete(t *testing.T, format, out string) {
	t.Helper()
	switch format {
	case "quiet":
		if out != "" {
			t.Errorf("the output is %q, want none", out)
		}
	case "trace", "commands":
		if out != "" && !strings.HasSuffix(out, "\n") {
			t.Errorf("the last line is not complete: %q", out)
		}
	case "json":
		lines := strings.Split(strings.TrimSuffix(out, "\n"), "\n")
		if !strings.HasPrefix(lines[len(lines)-1], `{"final":`) {
			t.Errorf("the last line is %q, want the final view", lines[len(lines)-1])
		}
	}
}

func TestHelpDoesNotStartACluster(t *testing.T) {
	out, err := run(t, context.Background(), "help tick\ncluster nodes=1\n", Trace)
	if err != nil || !strings.HasPrefix(out, "> help tick\ntick N|all [COUNT]\n") || !strings.Contains(out, "> cluster nodes=1 ") {
		t.Errorf("error %v, output:\n%s", err, out)
	}
}

func TestRunEndsWhenInterrupted(t *testing.T) {
	ctx, cancel := context.WithCancel(context.Background())
	s, err := script.Parse("a.raft", "run 100000\nrun 100000\n")
	if err != nil {
		t.Fatal(err)
	}
	on := session.New("")
	defer on.Close()
	err = Run(ctx, s, on, writerFunc(func(p []byte) (int, error) {
		cancel()
		return len(p), nil
	}), Trace)
	if ExitStatus(err) != ExitInterrupted {
		t.Errorf("the error %v has exit status %d, want %d", err, ExitStatus(err), ExitInterrupted)
	}
	if n := on.Lab().Len(); n > 10_000 {
		t.Errorf("the script ran for %d steps", n)
	}
}

func TestRunEndsWhenItsWriterFails(t *testing.T) {
	s, err := script.Parse("a.raft", "run 100000\n")
	if err != nil {
		t.Fatal(err)
	}
	on := session.New("")
	defer on.Close()
	err = Run(context.Background(), s, on, writerFunc(func([]byte) (int, error) { return 0, syscall.EPIPE }), JSON)
	if !errors.Is(err, syscall.EPIPE) {
		t.Errorf("the error is %v, want %v", err, syscall.EPIPE)
	}
	if n := on.Lab().Len(); n > 10_000 {
		t.Errorf("the script ran for %d steps", n)
	}
}

type writerFunc func([]byte) (int, error)

func (f writerFunc) Write(p []byte) (int, error) { return f(p) }

func TestJSONHasCommandsEventsAndTheFinalView(t *testing.T) {
	out, err := run(t, context.Background(), "cluster nodes=1\nsettle\ncampaign 1\nsettle\nput x 'a > b'\nsettle\nget x\nshow kv\n", JSON)
	if err != nil {
		t.Fatal(err)
	}
	lines := strings.Split(strings.TrimSuffix(out, "\n"), "\n")
	var commands []string
	events := make(map[string]int)
	for i, line := range lines[:len(lines)-1] {
		var s record.Step
		strict := json.NewDecoder(strings.NewReader(line))
		strict.DisallowUnknownFields()
		if err := strict.Decode(&s); err != nil {
			t.Fatal(err)
		}
		if s.Step != i {
			t.Errorf("line %d has step %d", i, s.Step)
		}
		if s.Command != "" {
			commands = append(commands, s.Command)
		}
		for _, e := range s.Events {
			events[e.Event]++
		}
	}
	if got, want := strings.Join(commands[1:], "|"), "settle|campaign 1|settle|put x 'a > b'|settle|get x"; got != want {
		t.Errorf("commands are %s, want %s", got, want)
	}
	if events["started"] != 1 || events["proposed"] != 1 || events["acknowledged"] != 1 || events["got"] != 1 {
		t.Errorf("events are %v", events)
	}
	var final record.Final
	if err := json.Unmarshal([]byte(lines[len(lines)-1]), &final); err != nil {
		t.Fatal(err)
	}
	n := final.Final.Nodes[0]
	if final.Final.Leader != 1 || n.Role != "leader" || n.KV["x"] != "a > b" || n.Log[len(n.Log)-1].Data != "put x=a > b" {
		t.Errorf("the final view is %+v", final.Final)
	}
}

func TestViolationFoundAtTheEndBelongsToTheCommandCheck(t *testing.T) {
	out, err := run(t, context.Background(), `cluster checkquorum=true readonly=lease
settle
campaign 1
settle
put x 1
settle
stall 1 25
until leader > 1
put x 2
settle
until !node(1).stalled
read x via 1
ready 1
expect node(1).up
`, JSON)
	if ExitStatus(err) != ExitUnmet || !strings.Contains(out, `"command":"check"`) || strings.Contains(out, `"command":"expect`) {
		t.Errorf("error %v, output:\n%s", err, out)
	}
}

// TestValuesCannotControlTheTerminal puts a value that changes the direction of the text after it.
func TestValuesCannotControlTheTerminal(t *testing.T) {
	for name, f := range map[string]Format{"trace": Trace, "commands": plain} {
		out, err := run(t, context.Background(), "until leader != 0\nput x a\u202eb\nsettle\nshow kv\nget x", f)
		if err != nil || strings.Contains(out, "\u202e") || !strings.Contains(out, `a\u202eb`) {
			t.Errorf("%s: the value is not escaped (%v)", name, err)
		}
	}
}

func TestAViolationAtTheStartIsNotBlamedOnTheFirstCommand(t *testing.T) {
	dir := t.TempDir()
	start := func(text string) error {
		s, err := script.Parse("a.raft", text)
		if err != nil {
			t.Fatal(err)
		}
		on := session.New(dir)
		defer on.Close()
		if _, err := on.Do("cluster"); on.Lab() == nil {
			t.Fatal(err)
		}
		return Run(t.Context(), s, on, new(bytes.Buffer), Quiet)
	}
	const split, before = "settle\ncampaign 1\nsettle\nisolate 3\nput x 1\nsettle\ncrash 3\nrestart 3 alone\ncampaign 3\nsettle", "before the first command"
	if err := start(split); ExitStatus(err) != ExitUnmet || strings.Contains(err.Error(), before) {
		t.Fatalf("the split ends with %v", err)
	}
	if err := start("note it runs"); ExitStatus(err) != ExitUnmet || !strings.Contains(err.Error(), before) {
		t.Errorf("a start from its files ends with %v", err)
	}
}
