package command

import "sync"

// Line is a command line with what it says, for code that asks several questions about one line. The zero value is a blank
// line.
type Line struct {
	Text string
	// Spec is the command that the first word names, nil for none. The arguments can be wrong or missing.
	Spec  *Spec
	parse func() (Command, error)
}

// Read returns a line for the zero Parser.
func Read(text string) Line { return Parser{}.Read(text) }

// Read returns the line with a text. It parses the arguments only when they are first needed, because a value can be long.
func (p Parser) Read(text string) Line {
	return Line{text, SpecOf(text), sync.OnceValues(func() (Command, error) { return p.Parse(text) })}
}

// Line returns the canonical line of a command.
func (c Command) Line() Line {
	return Line{c.String(), c.Spec, func() (Command, error) { return c, nil }}
}

// Command returns the result of Parse for the line. All callers get the same Args. A Line that was neither read nor made from
// a Command has no arguments.
func (l Line) Command() (Command, error) {
	if l.parse == nil {
		return Command{Spec: l.Spec}, nil
	}
	return l.parse()
}

// Is reports whether the line names a command, by any of its names.
func (l Line) Is(name string) bool { return l.Spec == Find(name) }

// GoesByReady reports whether the line is "next" or "prev".
func (l Line) GoesByReady() bool { return l.Spec.Does(RunsToReady, GoesBackToReady) }

// RunsOn reports whether the line goes on until something happens, and not for a number of steps or ticks.
func (l Line) RunsOn() bool { return l.GoesByReady() || l.Spec.Does(Settles) }

// GoesByTick reports whether the line ends with a whole tick: "goto tick N", or "run TICKS settled".
func (l Line) GoesByTick() bool {
	if !l.Spec.Does(RunsTicks, GoesTo) {
		return false
	}
	c, err := l.Command()
	to, _ := c.Args["STEP"].(Moment)
	return err == nil && (to.IsTick || c.Args["settled"] == true)
}

// TicksAll reports whether the line ticks every node.
func (l Line) TicksAll() bool {
	c, err := l.Command()
	return err == nil && c.TicksAll()
}
