package availability_test

import (
	"fmt"
	"hash/crc32"
	"math/rand/v2"
	"strconv"
	"strings"
	"testing"

	"github.com/cockroachdb/datadriven"

	"raftviz/cluster/command"
	"raftviz/cluster/internal/pin"
	"raftviz/cluster/session"
)

var (
	settings = []string{
		"", "prevote=true", "checkquorum=true", "prevote=true checkquorum=true", "delay=1", "delay=2 checkquorum=true", "nodes=2 inflight=1",
		"nodes=4 heartbeat=3 prevote=true", "nodes=1", "raft=3.7 stepdown=true novalidation=true", "raft=3.7 async=true",
		"raft=3.7 async=true checkquorum=true", "snapshot=2 catchup=0 linger=3", "nodes=2 msgsize=0 uncommitted=70",
	}
	// commands have N and M for nodes, and T for a number of ticks.
	commands = []string{
		"put x 1", "put x 1 via N", "put y 1 via N", "step T", "step T", "step 3", "run 1", "settle", "settle N", "ready N", "tick N T", "first T run 2",
		"crash N", "restart N", "restart N slowly", "isolate N", "cut N->M", "heal", "drop N->M", "delay N->M T", "link N->M delay=T",
		"stall N T", "stall N 2T", "stall N 6T", "stall N T lane=append", "stall N 2T lane=apply", "campaign N", "transfer N",
		"add 4", "add 5 learner", "remove N", "change ~N", "change +4 -N implicit", "change +5 -N explicit", "leave-joint",
		"loop N save-wal append-storage send publish", "violate apply-uncommitted-entries on N",
	}
)

// TestTheEstimateOfGeneratedRunsIsFrozen reaches the rare cases. It compares a checksum of the estimates after each command of
// a run. If one differs, compare the output of -v with that of the commit before.
func TestTheEstimateOfGeneratedRunsIsFrozen(t *testing.T) {
	t.Parallel()
	datadriven.RunTest(t, "testdata/generated/checksums.txt", func(t *testing.T, d *datadriven.TestData) (out string) {
		const runsPerSetting = 16
		for i, setting := range settings {
			var sums []string
			for seed := range runsPerSetting {
				sums = append(sums, checksumOfRun(t, setting, rand.New(rand.NewPCG(uint64(i), uint64(seed)))))
			}
			out += strings.Join(sums, " ") + "\n"
		}
		return out
	})
}

func checksumOfRun(t *testing.T, setting string, random *rand.Rand) string {
	s, sum := session.New(""), crc32.NewIEEE()
	defer s.Close()
	if _, err := s.Do("cluster " + setting); err != nil {
		t.Fatal(err)
	}
	lines := []string{"settle", "campaign 1", "until leader == 1 && node(1).applied == node(1).last"}
	for range 16 {
		digit := func(highest int) string { return strconv.Itoa(1 + random.IntN(highest)) }
		lines = append(lines, strings.NewReplacer("N", digit(3), "M", digit(3), "T", digit(9)).Replace(commands[random.IntN(len(commands))]))
	}
	for _, line := range lines {
		before := s.View().Step
		if c, err := command.Parse(line); err == nil {
			_, _ = s.Run(c.AsIn(pin.Release16, false)) // the estimate is frozen for stored sessions
		}
		if s.View().Step == before { // the lab refuses many generated commands
			continue
		}
		text := describe(s.View())
		fmt.Fprintln(sum, text)
		if testing.Verbose() {
			t.Log(line, "=>", text)
		}
	}
	return fmt.Sprintf("%04x", uint16(sum.Sum32()))
}
