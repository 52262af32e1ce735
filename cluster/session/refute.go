package session

import (
	"raftviz/cluster/condition"
	"raftviz/cluster/internal/proof"
	"raftviz/cluster/say"
)

// refute returns the answer "no" of the command "can" at the shown step, nil if there is no proof.
func (b *branch) refute(wanted, before *condition.Condition) say.Sayer {
	if !b.followsPaper() || b.lab.Step(b.at()).HasOwnSpeeds() {
		return nil
	}
	end := ""
	if before != nil {
		end = before.String()
	}
	settings := b.lab.Settings()
	reason := proof.Refute(&b.lab.Step(b.at()).View, &settings, wanted.String(), end)
	if reason == nil {
		return nil
	}
	var l say.Lines
	l.Paragraph(say.New("no: %s", reason))
	l.Paragraph(say.Word("This holds with any crashes, partitions, and lost or late messages. It assumes that no node loses its disk, " +
		"breaks a rule or is restarted alone, and that no ID is used again."))
	return &l
}

// followsPaper reports whether the cluster has kept the assumptions of the Raft paper up to the shown step.
func (b *branch) followsPaper() bool {
	for _, d := range b.done {
		if d.command.LeavesRaft() {
			return false
		}
		if d.end > b.at() { // the later commands have no shown step
			break
		}
	}
	return !b.lab.Copied() && !b.lab.Given().CanViolateSafety()
}
