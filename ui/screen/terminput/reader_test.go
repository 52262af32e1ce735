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
	{"\x1b[[A", "f1"}, {"\x1b[7$", "shift+home"}, {"\x1b[3$x", "x"}, {"\x1b[6~", "pgdown"}, {"\x1b[Z", "shift+tab"}, {"\x1b\x1b[A", "alt+up"}, {"\x1b[1;3R", "alt+f3"},
	{wheel, "wheel up 24"}, {"\x1b[M`9*", "wheel up 24"}, {"\x1b" + wheel, "esc|wheel up 24"}, {"\x1b\x1b" + wheel, "esc|esc|wheel up 24"},
	{"\x1b[<64;2" + wheel, "wheel up 24"}, {"\x1b]11;rg" + wheel, "wheel up 24"}, {"\x1b]11;rg\x03", "ctrl+c"}, {"\x1b[1<x", "x"},
	{paste("put 键 \x1b[2;7R"), "[put 键 \x1b[2;7R]"}, {paste("12345678901234567890"), "[12345678901234567890]"},
	{paste("123456789012345678901"), "{MaxBytes:20}"},
	{"\x1b]11;rgb:ffff/ffff/dddd\a", "{IsLight:true}"}, {"\x1b]11;rgb:3030/0a0a/2424\x1b\\", "{IsLight:false}"},
	{"\x1b[2;7R", "{AreWrong:false LacksUTF8:false}"}, {"\x1b\x1b[2;9R", "esc|{AreWrong:true LacksUTF8:false}"},
	{"\x1b]11;rgb:ff\ax", "x"}, {"\x1bP1$r0m\x1b\\x", "x"}, {"\x1b[?62;4cx", "x"},
}

// generate returns each input once, in the order of a seed.
func generate(seed uint64, inputs [][2]string) (stream, events string) {
	var all []string
	for _, i := range rand.New(rand.NewPCG(seed, 0)).Perm(len(inputs)) {
		stream, all = stream+inputs[i][0], append(all, inputs[i][1])
	}
	return stream, strings.Join(all, "|")
}

func TestTheEventsDoNotDependOnTheCuts(t *testing.T) {
	for seed := range uint64(2) {
		stream, want := generate(seed, inputs)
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

// beginsLikeKeys reports whether an input cannot be told from typed keys after a pause: a key with alt, a string that
// answers no question of raftviz, a key of the keypad that raftviz ignores, or a malformed sequence.
func beginsLikeKeys(input [2]string) bool {
	hasAlt := strings.HasPrefix(input[1], "alt+") && !strings.HasPrefix(input[0], "\x1b[")
	return hasAlt || strings.HasPrefix(input[0], "\x1bP") || input[0] == "\x1bOqx" || input[0] == "\x1b[1<x"
}

func TestAPauseOfUpToASecondAddsAtMostAnEsc(t *testing.T) {
	split := func(events string) (others []string, escs int) {
		all := strings.Split(events, "|")
		others = slices.DeleteFunc(slices.Clone(all), func(event string) bool { return event == "esc" })
		return others, len(all) - len(others)
	}
	for seed, pause := range []time.Duration{40 * time.Millisecond, time.Second} {
		stream, events := generate(uint64(seed), slices.DeleteFunc(slices.Clone(inputs), beginsLikeKeys))
		want, typedEscs := split(events)
		check := func(chunks ...string) {
			mostEscs := typedEscs
			for _, chunk := range chunks {
				if strings.HasSuffix(chunk, "\x1b") {
					mostEscs++
				}
			}
			if got, escs := split(eventsOf(t, pause, chunks...)); !slices.Equal(got, want) || escs < typedEscs || escs > mostEscs {
				t.Fatalf("with pauses of %v, %q has %d times esc and\n%q, want %d to %d times and\n%q", pause, chunks, escs, got, typedEscs, mostEscs, want)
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

func TestKeysThatAreTypedAfterEscStayKeys(t *testing.T) {
	for _, keys := range []string{"[", "]", "[[[", "]]", "[2", "[2P", "]1", "]11q", "[c", "[?q", "[<q", "[ ", "[键", "P1", "x[A", "Op", "Oc", "OT"} {
		typed := strings.Split(keys, "")
		want := "esc|" + strings.Join(typed, "|")
		if got := eventsOf(t, 200*time.Millisecond, append([]string{"\x1b"}, typed...)...); got != want {
			t.Errorf("the events are %q, want %q", got, want)
		}
	}
}

func TestOnlyAKeyThatCanContinueAnEscWaits(t *testing.T) {
	for _, tt := range []struct {
		pause, limit time.Duration
		keys         []string
	}{
		{0, escapeWait, []string{"\x1b"}},
		{time.Second, 0, []string{"\x1b", "P"}},
		{time.Second, escapeWait + cutWait, []string{"\x1b", "["}},
		{2 * time.Second, 0, []string{"\x1b", "["}},
	} {
		synctest.Test(t, func(t *testing.T) {
			keys, keyboard := io.Pipe()
			input, to := io.Pipe()
			go func() { _, _ = io.Copy(io.Discard, input) }()
			sent := make(chan tea.Msg, len(tt.keys))
			go Forward(to, keys, Options{Send: func(msg tea.Msg) { sent <- msg }})
			defer to.Close()
			defer keyboard.Close()
			var waited time.Duration
			for _, key := range tt.keys {
				time.Sleep(tt.pause)
				typedAt := time.Now() // in virtual time
				go func() { _, _ = io.WriteString(keyboard, key) }()
				<-sent
				waited = time.Since(typedAt)
			}
			if waited > tt.limit {
				t.Errorf("the last key of %q acts after %v, want at most %v", tt.keys, waited, tt.limit)
			}
		})
	}
}

func TestRepliesAreUnderstood(t *testing.T) {
	light, dark := Background{IsLight: true}, Background{}
	for reply, want := range map[string]tea.Msg{
		"]11;rgb:f/f/f": light, "]11;rgb:ff/ff/ff": light, "]11;rgb:fff/fff/fff": light, "]11;rgba:ffff/ffff/ffff/8000": light, "]11;#ffffff": light,
		"]11;rgb:00ff/00ff/00ff": dark, "]11;rgb:0ff/0ff/0ff": dark, "]11;rgb:7/7/7": dark,
		"]11;rgb:f/f": nil, "]11;rgb:f//f": nil, "]11;rgb:f/f/0ffff": nil, "]11;rgba:f/f/f": nil,
		"[2;7R": Widths{}, "[2;9R": Widths{AreWrong: true}, "[2;13R": Widths{AreWrong: true},
		"[2;11R": Widths{AreWrong: true, LacksUTF8: true}, "[2;18R": Widths{AreWrong: true, LacksUTF8: true},
	} {
		if got := parseReply([]byte("\x1b" + reply)); got != want {
			t.Errorf("%q is %#v, want %#v", reply, got, want)
		}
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
		{40 * time.Millisecond, "\x1b", paste("crash 2")[1:], "esc|[crash 2]"},
		{40 * time.Millisecond, "\x1b", "[c", "esc|shift+right"},
		{2 * time.Second, "\x1b", "[A", "esc|[|A"},
		{time.Second, "\x1b[", "A", "up"},
		{2 * time.Second, "\x1b[", "A", "alt+[|A"},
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
		case len(r.ahead) > 0:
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
		got := []tea.Msg{a.filter(nil, "key"), a.filter(nil, tea.QuitMsg{}), a.filter(nil, "key"), a.filter(nil, last)}
		if want := []tea.Msg{"key", nil, nil, tea.QuitMsg{}}; !slices.Equal(got, want) {
			t.Errorf("with %T, the program gets %#v", last, got)
		}
	}
}

func TestTheSizeFollowsTheEarlyKeys(t *testing.T) {
	size := tea.WindowSizeMsg{Width: 80, Height: 24}
	if got := (&asker{awaitsReply: true}).filter(nil, size); got != size {
		t.Errorf("without early keys, the program gets %#v", got)
	}
	for _, last := range []tea.Msg{Widths{}, noReply{}} {
		synctest.Test(t, func(t *testing.T) {
			sent := make(chan tea.Msg, 1)
			a := &asker{awaitsReply: true, hasEarlyKeys: true, send: func(msg tea.Msg) { sent <- msg }}
			if got := []tea.Msg{a.filter(nil, size), a.filter(nil, "key")}; !slices.Equal(got, []tea.Msg{nil, "key"}) {
				t.Errorf("before the reply, the program gets %#v", got)
			}
			a.filter(nil, last)
			if got := a.filter(nil, <-sent); got != size {
				t.Errorf("after %T, the program gets %#v", last, got)
			}
		})
	}
}
