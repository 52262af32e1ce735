//go:build unix

package debug_test

import (
	"fmt"
	"math/rand/v2"
	"strings"
	"testing"

	"raftviz/cluster/command"
	"raftviz/cluster/command/testdata/draw"
	"raftviz/cluster/debuggee"
	"raftviz/cluster/labtest"
	"raftviz/cluster/script"
	"raftviz/cluster/transcript"
	"raftviz/cluster/view"
)

// tour has an election, puts, a partition, a kill and changes of the members. n3 of the small node needs a snapshot.
var tour = "until leader != 0; " + elected + "put x 1; put x 1 via 2; put y 2 via 3 nowait; settle; isolate 3; " +
	strings.Repeat("put z 3; settle; ", 11) + "heal; run 2; crash 2; run 1; restart 2; run 2; " +
	"add 4; add 5; run 3; remove 3; run 3; expect node(1).voters == [1, 2, 4] && !node(3).up; get y via 4; " +
	"isolate 1; put lost 1 via 1; campaign 2; settle; heal; run 2; expect leader == 2 && node(1).commit == node(2).last"

func takeTour(t *testing.T, p *debuggee.Program) run {
	r := start(t, p)
	r.do(tour)
	r.saw(view.Got, "client gets y=2 from n4")
	r.saw(view.Acknowledged, "put x=1 (request 1)")
	r.saw(view.Acknowledged, "put x=1 (request 2)")
	r.saw(view.Refused, "a configuration change: add n5")
	r.saw(view.Overwrote, "put lost=1")
	r.findsNothing()
	return r
}

// killAfterEachStatement kills the leader and a follower in the Ready that saves a put, once after each of its statements.
func killAfterEachStatement(t *testing.T, p *debuggee.Program) {
	r := start(t, p)
	r.do(elected)
	for id, arrival := range []string{"", "ready 1; deliver 1->2; "} {
		statements := 0
		for isLast := false; !isLast; {
			statements++
			r.do(fmt.Sprintf("put x %[1]d via 1; %[2]s stage %[3]d %[1]d", statements, arrival, id+1))
			isLast = r.View().Nodes[id].Ready == nil
			r.do(fmt.Sprintf("crash %[1]d; settle; restart %[1]d; %[2]s run 1; expect leader == 1", id+1, elected))
		}
		if statements < 9 {
			t.Errorf("the loop has only %d statements", statements)
		}
	}
	r.do("expect all(1..3, node(#).commit == node(1).last)")
	r.findsNothing()
}

func TestTheSmallNodeHasNoFinding(t *testing.T) {
	labtest.OnlyLong(t)
	t.Parallel()
	p := smallNode(t)
	r := takeTour(t, p)
	r.saw(view.TriggeredSnapshot, "n1 made a snapshot")
	r.saw(view.AppliedSnapshot, "n3 recovered MemoryStorage")
	r.do("read z via 4; read none; settle")
	r.saw(view.Acknowledged, "is answered by n4: z=3")
	r.saw(view.ReadConfirmed, "are a quorum")
	if warnings := r.events(view.Warned); warnings != "" {
		t.Error(warnings)
	}
	killAfterEachStatement(t, p)

	alone := start(t, p)
	alone.do("cluster nodes=1; " + elected + "remove 1; settle; put x 1; settle")
	alone.saw(view.ConfigRejected, "remove n1")
	alone.findsNothing()
}

func TestUpstreamsRaftexampleIsStepped(t *testing.T) {
	labtest.OnlyLong(t)
	t.Parallel()
	pinnings := map[string]string{"3.6": "../live/upstream", "3.7": "testdata/raftexample37"}
	for _, version := range labtest.Sample([]string{"3.7", "3.6"}, 2) { // other tests have compiled 3.6 already
		t.Run(version, func(t *testing.T) {
			p := build(t, raftexample(t, pinnings[version]))
			if p.Raft.String() != version {
				t.Errorf("the version is %v", p.Raft)
			}
			r := takeTour(t, p)
			if warnings := r.events(view.Warned); warnings != "" {
				t.Error(warnings)
			}
			r.fails("read x", "no linearizable request of the program is known")
			if story := r.do("trace lost"); !strings.Contains(story, "answered, and lost") {
				t.Errorf("the trace is %s", story)
			}
			killAfterEachStatement(t, p)
			if version == "3.6" && labtest.Whole() { // it takes long
				loseAcknowledgedSnapshot(start(t, p))
			}
		})
	}
}

// loseAcknowledgedSnapshot shows that raftexample lacks the fsync after a received snapshot. It compacts after 10,000 entries.
func loseAcknowledgedSnapshot(r run) {
	r.do(elected + "isolate 1; put x 0; settle; " + strings.Repeat("put x 1; ", 10_020) + "settle; partition 1,2; run 2")
	r.saw(view.TriggeredSnapshot, "n1 made a snapshot")
	r.findsNothing()
	r.do("heal; until node(3).commit > 10000; ready 3; get x via 3; crash 3; restart 3")
	r.saw(view.Got, "x=1 from n3")
	r.saw(view.Breached, "before an fsync of its commit index")
	r.saw(view.Breached, "restarted with a log that ends at 4")
}

func TestTwentyRunsHaveTheSameOutput(t *testing.T) {
	labtest.OnlyLong(t)
	t.Parallel()
	p := smallNode(t, "	flag.Parse()\n", "	flag.Parse()\n	log.Print(*cluster)\n")
	lines := must(script.Parse("tour", strings.ReplaceAll(tour+"; read x via 4; read y; settle", ";", "\n")))
	var first []string
	for round := range labtest.Size(3, 20) {
		r, output := start(t, p), new(strings.Builder)
		if err := transcript.Run(t.Context(), lines, r.Session, output, transcript.Trace); err != nil {
			t.Fatal(err)
		}
		r.Close()
		now := strings.Split(output.String(), "\n")
		if round == 0 {
			first = now
		}
		for i := range first {
			if now[i] != first[i] {
				t.Fatalf("line %d of run %d is\n%s\nand not\n%s", i+1, round+1, now[i], first[i])
			}
		}
	}
}

func TestEachCommandWorksOrGivesAReason(t *testing.T) {
	labtest.OnlyLong(t)
	t.Parallel()
	p := smallNode(t)
	for seed := range uint64(labtest.Size(1, 8)) {
		d, r := draw.Dice(rand.New(rand.NewPCG(seed, 90)).IntN), start(t, p)
		r.do(fmt.Sprintf("cluster nodes=%d seed=%d delay=%d", 2+d(3), seed, d(2)))
		for range 80 {
			line, steps := d.One(d.Action(), d.Action(), d.Line(draw.Looks)), r.Lab().Len()
			refusal := must(command.Parse(line)).CheckProgram()
			if _, err := r.Do(line); refusal != nil && (err == nil || r.Lab().Len() != steps) {
				t.Fatalf("%s is not refused", line)
			}
		}
		r.do("fork") // it compares each step of a replay
		if found := r.findings(); found != "" {
			t.Errorf("%s\n%s", found, strings.Join(r.Lab().Commands(), "\n"))
		}
		r.Close()
	}
}
