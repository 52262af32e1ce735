package commandtests

import (
	"fmt"
	"strings"
	"testing"

	"raftviz/cluster/act"
	"raftviz/cluster/internal/random"
	"raftviz/cluster/labtest"
)

// The beginnings of the causes.
const (
	byLease     = "a lease read"
	byReadIndex = "a duplicated MsgReadIndex"
	byProposal  = "a duplicated MsgProp"
)

// Parts of scripts.
const (
	withSafeReads  = "cluster index=5; campaign 1; settle; "
	withLeaseReads = "cluster index=5 checkquorum=true readonly=lease; campaign 1; settle; "
	// copyPut and copyRead keep a copy of a forwarded request in flight.
	copyPut       = "put x 1 via 2; ready 2; duplicate MsgProp; first 1 deliver MsgProp; delay MsgProp 100; settle; "
	copyRead      = "read x via 2; ready 2; duplicate MsgReadIndex; first 1 deliver MsgReadIndex; delay MsgReadIndex 100; ready 1; settle 3; delay 3->1 100; settle; "
	replaceLeader = "isolate 1; until leader > 1; settle; put x 2; settle; "
	// losePut makes n1 acknowledge a put that the next leader does not have.
	losePut = "violate apply-before-commit on 1; isolate 1; put x 2 via 1; settle; campaign 2; settle; settle; "
	readX   = "read x; settle; settle"

	repeatedPut  = withSafeReads + copyPut + "put x 2; settle; deliver MsgProp; settle; " + readX
	repeatedRead = withSafeReads + "put x 1; settle; " + copyRead + replaceLeader + "read x via 1; deliver MsgReadIndex; deliver MsgHeartbeatResp; settle"
	staleLease   = withLeaseReads + "put x 1; run 1; " + replaceLeader + "read x via 1; settle"
)

func TestAnswersThatAreNotLinearizableGetTheirCause(t *testing.T) {
	t.Parallel()
	for name, test := range map[string]struct{ commands, want string }{
		"a duplicated MsgProp": {
			repeatedPut,
			byProposal + ". The nodes applied put x=1 (request 1) at index 7, and again at index 9, where it replaced a newer value.",
		},
		"a duplicated MsgReadIndex": {
			repeatedRead,
			"It got read x (request 2) a second time",
		},
		"a demoted leader of raft 3.7": {
			"cluster nodes=2 index=5 raft=3.7; campaign 1; settle; put x 1; settle; change ~1; settle; " + replaceLeader + "read x via 1; settle",
			"but n1 still led term 1. It confirmed read x (request 3) without asking, because its configuration has only one voter",
		},
		"the only voter of raft 3.7 before its first commit": {
			"cluster nodes=1 index=5 raft=3.7; campaign 1; settle; put x 1; settle; crash 1; restart 1; campaign 1; ready 1; " + readX,
			"before it had committed an entry of its term 2. So its commit index was too low",
		},
		"a lease with exact clocks":                   {staleLease, "but n1 still led term 1, and confirmed read x (request 3) without asking a quorum"},
		"a lease, and a MsgProp that changes nothing": {withLeaseReads + copyPut + "deliver MsgProp; run 1; " + replaceLeader + "read x via 1; settle", byLease},
		"a broken rule, and a MsgProp that changes nothing": {
			withSafeReads + "put x 1 via 3; ready 3; duplicate MsgProp; settle; " + losePut + readX, "",
		},
		"a broken rule, and a MsgProp after the lost put": {
			withSafeReads + copyPut + "violate apply-before-commit on 3; campaign 3; settle; isolate 3; put x 2 via 3; settle; campaign 1; settle; settle; " +
				"deliver MsgProp; settle; expect entry(1, 10).data == \"put x=1\"; " + readX, "",
		},
		"a broken rule, and a MsgProp that is overwritten": {
			withSafeReads + copyPut + "put x 3; settle; deliver MsgProp; settle; put x 1; settle; " + losePut + readX, "",
		},
		"a broken rule, and a harmless MsgReadIndex": {
			withSafeReads + "put x 1; settle; " + copyRead + "read x via 1; deliver MsgReadIndex; deliver MsgHeartbeatResp; settle; " + losePut + readX, "",
		},
		"a broken rule with a lease": {
			withLeaseReads + "put x 1; settle; violate apply-before-commit on 1; isolate 1; put x 2 via 1; settle; until leader > 1; settle; settle; " + readX, "",
		},
	} {
		t.Run(name, func(t *testing.T) {
			l := playLines(t, test.commands)
			found := act.CheckLinearizable(l.Sim, l.Len()-1)
			if len(found) != 1 {
				t.Fatalf("there are %d violations, want 1", len(found))
			}
			if v := found[0]; !strings.Contains(v.String(), test.want) || (v.Cause == nil) != (test.want == "") {
				t.Errorf("the violation is %q, want the cause %q", v, test.want)
			}
		})
	}
}

func TestATermThatWasWonTwiceIsTheCause(t *testing.T) {
	t.Parallel()
	const winsUnsaved = "cluster raft=3.7 async=true; settle; stall 1 50 lane=append; campaign 1; until leader == 1; isolate 3; put x 1; settle; crash 1; restart 1; "
	const winsAgain = "partition 1,3 | 2; settle; campaign 1; settle; put y 2"
	for commands, want := range map[string]string{
		winsUnsaved + winsAgain:                        "n1 won term 2 in step",
		winsUnsaved + "violate no-fsync; " + winsAgain: "",
	} {
		found := playLines(t, commands).View().Violations
		if len(found) == 0 || (found[0].Cause == nil) != (want == "") || !strings.Contains(found[0].String(), want) {
			t.Errorf("%s:\nthe violations are %v, want one with the cause %q", commands, found, want)
		}
	}
}

// Each run has one of the causes and no broken rule. Random commands come between those that lead to the violation.
func TestRandomRunsGetTheCauseThatTheyHave(t *testing.T) {
	t.Parallel()
	for cause, commands := range map[string]string{byLease: staleLease, byProposal: repeatedPut, byReadIndex: repeatedRead} {
		t.Run(cause, func(t *testing.T) {
			violations := 0
			for seed := range uint64(labtest.Size(6, labtest.Rounds(50))) {
				t.Run(fmt.Sprint(seed), func(t *testing.T) { violations += checkCauses(t, seed, commands, cause) })
			}
			if t.Log(violations, "violations"); violations == 0 {
				t.Error("no run has a violation")
			}
		})
	}
}

// checkCauses plays commands with random ones between them, and returns the number of violations. Each must have only
// this cause. A command that is not possible any more is skipped.
func checkCauses(t *testing.T, seed uint64, commands, cause string) int {
	others := strings.Split("put x VALUE via NODE|put x VALUE|put y 1|read x via NODE|read x via NODE|read y via 1|step 3|ready NODE|"+
		"snapshot NODE|duplicate MsgHeartbeatResp|duplicate MsgHeartbeat|duplicate MsgApp|tick NODE|add 4 learner", "|")
	c, lines := random.NewStream(seed), labtest.Lines(commands+"; read x; settle")
	l := playLines(t, fmt.Sprintf("%s seed=%d snapshot=%d catchup=1", lines[0], 1+seed%4, c.Between(2, 20)))
	for _, line := range lines[1:] {
		for c.OneIn(4) {
			other := strings.NewReplacer("NODE", fmt.Sprint(c.Between(1, 3)), "VALUE", fmt.Sprint(l.Len())).Replace(others[c.Below(len(others))])
			t.Log(other, playLine(t, l, other))
		}
		t.Log(line, playLine(t, l, line))
	}
	found := act.CheckLinearizable(l.Sim, l.Len()-1)
	for _, v := range found {
		for part := range strings.SplitSeq(v.Cause.String(), ". Also: ") {
			if !strings.HasPrefix(part, cause) {
				t.Errorf("the cause is not %q: %v", cause, v)
			}
		}
	}
	return len(found)
}
