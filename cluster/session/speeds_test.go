package session

import (
	"fmt"
	"testing"

	"raftviz/cluster/command"
	"raftviz/cluster/labtest"
)

// scripted returns a session that has run some lines, which are separated by semicolons.
func scripted(t testing.TB, lines string) *Session {
	return newSession(t, labtest.Lines(lines)...)
}

func TestAClockOrADiskChangesWhenANodeActs(t *testing.T) {
	t.Parallel()
	const async = "cluster raft=3.7 async=true; settle; campaign 1; settle"
	for name, lines := range map[string]string{
		"slow, fast and stopped": `cluster election=50; clock 1 30%; clock 2 250%; clock 3 0%; run 6; tick all 4;
expect node(1).electionElapsed == 3 && node(2).electionElapsed == 25 && node(3).electionElapsed == 0`,
		"a stopped clock answers": withLeader + `; clock 2 0%; crash 3; put x 1; settle; expect node(1).applied == 5`,
		"both outlast a restart": withLeader + `; clock 2 50%; crash 2; slow-disk 2 3; restart 2;
expect node(2).clockSkew == -50 && node(2).fsyncTicks == 3`,
		"the ticker keeps one tick": withLeader + `; slow-disk 1 5; put x 1; run 4 settled;
expect node(1).stage == "save-wal" && node(1).electionElapsed == 0 && node(2).last == 4;
run 1; expect node(1).electionElapsed == 1 && node(1).applied == 5`,
		"raft receives meanwhile": withLeader + `; slow-disk 2 5; put x 1; settle; put y 1; settle;
expect node(2).fsyncLeft == 5 && node(2).last == 6`,
		"a crash ends the wait": withLeader + `; slow-disk 2 5; put x 1; settle; crash 2; restart 2;
expect node(2).fsyncLeft == 0 && node(2).last == 4`,
		"the disk works during a stall": withLeader + `; slow-disk 2 5; put x 1; settle; stall 2 3; run 3; expect node(2).fsyncLeft == 2`,
		"no fsync takes no time":        withLeader + `; violate no-fsync; slow-disk all 5; put x 1; settle; expect node(1).applied == 5`,
		"a snapshot has two fsyncs": `cluster snapshot=4; settle; campaign 1; settle; slow-disk 1 100; clock 2 0%; clock 3 0%; put x 1;
run 100 settled; expect node(1).stage == "trigger-snapshot" && node(1).fsyncLeft == 200`,
		"only the append thread waits": async + `; slow-disk 1 30; put x 1; run 29 settled;
expect term == 2 && node(2).applied == 5 && node(1).appendStage == "save-wal" && node(1).appendStalledTicks == 1`,
	} {
		t.Run(name, func(t *testing.T) { scripted(t, lines) })
	}
}

func TestALoopInAnFsyncTakesNoCommand(t *testing.T) {
	t.Parallel()
	s := scripted(t, withLeader+"; slow-disk 1 5; put x 1; settle")
	for _, name := range []string{"tick", "stage", "ready"} {
		mustFail(t, s, name+" 1", name+`: n1 waits in save-wal for its slow disk, for 5 more ticks; it continues after "run 5"`)
	}
}

func TestStepsAndTicksAgreeWithOwnSpeeds(t *testing.T) {
	t.Parallel()
	const faults = withLeader + "; clock 1 300%; clock 3 250%; slow-disk all 2; put x 1; settle"
	byTicks, bySteps := scripted(t, faults), scripted(t, faults)
	for tick := 1; tick <= 12; tick++ {
		mustDo(t, byTicks, "run 1")
		if span := byTicks.Lab().Kept().Tick(tick, byTicks.At()); span.IsOpen || span.Last != byTicks.At() {
			t.Errorf("the tick is %+v, but it has ended in step %d", span, byTicks.At())
		}
	}
	mustDo(t, bySteps, fmt.Sprint("step ", byTicks.At()-bySteps.At()))
	sameRun(t, byTicks.current, bySteps.current)
}

func TestCanProvesNothingWithOwnSpeeds(t *testing.T) {
	t.Parallel()
	c, _ := command.Parse("can entry(1, 4).term == 3")
	for fault, want := range map[string]bool{"note none": true, "clock 2 50%": false, "slow-disk 2 1": false} {
		if no := scripted(t, withLeader+";"+fault).current.refute(command.Question(c.Args)); (no != nil) != want {
			t.Errorf("after %s, the proof is %v", fault, no)
		}
	}
}

func TestOlderGoalsForbidClocksAndSlowDisks(t *testing.T) {
	t.Parallel()
	for line, forbidden := range map[string]string{"clock 1 0%": "stall", "clock 1 900%": "timeout", "first 1 slow-disk 1 9": "stall"} {
		if c, _ := command.Parse(line); command.Admit(command.Args{"without": []string{forbidden}}, c, 0) == nil {
			t.Errorf("without=%s allows %s", forbidden, line)
		}
	}
}
