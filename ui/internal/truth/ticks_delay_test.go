package truth

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"raftviz/cluster/labtest"
)

// With a delay, a wait can begin and end within one tick. The judge reads each tick of an election, a put, a partition that
// costs a put, a crash that costs an unsaved entry, and a fourth member.
func TestEachTickWithADelayIsToldTruly(t *testing.T) {
	const story = "14;put x 1;4;isolate 2;put x 2 via 2;18;heal;7;put z 9;ready 1;run 1;crash 3;2;restart 3;3;add 4;9;crash 1;2"
	j, delays := judge{}, labtest.Sample([]int{1, 2}, 2)
	for _, delay := range delays {
		r := newRun(fmt.Sprint("delay=", delay))
		var ends []int
		do := func(line string) {
			if err := r.do(line); err != nil {
				t.Fatalf("%s: %v", line, err)
			}
		}
		do(fmt.Sprint("cluster seed=11 delay=", delay))
		for line := range strings.SplitSeq(story, ";") {
			var ticks int
			if _, err := fmt.Sscan(line, &ticks); err != nil {
				do(line)
			}
			for range ticks + min(ticks, 2*(delay-1)) {
				do("run 1 settled")
				ends = append(ends, r.lab.Len()-1)
			}
		}
		j.run(r, ends, func(sp *speaker) int {
			if slices.Contains([]string{"ticks", "causes"}, sp.name) {
				return len(ends)
			}
			return 0
		})
	}
	j.report(t, 0, len(delays))
}
