package screen

import (
	"bytes"
	"io"
	"strings"
	"sync"
	"testing"
	"time"

	tea "github.com/charmbracelet/bubbletea"
	"github.com/muesli/termenv"

	"raftviz/cluster/session"
	"raftviz/ui/grid"
	"raftviz/ui/paint"
	"raftviz/ui/screen/screentest"
)

// outputBuffer collects the output of a program that runs in another goroutine.
type outputBuffer struct {
	mu   sync.Mutex
	text bytes.Buffer
}

func (b *outputBuffer) Write(p []byte) (int, error) {
	b.mu.Lock()
	defer b.mu.Unlock()
	return b.text.Write(p)
}

// waitFor waits until the output has a text. It returns the size of the output in bytes, and
// empties the buffer.
func (b *outputBuffer) waitFor(t *testing.T, text string) int {
	t.Helper()
	for deadline := time.Now().Add(screentest.WaitLimit); ; time.Sleep(time.Millisecond) {
		b.mu.Lock()
		written := b.text.String()
		found := strings.Contains(written, text)
		if found {
			b.text.Reset()
		}
		b.mu.Unlock()
		if found {
			return len(written)
		}
		if time.Now().After(deadline) {
			t.Fatalf("the program did not write %q, only\n%s", text, written)
		}
	}
}

// maxChangeBytes is the largest number of bytes that the program may write when one value on the
// screen changes.
const maxChangeBytes = 2 << 10

// TestOneChangedValueCostsFewBytes counts the bytes that Bubble Tea's renderer writes. The renderer
// writes only the lines that have changed.
func TestOneChangedValueCostsFewBytes(t *testing.T) {
	out := &outputBuffer{}
	in, keys := io.Pipe()
	defer keys.Close()
	m := modelWithTools(session.New(""), grid.NewPalette(paint.Dark, termenv.TrueColor), "cluster seed=1")
	p := tea.NewProgram(m, tea.WithInput(in), tea.WithOutput(out), tea.WithAltScreen(), tea.WithoutSignalHandler())
	ended := make(chan error, 1)
	go func() {
		_, err := p.Run()
		ended <- err
	}()
	p.Send(tea.WindowSizeMsg{Width: 200, Height: 60})
	screenBytes := out.waitFor(t, "goes to the next Ready")
	for _, change := range []struct{ key, shows string }{{"+", "2×"}, {"-", "1×"}, {"0", "n1 is pinned"}} {
		if _, err := keys.Write([]byte(change.key)); err != nil {
			t.Fatal(err)
		}
		n := out.waitFor(t, change.shows)
		t.Logf("the key %q writes %d bytes, the whole screen has %d", change.key, n, screenBytes)
		if n > maxChangeBytes {
			t.Errorf("the key %q writes %d bytes, want at most %d", change.key, n, maxChangeBytes)
		}
	}
	p.Quit()
	if err := <-ended; err != nil {
		t.Error(err)
	}
	if err := m.Engine.Close(); err != nil {
		t.Error(err)
	}
}
