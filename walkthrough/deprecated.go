package walkthrough

// This file keeps the names of release d5b0543 working.

// Deprecated: Use [Presentation.Set].
func (p *Presentation) Tell(now Presented) { p.Set(now) }

// Deprecated: Use [ReadPresented].
func Now(path string) (now Presented, ok bool, err error) { return ReadPresented(path) }
