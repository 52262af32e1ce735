package notate

// Place is a place in a log, as the argument of a sentence. It prints as Position does.
type Place struct{ Term, Index uint64 }

// At returns a Place.
func At(term, index uint64) Place { return Place{term, index} }

func (p Place) String() string { return Position(p.Term, p.Index) }
