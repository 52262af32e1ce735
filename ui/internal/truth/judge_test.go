package truth

import (
	"flag"
	"fmt"
	"maps"
	"math/rand/v2"
	"os"
	"path/filepath"
	"runtime/debug"
	"slices"
	"strings"
	"testing"

	"raftviz/cluster/disk"
	"raftviz/cluster/labtest"
)

var (
	seedsFlag     = flag.String("seeds", "", "the seeds of the runs, such as 1000-1999")
	speakerFlag   = flag.String("speaker", "", "judge only the speakers whose names begin with one of these words, such as why,trace")
	scriptsFlag   = flag.String("scripts", "", "judge only the scripts that match this pattern, such as testdata/joint-*")
	clusterFlag   = flag.String("cluster", "", "judge only the seeds whose first command has this text, such as raft=3.7")
	algorithmFlag = flag.Bool("algorithm", false, "break rules of the algorithm in each run, and not only in every tenth")
	reachFlag     = flag.Bool("reach", false, "fail for a check that no run reaches")
	workersFlag   = flag.Int("workers", 1, "the number of processes that share the seeds")
)

func TestMain(m *testing.M) {
	disk.SetSegmentBytes(16 << 10) // a branch starts all nodes again
	labtest.MainInMemory(m)
}

func TestEachStatementIsTrue(t *testing.T) {
	if *seedsFlag != "" || *scriptsFlag != "" {
		labtest.RealFiles(t)
	}
	first, last := chosenSeeds(t, labtest.Size(1, 120))
	j := judge{}
	if isWorker() {
		j.work(t, first, last)
		return
	}
	scripts := labtest.Glob(t, "testdata/*.raft")
	ofRules := labtest.Glob(t, "../../../cluster/testdata/algorithm/*.raft")
	scripts = append(scripts, ofRules...)
	switch {
	case *scriptsFlag != "":
		scripts, _ = filepath.Glob(*scriptsFlag)
		last = first - 1
	case *reachFlag: // it needs all of them for the rare sentences
	case *seedsFlag != "":
		scripts = nil
	default:
		scripts = labtest.Sample(scripts, 384)
	}
	workers, own := startWorkers(t, first, last)
	for i, path := range scripts {
		j.script(t, path)
		j.showProgress("scripts", i+1, len(scripts))
	}
	j.seeds(first, own)
	for _, w := range workers {
		j.merge(w.wait(t))
	}
	j.report(t, last-first+1, len(scripts))
}

// chosenSeeds returns the seeds of the flag, or else so many from 1 on.
func chosenSeeds(t *testing.T, count int) (first, last int) {
	if *seedsFlag == "" {
		return 1, count
	}
	if _, err := fmt.Sscanf(*seedsFlag, "%d-%d", &first, &last); err != nil {
		t.Fatalf("-seeds: %v", err)
	}
	return first, last
}

func chosenSpeakers() []*speaker {
	words := strings.Split(*speakerFlag, ",")
	return slices.DeleteFunc(slices.Clone(speakers), func(sp *speaker) bool {
		return !slices.ContainsFunc(words, func(word string) bool { return strings.HasPrefix(sp.name, word) })
	})
}

// judge has the verdict on each kind of statement.
type judge map[sentence]*verdict

// sentence is a kind of statement.
type sentence struct{ Speaker, Format string }

// verdict counts the statements of one kind.
type verdict struct {
	Judged, Void, Wrong int
	// Example is the false statement with the shortest run, and Steps the length of that run.
	Example string
	Steps   int
	// Runs names the run of each false statement.
	Runs []string
}

func (j judge) verdict(s sentence) *verdict {
	if j[s] == nil {
		j[s] = &verdict{}
	}
	return j[s]
}

func (v *verdict) add(other verdict) {
	v.Judged, v.Void, v.Wrong = v.Judged+other.Judged, v.Void+other.Void, v.Wrong+other.Wrong
	v.Runs = append(v.Runs, other.Runs...)
	if other.Example != "" && (v.Example == "" || other.Steps < v.Steps) {
		v.Example, v.Steps = other.Example, other.Steps
	}
}

func (j judge) merge(other judge) {
	for s, v := range other {
		j.verdict(s).add(*v)
	}
}

func (j judge) seeds(first, last int) {
	for seed := first; seed <= last; seed++ {
		switch {
		case !strings.Contains(newGenerator(seed).cluster(seed), *clusterFlag):
		case *huntFlag > 0:
			j.hunt(seed)
		default:
			j.seed(seed)
		}
		j.showProgress(fmt.Sprintf("seeds %d-%d", first, last), seed-first+1, last-first+1)
	}
}

// showProgress prints a line after every few runs, if the seeds were chosen. Each process counts its own share.
func (j judge) showProgress(share string, done, all int) {
	const runsPerLine = 25
	if *seedsFlag == "" || done%runsPerLine != 0 && done != all {
		return
	}
	var total verdict
	for _, v := range j {
		total.add(*v)
	}
	fmt.Fprintf(os.Stderr, "%s: %d of %d are judged; %d false statements so far\n", share, done, all, total.Wrong)
}

// script judges the last step of a script, and the steps in which it has a command that asks: why, trace or check.
func (j judge) script(t *testing.T, path string) {
	text, err := os.ReadFile(path)
	if err != nil {
		t.Fatal(err)
	}
	r := newRun(path)
	var steps []int
	for line := range strings.Lines(string(text)) {
		switch word, _, _ := strings.Cut(strings.TrimSpace(line), " "); word {
		case "", "#":
		case "why", "trace", "check":
			steps = append(steps, r.lab.Len()-1)
		default:
			if err := r.do(strings.TrimSpace(line)); err != nil && !isViolation(err) {
				t.Fatalf("%s: %v", path, err)
			}
		}
	}
	steps = slices.Compact(append(steps, r.lab.Len()-1))
	j.run(r, steps, func(*speaker) int { return len(steps) })
}

// seed judges some steps of a seeded run.
func (j judge) seed(seed int) {
	r, most := generate(seed), 0
	for _, sp := range chosenSpeakers() {
		most = max(most, sp.steps)
	}
	j.run(r, r.someSteps(rand.New(rand.NewPCG(uint64(seed), 0)), most), func(sp *speaker) int { return sp.steps })
}

// run asks each speaker about the first steps of a list. count returns their number.
func (j judge) run(r *run, steps []int, count func(*speaker) int) {
	defer r.session.Close()
	if len(steps) > 0 {
		r.past.Grow(r.lab, r.lab.Len())
	}
	for i, step := range steps {
		m := r.moment(step)
		for _, sp := range chosenSpeakers() {
			isAsked := !r.isOfProgram() || slices.Contains(programSpeakers, sp.name)
			if isAsked && i < count(sp) && m.canJudge(sp) {
				m.heard = func(all []*statement) { j.answer(sp, all) }
				sp.speak(m)
			}
		}
		m.close()
	}
}

// answer judges the statements of one answer. It skips texts that the speaker only passes on, such as entries.
func (j judge) answer(sp *speaker, all []*statement) {
	for _, s := range all {
		c, ok := sp.checkOf(s)
		if !ok {
			continue
		}
		v := j.verdict(sentence{sp.name, s.format})
		switch holds, failure := c.try(s); {
		case holds:
			v.Judged++
		case s.void:
			v.Void++
		default:
			example := fmt.Sprintf("%s, step %d, %s: %s%s\n%s", s.name, s.at, s.asked, s, failure, strings.Join(s.script(s.at), "\n"))
			v.add(verdict{Judged: 1, Wrong: 1, Example: example, Steps: s.at, Runs: []string{s.name}})
			if *saveFlag != "" {
				save(sp, s)
			}
		}
	}
}

// try runs the check. A check that panics has met something that it does not expect, so the statement counts as false.
func (c check) try(s *statement) (holds bool, failure string) {
	defer func() {
		if p := recover(); p != nil {
			failure = fmt.Sprintf("\nthe check has panicked: %v\n%s", p, debug.Stack())
		}
	}()
	holds = c.holds(s) && s.hintHelps()
	return holds, s.detail
}

func (j judge) report(t *testing.T, runs, scripts int) {
	var total verdict
	kinds := map[checkKind]int{}
	for _, sp := range chosenSpeakers() {
		for _, format := range j.formatsOf(sp) {
			kind, v := sp.checks[format].kind, j.verdict(sentence{sp.name, format})
			claims := kind != kindWording && kind != kindElsewhere
			if v.Judged == 0 {
				if claims && *reachFlag {
					t.Errorf("%s: no run has reached %q", sp.name, format)
				}
				continue
			}
			if v.Wrong > 0 {
				t.Errorf("%s: %q is false in %d of %d statements (%s):\n%s", sp.name, format, v.Wrong, v.Judged, strings.Join(slices.Compact(v.Runs), ", "), v.Example)
			}
			if claims {
				kinds[kind]++
				total.add(*v)
			}
		}
	}
	t.Logf("%d seeded runs and %d scripts: %d statements, of which %d are false; %d predictions were overtaken by a failing node",
		runs, scripts, total.Judged, total.Wrong, total.Void)
	t.Logf("kinds of sentences: %d facts, %d predictions, %d about Raft in general", kinds[kindFact], kinds[kindPrediction], kinds[kindGeneral])
}

// formatsOf returns the formats of a speaker that have a check or a verdict.
func (j judge) formatsOf(sp *speaker) []string {
	formats := sortedKeys(sp.checks)
	for s := range j {
		if s.Speaker == sp.name {
			formats = append(formats, s.Format)
		}
	}
	slices.Sort(formats)
	return slices.Compact(formats)
}

func sortedKeys[V any](m map[string]V) []string { return slices.Sorted(maps.Keys(m)) }
