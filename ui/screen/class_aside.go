package screen

// This file hides a student's own screens while their class votes.

// SetAside shows the first screen. It keeps the others for TakeBack, unless the user loses nothing with them. It does nothing
// and reports false while the visible screen is busy, or while the user types a line, whose rest would become keys.
func (s *Screens) SetAside() bool {
	if top := s.Top(); top.Busy() || top.isTyping() {
		return false
	}
	for _, m := range s.open[1:] {
		if m.Pause(); m.isDisposable() {
			_ = m.Close() // the user cannot repair temporary files
			continue
		}
		m.CloseBoxes()
		m.Below, s.aside = s.open[0], append(s.aside, m)
	}
	s.open = s.open[:1]
	s.Top().route(s.size)
	return true
}

// HasAside reports whether TakeBack has a screen to show.
func (s *Screens) HasAside() bool { return len(s.aside) > 0 }

// TakeBack shows the screen that was last set aside, if there is one. The first screen must be visible.
func (s *Screens) TakeBack() {
	if last := len(s.aside) - 1; last >= 0 {
		s.open, s.aside = append(s.open, s.aside[last]), s.aside[:last]
		s.Top().route(s.size)
	}
}
