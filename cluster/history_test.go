package cluster

import (
	"errors"
	"fmt"
	"reflect"
	"strings"
	"testing"

	"go.etcd.io/etcd/raft/v3/raftpb"
	"pgregory.net/rapid"

	"raftviz/cluster/act"
	"raftviz/cluster/internal/pin"
	"raftviz/cluster/setting"
	"raftviz/cluster/view"
)

// Random commands do not change the steps before them, and the safety checks find no violation.
func TestRecordedStepsNeverChange(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		l, err := New(randomSettings(t), "")
		if err != nil {
			t.Fatal(err)
		}
		defer l.Close()
		var recorded []string
		l.Watch(func(number int) error {
			s := l.Step(number)
			if len(s.Violations) > 0 {
				t.Fatalf("step %d has a violation although no rule is broken: %v", s.Step, s.Violations[0])
			}
			if found := l.History.Breaches(number); len(found) > 0 {
				t.Fatalf("step %d has a breach although no rule is broken: %v", s.Step, found[0])
			}
			equalNodes(t, l, s)
			equalReplicas(t, l, s)
			if got, want := fmt.Sprint(describeMessages(s.Messages)), fmt.Sprint(describeMessages(l.Sim.Net.InFlight())); got != want {
				t.Fatalf("step %d: messages in flight are %s, want %s", s.Step, got, want)
			}
			recorded = append(recorded, describeStep(s))
			return nil
		})
		mostlyWithPuts(t, l)
		t.Repeat(randomCommands(l))
		if err := act.Check(l.Sim); err != nil {
			t.Fatalf("Check returns an error although no rule is broken: %v", err)
		}
		l.Watch(nil)
		for i, want := range recorded {
			if got := describeStep(l.Step(i + 1)); got != want {
				t.Fatalf("step %d has changed since it was recorded:\n got %s\nwant %s", i+1, got, want)
			}
		}
	})
}

// mostlyWithPuts elects a leader and begins some puts in most cases. Random commands alone seldom get that far.
func mostlyWithPuts(t *rapid.T, l *Lab) {
	if rapid.IntRange(0, 3).Draw(t, "beginning") == 3 {
		return
	}
	if err := errors.Join(l.Settle(), l.Campaign(1), act.Run(l.Sim, 9), l.Put("x", "a", 1), act.Run(l.Sim, 1), l.Put("y", "b", 1)); err != nil {
		t.Fatal(err)
	}
}

// describeStep returns the full content of a step as text. It follows pointers.
func describeStep(s *view.Step) string {
	var b strings.Builder
	fmt.Fprintln(&b, s.Step, s.Tick, s.Command, s.Kind, s.Node, s.Stage, describeMessages(s.Messages), *s.Links, s.Violations)
	for _, r := range s.Requests {
		fmt.Fprintln(&b, *r)
	}
	for _, e := range s.Events {
		fmt.Fprintln(&b, e)
	}
	for _, n := range s.Nodes {
		if n == nil {
			continue
		}
		plain := *n
		plain.Log, plain.KV, plain.Config, plain.Ready, plain.Disk = nil, nil, nil, nil, nil
		fmt.Fprintf(&b, "%+v %+v %+v %v %s", plain, *n.Config, *n.Disk, n.KV.Map(), describeReady(n.Ready))
		for i := n.Log.First(); i <= n.Log.Last(); i++ {
			fmt.Fprint(&b, *n.Log.Entry(i))
		}
	}
	return b.String()
}

func describeMessages(ms []view.InFlight) (out []string) {
	for _, m := range ms {
		out = append(out, fmt.Sprint(m.ID, m.Sent, m.Due, m.Message.String()))
	}
	return out
}

// equalNodes compares a step's nodes with the current nodes of the lab.
func equalNodes(t *rapid.T, l *Lab, s *view.Step) {
	for _, m := range l.Sim.Members.All {
		if m == nil {
			continue
		}
		want, got := m.Now, *s.View.Node(m.ID)
		if want.Failure != nil && !strings.Contains(want.Failure.String(), "no space left on device") {
			t.Fatalf("step %d: %v failed although no rule is broken: %s", s.Step, m.ID, want.Failure)
		}
		if len(want.Progress) == 0 {
			want.Progress = nil
		}
		if gotReady, wantReady := describeReady(got.Ready), describeReady(want.Ready); gotReady != wantReady {
			t.Fatalf("step %d: the Ready of %v is\n%s\nwant\n%s", s.Step, m.ID, gotReady, wantReady)
		}
		want.Ready, got.Ready = nil, nil
		if !reflect.DeepEqual(got, want) {
			t.Fatalf("step %d: %v is\n%+v\nwant\n%+v", s.Step, m.ID, got, want)
		}
	}
}

// equalReplicas checks that nodes without a current Ready that have applied the same entries have
// the same configuration and the same keys.
func equalReplicas(t *rapid.T, l *Lab, s *view.Step) {
	byApplied := map[uint64]*view.Node{}
	for _, n := range s.Nodes {
		if n == nil || !n.Up || n.Ready != nil || n.ReadyWaiting || n.Applied < uint64(l.Sim.Settings.Nodes) {
			continue
		}
		other := byApplied[n.Applied]
		if other == nil {
			byApplied[n.Applied] = n
			continue
		}
		if a, b := n.Config.String(), other.Config.String(); a != b {
			t.Fatalf("step %d: after index %d, %v has the configuration %s, but %v has %s", s.Step, n.Applied, n.ID, a, other.ID, b)
		}
		if a, b := fmt.Sprint(n.KV.Map()), fmt.Sprint(other.KV.Map()); a != b {
			t.Fatalf("step %d: after index %d, %v has the keys %s, but %v has %s", s.Step, n.Applied, n.ID, a, other.ID, b)
		}
	}
}

func describeReady(r *view.Ready) string {
	if r == nil {
		return "none"
	}
	return fmt.Sprint(r.Number, r.Soft, r.Hard, r.ReadStates, r.Entries, r.CommittedEntries, r.MustSync, r.Plan, r.Messages, r.Snapshot)
}

func randomSettings(t *rapid.T) setting.Settings {
	s := setting.Defaults()
	s.Nodes = rapid.IntRange(1, 4).Draw(t, "nodes")
	s.Seed = rapid.Uint64Range(0, 99).Draw(t, "seed")
	s.Snapshot = rapid.Uint64Range(1, 9).Draw(t, "snapshot")
	s.CatchUp = rapid.Uint64Range(0, 5).Draw(t, "catchup")
	s.PreVote = rapid.Bool().Draw(t, "prevote")
	s.CheckQuorum = rapid.Bool().Draw(t, "checkquorum")
	s.Delay = rapid.IntRange(0, 2).Draw(t, "delay")
	s.Linger = rapid.IntRange(0, 3).Draw(t, "linger")
	return s
}

// randomCommands returns actions for rapid that run commands with random arguments. Many commands
// are impossible in some states, so the actions only log errors.
func randomCommands(l *Lab) map[string]func(*rapid.T) {
	id := func(t *rapid.T) view.NodeID { return view.NodeID(rapid.IntRange(1, 6).Draw(t, "node")) }
	count := rapid.IntRange(1, 30)
	commands := map[string]func(t *rapid.T) error{
		"next":   func(t *rapid.T) error { return act.Next(l.Sim, count.Draw(t, "count")) },
		"run":    func(t *rapid.T) error { return act.Run(l.Sim, count.Draw(t, "ticks")) },
		"settle": func(*rapid.T) error { return l.Settle() },
		"rounds": func(t *rapid.T) error { return act.SettleInRounds(l.Sim, id(t), id(t)) },
		"stage":  func(t *rapid.T) error { return act.Stage(l.Sim, id(t), 1) },
		"ready":  func(t *rapid.T) error { return act.Ready(l.Sim, id(t)) },
		"tick":   func(t *rapid.T) error { return act.Tick(l.Sim, id(t), count.Draw(t, "count")) },
		"put": func(t *rapid.T) error {
			return l.Put(rapid.SampledFrom([]string{"x", "y", "z"}).Draw(t, "key"), fmt.Sprint(l.Len()), 0)
		},
		"put via":  func(t *rapid.T) error { return l.Put("v", fmt.Sprint(l.Len()), id(t)) },
		"read":     func(t *rapid.T) error { return act.Read(l.Sim, "x", id(t), pin.Pin{}) },
		"get":      func(t *rapid.T) error { return act.Get(l.Sim, "x", id(t)) },
		"add":      func(t *rapid.T) error { return act.Add(l.Sim, id(t), rapid.Bool().Draw(t, "learner")) },
		"remove":   func(t *rapid.T) error { return act.Remove(l.Sim, id(t)) },
		"promote":  func(t *rapid.T) error { return act.Promote(l.Sim, id(t)) },
		"transfer": func(t *rapid.T) error { return act.Transfer(l.Sim, id(t)) },
		"change": func(t *rapid.T) error {
			types := rapid.SampledFrom([]raftpb.ConfChangeType{raftpb.ConfChangeAddNode, raftpb.ConfChangeRemoveNode, raftpb.ConfChangeAddLearnerNode})
			changes := rapid.SliceOfN(rapid.Custom(func(t *rapid.T) raftpb.ConfChangeSingle {
				return raftpb.ConfChangeSingle{Type: types.Draw(t, "type"), NodeID: uint64(id(t))}
			}), 1, 3).Draw(t, "changes")
			how := rapid.SampledFrom([]raftpb.ConfChangeTransition{0, 1, 2}).Draw(t, "how")
			return act.Change(l.Sim, 0, changes, how)
		},
		"leave-joint": func(*rapid.T) error { return act.LeaveJoint(l.Sim, 0) },
		"campaign":    func(t *rapid.T) error { return l.Campaign(id(t)) },
		"crash":       func(t *rapid.T) error { return l.Crash(id(t), rapid.Bool().Draw(t, "power")) },
		"crash at": func(t *rapid.T) error {
			return act.CrashAt(l.Sim, id(t), rapid.SampledFrom(view.Stages()).Draw(t, "stage"), rapid.Bool().Draw(t, "power"))
		},
		"fail-disk": func(t *rapid.T) error {
			return act.FailDisk(l.Sim, id(t), rapid.SampledFrom(act.WritingStages()).Draw(t, "stage"))
		},
		"stall":     func(t *rapid.T) error { return act.Stall(l.Sim, id(t), view.NoLane, count.Draw(t, "ticks")) },
		"restart":   func(t *rapid.T) error { return act.Restart(l.Sim, id(t)) },
		"snapshot":  func(t *rapid.T) error { return act.Snapshot(l.Sim, id(t), pin.Pin{}) },
		"compact":   func(t *rapid.T) error { return act.Compact(l.Sim, id(t), uint64(count.Draw(t, "index")), pin.Pin{}) },
		"deliver":   func(t *rapid.T) error { return act.Deliver(l.Sim, anyMessage(t, l)) },
		"drop":      func(t *rapid.T) error { return act.Drop(l.Sim, anyMessage(t, l)) },
		"duplicate": func(t *rapid.T) error { return act.Duplicate(l.Sim, anyMessage(t, l)) },
		"delay":     func(t *rapid.T) error { return act.Delay(l.Sim, anyMessage(t, l), count.Draw(t, "ticks")) },
		"cut":       func(t *rapid.T) error { return act.Cut(l.Sim, view.Link{From: id(t), To: id(t)}) },
		"unreachable": func(t *rapid.T) error {
			return act.ReportUnreachable(l.Sim, view.Link{From: id(t), To: id(t)})
		},
		"isolate": func(t *rapid.T) error { return act.Isolate(l.Sim, id(t)) },
		"lossy": func(t *rapid.T) error {
			return act.SetLink(l.Sim, view.LinkRule{MinDelay: 0, MaxDelay: 3, LossPercent: rapid.IntRange(0, 50).Draw(t, "loss")})
		},
		"heal": func(*rapid.T) error { return act.Heal(l.Sim) },
	}
	actions := map[string]func(*rapid.T){}
	for name, do := range commands {
		actions[name] = func(t *rapid.T) {
			if err := do(t); err != nil {
				t.Log(name, err)
			}
		}
	}
	return actions
}

// anyMessage selects one message in flight, or all if there are none.
func anyMessage(t *rapid.T, l *Lab) act.Which {
	if ms := l.Sim.Net.InFlight(); len(ms) > 0 {
		return act.Which{ID: ms[rapid.IntRange(0, len(ms)-1).Draw(t, "message")].ID}
	}
	return act.Which{}
}
