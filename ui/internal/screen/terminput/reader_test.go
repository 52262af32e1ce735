package terminput

import (
	"fmt"
	"io"
	"math/rand/v2"
	"runtime"
	"slices"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	tea "github.com/charmbracelet/bubbletea"
)

const (
	wheel     = "\x1b[<64;25;10M"
	testLimit = 20
)

// recorder is a model that notes its input. Each typed character is one event. It quits at ctrl-d.
type recorder struct{ events []string }

func (*recorder) Init() tea.Cmd { return nil }
func (*recorder) View() string  { return "" }

func (r *recorder) Update(msg tea.Msg) (tea.Model, tea.Cmd) {
	switch msg := msg.(type) {
	case tea.KeyMsg:
		switch {
		case msg.Type == tea.KeyCtrlD:
			return r, tea.Quit
		case msg.Type == tea.KeyRunes && !msg.Paste && !msg.Alt:
			r.events = append(r.events, strings.Split(msg.String(), "")...)
		default:
			r.events = append(r.events, msg.String())
		}
	case tea.MouseMsg:
		r.events = append(r.events, fmt.Sprint(msg, msg.X))
	case Background, Widths, LongPaste:
		r.events = append(r.events, fmt.Sprintf("%+v", msg))
	}
	return r, nil
}

// eventsOf returns what a program gets of the chunks. Each is followed by a pause in virtual time.
func eventsOf(t *testing.T, pause time.Duration, chunks ...string) string {
	var r recorder
	synctest.Test(t, func(t *testing.T) {
		keys, keyboard := io.Pipe()
		input, to := io.Pipe()
		defer to.Close()
		p := tea.NewProgram(&r, tea.WithInput(input), tea.WithOutput(io.Discard), tea.WithoutRenderer(), tea.WithoutSignalHandler())
		go func() {
			defer keyboard.Close()
			for _, chunk := range chunks {
				_, _ = io.WriteString(keyboard, chunk)
				time.Sleep(pause)
			}
		}()
		go func() {
			Forward(to, keys, Options{p.Send, testLimit})
			p.Quit()
		}()
		if _, err := p.Run(); err != nil {
			t.Error(err)
		}
	})
	return strings.Join(r.events, "|")
}

func paste(text string) string { return "\x1b[200~" + text + "\x1b[201~" }

// inputs has what terminals send, with its events.
var inputs = [][2]string{
	{"j", "j"}, {"[<", "[|<"}, {" ", " "}, {"\r", "enter"}, {"\x7f", "backspace"}, {"键值", "键|值"}, {"\xe9x", "x"},
	{"\x1b2", "alt+2"}, {"\x1b键", "alt+键"}, {"\x1b\r", "alt+enter"}, {"\x1b]x", "alt+]|x"},
	{"\x1b[A", "up"}, {"\x1bOB", "down"}, {"\x1bOH", "home"}, {"\x1bOP", "f1"}, {"\x1bOqx", "x"}, {"\x1b[1;5C", "ctrl+right"},
	{"\x1b[[A", "f1"}, {"\x1b[7$", "shift+home"}, {"\x1b[3$x", "x"}, {"\x1b\x1b[A", "alt+up"}, {"\x1b[1;3R", "alt+f3"},
	{wheel, "wheel up 24"}, {"\x1b[M`9*", "wheel up 24"}, {"\x1b" + wheel, "esc|wheel up 24"}, {"\x1b\x1b" + wheel, "esc|esc|wheel up 24"},
	{"\x1b[<64;2" + wheel, "wheel up 24"}, {"\x1b]11;rg" + wheel, "wheel up 24"}, {"\x1b]11;rg\x03", "ctrl+c"}, {"\x1b[1<x", "x"},
	{paste("put 键 \x1b[2;7R"), "[put 键 \x1b[2;7R]"}, {paste("12345678901234567890"), "[12345678901234567890]"},
	{paste("123456789012345678901"), "{MaxBytes:20}"},
	{"\x1b]11;rgb:ffff/ffff/dddd\a", "{IsLight:true}"}, {"\x1b]11;rgb:3030/0a0a/2424\x1b\\", "{IsLight:false}"},
	{"\x1b[2;7R", "{AreWrong:false}"}, {"\x1b\x1b[2;9R", "esc|{AreWrong:true}"},
	{"\x1b]11;rgb:ff\ax", "x"}, {"\x1bP1$r0m\x1b\\x", "x"}, {"\x1b[?62;4cx", "x"},
}

// generate returns each input once, in the order of a seed.
func generate(seed uint64) (stream, events string) {
	var all []string
	for _, i := range rand.New(rand.NewPCG(seed, 0)).Perm(len(inputs)) {
		stream, all = stream+inputs[i][0], append(all, inputs[i][1])
	}
	return stream, strings.Join(all, "|")
}

func TestTheEventsDoNotDependOnTheCuts(t *testing.T) {
	for seed := range uint64(2) {
		stream, want := generate(seed)
		check := func(chunks ...string) {
			if got := eventsOf(t, 5*time.Millisecond, chunks...); got != want {
				t.Fatalf("%q has the events\n%q, want\n%q", chunks, got, want)
			}
		}
		var single []string
		for cut := range len(stream) {
			check(stream[:cut], stream[cut:])
			single = append(single, stream[cut:cut+1])
		}
		check(single...)
	}
}

func TestAPauseEndsOnlyWhatCanBeAKey(t *testing.T) {
	for _, tt := range []struct {
		pause               time.Duration
		before, after, want string
	}{
		{16 * time.Millisecond, "\x1b", "2", "esc|2"},
		{50 * time.Millisecond, "\x1b\x1b", "[", "esc|esc|["},
		{time.Second, wheel[:1], wheel[1:], "esc|wheel up 24"},
		{300 * time.Millisecond, wheel[:2], wheel[2:], "wheel up 24"},
		{time.Second, wheel[:7], wheel[7:], "wheel up 24"},
		{time.Second, "\x1b[", "A", "alt+[|A"},
		{3 * time.Second, "\x1b[1;", "q", "q"},
		{3 * time.Second, "\x1b]11;", "q", "q"},
		{3 * time.Second, "\x1b[200~put", "q", "[put]|q"},
	} {
		if got := eventsOf(t, tt.pause, tt.before, tt.after); got != tt.want {
			t.Errorf("%q, %v, %q has the events %q, want %q", tt.before, tt.pause, tt.after, got, tt.want)
		}
	}
}

// fixed is a source in which the byte 0xff is a pause.
type fixed struct{ io.ByteReader }

func (f fixed) next(time.Duration) (byte, error) {
	b, err := f.ReadByte()
	if b == 0xff {
		return 0, errSilent
	}
	return b, err
}

// readAll returns the results of all reads. It fails if the reader keeps a byte between them.
func readAll(t *testing.T, input string) (reads []string) {
	r, p := newReader(fixed{strings.NewReader(input)}, Options{func(tea.Msg) {}, testLimit}), make([]byte, 256)
	for {
		n, err := r.Read(p)
		switch {
		case r.hasAhead:
			t.Fatalf("the reader keeps %q", r.ahead)
		case err != nil:
			return reads
		case n > 0:
			reads = append(reads, string(p[:n]))
		}
	}
}

func TestAnEndlessSequenceNeedsNoMemory(t *testing.T) {
	const length = 1 << 20
	for begin, end := range map[string]string{"\x1b[": "M", "\x1b]": "\a", "\x1bP": "\x1b\\", "\x1b[200~": "\x1b[201~"} {
		input := begin + strings.Repeat("1", length) + end + wheel
		var before, after runtime.MemStats
		runtime.ReadMemStats(&before)
		reads := readAll(t, input)
		runtime.ReadMemStats(&after)
		if used := after.TotalAlloc - before.TotalAlloc; used > length/2 || !slices.Equal(reads, []string{wheel}) {
			t.Errorf("%q allocates %d bytes, and the program reads %.80q", begin, used, reads)
		}
	}
}

func FuzzReader(f *testing.F) {
	for _, input := range inputs {
		f.Add(input[0])
	}
	f.Fuzz(func(t *testing.T, input string) {
		for _, read := range readAll(t, input) {
			if !isControl(read[0]) || len(read) > maxSequence || read == "\x1b[200~" || parseReply([]byte(read)) != nil {
				t.Errorf("the program reads %q", read)
			}
		}
	})
}

func TestAProgramEndsOnlyAfterTheReply(t *testing.T) {
	for _, last := range []tea.Msg{Widths{}, noReply{}} {
		a := &asker{awaitsReply: true}
		got := []tea.Msg{a.delayQuit(nil, "key"), a.delayQuit(nil, tea.QuitMsg{}), a.delayQuit(nil, "key"), a.delayQuit(nil, last)}
		if want := []tea.Msg{"key", nil, nil, tea.QuitMsg{}}; !slices.Equal(got, want) {
			t.Errorf("with %T, the program gets %#v", last, got)
		}
	}
}
