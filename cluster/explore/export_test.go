package explore

// WithSeed returns the question with other random choices. Users get those of seed 0.
func (q Question) WithSeed(seed uint64) Question {
	q.seed = seed
	return q
}
