package signs

import (
	"io/fs"
	"os"
	"slices"
	"strings"
	"testing"
	"unicode"

	"raftviz/cluster/say"
)

func TestASymbolHasOneASCIIForm(t *testing.T) {
	for _, s := range Table {
		inASCII := strings.Map(func(r rune) rune {
			if substitute, ok := Substitute(r); ok {
				return substitute
			}
			return r
		}, string(s.Form))
		if strings.ContainsFunc(inASCII, func(r rune) bool { return r > unicode.MaxASCII }) {
			t.Errorf("%s has no ASCII form", s.Form)
		}
		if s.ASCII != "" && s.ASCII != inASCII {
			t.Errorf("%s is %s in its row, but %s in another one", s.Form, s.ASCII, inASCII)
		}
	}
}

func TestAFormAndAMeaningHaveOneRow(t *testing.T) {
	seen := map[string]bool{}
	for _, s := range Table {
		for _, text := range append(strings.Split(string(s.Form), "  "), string(s.Means)) {
			if seen[text] {
				t.Errorf("two rows have %q", text)
			}
			seen[text] = true
		}
	}
}

func TestASymbolHasOneRow(t *testing.T) {
	// These are parts of larger signs, which their shape or their word tells apart: lines, bars, "(✓)", "◀ step" and "n1 ▲".
	const parts = "─├┤━┃▐▌▏▁▸✓◀▲▼"
	rows := map[rune]say.Word{}
	for _, s := range Table {
		for _, symbol := range string(s.Form) {
			if other, has := rows[symbol]; has && other != s.Means {
				t.Errorf("%c means %q, and also %q", symbol, other, s.Means)
			}
			if (IsSymbol(symbol) || symbol == '~') && !strings.ContainsRune(parts, symbol) {
				rows[symbol] = s.Means
			}
		}
	}
}

func TestSignsAreFoundInTheirPlace(t *testing.T) {
	for _, c := range []struct {
		text       string
		has, lacks say.Word
	}{
		{"n1 ▪ follower", "▪", "●"},
		{"◀ step 4", "◀ step", "▶  ◀─  ▲ ▼"},
		{"commit 4→5", "→  ←  ↔", "226+"},
		{"voters n1 ~n4", "+n4  ~n4  -n4", "≈"},
		{"timer ▰▱▱", "▰▰▰▱▱", "███"},
		{"━▸ logs", "━▸", "▸"},
		{"╭╌╌╌┃ n1 ┃╌╌╌╮", "├╌╌┤  ╎", "┄ ┆ ╍ ╏"},
		{"╭┄┄┄ n4 ┄┄┄╮", "┄ ┆ ╍ ╏", "├╌╌┤  ╎"},
		{"the first Ready", "Ready", "first"},
		{"logs  1-5  first commit", "first", "Ready"},
		{"beat 0 of 1", "beat", "timer"},
		{"heartbeat timer", "timer", "beat"},
	} {
		found := say.Each(FindIn(c.text, InEnglish), func(s Sign) say.Word { return s.Form })
		if !slices.Contains(found, c.has) || slices.Contains(found, c.lacks) {
			t.Errorf("%q has the signs %q, want %q and not %q", c.text, found, c.has, c.lacks)
		}
	}
}

// The help must not explain a symbol that the screen no longer has.
func TestSomePackageDrawsEachSymbol(t *testing.T) {
	var source strings.Builder
	for _, dir := range []string{"ui/internal/views", "ui/internal/scene", "ui/paint", "ui/frame", "ui/internal/pane", "cluster/explain", "ui/internal/code", "ui/lessons/lessonview"} {
		files := os.DirFS("../../../../" + dir)
		err := fs.WalkDir(files, ".", func(name string, _ fs.DirEntry, err error) error {
			isOtherSource := strings.HasSuffix(name, ".go") && !strings.HasSuffix(name, "_test.go") && !strings.HasPrefix(name, "signs/")
			if err != nil || !isOtherSource {
				return err
			}
			text, err := fs.ReadFile(files, name)
			source.Write(text)
			return err
		})
		if err != nil {
			t.Fatal(err)
		}
	}
	for symbol := range substitutes {
		if !strings.ContainsRune(source.String(), symbol) {
			t.Errorf("no package draws %c", symbol)
		}
	}
}

// BenchmarkFindIn searches a screen of 200×60, as the key that opens the help does.
func BenchmarkFindIn(b *testing.B) {
	row := strings.Repeat("n1 follower ───     ", 10)
	screen := strings.Repeat(row+"\n", 60)
	for b.Loop() {
		FindIn(screen, InEnglish)
	}
}
