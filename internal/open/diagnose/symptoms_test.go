package diagnose

import (
	"cmp"
	"slices"
	"strconv"
	"strings"
	"testing"
)

// a1Searches has the elections of a1 from second 11 to 41, which nobody answers.
var a1Searches = repeat("a1 # campaigns 2\n a1 # asks b1 3\n a1 # asks c1 3\n", "11", "12", "20", "30", "41")

func TestOneCutIsOneIncident(t *testing.T) {
	t.Parallel()
	const (
		leader   = "a1 0 starts\n a1 1 leads 2\n a1 10 steps-down 2\n"
		follower = "a1 0 starts\n a1 1 follows b1 2\n a1 10 loses b1 2\n"
		timeouts = "a1 # probes b1 i/o timeout\n a1 # probes c1 i/o timeout\n"
		resets   = "a1 10 loses-stream b1 connection reset\n a1 10 loses-stream c1 connection reset\n"
		back     = "a1 42 connects b1\n a1 42 connects c1\n"
		answer   = "a1 15 a1 received MsgVoteResp rejection from b1 at term 3\n"
		noReason = "do not show why"
	)
	deposed, returns := a1Searches+"a1 42 follows b1 3\n", a1Searches+"a1 42 follows b1 2\n"
	checkSortedStories(t, map[string]storyCase{
		"a leader":              {leader + deposed + repeat(timeouts, "25"), "network-cut? a1", "a1 knew no leader from 12:00:10.000 to 12:00:42", noReason},
		"a follower":            {follower + returns + repeat(timeouts, "25"), "network-cut? a1", "from 12:00:10 to 12:00:42", noReason},
		"few probes":            {follower + returns + repeat(timeouts, "12", "40"), "network-cut? a1", "state over", noReason},
		"it lasts":              {follower + a1Searches + repeat(timeouts, "25"), "network-cut? a1", "", "state over"},
		"it is ignored":         {"a1 0 starts\n" + a1Searches + repeat("b1 # ignores a1 2\n", "12", "15", "18", "21", "24", "27", "30", "33", "36"), "network-cut? a1", "", noReason},
		"no addresses":          {follower + returns + repeat("a1 12 probes # lookup #: no such host\n a1 17 probes # lookup #: no such host\n", "b1", "c1"), "unreachable, unreachable, unknown a1", "has no address", ""},
		"new streams at once":   {follower + resets + "a1 10.2 connects b1\n a1 10.2 connects c1\n" + returns, "unknown a1", noReason, ""},
		"no probes":             {leader + deposed, "network-cut? a1", "a1 knew no leader", noReason},
		"a leader is reset":     {leader + resets + back + deposed, "network-cut? a1", "", noReason},
		"a follower is reset":   {follower + resets + back + returns, "unreachable +", "a1 could not reach", noReason},
		"one peer is reset":     {follower + "a1 10 loses-stream c1 connection reset\n" + back + returns, "unreachable, unknown a1", noReason, ""},
		"the resets come later": {follower + repeat("a1 25 loses-stream # connection reset\n", "b1", "c1") + back + returns, "unreachable, unreachable, unknown a1", noReason, ""},
		"a peer answers":        {follower + returns + answer + repeat(timeouts, "25"), "network-cut? a1, unknown a1", noReason, ""},
		"a reset peer answers":  {follower + resets + back + returns + answer, "unreachable, unreachable, unknown a1", noReason, ""},
		"the leader is heard":   {leader + deposed + answer, "network-cut? a1, unknown a1", noReason, ""},
		"a peer refused before": {follower + returns + "a1 11 probes b1 connection reset\n a1 13 connects b1\n" + repeat(timeouts, "30"), "network-cut? a1, unknown a1", noReason, ""},
	})
}

func TestFailedRequestsBelongToTheFaultOfTheirTime(t *testing.T) {
	t.Parallel()
	const (
		slow        = led + "a1 10 slow fdatasync | level=warn | took=3s\n"
		timesOut    = "a1 # failed to revoke lease | level=warn | error=etcdserver: request timed out\n"
		cited       = "errors about requests or health checks in this time: 1 ("
		unexplained = "cannot explain"
	)
	checkStories(t, map[string]storyCase{
		"a request":       {slow + repeat(timesOut, "11"), "slow-disk a1", cited, unexplained},
		"a health check":  {slow + "b1 11 /health error | level=warn", "slow-disk a1", cited, unexplained},
		"much later":      {slow + repeat(timesOut, "60"), "slow-disk a1", unexplained, cited},
		"another error":   {slow + "a1 11 odd | level=error", "slow-disk a1", unexplained, cited},
		"a planned stop":  {led + "c1 10 stops\n" + repeat(timesOut, "11"), "", unexplained, cited},
		"no known cause":  {"a1 0 starts\n" + a1Searches + repeat(timesOut, "41"), "unknown a1", unexplained, cited},
		"another's crash": {led + "c1 10 etcd.service: Main process exited, code=killed, status=9/KILL\n" + repeat(timesOut, "600"), "killed c1", unexplained, cited},
		"no delay":        {led + repeat(portInUse, "9") + "b1 12 /health error | level=warn", "wrong-settings b1", unexplained, cited},
	})
}

func TestASpanOfNoLengthIsAMoment(t *testing.T) {
	t.Parallel()
	const read = "a1 # timed out waiting for read index response | level=warn\n"
	checkStories(t, map[string]storyCase{
		"one line":  {repeat(read, "20"), "slow-requests a1", "answer at 12:00:20.000", " from "},
		"two lines": {repeat(read, "20", "22"), "slow-requests a1", "answer from 12:00:20.000 to 12:00:22.000", ""},
	})
}

// checkSortedStories is checkStories for stories whose lines are not in the order of their times.
func checkSortedStories(t *testing.T, cases map[string]storyCase) {
	t.Helper()
	second := func(line string) float64 {
		at, err := strconv.ParseFloat(strings.Fields(line)[1], 64)
		if err != nil {
			t.Fatal(err)
		}
		return at
	}
	for name, c := range cases {
		lines := strings.Split(strings.TrimSpace(c.story), "\n")
		slices.SortStableFunc(lines, func(a, b string) int { return cmp.Compare(second(a), second(b)) })
		c.check(t, name, Of(sketch(t, strings.Join(lines, "\n"))))
	}
}
