package can

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"raftviz/cluster"
	"raftviz/cluster/command"
	"raftviz/cluster/condition"
	"raftviz/cluster/explore/internal/engine"
	"raftviz/cluster/internal/givenlogs"
	"raftviz/cluster/internal/random"
	"raftviz/cluster/labtest"
	"raftviz/cluster/view"
)

// randomLogs returns the logs after some leaders have each given a part of their log to some nodes.
func randomLogs(chance *random.Stream) [][]uint64 {
	logs, term := make([][]uint64, chance.Between(1, 5)), uint64(0)
	for range chance.Between(1, 5) {
		term += []uint64{1, 1, 2, 9}[chance.Below(4)]
		leader := chance.Below(len(logs))
		log := slices.Concat(logs[leader], slices.Repeat([]uint64{term}, chance.Between(1, 3)))
		for i := range logs {
			if chance.OneIn(2) {
				logs[i] = log[:chance.Between(1, len(log))]
			}
		}
		logs[leader] = log
	}
	return logs
}

// isElectable is the election restriction in section 5.4.1 of the Raft paper.
func isElectable(candidate []uint64, logs [][]uint64) bool {
	end := func(log []uint64) []uint64 {
		return []uint64{slices.Max(append([]uint64{0}, log...)), uint64(len(log))}
	}
	votes := 0
	for _, log := range logs {
		if slices.Compare(end(candidate), end(log)) >= 0 {
			votes++
		}
	}
	return 2*votes > len(logs)
}

func labWithLogs(t *testing.T, settings string, logs [][]uint64) *cluster.Lab {
	t.Helper()
	lab, err := cluster.New(command.Settings(engine.Parsef("cluster nodes=%d %s", len(logs), settings).Args), "")
	for i := 0; i < len(logs) && err == nil; i++ {
		lab, err = lab.WithGiven("", givenlogs.Node{ID: view.NodeID(i + 1), Log: logs[i]})
	}
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { lab.Close() })
	return lab
}

// leadsNext reports whether a search finds a first leader for which a condition holds, and replays the script. The search
// makes only the first tries of Ask.
func leadsNext(t *testing.T, lab *cluster.Lab, wanted string) bool {
	t.Helper()
	q := Question{Start: lab.StartAgain, Progress: func(int) error { return nil }}
	var err error
	if q.Wanted, err = condition.Compile(wanted); err != nil {
		t.Fatal(err)
	}
	if q.Before, err = condition.Compile("leader != 0"); err != nil {
		t.Fatal(err)
	}
	answer, err := effort{randomTries: 2}.ask(q, lab.View())
	if err != nil {
		t.Fatal(err)
	}
	if !answer.Found {
		return false
	}
	fresh, err := lab.StartAgain()
	if err != nil {
		t.Fatal(err)
	}
	defer fresh.Close()
	for _, l := range engine.ParseAll(append(answer.Script, "expect "+wanted)) {
		if _, err := l.Do(fresh); err != nil {
			t.Errorf("%q: %v", answer.Script, err)
		}
	}
	return true
}

func TestAskAgreesWithTheElectionRestriction(t *testing.T) {
	settings := []string{"", "raft=3.7", "prevote=true checkquorum=true", "raft=3.7 async=true", "delay=2"}
	for seed := range labtest.Size(len(settings), 200) {
		t.Run(fmt.Sprint(seed), func(t *testing.T) {
			logs := randomLogs(random.NewStream(uint64(seed)))
			lab := labWithLogs(t, settings[seed%len(settings)], logs)
			var losers []string
			for i, log := range logs {
				if leads := fmt.Sprintf("leader == %d", i+1); !isElectable(log, logs) {
					losers = append(losers, leads)
				} else if !leadsNext(t, lab, leads) {
					t.Errorf("%v: %s is not found", logs, leads)
				}
			}
			// Each try ends with its first leader, so one question makes the same tries as one for each loser.
			if losers != nil && leadsNext(t, lab, strings.Join(losers, " || ")) {
				t.Errorf("%v: one of %q is found", logs, losers)
			}
		})
	}
}
