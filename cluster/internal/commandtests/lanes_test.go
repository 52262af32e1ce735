package commandtests

import (
	"slices"
	"strings"
	"testing"

	"raftviz/cluster/rule"
	"raftviz/cluster/say"
	"raftviz/cluster/view"
)

const async = "cluster raft=3.7 async=true"

func TestLanesWorkAtTheirOwnSpeed(t *testing.T) {
	t.Parallel()
	for name, c := range map[string]struct{ commands, event string }{
		"a leader with a stalled disk commits through its followers": {commands: async + elected +
			`stall 1 30 lane=append; put x 1; run 25; expect leader == 1 && term == 2 && node(1).commit == 5 && node(2).kv["x"] == "1"; ` +
			`expect node(1).applied == 4 && node(1).appendQueue == 2 && node(1).progress[1].match == 4; ` +
			`run 5; expect node(1).applied == 5 && node(1).appendQueue == 0`},
		"the same stall of the whole node ends its lead": {commands: async + elected + "stall 1 30; run 25; expect leader > 1"},
		"a follower with a stalled disk answers heartbeats, but acknowledges nothing": {
			async + elected + "stall 2 30 lane=append; put x 1; run 30; expect term == 2 && node(1).progress[2].match == 5",
			"the append thread of n2 continues"},
		"a stalled apply thread holds back only the store": {commands: async + elected +
			"stall 1 9 lane=apply; put x 1; settle; put y 2; settle; expect node(1).commit == 6 && node(1).applyQueue == 2 && node(1).applied == 4"},
		"the threads go on while raft's lane is stalled": {commands: async + elected +
			"put x 1; ready 1 lane=raft; stall 1 3 lane=raft; settle; expect node(1).appendQueue == 0 && node(1).responses == 1 && node(1).commit == 4; " +
			"run 3; expect node(1).applied == 5"},
		"a crash loses the queues": {
			async + elected + "stall 2 9 lane=append; put x 1; settle; crash 2; restart 2; expect node(2).last == 4 && node(2).appendQueue + node(2).appendStalledTicks == 0",
			"n2 crashed: it lost entry 2/5 put x=1"},
		"a crash before the responses loses no entry": {commands: async + elected +
			"crash 2 at send-responses; put x 1; settle; expect !node(2).up && node(2).last == 5 && node(1).progress[2].match == 4"},
		"a single node commits when raft gets its own acknowledgement": {
			async + " nodes=1" + elected + "put x 1; ready 1 lane=raft; ready 1 lane=append; expect node(1).commit == 2; deliver ->1; expect node(1).commit == 3",
			"n1 gave raft the responses of its append thread for Ready #6: MsgAppResp, MsgStorageAppendResp"},
		"a new commit index is fsynced if a response waits for it": {
			async + elected + "put x 1; settle", "bytes, fsync, because responses wait for the save"},
		"a snapshot overtakes the queue of the apply thread": {
			async + " catchup=0" + elected + `stall 3 9 lane=apply; put x 1; add 4 learner; settle; isolate 3; put x 2; promote 4; settle; snapshot 1; heal; run 12; ` +
				`expect node(3).kv["x"] == "2" && node(3).voters == [1, 2, 3, 4]`,
			"because the leader's snapshot has them"},
		"the queue plans one snapshot for its entries": {commands: async + " snapshot=5" + elected +
			"stall 1 2 lane=apply; put a 1; settle; put b 1; settle; put c 1; settle; put d 1; run 2; expect node(1).snapshot == 6 && node(1).applied == 8"},
	} {
		t.Run(name, func(t *testing.T) {
			events, err := runCommands(t, c.commands)
			if err != nil {
				t.Fatal(err)
			}
			has := func(text string) bool {
				return slices.ContainsFunc(events, func(e string) bool { return strings.Contains(e, text) })
			}
			if !has(c.event) || has("breached") || has("advanced") {
				t.Errorf("want %q, and no breach or Advance, in\n%s", c.event, strings.Join(events, "\n"))
			}
		})
	}
}

func TestCommandsForLanesSayWhatIsWrong(t *testing.T) {
	t.Parallel()
	for commands, want := range map[string]string{
		"cluster async=true":                                 "raft 3.5 has no AsyncStorageWrites; all nodes need raft=3.7",
		async + "; crash 1; restart 1 raft=3.5":              "raft 3.5 has no AsyncStorageWrites",
		"cluster raft=3.7; stall 1 3 lane=append":            "a node has lanes only with AsyncStorageWrites",
		"cluster; violate respond-before-save":               `needs "cluster raft=3.7 async=true"`,
		"cluster; crash 1 at report-applied":                 `needs "cluster raft=3.7 async=true"`,
		async + "; violate skip-advance":                     "is a mistake in the usual Ready loop",
		async + "; crash 1 at advance":                       "there is no stage advance",
		async + "; loop 1 send":                              "three lanes and no single loop",
		async + "; stage 1 lane=apply":                       "the apply thread of n1 has no MsgStorageApply in its queue",
		async + "; stall 1 3 lane=apply; ready 1 lane=apply": "the apply thread of n1 is stalled for 3 more ticks",
		async + "; stall 1 3 lane=append; ready 1; stage 1":  "the append thread of n1 is stalled for 3 more ticks, and its other lanes are idle",
		async + "; ready 1 lane=raft; stall 1 3; stage 1":    "n1 is stalled for 3 more ticks",
		async + "; settle; ready 1 lane=raft":                "n1 has no Ready",
		async + "; ready 1 lane=raft; stage 1 9 lane=append": "has no MsgStorageAppend in its queue",
		async + "; crash 1; stall 1 3 lane=append":           "n1 is down",
	} {
		if _, err := runCommands(t, commands); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%s: the error is %v, want %q", commands, err, want)
		}
	}
}

func TestBrokenRulesBreachTheContractInTheirLane(t *testing.T) {
	t.Parallel()
	const snapshotFor3 = "isolate 3; put x 1; settle; snapshot 1; heal; run 2"
	for r, c := range map[rule.Rule]struct {
		settings, commands string
		want               rule.Obligation
	}{
		rule.RespondBeforeSave:           {"", "put x 1; settle", rule.SaveBeforeRespond},
		rule.NoFsync:                     {"", "put x 1; settle", rule.SaveBeforeRespond},
		rule.ForgetHardState:             {"", "put x 1; settle", rule.SaveBeforeRespond},
		rule.SaveHardStateBeforeSnapshot: {" catchup=0", snapshotFor3, rule.SaveInOrder},
		rule.ReorderApply:                {"", "isolate 3; put x 1; put x 2; settle; heal; run 2", rule.ApplyInOrder},
		rule.DropConfChangeApply:         {"", "add 4 learner; settle; settle", rule.ApplyConfChanges},
		rule.SnapshotBeforeApply:         {" snapshot=5", "put x 1; settle; put x 2; settle", rule.SnapshotApplied},
		rule.ForgetVoteOnRestart:         {"", "crash 3; restart 3", rule.KeepPromises},
	} {
		l := playLines(t, async+c.settings+elected+"violate "+r.String()+" on 3; "+c.commands)
		got := say.Each(l.History.Breaches(l.Len()-1), func(b *view.Breach) rule.Obligation { return b.Obligation })
		if !slices.Equal(got, []rule.Obligation{c.want}) {
			t.Errorf("%v breaches %v, want %v", r, got, c.want)
		}
	}
}
