package grade

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"raftviz/cluster/session"
)

// drawEqualScripts returns one run in several spellings: with numbers, with roles, with capitals and remarks, and as "save"
// writes it. It also returns the number of moves that have a role.
func drawEqualScripts(t *testing.T, random *rand.Rand) (scripts []string, withRole int) {
	on := session.New("")
	defer on.Close()
	const start = "cluster nodes=3\nuntil leader != 0\ncrash 1\nrestart 1\n"
	play(t, on, strings.Split(start, "\n")...)
	numbers, roles, remarks := start, start, strings.Replace(start, "until", "print tick\nuntil", 1)
	for range 3 {
		move := []string{"crash N", "isolate N", "slow-disk N 2", "tick N", "campaign N"}[random.IntN(5)]
		node := on.View().Nodes[random.IntN(3)].ID
		line := strings.Replace(move, "N", fmt.Sprint(uint64(node)), 1)
		roleLine := line
		if node == on.View().Leader() {
			roleLine = strings.Replace(move, "N", "leader", 1)
			withRole++
		}
		if _, err := on.Do(line); err != nil {
			break
		}
		remark := []string{"Help rerun", "Show readies", "expect node(1).fsyncLeft >= 0", "# a comment"}[random.IntN(4)]
		numbers, roles = numbers+line+"\n", roles+roleLine+"\n"
		remarks += remark + "\n" + strings.ToUpper(line[:1]) + line[1:] + "\n"
	}
	saved, err := on.Saved()
	if err != nil {
		t.Fatal(err)
	}
	return []string{numbers, roles, remarks, saved}, withRole
}

func TestScriptsThatMakeTheSameStepsGetTheSameMarks(t *testing.T) {
	t.Parallel()
	random, withRoles, seen := rand.New(rand.NewPCG(1, 0)), 0, map[int]bool{}
	for i := range 9 {
		limits := []string{"", "faults=1", "without=crash"}[i%3]
		goal := open(t, lines("cluster nodes=3; until leader != 0; crash 1; restart 1; student "+limits+"; expect node(1).up && node(2).up && node(3).up; expect leader != 0; happened leader != 0"))
		scripts, withRole := drawEqualScripts(t, random)
		withRoles += withRole
		want := goal.Points(goal.Run(write(t, scripts[0]), 1000))
		seen[want[0]+want[1]+want[2]] = true
		for _, script := range scripts[1:] {
			if got := goal.Points(goal.Run(write(t, script), 1000)); !slices.Equal(got, want) {
				t.Errorf("with %q, the points are %v for\n%s\nand %v for\n%s", limits, want, scripts[0], got, script)
			}
		}
	}
	if withRoles == 0 || len(seen) < 3 {
		t.Errorf("the scripts have %d roles, and the totals are %v; draw more", withRoles, seen)
	}
}
