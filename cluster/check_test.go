package cluster

import (
	"errors"
	"testing"

	"raftviz/cluster/act"
	"raftviz/cluster/internal/pin"
	"raftviz/cluster/setting"
	"raftviz/cluster/view"
)

func TestCheckRecordsEachViolationOnce(t *testing.T) {
	l, err := New(setting.Defaults(), "")
	if err != nil {
		t.Fatal(err)
	}
	defer l.Close()
	err = errors.Join(l.Settle(), l.Campaign(1), l.Settle(), l.Put("x", "1", 0), l.Settle(), act.Read(l.Sim, "x", 3, pin.Pin{}), act.Run(l.Sim, 3), act.Check(l.Sim))
	if err != nil {
		t.Fatal(err)
	}
	if n := act.Operations(l.Sim, l.Len()-1); n != 2 {
		t.Errorf("the history has %d client operations, want 2", n)
	}
	before := l.Len()

	// n1 answers a read without the value of the put.
	m := l.Sim.Members.All[0]
	r := l.Sim.Clients.NewRequest(view.ReadRequest, m, "x", "")
	l.Sim.Log.Emit(view.Event{Kind: view.Acknowledged, Node: 1}.About(r))
	if err := l.Sim.Log.Record(view.Step{Kind: view.KindRequest, Node: 1}); err != nil {
		t.Fatal(err)
	}
	err = act.Check(l.Sim)
	if found, ok := errors.AsType[*Violated](err); !ok || found.Property != view.Linearizability || found.Steps[1] != before {
		t.Fatalf("Check returns %v, want a violation of linearizability that ends at step %d", err, before)
	}
	s := l.Step(l.Len() - 1)
	if l.Len() != before+2 || s.Kind != view.KindNote || len(s.Violations) != 1 || s.Events[0].Kind != view.Violated {
		t.Errorf("%d steps since the read, want 2; the last is %+v, want one with the violation", l.Len()-before, s)
	}
	if err := act.Check(l.Sim); err != nil || l.Len() != before+2 {
		t.Errorf("the second Check returns %v, and there are %d steps since the read, want 2", err, l.Len()-before)
	}
}
