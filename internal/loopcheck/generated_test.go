package loopcheck

import (
	"fmt"
	"math/rand/v2"
	"runtime"
	"slices"
	"strings"
	"testing"
	"time"

	"raftviz/cluster/explore"
	"raftviz/cluster/labtest"
)

// The calls of the correct loop, in order.
const (
	saveSnapshot = iota
	saveWAL
	applySnapshot
	appendStorage
	send
	publish
	trigger
	advance
)

var calls = []string{"n.SaveSnapshot(rd.Snapshot)", "n.SaveWAL(rd.HardState, rd.Entries)", "n.ApplySnapshot(rd.Snapshot)",
	"n.AppendStorage(rd.Entries)", "n.Send(rd.Messages)", "n.Publish(rd.CommittedEntries)", "n.TriggerSnapshot()", "n.Advance()"}

// required has the pairs of calls whose order is documented. It is the truth of this test, and shares nothing with the
// checker.
var required = [][2]int{
	{saveSnapshot, send}, {saveWAL, send}, // Ready: "saved to stable storage BEFORE Messages are sent"
	{saveSnapshot, advance}, {saveWAL, advance}, // doc.go: Advance "at any time after step 1"
	{applySnapshot, advance}, {appendStorage, advance}, // doc.go: "made available via ... Storage"
	{saveWAL, publish},                                       // CommittedEntries: "previously been committed to stable store"
	{applySnapshot, appendStorage}, {applySnapshot, publish}, // doc.go: "in the order they were returned"
	{saveSnapshot, saveWAL},                      // raftexample saves a snapshot before other entries and the HardState
	{publish, trigger}, {appendStorage, trigger}, // MemoryStorage.CreateSnapshot
}

// conditions has, for each condition, the calls that have nothing to do if it is false.
var conditions = []struct {
	text string
	fits []int
}{
	{"!raft.IsEmptySnap(rd.Snapshot)", []int{saveSnapshot, applySnapshot}},
	{"raft.IsEmptySnap(rd.Snapshot)", nil},
	{"len(rd.Entries) > 0", []int{appendStorage}},
	{"len(rd.Entries) == 0", nil},
	{"len(rd.CommittedEntries) > 0", []int{publish}},
	{"len(rd.CommittedEntries) == 0", nil},
	{"len(rd.Messages) > 0", []int{send, saveSnapshot, applySnapshot}},           // a snapshot is acknowledged
	{"!raft.IsEmptyHardState(rd.HardState)", []int{saveSnapshot, applySnapshot}}, // and raises the commit index
	{"rd.MustSync", []int{appendStorage}},
	{"rd.SoftState == nil", nil},
	{"rd.SoftState != nil", nil},
	{"len(rd.Entries) > 0 || !raft.IsEmptyHardState(rd.HardState)", []int{saveSnapshot, applySnapshot, saveWAL, appendStorage}},
	{"len(rd.Entries) == 0 || raft.IsEmptySnap(rd.Snapshot)", nil},
}

// mutant is a changed loop. A wrong one is harmful unless raft can make up for its mistake.
type mutant struct {
	code           string
	wrong, harmful bool
}

func mutate(r *rand.Rand) (m mutant) {
	order, text := []int{0, 1, 2, 3, 4, 5, 6, 7}, slices.Clone(calls)
	switch call, kind := r.IntN(len(calls)), r.IntN(5); {
	case kind == 0:
		text[call], m.wrong, m.harmful = "", true, true
	case kind < 3 && call != trigger: // raft does not say how often to take a snapshot
		c := conditions[r.IntN(len(conditions))]
		text[call], m.wrong = fmt.Sprintf("if %s { %s }", c.text, text[call]), !slices.Contains(c.fits, call)
		m.harmful = m.wrong && call != send && call != advance // raft repeats messages, and RawNode a Ready
	default:
		for range 1 + r.IntN(2) {
			call := r.IntN(len(calls))
			order = slices.Insert(slices.DeleteFunc(order, func(c int) bool { return c == call }), r.IntN(len(calls)), call)
		}
	}
	for _, pair := range required {
		if slices.Index(order, pair[0]) > slices.Index(order, pair[1]) {
			m.wrong = true
			m.harmful = m.harmful || pair[1] != advance || pair[0] > saveWAL // raft 3.5 does not rely on a save at Advance
		}
	}
	for _, call := range order {
		m.code += text[call] + "\n"
	}
	return m
}

// allMutants is the number of generated loops in the long form.
const allMutants = 200

// mutants returns the first different loops of one seed.
func mutants(count int) (all []mutant) {
	for r := rand.New(rand.NewPCG(1, 2)); len(all) < count; {
		if m := mutate(r); !slices.Contains(all, m) {
			all = append(all, m)
		}
	}
	return all
}

// BenchmarkGenerated checks each generated loop as the program does, with the default flags and a short script.
func BenchmarkGenerated(b *testing.B) {
	explore.UseMemory(explore.Options{Steps: Steps, Workers: runtime.NumCPU()})
	var seconds []float64
	for b.Loop() {
		for _, m := range mutants(allMutants) {
			began := time.Now()
			if c, f, err := check(b, inLoop(m.code), DefaultSeeds); err != nil || (f != nil || c.NoSnapshot != nil) != m.wrong {
				b.Fatal(m.code, f, err)
			}
			seconds = append(seconds, time.Since(began).Seconds())
		}
	}
	slices.Sort(seconds)
	b.ReportMetric(seconds[len(seconds)/2], "median-s")
	b.ReportMetric(slices.Max(seconds), "worst-s")
}

func TestGeneratedLoopsGetTheVerdictOfTheDocumentation(t *testing.T) {
	labtest.OnlyLong(t)
	t.Parallel()
	count, right, harmful := labtest.Size(1, allMutants), 0, 0
	for i, m := range mutants(count) {
		if !m.wrong {
			right++
		} else if m.harmful {
			harmful++
		}
		t.Run(fmt.Sprint(i+1), func(t *testing.T) {
			t.Parallel()
			c, f, err := check(t, inLoop(m.code), 1)
			switch code := strings.ReplaceAll(m.code, "\n", "; "); {
			case err != nil || (f != nil || c.NoSnapshot != nil) != m.wrong:
				t.Errorf("wrong is %v, but the result is %+v, %v: %s", m.wrong, f, err, code)
			case f == nil && m.wrong:
				if strings.Contains(code, calls[trigger]) {
					t.Errorf("no snapshot is taken by %s", code)
				}
			case !m.wrong && (len(c.Warnings) > 0) != (strings.Index(code, calls[advance]) < strings.Index(code, calls[publish])):
				t.Errorf("the warnings are %q, want one only for Advance before Publish: %s", c.Warnings, code)
			case m.harmful && f.Harm == "":
				t.Errorf("no run confirms the harm of %s", code)
			case m.wrong && (f.Breach == nil || f.Breach.Source == nil):
				t.Errorf("%+v names no obligation and line: %s", f, code)
			}
		})
	}
	t.Logf("%d loops: %d right, %d harmful", count, right, harmful)
}
