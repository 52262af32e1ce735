package notate

// Place is the term and index of a log entry. In a formatted sentence, it prints as "2/5".
type Place struct{ Term, Index uint64 }

// At returns a Place.
func At(term, index uint64) Place { return Place{term, index} }

func (p Place) String() string { return Position(p.Term, p.Index) }
