package command

import (
	"maps"

	"raftviz/cluster/internal/pin"
)

// pinKey is the name of the pin in Args. No Param has it, so the text of a command does not show the pin.
const pinKey = "pin"

func (a Args) pin() pin.Pin {
	p, _ := a[pinKey].(pin.Pin)
	return p
}

// Pin returns the argument of WithPin, or the zero Pin.
func (c Command) Pin() pin.Pin { return c.Whole().Args.pin() }

// WithPin returns the command with the inputs that a session keeps for its replays.
func (c Command) WithPin(p pin.Pin) Command {
	if limited, ok := c.Args[partUsage].(part); ok {
		return limited.command.WithPin(p).First(limited.steps)
	}
	c.Args = maps.Clone(c.Args)
	c.Args[pinKey] = p
	return c
}

// DiffersIn reports whether the command could make other steps in an earlier release. ofProgram is set if the nodes are a user's
// program.
func (c Command) DiffersIn(r pin.Release, ofProgram bool) bool {
	c = c.Whole()
	return c.Spec.differsIn != nil && c.Spec.differsIn(c.Args, r, ofProgram)
}

// AsIn returns the command with the meaning that it had in a release. A meaning that it has already stays.
func (c Command) AsIn(r pin.Release, ofProgram bool) Command {
	p := c.Pin()
	if p.Release != "" || !c.DiffersIn(r, ofProgram) {
		return c
	}
	p.Release = r
	return c.WithPin(p)
}

// changedAfter016 is Spec.differsIn for a command of raftviz's own nodes that had another meaning up to 0.16.0.
func changedAfter016(_ Args, r pin.Release, ofProgram bool) bool {
	return r == pin.Release16 && !ofProgram
}
