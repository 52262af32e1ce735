package readycause

import (
	"raftviz/cluster/history"
	"raftviz/cluster/say"
	"raftviz/cluster/view"
)

// sayChanges says what the step of a call has changed in the node's raft, nil for nothing.
func sayChanges(h *history.Kept, p *Part) say.Sayer {
	was, now := h.Step(p.Step-1).View.Node(p.Call.Node), h.Step(p.Step).View.Node(p.Call.Node)
	if was == nil || !was.Up || !now.Up {
		return nil
	}
	var groups []say.Sayer
	if own := stateChanges(was, now); len(own) > 0 {
		groups = append(groups, say.Join(own, ", "))
	}
	for _, after := range now.Progress {
		before := was.ProgressOf(after.ID)
		if before.ID == 0 {
			continue
		}
		if changed := progressChanges(before, after); len(changed) > 0 {
			groups = append(groups, say.New("progress of %v: %s", after.ID, say.Join(changed, ", ")))
		}
	}
	if len(groups) == 0 {
		return nil
	}
	if count := callsIn(h, p.Step, p.Call.Node); count > 1 {
		return say.New("the %d calls of this step change %s", count, say.Join(groups, "; "))
	}
	return say.New("changes %s", say.Join(groups, "; "))
}

// callsIn returns the number of calls into a node's raft in a step.
func callsIn(h *history.Kept, step int, id view.NodeID) (count int) {
	for _, c := range h.Since(step).CallsBefore(step + 1) {
		if c.Node == id {
			count++
		}
	}
	return count
}

// changes lists the fields that differ. They have their names in conditions, which are not translated.
type changes []say.Sayer

func (c *changes) compare(field string, was, now any) {
	if was != now {
		*c = append(*c, say.New("%s %v→%v", field, was, now))
	}
}

func stateChanges(was, now *view.Node) (c changes) {
	c.compare("role", was.Role, now.Role)
	c.compare("term", was.Term, now.Term)
	c.compare("vote", orNone(was.Vote), orNone(now.Vote))
	c.compare("lead", orNone(was.Lead), orNone(now.Lead))
	c.compare("commit", was.Commit, now.Commit)
	c.compare("transferee", orNone(was.Transferee), orNone(now.Transferee))
	if was.Config != now.Config && was.Config.String() != now.Config.String() {
		c = append(c, say.New("the configuration to %v", now.Config))
	}
	return c
}

func progressChanges(was, now view.Progress) (c changes) {
	c.compare("match", was.Match, now.Match)
	c.compare("next", was.Next, now.Next)
	c.compare("state", was.State, now.State)
	c.compare("paused", was.Paused, now.Paused)
	return c
}

func orNone(id view.NodeID) any {
	if id == 0 {
		return say.Word("none")
	}
	return id
}
