package proof

import (
	"fmt"
	"slices"
	"strconv"
	"strings"
	"testing"

	"raftviz/cluster/labtest"
)

func logsOf(text string) (logs []Log) {
	for part := range strings.SplitSeq(text, "|") {
		var l Log
		for number := range strings.SplitSeq(part, ",") {
			if term, err := strconv.ParseUint(number, 10, 64); err == nil {
				l = append(l, term)
			}
		}
		logs = append(logs, l)
	}
	return logs
}

func TestArises(t *testing.T) {
	for text, want := range map[string]struct {
		verdict Verdict
		reason  string
	}{
		"-|-|-":                 {Possible, ""},
		"1|1|2":                 {Possible, ""}, // etcd's leader would have saved an empty entry
		"1,2,4|1,2|1,2|1|1,3":   {Possible, ""}, // figure 8(c)
		"1,1|1,1|1,1|1,2|1,2":   {Possible, ""}, // needs a leader above the highest term
		"1,1|1,2,2|1,3":         {Impossible, "The leader of term 3 had the log 1. The newer logs 1,1 and 1,2,2 existed then, each on another node, so it got at most 1 of the 2 votes that it needs."},
		"1|1|2|3|5,5|5,7|5,7":   {Undecided, ""}, // needs an overwritten entry of term 4
		"1|2|3|4|5|-|-":         {Impossible, "The leader of term 5 had the log -. The newer logs 1, 2, 3 and 4 existed then, each on another node, so it got at most 3 of the 4 votes that it needs."},
		figure7:                 {Possible, ""},
		"1000000|1000000|1,1,1": {Possible, ""},
	} {
		if got := arises(t, logsOf(text)); got.Verdict != want.verdict || got.Reason.String() != want.reason {
			t.Errorf("%s: the verdict is %d, %q; want %+v", text, got.Verdict, got.Reason, want)
		}
	}
}

// world has the bounds of a search through all runs. The search writes a log as a string with a digit for each entry.
type world struct{ nodes, entries, terms int }

// state has the sorted logs of all nodes, because their order does not matter.
type state [maxExactNodes]string

func (w world) sorted(s state) state {
	slices.Sort(s[:w.nodes])
	return s
}

func isNewer(a, b string) bool {
	lastOf := func(l string) byte { return ("0" + l)[len(l)] }
	return lastOf(a) > lastOf(b) || lastOf(a) == lastOf(b) && len(a) > len(b)
}

// reachable runs the paper's rules forwards. Terms without entries follow the last one, until they reach nothing new.
func (w world) reachable() map[state]bool {
	all := map[state]bool{{}: true}
	fresh := []state{{}}
	for term := 1; len(fresh) > 0 || term <= w.terms+1; term++ {
		from := fresh
		if term <= w.terms+1 {
			from = from[:0:0]
			for s := range all {
				from = append(from, s)
			}
		}
		fresh = nil
		for _, s := range from {
			w.runTerm(s, term, func(next state) {
				if next = w.sorted(next); !all[next] {
					all[next], fresh = true, append(fresh, next)
				}
			})
		}
	}
	return all
}

// runTerm visits each state to which a term can lead.
func (w world) runTerm(s state, term int, visit func(state)) {
	for leader, log := range s[:w.nodes] {
		votes := 0
		for _, voter := range s[:w.nodes] {
			if !isNewer(voter, log) {
				votes++
			}
		}
		if isRepeated := leader > 0 && log == s[leader-1]; isRepeated || votes <= w.nodes/2 {
			continue
		}
		for next := s; len(next[leader]) <= w.entries; next[leader] += strconv.Itoa(term) {
			w.spread(next, next[leader], 0, visit)
			if term > w.terms {
				break
			}
		}
	}
}

// spread lets each node from one on keep its log, or take a prefix of the leader's that it lacks.
func (w world) spread(s state, log string, from int, visit func(state)) {
	if from == w.nodes {
		visit(s)
		return
	}
	w.spread(s, log, from+1, visit)
	for own, n := s[from], len(log); !strings.HasPrefix(own, log[:n]); n-- {
		s[from] = log[:n]
		w.spread(s, log, from+1, visit)
	}
}

// allLogs returns the logs whose terms never fall, in order.
func (w world) allLogs() []string {
	logs := []string{""}
	for i := 0; i < len(logs); i++ {
		for term := 1; term <= w.terms && len(logs[i]) < w.entries; term++ {
			if digit := strconv.Itoa(term); logs[i] == "" || logs[i][len(logs[i])-1] <= digit[0] {
				logs = append(logs, logs[i]+digit)
			}
		}
	}
	slices.Sort(logs)
	return logs
}

// agree reports whether each term of two logs begins after the same entries.
func agree(a, b string) bool {
	for _, term := range a {
		if inB := strings.IndexRune(b, term); inB >= 0 && b[:inB] != a[:strings.IndexRune(a, term)] {
			return false
		}
	}
	return true
}

// eachState visits the states that the command "given" accepts.
func (w world) eachState(s state, filled int, logs []string, visit func(state)) {
	if filled == w.nodes {
		visit(s)
		return
	}
	for i, log := range logs {
		if !slices.ContainsFunc(s[:filled], func(other string) bool { return !agree(other, log) }) {
			s[filled] = log
			w.eachState(s, filled+1, logs[i:], visit)
		}
	}
}

func TestArisesEqualsASearchThroughAllRuns(t *testing.T) {
	worlds := []world{{3, 3, 4}, {4, 2, 4}, {5, 2, 4}, {3, 4, 4}, {5, 3, 4}, {5, 2, 5}}
	for _, w := range worlds[:labtest.Size(3, len(worlds))] {
		t.Run(fmt.Sprintf("%+v", w), func(t *testing.T) {
			t.Parallel()
			reachable, states, impossible := w.reachable(), 0, 0
			w.eachState(state{}, 0, w.allLogs(), func(s state) {
				var logs []Log
				for _, log := range s[:w.nodes] {
					logs = append(logs, logsOf(strings.Join(strings.Split(log, ""), ","))...)
				}
				origin := arises(t, logs)
				verdict, reason := origin.Verdict, origin.Reason
				if states++; verdict == Impossible {
					impossible++
				}
				if (verdict == Possible) != reachable[s] || (verdict == Impossible) != (reason != nil) {
					t.Fatalf("%v: the verdict is %d (%v), but reachable is %v", logs, verdict, reason, reachable[s])
				}
			})
			if t.Logf("%d states, %d impossible", states, impossible); impossible == 0 {
				t.Error("the world has no impossible state")
			}
		})
	}
}

func BenchmarkArises(b *testing.B) {
	for _, entries := range []int{10, 100} {
		logs := logsOf("1,1|1,2,2|1,3|1,3,4|1,3,4")
		for term := range uint64(entries) {
			logs[4] = append(logs[4], 5+3*term)
		}
		b.Run(fmt.Sprint(entries, " terms"), func(b *testing.B) {
			for b.Loop() {
				Arises(logs)
			}
		})
	}
}
