//go:build unix

package terminput

import (
	"io"
	"os"
	"strings"
	"testing"

	tea "github.com/charmbracelet/bubbletea"
)

func TestFastScrollingOnlyScrolls(t *testing.T) {
	keys, keyboard, err := os.Pipe()
	if err != nil {
		t.Fatal(err)
	}
	defer keys.Close()
	defer keyboard.Close()
	if _, err := keyboard.WriteString(strings.Repeat(wheel, 100) + "键\x1b" + wheel + "\x04"); err != nil {
		t.Fatal(err)
	}
	var r recorder
	if _, err := (Local{Keys: keys, Screen: io.Discard}).NewProgram(&r, tea.WithoutSignalHandler()).Run(); err != nil {
		t.Fatal(err)
	}
	if got, want := strings.Join(r.events, "|"), strings.Repeat("wheel up 24|", 100)+"键|esc|wheel up 24"; got != want {
		t.Errorf("the events are %q", got)
	}
}
