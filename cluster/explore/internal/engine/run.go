package engine

// Run is the state of a generated run. It ends with its first finding or error, or after MaxSteps steps.
type Run[F any] struct {
	Finding  *F
	Err      error
	MaxSteps int
	player   *Player
}

// NewRun returns a run that ends at the latest when the player has made maxSteps steps.
func NewRun[F any](p *Player, maxSteps int) Run[F] { return Run[F]{MaxSteps: maxSteps, player: p} }

// GoesOn reports whether the run has no result yet, and can make more steps.
func (r *Run[F]) GoesOn() bool {
	return r.Finding == nil && r.Err == nil && r.player.Steps() < r.MaxSteps
}
