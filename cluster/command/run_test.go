package command

import (
	"errors"
	"strings"
	"testing"

	"raftviz/cluster"
	"raftviz/cluster/labtest"
	"raftviz/cluster/say"
	"raftviz/cluster/setting"
	"raftviz/cluster/view"
)

func TestMain(m *testing.M) { labtest.MainInMemory(m) }

// lab returns a cluster in which n1 is leader, processes a Ready, and has pending writes of clients. n3 is
// down, and n4 is a learner.
func lab(t *testing.T) *cluster.Lab {
	t.Helper()
	l, err := cluster.New(setting.Defaults(), "")
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() {
		if err := l.Close(); err != nil {
			t.Error(err)
		}
	})
	for _, line := range []string{
		"settle", "campaign 1", "settle", "add 4 learner", "settle", "crash 3", "put x 1", "put y 2", "ready 1", "put z 3", "stage 1",
	} {
		do(t, l, line)
	}
	return l
}

// do runs a line, which must not fail, and returns its output.
func do(t *testing.T, l *cluster.Lab, line string) string {
	t.Helper()
	c, err := Parse(line)
	if err != nil {
		t.Fatal(err)
	}
	output, err := c.Do(l)
	if err != nil {
		t.Fatalf("%s: %v", line, err)
	}
	return say.Printer{}.Say(output)
}

// exampleErrors has the examples that fail in the cluster of lab, with the beginning of the error.
var exampleErrors = map[string]string{
	"cluster nodes=3 seed=1": "cluster: there is a cluster already",
	"cluster nodes=5 seed=42 prevote=true checkquorum=true delay=2": "cluster: there is a cluster already",
	"cluster nodes=3 index=10 voters=1,2 learners=3":                "cluster: there is a cluster already",
	"cluster nodes=3 checkquorum=true readonly=lease inflight=4":    "cluster: there is a cluster already",
	"cluster raft=3.7 stepdown=true":                                "cluster: there is a cluster already",
	"cluster raft=3.5,3.7,3.7":                                      "cluster: there is a cluster already",
	"cluster nodes=3 names=alpha,beta,gamma":                        "cluster: there is a cluster already",

	"given logs=1,1,2 | 1,1 | -":               "given: this works only before the first step",
	"given 1 log=1,1,2,2":                      "given: this works only before the first step",
	"given 2 log=1,1,2 term=3 vote=3 commit=2": "given: this works only before the first step",

	"seeds 10":                           "seeds: this needs a lab",
	"seeds 5 election=3":                 "seeds: this needs a lab",
	"can leader == 3 before leader != 0": "can: this needs a lab",
	"can entry(1, 3).term == 3":          "can: this needs a lab",

	"until node(3).commit >= 5 within 50": "until: did not hold within 50 ticks",
	`expect leader == 2`:                  "expect: does not hold",
	`expect node(3).kv["x"] == "1"`:       "expect: does not hold",
	"expect all(leaders, # != 1)":         "expect: does not hold",

	"deliver #41":            "deliver: no message in flight matches \"#41\"",
	"deliver 1->3":           "deliver: no message in flight matches \"1->3\"",
	"deliver 1->3 MsgApp":    "deliver: no message in flight matches \"1->3 MsgApp\"",
	"deliver MsgVote":        "deliver: no message in flight matches \"MsgVote\"",
	"drop #41":               "drop: no message in flight matches \"#41\"",
	"drop 1->3 MsgHeartbeat": "drop: no message in flight matches \"1->3 MsgHeartbeat\"",
	"duplicate #41":          "duplicate: no message in flight matches \"#41\"",
	"delay #41 3":            "delay: no message in flight matches \"#41\"",
	"delay 1->3 MsgApp 5":    "delay: no message in flight matches \"1->3 MsgApp\"",

	"partition 1 | 2,3 | 4,5": "partition: unknown node 5",
	"get x via 3":             "get: n3 is down",
	"read x via 3":            "read: n3 is down",
	"restart 2":               "restart: n2 is up",
	"restart 2 slowly":        "restart: n2 is up",
	"restart 2 raft=3.7":      "restart: n2 is up",
	"forget-leader 2":         "forget-leader: n2 runs raft 3.5",
	"restart 2 applied=store": "restart: n2 is up",
	"restart 2 applied=0":     "restart: n2 is up",
	"restart 2 alone":         "restart: n2 is up",
	"restore 3 /backup/gamma": "restore: this cluster was not started from data directories",
	"plan":                    "plan: this needs a lab from data directories",
	"disarm":                  "disarm: this needs a lab from data directories",
	"stage 1 lane=append":     "stage: a node has lanes only with AsyncStorageWrites",
	"ready 1 lane=apply":      "ready: a node has lanes only with AsyncStorageWrites",
	"stall 1 30 lane=append":  "stall: a node has lanes only with AsyncStorageWrites",
	"wipe 2":                  "wipe: n2 is up",

	"violated election-safety":  "violated: election-safety holds",
	"breached save-before-send": "breached: does not hold",
	"got-stale":                 "got-stale: does not hold",
}

func TestEveryExampleRuns(t *testing.T) {
	for _, s := range Specs() {
		if s.OfSession() {
			continue // package session runs and tests them
		}
		for _, line := range s.Examples {
			t.Run(line, func(t *testing.T) {
				c, err := Parse(line)
				if err != nil {
					t.Fatal(err)
				}
				_, err = c.Do(lab(t))
				switch want, ok := exampleErrors[line]; {
				case !ok && err != nil:
					t.Error(err)
				case ok && (err == nil || !strings.HasPrefix(err.Error(), want)):
					t.Errorf("the error is %v, want %s", err, want)
				}
			})
		}
	}
}

func TestExpectPrintsTheValueOfEachPart(t *testing.T) {
	c, err := Parse(`expect leader == 2 && node(3).up`)
	if err != nil {
		t.Fatal(err)
	}
	_, err = c.Do(lab(t))
	if _, ok := errors.AsType[*Unmet](err); !ok {
		t.Fatalf("the error is %v, want an Unmet", err)
	}
	want := "expect: does not hold: leader == 2 && node(3).up\n  leader = 1\n  node(3).up = false"
	if err.Error() != want {
		t.Errorf("got\n%v\nwant\n%s", err, want)
	}
}

func TestExpectFailsIfItCannotBeEvaluated(t *testing.T) {
	c, err := Parse(`expect entry(1, 99).term == 2`)
	if err != nil {
		t.Fatal(err)
	}
	_, err = c.Do(lab(t))
	if _, isUnmet := errors.AsType[*Unmet](err); !isUnmet || !strings.Contains(err.Error(), "entry(1, 99).term = unknown") {
		t.Errorf("the error is %v; want an Unmet with the unknown term", err)
	}
}

func TestUntilStopsAtTheFirstStepWhereItHolds(t *testing.T) {
	l := lab(t)
	do(t, l, `until node(1).kv["x"] == "1"`)
	if v, ok := l.View().Node(1).KV.Get("x"); !ok || v != "1" {
		t.Errorf("x is %q (found: %v) after until, want 1", v, ok)
	}
	if v, ok := l.Step(l.Len() - 2).View.Node(1).KV.Get("x"); ok {
		t.Errorf("x is already %q one step earlier", v)
	}
}

func TestUntilFailsAfterItsTicks(t *testing.T) {
	c, err := Parse(`until leader == 3 within 2`)
	if err != nil {
		t.Fatal(err)
	}
	_, err = c.Do(lab(t))
	want := "until: did not hold within 2 ticks: leader == 3\n  leader = 1"
	if err == nil || err.Error() != want {
		t.Errorf("got %v, want %s", err, want)
	}
}

func TestLinkKeepsValuesThatAreNotGiven(t *testing.T) {
	l := lab(t)
	rule := func() view.LinkRule { return l.View().Links.Rules[len(l.View().Links.Rules)-1] }
	do(t, l, "link all delay=2..5")
	do(t, l, "link 1->2 loss=10%")
	if got, want := rule(), (view.LinkRule{Link: view.Link{From: 1, To: 2}, MinDelay: 2, MaxDelay: 5, LossPercent: 10}); got != want {
		t.Errorf("got %+v, want %+v", got, want)
	}
	do(t, l, "link 1->2 delay=1")
	if got, want := rule(), (view.LinkRule{Link: view.Link{From: 1, To: 2}, MinDelay: 1, MaxDelay: 1, LossPercent: 10}); got != want {
		t.Errorf("got %+v, want %+v", got, want)
	}
	do(t, l, "link 1->2") // without values, the link has no delay and no loss
	if got, want := rule(), (view.LinkRule{Link: view.Link{From: 1, To: 2}}); got != want {
		t.Errorf("got %+v, want %+v", got, want)
	}
}

func TestShowPrintsEveryTopic(t *testing.T) {
	labtest.RealFiles(t)
	l := lab(t)
	do(t, l, "cut 1->2")
	do(t, l, "link all delay=2 loss=5%")
	for _, tt := range []struct {
		line string
		want []string
	}{
		{"show cluster", []string{"leader n1", "n3    down", "n4    follower (learner)", "heartbeat 0", "link n1->n2 is cut", "all links: delay 2..2 ticks, loss 5%", "unanswered since step"}},
		{"show node 1", []string{"n1: leader\n", "  ready                   12\n", "id  state "}},
		{"show node 3", []string{"n3: down\n"}},
		{"show ready 1", []string{"Ready #", "Entries   2/8 put z=3", "MustSync  true", "stages: save-wal, ▶ append-storage, send, advance"}},
		{"show ready 3", []string{"n3 has no Ready"}},
		{"show messages", []string{"n1->n2 MsgApp Term:2", "sent at tick 0, due at tick 0"}},
		{"show log", []string{"index  n1", "○ 2 put x=1", "● 1 add n1"}},
		{"show kv", []string{"every store is empty"}},
		{"show disk 3", []string{"  term    2\n"}},
		{"help", []string{"Looking and checking\n", "  crash "}},
		{"rules", []string{"send-before-save\n  sends ", "effect: violates election-safety\n", "no-report-snapshot\n"}},
		{"rules no-fsync", []string{"no-fsync: the node never calls fsync", "Ready.MustSync"}},
		{"help crash", []string{"crash N [at STAGE|FILE:LINE] [count COUNT] [step STEP] [power] [cancel]\n", "examples\n  crash 2\n"}},
	} {
		t.Run(tt.line, func(t *testing.T) {
			got := do(t, l, tt.line)
			for _, want := range tt.want {
				if !strings.Contains(got, want) {
					t.Errorf("%q is missing in\n%s", want, got)
				}
			}
			if !strings.HasSuffix(got, "\n") {
				t.Error("the output does not end with a newline")
			}
		})
	}
}

func TestShowSaysWhatIsWrongWithTheNode(t *testing.T) {
	for line, want := range map[string]string{
		"show node 7": "show: node 7 was never started; nodes are n1, n2, n3, n4",
		"show disk":   "show: N is missing; usage: show disk N",
	} {
		c, err := Parse(line)
		if err != nil {
			t.Fatal(err)
		}
		if _, err = c.Do(lab(t)); err == nil || err.Error() != want {
			t.Errorf("got %v, want %s", err, want)
		}
	}
}
