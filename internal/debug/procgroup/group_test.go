//go:build unix

package procgroup

import (
	"io"
	"os"
	"os/exec"
	"testing"
	"time"
)

func TestTheChildOfAProcessEndsWithRaftviz(t *testing.T) {
	output, inherited, err := os.Pipe()
	if err != nil {
		t.Fatal(err)
	}
	defer output.Close()
	cmd := exec.CommandContext(t.Context(), "/bin/sh", "-c", "sleep 1200 & exit")
	cmd.Stdout = inherited
	g, err := Start(cmd)
	if _ = inherited.Close(); err != nil {
		t.Fatal(err)
	}
	defer g.End(cmd)
	if err := cmd.Wait(); err != nil {
		t.Fatal(err)
	}
	_ = g.lifeline.Close() // as the end of raftviz does
	_ = output.SetDeadline(time.Now().Add(5 * time.Minute))
	if _, err := io.ReadAll(output); err != nil {
		t.Errorf("a process still has the pipe: %v", err)
	}
}
