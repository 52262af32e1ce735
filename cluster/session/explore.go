package session

import (
	"runtime"
	"slices"

	"raftviz/cluster"
	"raftviz/cluster/command"
	"raftviz/cluster/explain/harmstory"
	"raftviz/cluster/explore"
	"raftviz/cluster/internal/pin"
	"raftviz/cluster/say"
	"raftviz/cluster/view"
)

// exploredSteps is the length of a run of the command "explore".
const exploredSteps = 1000

// Explored is the output of the command "explore".
type Explored struct {
	say.Sayer
	// Harm says how the run on the new branch ends. It is nil if the search has found no such run.
	Harm *say.Text
	// Breach is set if there is no Harm, but a node has breached the Ready contract in one of the Runs.
	Breach *view.Breach
	Runs   int
	// Title names the harm of a user's program, whose Harm is the whole story. Otherwise it is "".
	Title say.Word
	// Story tells the Harm of a Ready loop or a program in plain words. Otherwise it is nil.
	Story *explore.Story
	// Mistake is the one of the loop that explains the Harm or the Breach. It is zero if none is known.
	Mistake harmstory.Mistake
	// IsPutOff is set if the search has only found mistakes that the solution of the task has too.
	IsPutOff bool
}

// explore runs the command "explore". It searches for a short run in which the nodes violate a safety property, stop,
// or do not recover. The nodes have the Ready loops and broken rules of the shown step. The run gets a new branch, which shows its last step.
func (s *Session) explore(a command.Args) (say.Sayer, error) {
	name := s.unused("found-%d")
	if err := s.checkNewBranch("explore", name); err != nil {
		return nil, err
	}
	if s.program != nil {
		return s.exploreProgram(name, a.Int("runs"))
	}
	from := s.current
	behaviour := from.behaviour()
	sources, err := sourcesOf(behaviour)
	if err != nil {
		return nil, err
	}
	o := explore.Options{
		Nodes: from.lab.Settings().Nodes, Steps: exploredSteps, Seeds: a.Int("runs"), Seed: 1,
		Faults: explore.AllFaults, Setup: setupFor(behaviour), Sources: sources, Workers: runtime.NumCPU(),
		Raft: from.lab.Settings().Raft, Async: from.lab.Settings().Async, FewerNodes: true,
	}
	if s.limits != nil {
		o.Workers = 1 // guests share the processors
	}
	search := &harmSearch{options: o, ofLoop: slices.ContainsFunc(behaviour, setsLoop), solution: from.solutionLoop()}
	if err := s.search(search); err != nil {
		return nil, say.Errorf("explore: %w", err)
	}
	found := search.found
	if found == nil {
		return search.withoutHarm(s.View()), nil
	}
	b := &branch{name: name, shown: -1}
	if err := s.play(b, found.Lines, sources); err != nil {
		return nil, say.Errorf("explore: %w", err)
	}
	s.add(b)
	text := problem(b.lab.View())
	if found.Kind() == explore.NoRecovery {
		text = say.New("%v does not recover: all faults have ended, but it has not applied a new put", found.Node)
	}
	out := Explored{Sayer: say.Line("%s; %s", text, s.position()), Harm: text, Runs: search.runs}
	if story := search.story; story != nil {
		out.Story, out.Mistake = story, story.Mistake
	}
	return out, nil
}

// problem returns the last violation of the view, or says which node has stopped by itself.
func problem(v *view.View) *say.Text {
	if n := len(v.Violations); n > 0 {
		return v.Violations[n-1].WithCause(v.Violations[n-1].Text)
	}
	for _, n := range v.Nodes {
		if n.Failure != nil {
			return say.New("%v stopped: %s", n.ID, n.FailureText())
		}
	}
	return nil
}

func setsLoop(c command.Command) bool { return c.Spec.Does(command.SetsLoop) }

// behaviour returns the commands that gave the nodes their Ready loops and broken rules, up to the shown step. It leaves out
// the loops that "loop all" has replaced, because a shortened run could keep one of them instead.
func (b *branch) behaviour() (commands []command.Command) {
	for _, d := range b.done {
		c := d.command.Whole()
		if d.end-1 > b.at() || !c.Spec.SetsBehaviour() {
			continue
		}
		if setsLoop(c) && c.Args.Node("N|all") == 0 {
			commands = slices.DeleteFunc(commands, setsLoop)
		}
		commands = append(commands, c)
	}
	return commands
}

// setupFor returns the lines that give the nodes of a new cluster this behaviour.
func setupFor(behaviour []command.Command) []string {
	if len(behaviour) == 0 {
		return nil
	}
	lines := say.Each(behaviour, command.Command.String)
	return slices.Insert(lines, 0, "settle") // a node must have applied the first configuration before it can campaign
}

// sourcesOf returns the text that the commands have loaded last from each file. It is an error if nodes still run
// two texts of one file, because a script cannot tell them apart.
func sourcesOf(behaviour []command.Command) (map[string]*pin.Source, error) {
	const all view.NodeID = 0
	sources, replaced := map[string]*pin.Source{}, map[view.NodeID]bool{}
	for _, c := range slices.Backward(behaviour) {
		if !c.Spec.Does(command.SetsLoop) {
			continue
		}
		on, source, newer := c.Args.Node("N|all"), c.Pin().Source, sources[c.File()]
		inUse := !replaced[all] && !replaced[on]
		if newer == nil {
			sources[c.File()] = source
		} else if inUse && newer.Text != source.Text {
			return nil, say.Errorf(`explore: the nodes run two versions of %s; "loop all %s" loads one`, c.File(), command.LoopText(c.File()))
		}
		replaced[on] = true
	}
	return sources, nil
}

// play gives b a new cluster, and runs the lines of a finding on it.
func (s *Session) play(b *branch, lines []string, sources map[string]*pin.Source) error {
	start, err := command.Parse(lines[0])
	if err != nil {
		return err
	}
	return s.build(b, func() (*cluster.Lab, error) { return cluster.New(command.Settings(start.Args), "") }, 0, func() error {
		for _, line := range lines[1:] {
			c, err := (&command.Parser{View: b.lab.View()}).Parse(line)
			if err != nil {
				return err
			}
			if loadsLoop(c) {
				c = c.WithPin(pin.Pin{Source: sources[c.File()]})
			}
			if _, err := b.run(c, false); err != nil && endingOf(err) != violating && line != lines[len(lines)-1] {
				return err
			}
		}
		return nil
	})
}
