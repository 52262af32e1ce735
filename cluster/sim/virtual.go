package sim

import (
	"raftviz/cluster/node"
	"raftviz/cluster/view"
)

// virtualTime is the Mode of a cluster whose clock and network are simulated.
type virtualTime struct{ *Cluster }

func (virtualTime) IsVirtual() bool                       { return true }
func (virtualTime) Local(view.NodeID) bool                { return true }
func (virtualTime) Address(view.NodeID) ([]byte, error)   { return nil, nil }
func (virtualTime) Connect(view.NodeID, *node.Node) error { return nil }
func (virtualTime) Configure(*node.Config)                {}
func (virtualTime) BeforeStep()                           {}
func (virtualTime) AfterStep(err error) error             { return err }
func (virtualTime) Disconnect(view.NodeID)                {}
func (virtualTime) WaitForWire() bool                     { return false }
func (virtualTime) BeginTick()                            {}
func (virtualTime) RunsByItself() bool                    { return false }

func (v virtualTime) Sent(view.NodeID) {
	i := len(v.Net.InFlight()) - 1
	if m := v.Net.InFlight()[i].Message; v.Members.GetUp(m.To) == nil {
		v.Net.Remove(i)
		v.Wire.Lose(m, v.Members.Absence(m.To), true)
	}
}

func (v virtualTime) Deliver(i int) error {
	return v.Wire.GiveToRaft(i, node.ToMessage(v.Net.InFlight()[i].Message))
}

func (v virtualTime) Run(ticks int) error {
	if err := v.Schedule.FinishRound(); err != nil {
		return err
	}
	for range ticks {
		if err := v.Schedule.TickRound(); err != nil {
			return err
		}
		if err := v.Schedule.Settle(nil); err != nil {
			return err
		}
	}
	return nil
}

func (v virtualTime) Until(holds func(*view.View) (bool, error), within int) error {
	for begin := v.Log.Tick; ; {
		if ok, err := holds(v.Log.View()); ok || err != nil {
			return err
		}
		idle := v.Log.Round == 0 && !v.Schedule.HasWork()
		over := v.Members.AllDown() && len(v.Net.InFlight()) == 0
		if v.Log.Tick >= begin+within && idle || over {
			v.Log.Tick = max(begin, v.Log.View().Tick) // without nodes, ticks make no steps, so a replay would not repeat them
			return view.TimeoutAfter(within)
		}
		if err := v.Schedule.Next(); err != nil {
			return err
		}
	}
}
