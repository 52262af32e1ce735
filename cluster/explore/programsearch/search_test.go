package programsearch

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"testing"

	"raftviz/cluster"
	"raftviz/cluster/command"
	"raftviz/cluster/debuggee"
	"raftviz/cluster/explore"
	"raftviz/cluster/say"
	"raftviz/cluster/setting"
)

// searched is a search of a fake.
type searched struct {
	fake
	// Options needs only what differs from one run with all faults.
	Options
	// adapt changes the program. It can be nil.
	adapt func(*debuggee.Program)
	// want has parts of what the search says.
	want []string
	// isBasic marks a case of correctPrograms or wrongPrograms that also runs in the short tests.
	isBasic bool
}

func (s searched) program() *debuggee.Program {
	p := s.fake.program()
	if s.adapt != nil {
		s.adapt(p)
	}
	return p
}

// search runs the search, and requires a number of bugs, and the wanted texts.
func (s searched) search(t *testing.T, count int) (bugs []*Bug, err error) {
	t.Helper()
	var said []*say.Text
	o := s.Options
	o.Nodes, o.Steps, o.Workers, o.Seeds, o.Faults = 3, 3000, 1, cmp.Or(o.Seeds, 1), cmp.Or(o.Faults, ^explore.Faults(0))
	o.Worked = func(Result) error { return nil }
	o.Learnt = func(all []*say.Text) error {
		said = append(said, all...)
		return nil
	}
	o.Found = func(b *Bug) error {
		bugs, said = append(bugs, b), append(said, say.New("seed %d: %s. %s\n%s", b.Seed, b.Title, say.Join(b.Story, " "), strings.Join(b.Lines, "; ")))
		return nil
	}
	result, err := Search(t.Context(), s.program(), o)
	said = append(said, result.Notes.Sentences...)
	text := fmt.Sprintln(say.English(say.Join(append(said, result.Tried, result.Unseen), "\n")), err)
	missing := slices.DeleteFunc(slices.Clone(s.want), func(part string) bool { return strings.Contains(text, part) })
	if len(bugs) != count || len(missing) > 0 {
		t.Errorf("there are %d bugs, want %d; missing are %q:\n%s", len(bugs), count, missing, text)
	}
	return bugs, err
}

// runScript runs lines without a judge, and returns the first error.
func runScript(p *debuggee.Program, lines []string) (*cluster.Lab, error) {
	lab := must(cluster.NewOfProgram(setting.Defaults(), p))
	defer lab.Close()
	for _, line := range lines {
		if _, err := must(command.Parse(line)).Do(lab); err != nil {
			return lab, fmt.Errorf("%s: %w", line, err)
		}
	}
	return lab, nil
}

func each(t *testing.T, cases map[string]searched, check func(*testing.T, searched)) {
	t.Parallel()
	for name, s := range cases {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			check(t, s)
		})
	}
}

var listRequests = []string{"POST /o/list {n}", "GET /o/list"}
