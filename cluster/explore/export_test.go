package explore

// WithSeed returns the question with other random choices. Users get those of seed 0.
func (q Question) WithSeed(seed uint64) Question {
	q.seed = seed
	return q
}

// Play runs lines on a new cluster until there is a finding, and returns nil if there is none.
// It skips lines that are not possible.
func Play(lines []string) (*Finding, error) { return goal{}.onRealFiles().play(lines) }
