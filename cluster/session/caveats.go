package session

import (
	"cmp"
	"slices"
	"strings"

	"raftviz/cluster"
	"raftviz/cluster/say"
	"raftviz/cluster/view"
)

// addCaveats warns of commands that can make the totals of other runs misleading. These runs have the given settings.
func (b *branch) addCaveats(l *say.Lines, settings cluster.Settings) {
	if b.ofLesson {
		l.Linef("the commands are those of the lesson, which can favour one outcome")
	}
	if settings.Delay != b.lab.Settings().Delay {
		noteOwnDelay(l, b.commandsFor(settings))
	}
	b.noteNamedLeader(l)
}

// noteOwnDelay warns of the first command that gives links a delay of their own.
func noteOwnDelay(l *say.Lines, commands []doneCommand) {
	for _, d := range commands {
		if line := d.command.String(); d.command.Spec.Name == "link" && strings.Contains(line, " delay=") {
			l.Linef(`"%s" overrides the setting delay`, line)
			return
		}
	}
}

// noteNamedLeader warns of the first fault or request that has named a present or former leader by its number. Another node
// can lead in another run.
func (b *branch) noteNamedLeader(l *say.Lines) {
	hasLed, next, last := map[view.NodeID]bool{}, 0, b.endOfRun()
	for _, d := range b.done {
		before := next
		next = d.end - 1
		if before < b.lab.Oldest() || before >= last {
			continue
		}
		if slices.ContainsFunc(b.lab.Step(before+1).Events, func(e view.Event) bool { return e.Kind == view.Campaigned }) {
			return // the user has chosen the leader
		}
		leader := b.lab.Step(before).Leader()
		hasLed[leader] = true
		switch id := d.target(); {
		case id == 0:
		case id == leader:
			l.Linef(`"%s" means %v in each run; write leader for the node that leads`, d.text, id)
			return
		case hasLed[id]:
			l.Linef(`"%s" means %v in each run; choose the first leader with "campaign"`, d.text, id)
			return
		}
	}
}

// target returns the node that a fault or a request names, 0 for none.
func (d doneCommand) target() view.NodeID {
	args := d.command.Whole().Args
	named := args["via"]
	if d.command.IsFault() {
		named = cmp.Or(args["N"], args["N|all"])
	}
	id, _ := named.(view.NodeID)
	return id
}
