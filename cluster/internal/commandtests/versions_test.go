package commandtests

import (
	"slices"
	"strings"
	"testing"

	"raftviz/cluster/labtest"
	"raftviz/cluster/session"
)

// runCommands runs commands that are separated by "; ". It returns the texts of all events, and the first error.
func runCommands(t *testing.T, commands string) (events []string, err error) {
	s := session.New("")
	t.Cleanup(func() { _ = s.Close() })
	for _, line := range labtest.Lines(commands) {
		if _, err := s.Do(line); err != nil {
			return nil, err
		}
	}
	for i := range s.Lab().Len() {
		for _, e := range s.Lab().Step(i).Events {
			events = append(events, e.String())
		}
	}
	return events, nil
}

const elected = "; settle; campaign 1; settle; "

func TestVersionsAndSettingsChangeWhatRaftDoes(t *testing.T) {
	const big = "0123456789012345678901234567890123456789012345678901234567890123456789"
	const waitsInSnapshot = "violate no-report-snapshot; isolate 3; put x 1; settle; snapshot 1; heal; until node(1).progress[3].state == \"snapshot\"; "
	for name, c := range map[string]struct{ commands, event string }{
		"a single node of 3.7 counts its vote at Advance": {
			commands: `cluster nodes=1 raft=3.7; settle; campaign 1; expect leader == 0; ready 1; expect leader == 1`},
		"a single node of 3.7 commits after its save": {
			commands: "cluster nodes=1 raft=3.7" + elected + "put x 1; expect node(1).commit < node(1).last; ready 1; expect node(1).commit == node(1).last"},
		"3.7 panics without Advance": {
			"cluster raft=3.7" + elected + "violate skip-advance on 2; put x 1; settle; expect !node(2).up", "two accepted Ready structs without call to Advance"},
		"msgsize=0 on 3.7": {
			commands: "cluster raft=3.7 msgsize=0" + elected + `put x 1; put y 2; settle; expect node(3).kv["y"] == "2"`},
		"later nodes have the last version": {
			commands: "cluster raft=3.5,3.7" + elected + `add 4; run 3; expect node(1).raft == "3.5" && node(4).raft == "3.7" && node(4).applied == 5`},
		"DisableProposalForwarding": {
			"cluster noforwarding=true" + elected + "put x 1 via 2", "n2 does not forward proposals to the leader n1"},
		"MaxCommittedSizePerReady": {
			commands: "cluster committedsize=1" + elected + "put x 1; put y 2; until node(1).applied > 4; expect node(1).applied == 5; until node(1).commit == 6"},
		"MaxInflightBytes": {
			commands: "cluster raft=3.7 msgsize=60 inflightbytes=60" + elected + "put x " + big + "; put y 2; expect node(1).progress[2].paused && node(1).progress[2].next == 6"},
		"StepDownOnRemoval": {
			commands: "cluster raft=3.7 stepdown=true" + elected + `change ~1; settle; expect node(1).role == "follower"`},
		"without StepDownOnRemoval": {
			"cluster raft=3.7" + elected + "change ~1; settle; expect leader == 1", "raft does not make it step down"},
		"DisableConfChangeValidation": {
			commands: "cluster raft=3.7 novalidation=true" + elected + "add 4 learner; add 5 learner; settle; expect node(1).learners == [4, 5]"},
		"a change through a follower": {
			commands: "cluster" + elected + `change ~4 via 2; ready 2; expect messages[0].type == "MsgProp"; settle; expect node(1).learners == [4]`},
		"a follower forgets its leader, and votes within the lease": {
			commands: "cluster raft=3.7 checkquorum=true" + elected + "isolate 1; forget-leader 2; campaign 3; settle; expect leader == 3"},
		"a leader cannot forget itself": {
			"cluster raft=3.7" + elected + "forget-leader 1", "n1 is a leader, and only a follower accepts this message"},
		"lease reads need the leader": {
			"cluster raft=3.7 checkquorum=true readonly=lease" + elected + "forget-leader 2; expect node(2).lead == 1", "reads rely on the leader's lease"},
		"a snapshot by hand": {
			commands: "cluster" + elected + `isolate 3; put x 1; settle; heal; send-snapshot 1->3; settle; expect node(3).snapshot == 5 && node(3).kv["x"] == "1"`},
		"only a leader sends a snapshot": {
			"cluster" + elected + "send-snapshot 2->3; expect len(messages) == 0", "n2 does not lead term 2"},
		"a report by hand": {
			commands: "cluster catchup=0" + elected + waitsInSnapshot + `report-snapshot 1->3 failed; expect node(1).progress[3].state == "probe"`},
		"a read on 3.7": {
			"cluster raft=3.7" + elected + "isolate 2; read x via 3; settle", "the voters n1, n3 are a quorum, and have acknowledged read request 1"},
		"a demoted leader of 3.7 asks nobody for a read if one voter is left": {
			"cluster nodes=2 raft=3.7" + elected + "change ~1; settle; isolate 1; read x via 1", "although it is not this voter"},
		"Advance releases a postponed read": {
			"cluster nodes=2 raft=3.7; settle; campaign 1; until leader == 1; read x; until node(1).stage == \"advance\"; settle 2; deliver ->1; " +
				"expect node(1).commit == 2; ready 1; expect node(1).commit == 3", "n1 noted its commit index 3 as the read index of read request 1"},
		"settle ends although 3.7 sends an ignored snapshot again": {
			"cluster raft=3.7 index=5 catchup=0; violate skip-snapshot-confstate" + elected + "snapshot 1; add 4; settle; run 3; expect step < 1000",
			"because n1 sends it again and again; n4 ignores it: the snapshot's ConfState voters=(n1 n2 n3) lacks n4"},
		"settle ends although a wiped follower rejects the same MsgApp": {
			"cluster raft=3.7" + elected + "crash 3; wipe 3; restart 3; unreachable 1->3; put x 1; settle; expect step < 1000",
			"the answer of n3 does not change the leader's progress"},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			events, err := runCommands(t, c.commands)
			if err != nil {
				t.Fatal(err)
			}
			if !slices.ContainsFunc(events, func(e string) bool { return strings.Contains(e, c.event) }) {
				t.Errorf("no event has %q in\n%s", c.event, strings.Join(events, "\n"))
			}
		})
	}
}

func TestWhatAVersionLacksIsRefusedWithTheVersionThatHasIt(t *testing.T) {
	for commands, want := range map[string]string{
		"cluster stepdown=true":                                       "cluster: raft 3.5 has no StepDownOnRemoval; all nodes need raft=3.7",
		"cluster raft=3.7,3.5 novalidation=true":                      "cluster: raft 3.5 has no DisableConfChangeValidation; all nodes need raft=3.7",
		"cluster inflightbytes=2000000":                               "cluster: raft 3.5 has no MaxInflightBytes; all nodes need raft=3.7",
		"cluster raft=3.7 inflightbytes=200":                          "cluster: inflightbytes=200 is below msgsize=1048576; raft needs room for one message",
		"cluster raft=3.7 stepdown=true; crash 1; restart 1 raft=3.5": "restart: raft 3.5 has no StepDownOnRemoval; all nodes need raft=3.7",
		"cluster raft=3.7,3.5; forget-leader 2":                       "forget-leader: n2 runs raft 3.5, which has no ForgetLeader; it needs raft=3.7",
		"cluster raft=3.6":                                            "cluster: raft=3.6 is unknown; allowed are 3.5, 3.7, or one for each node, such as 3.5,3.7,3.7",
		"cluster; crash 1; restart 1 index=2":                         "restart: index= is allowed only for a node in voters= or learners= that has never run",
	} {
		if _, err := runCommands(t, commands); err == nil || err.Error() != want {
			t.Errorf("%s:\ngot  %v\nwant %s", commands, err, want)
		}
	}
}

func TestARestartThatFailsKeepsTheVersion(t *testing.T) {
	s := session.New("")
	defer s.Close()
	if _, err := s.Do("restart 1 raft=3.7"); err == nil {
		t.Fatal("a node that is up was restarted")
	}
	for _, line := range []string{"crash 1", "restart 1", `expect node(1).raft == "3.5"`} {
		if _, err := s.Do(line); err != nil {
			t.Fatal(err)
		}
	}
}
