//go:build unix

package differences

import (
	"flag"
	"fmt"
	"maps"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"raftviz/cluster/labtest"
	"raftviz/cluster/session"
	"raftviz/cluster/view"
	"raftviz/internal/debug"
)

var (
	firstSeed = flag.Uint64("seed", 1, "the seed of the first generated script")
	scripts   = flag.Int("scripts", 20, "the number of generated scripts for each program")
)

// symptom says how a row shows in a comparison.
type symptom struct {
	// pattern matches the first facts that differ, as "LAB | PROGRAM".
	pattern string
	// atRestart is set if the row shows at a later start of its node. Other rows show in the command that has their remark.
	atRestart bool
	// needsCrash is set if the remark must also be at a crash of that node.
	needsCrash bool
}

// startsNewNode matches a node that only the program's cluster has, because the lab has refused to add it.
const startsNewNode = `\| n\d state follower term=0 `

// symptoms has the rows after which the two clusters have other states, so that the comparison ends.
var symptoms = map[string]symptom{
	"no leader":                       {pattern: `^answer refused \| answer $|\| n\d took-ready .*(put|add|remove) |` + startsNewNode},
	"second change":                   {pattern: `state .* \| n\d state`},
	"removed ID":                      {pattern: `state .* \| n\d state`},
	"own removal":                     {pattern: `^n\d stopped failed=false`},
	"replayed removal":                {pattern: `\| n\d stopped`},
	"message from a removed member":   {pattern: `delivered .* \| n\d lost`},
	"message to a removed member":     {pattern: `\| n\d lost`},
	"commit of a change":              {pattern: `state .* \| n\d state`, atRestart: true, needsCrash: true},
	"snapshot in a MsgSnap":           {pattern: `MsgSnap .* \| .*MsgSnap`},
	"fsync after a received snapshot": {pattern: `state .* \| n\d state`, atRestart: true},
	"compaction":                      {pattern: `\| n\d compacted`},
}

// comparison runs a script in a lab and on a program.
type comparison struct {
	*testing.T
	of        Program
	lab, code *session.Session
	// line is the last command, and first its first step in the lab.
	line  string
	first int
	// needed has the rows that have explained a difference, and ended the requests that only one side has ended.
	needed map[string]bool
	ended  map[uint64]bool
}

// addAgain matches the only command that a program gets in another form.
var addAgain = regexp.MustCompile(`^add (\d) again$`)

// compare returns the rows that a script needs, and the number of commands that were compared.
func compare(t *testing.T, of Program, code *session.Session, lines []string) (needed []string, compared int) {
	c := comparison{T: t, of: of, lab: session.New(""), code: code, needed: map[string]bool{}, ended: map[uint64]bool{}}
	defer c.lab.Close()
	defer code.Close()
	do(t, c.lab, lines[0]+labSettings[of])
	do(t, code, lines[0])
	for compared = 1; compared < len(lines) && c.agreeAfter(lines[compared]); {
		compared++
	}
	if t.Failed() {
		t.Log(strings.Join(lines[:min(compared+1, len(lines))], "; "))
	}
	return slices.Sorted(maps.Keys(c.needed)), compared
}

// agreeAfter runs a command on both sides, and reports whether their states are still the same.
func (c *comparison) agreeAfter(line string) bool {
	lab, code := c.lab.Lab(), c.code.Lab()
	firstOfCode := code.Len()
	c.line, c.first = line, lab.Len()
	do(c.T, c.lab, line)
	do(c.T, c.code, addAgain.ReplaceAllString(line, "http POST /$1 http://127.0.0.1:9"))
	if a, b, differs := firstDifference(factsSince(lab, c.first), factsSince(code, firstOfCode)); differs {
		c.explain(a, b)
		return false
	}
	a, b := answersSince(lab, c.first), answersSince(code, firstOfCode)
	for _, id := range slices.Sorted(slices.Values(slices.AppendSeq(slices.Collect(maps.Keys(a)), maps.Keys(b)))) {
		if a[id] != b[id] && !c.excusesAnswer(id, a[id], b[id]) {
			c.explain(fact{step: lab.Len() - 1, text: "answer " + a[id]}, fact{text: "answer " + b[id]})
			return false
		}
	}
	return true
}

// excusesAnswer reports whether two answers differ by a row that changes no state.
func (c *comparison) excusesAnswer(id uint64, ofLab, ofCode string) bool {
	labGaveUp, codeHasNoValue := ofLab == refused || ofLab == noAnswer, ofCode == "" || ofCode == timedOut || ofCode == noAnswer
	switch {
	case c.of != SmallNode:
		return false
	case c.ended[id] && codeHasNoValue:
	case labGaveUp && codeHasNoValue && isRead(c.lab.Lab(), id):
		c.needed["dropped read"] = true
	case ofCode == timedOut && ticksSinceRequest(c.lab.Lab(), id) >= timeoutTicks:
		c.needed["timeout"] = true
	default:
		return false
	}
	c.ended[id] = true
	return true
}

// explain finds the row of a difference. The row must have this symptom, and the screen must have had its remark.
func (c *comparison) explain(ofLab, ofCode fact) {
	for _, r := range table {
		s, isKnown := symptoms[r.name]
		if isKnown && r.of&c.of != 0 && regexp.MustCompile(s.pattern).MatchString(ofLab.text+" | "+ofCode.text) && c.hasRemark(&r, s, ofLab) {
			c.needed[r.name] = true
			return
		}
	}
	c.Errorf("%q has a difference that the table lacks:\nlab:     %s\nprogram: %s", c.line, ofLab.text, ofCode.text)
}

func (c *comparison) hasRemark(r *row, s symptom, ofLab fact) bool {
	lab, isRestart := c.lab.Lab(), c.line == fmt.Sprintf("restart %d", ofLab.node)
	for at := ofLab.step; at > 0; at-- {
		counts := at >= c.first
		if s.atRestart {
			counts = isRestart && lab.Step(at).Node == ofLab.node
		}
		if s.needsCrash {
			counts = counts && slices.ContainsFunc(lab.Step(at).Events, func(e view.Event) bool { return e.Kind == view.Crashed })
		}
		if counts && r.mattersIn(lab, at) {
			return true
		}
	}
	return false
}

func TestTheSmallNodeDiffersOnlyAsListed(t *testing.T) {
	labtest.OnlyLong(t)
	t.Parallel()
	compareAll(t, SmallNode, labtest.Size(0, *scripts), smallNodeFolder(t), "--snapshot", "20", "--catchup", "5")
}

func TestRaftexampleDiffersOnlyAsListed(t *testing.T) {
	labtest.OnlyLong(t)
	t.Parallel()
	compareAll(t, Raftexample, labtest.Size(0, *scripts), raftexampleFolder(t))
}

// compareAll builds a program, and compares the example of each row and the generated scripts.
func compareAll(t *testing.T, of Program, scripts int, dir string, arguments ...string) {
	built := must(debug.BuildWith(t.Context(), dir, debug.Options{Arguments: arguments, Patience: time.Minute}))
	for _, r := range table {
		if _, hasSymptom := symptoms[r.name]; r.of&of == 0 || !hasSymptom && r.name != "dropped read" && r.name != "timeout" {
			continue
		}
		t.Run(r.name, func(t *testing.T) {
			if needed, _ := compare(t, of, session.OfProgram(built), linesOf(examples[r.name])); !slices.Contains(needed, r.name) {
				t.Errorf("the example needs only the rows %q", needed)
			}
		})
	}
	counts := map[string]int{}
	for seed := *firstSeed; seed < *firstSeed+uint64(scripts); seed++ {
		t.Run(fmt.Sprint("seed ", seed), func(t *testing.T) {
			lines := generate(t, of, seed)
			needed, compared := compare(t, of, session.OfProgram(built), lines)
			counts["commands"] += len(lines)
			counts["commands compared"] += compared
			if len(needed) == 0 && !t.Failed() {
				counts["scripts that agree"]++
			}
			for _, name := range needed {
				counts["row: "+name]++
			}
		})
	}
	logCounts(t, counts)
}

func logCounts(t *testing.T, counts map[string]int) {
	for _, name := range slices.Sorted(maps.Keys(counts)) {
		t.Logf("%5d %s", counts[name], name)
	}
}
