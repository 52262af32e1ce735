package captions

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"raftviz/cluster/view"
	"raftviz/ui/screen"
	"raftviz/ui/screen/screentest"
)

func TestMain(m *testing.M) { screentest.Run(m) }

// shown is the caption after an input.
type shown struct {
	// Input is a key, or a line with its colon. Step is the shown step.
	Input, Caption string
	Step           int
	before, after  *view.View
}

// generate returns the first command of a run, and its inputs.
func generate(seed uint64) (setup string, inputs []string) {
	random := rand.New(rand.NewPCG(seed, 176))
	choose := func(words ...string) string { return words[random.IntN(len(words))] }
	nodes := 3 + random.IntN(3)
	node := func() int { return 1 + random.IntN(nodes) }
	setup = fmt.Sprintf("cluster nodes=%d seed=%d %s %s %s %s", nodes, seed+1, choose("", "inflight=1", "inflight=2"),
		choose("", "checkquorum=true", "prevote=true checkquorum=true"), choose("", "", "raft=3.7"), choose("", "", "delay=1", "snapshot=3 catchup=1"))
	inputs = []string{":until leader != 0", ":run 3"}
	for i := range 8 {
		inputs = append(inputs, ":"+choose(fmt.Sprint("put k ", i), fmt.Sprintf("put a %d; put b %[1]d", i), "crash leader", fmt.Sprint("crash ", node()),
			"restart crashed", "isolate leader", fmt.Sprint("isolate ", node()), "heal", fmt.Sprint("add ", nodes+1), fmt.Sprint("remove ", node()),
			fmt.Sprint("campaign ", node()), fmt.Sprint("transfer ", node())))
		switch way := random.IntN(5); way {
		case 0:
			inputs = append(inputs, slices.Repeat([]string{"."}, 12)...)
		case 1:
			inputs = append(inputs, slices.Repeat([]string{")"}, 10)...)
		case 2:
			inputs = append(inputs, fmt.Sprintf(`:until node(%d).role == "%s" within 30`, node(), choose("follower", "candidate", "leader")))
		default:
			inputs = append(inputs, slices.Repeat([]string{" "}, 40)...)
		}
	}
	return setup, inputs
}

// play returns the captions of a generated run at 80×24.
func play(t *testing.T, seed uint64) (all []shown) {
	setup, inputs := generate(seed)
	d := screentest.Open(t, 80, 24, withTools(screen.Options{Commands: []string{setup}}).Probe)
	for _, input := range inputs {
		if line, isLine := strings.CutPrefix(input, ":"); isLine {
			d.Enter(line)
		} else {
			d.Press(input)
		}
		if d.M.Frame().Dialog != nil {
			d.Press("esc")
		}
		at := d.M.Viewer.At()
		s := shown{Input: input, Step: at, before: &d.M.Viewer.Step(max(at-1, 0)).View, after: &d.M.Viewer.Step(at).View}
		if status := d.M.Status.Current(); status.Explains {
			s.Caption = status.Note
		}
		all = append(all, s)
	}
	return all
}

// describe says how to see the caption after an input of a run.
func describe(seed uint64, input int) string {
	setup, inputs := generate(seed)
	var parts []string
	for i := 0; i <= input; {
		first := i
		for i <= input && inputs[i] == inputs[first] {
			i++
		}
		parts = append(parts, fmt.Sprintf("%d×%q", i-first, inputs[first]))
	}
	return setup + ", then " + strings.Join(parts, " ")
}
