package scene

import (
	"fmt"
	"math/rand/v2"
	"regexp"
	"slices"
	"strings"
	"testing"

	"raftviz/cluster/labtest"
	"raftviz/cluster/session"
	"raftviz/ui/frame"
	"raftviz/ui/frametest"
	"raftviz/ui/grid"
	"raftviz/ui/internal/caption/ticksummary"
	"raftviz/ui/internal/pane/ringlayout"
	"raftviz/ui/internal/pane/signs"
)

// randomCommands has the commands of the generated runs. N and M stand for two nodes.
var randomCommands = []string{
	"put x N", "put y N via M", "get x", "run 1", "run 3", "run 25", "step 1", "step 5", "step 11", "settle", "tick N", "campaign N",
	"crash N", "crash N at send", "stop N", "restart N", "restart N slowly", "isolate N", "cut N->M", "heal", "link N->M delay=3",
	"add 8", "add 9 learner", "remove N", "transfer N", "snapshot N", "fill 9", "stall N 3", "slow-disk N 2", "watch node(N).term",
}

// TestTheTableHasEachSignOfEachView draws all views after each command of generated runs. For each symbol on a screen, the
// table must have a row that the help finds on that screen.
func TestTheTableHasEachSignOfEachView(t *testing.T) {
	for seed := range uint64(labtest.Size(2, 14)) {
		t.Run(fmt.Sprint("seed ", seed), func(t *testing.T) {
			t.Parallel()
			random, nodes := rand.New(rand.NewPCG(seed, 0)), 1+int(seed+2)%7
			s := session.New("")
			defer s.Close()
			settings := []string{"", "checkquorum=true prevote=true", "snapshot=5 catchup=2 delay=2", "raft=3.7 async=true"}[seed%4]
			for _, line := range []string{fmt.Sprintf("cluster seed=%d nodes=%d %s", seed, nodes, settings), "until leader != 0"} {
				if _, err := s.Do(line); err != nil {
					t.Fatal(err)
				}
			}
			for range labtest.Size(4, 25) {
				choose := strings.NewReplacer("N", fmt.Sprint(1+random.IntN(nodes)), "M", fmt.Sprint(1+random.IntN(nodes)))
				if _, err := s.Do(choose.Replace(randomCommands[random.IntN(len(randomCommands))])); err == nil {
					checkSignsOfAllViews(t, s, random)
				}
			}
		})
	}
}

func checkSignsOfAllViews(t *testing.T, s *session.Session, random *rand.Rand) {
	f := frametest.Showing(s, frame.ClusterPage)
	frametest.Select(f, f.View().Nodes[random.IntN(len(f.View().Nodes))].ID)
	frametest.ReadFiles(f, s.Lab())
	draw := func() {
		size := sizesOfLaws[random.IntN(len(sizesOfLaws))]
		screen := drawInto(f, size[0], size[1]).Render(grid.Plain())
		if unknown := findUnknownSymbols(screen); unknown != "" {
			t.Fatalf("the table of signs lacks %s:\n%s", unknown, screen)
		}
	}
	for f.Page = range frame.Pages {
		f.Focus = f.Page.Main()
		draw()
	}
	f.Page, f.Focus, f.Ring = frame.ClusterPage, frame.NodesPane, true
	for _, f.Level = range []ringlayout.Level{ringlayout.WithoutNumbers, ringlayout.WithNumbers} {
		draw()
	}
	f.Tick = ticksummary.At(s.Lab().Kept(), f.At)
	draw()
}

// asciiSign matches a sign that stands alone, or before or after a word. The punctuation of prose and the operators of Go are none.
var asciiSign = regexp.MustCompile(`(?m)(?:^| )(?:([~#!+^@%$|])(?:[^=]|$)|([*&])(?:[^a-z]|n\d|$))|\w([~#*+^&@$|])(?: |$)`)

// findUnknownSymbols returns the symbols of a screen that are in none of the rows which the help finds on it.
func findUnknownSymbols(screen string) string {
	var known string
	for _, s := range signs.FindIn(screen, signs.InEnglish) {
		known += string(s.Form)
	}
	unknown := slices.DeleteFunc([]rune(screen), func(r rune) bool {
		return !signs.IsSymbol(r) || strings.ContainsRune(known, r)
	})
	for _, found := range asciiSign.FindAllStringSubmatch(strings.ReplaceAll(screen, " ", "  "), -1) { // a match uses up a blank
		if sign := strings.Join(found[1:], ""); !strings.Contains(known, sign) {
			unknown = append(unknown, []rune(sign)...)
		}
	}
	slices.Sort(unknown)
	return string(slices.Compact(unknown))
}

func TestASignThatTheTableLacksIsFound(t *testing.T) {
	if got := findUnknownSymbols("n1 ★ leader, vote —, 键=值 ☂ ^ @n1 n2* #6 a~b"); got != "*@^—☂" {
		t.Errorf("the unknown symbols are %q, want three of ASCII, the dash and the umbrella", got)
	}
}
