package session

import (
	"runtime"
	"slices"
	"strings"

	"raftviz/cluster"
	"raftviz/cluster/command"
	"raftviz/cluster/debuggee"
	"raftviz/cluster/explore"
	"raftviz/cluster/explore/programsearch"
	"raftviz/cluster/internal/pin"
	"raftviz/cluster/say"
	"raftviz/cluster/view"
)

// exploredSteps is the length of a run of the command "explore".
const exploredSteps = 1000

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
	search := &explore.HarmSearch{Options: o, OfLoop: slices.ContainsFunc(behaviour, setsLoop), Solution: from.solutionLoop()}
	if err := search.Run(s.reportProgress); err != nil {
		return nil, say.Errorf("explore: %w", err)
	}
	if search.Found == nil {
		return search.WithoutHarm(s.View()), nil
	}
	b := &branch{name: name, shown: -1}
	if err := s.play(b, search.Found.Lines, sources); err != nil {
		return nil, say.Errorf("explore: %w", err)
	}
	s.add(b)
	return search.WithHarm(b.lab.View(), s.position()), nil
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

// solutionLoop returns the last loop of stages in the solution of the branch's task, nil for none.
func (b *branch) solutionLoop() (last *view.Loop) {
	if b.rules == nil {
		return nil
	}
	for _, c := range b.rules.Solution {
		if loop, hasStages := c.Whole().Args["STAGE..."].(view.Loop); hasStages && setsLoop(c.Whole()) {
			last = &loop
		}
	}
	return last
}

// exploreProgram runs the command "explore" for a user's program. The first finding gets a new branch with a name.
func (s *Session) exploreProgram(name string, runs int) (say.Sayer, error) {
	if file := s.program.Edited(); file != "" { // the plain build would have the new source
		return nil, say.Errorf(`explore: %s has changed; "rebuild" comes first`, file)
	}
	bug, result, err := programsearch.FirstBug(s.program, s.Lab().Settings().Nodes, runs, s.current.ownRequests(), s.reportProgress)
	switch {
	case err != nil:
		return nil, say.Errorf("explore: %w", err)
	case bug == nil:
		return explore.Explored{Sayer: result.WithoutBug(), Runs: result.Runs}, nil
	}
	story := say.New("%s %s", say.New("%s.", bug.Title), say.Join(bug.Story, " "))
	if bug.Lines == nil {
		return explore.Explored{Sayer: say.Line("%s", story), Runs: result.Runs}, nil
	}
	b := &branch{name: name, shown: -1}
	if _, err := s.runText(b, name, strings.Join(bug.Lines, "\n")); err != nil {
		return nil, say.Errorf("explore: %w", err)
	}
	s.add(b)
	return explore.Explored{Sayer: say.Line("%s", story), Harm: story, Title: bug.Title, Story: &explore.Story{Sentences: bug.Story}, Runs: result.Runs}, nil
}

// ownRequests returns the different requests that the user has sent with the command "http".
func (b *branch) ownRequests() (all []string) {
	for _, d := range b.done {
		if a := d.command.Whole().Args; a["METHOD"] != nil {
			body, _ := debuggee.BodyOf(a) // the command has run
			request := strings.Join([]string{a.Text("METHOD"), a.Text("PATH"), body}, " ")
			if programsearch.CheckRequest(request) == nil && !slices.Contains(all, request) {
				all = append(all, request)
			}
		}
	}
	return all
}
