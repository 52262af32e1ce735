package ringlayout

// Level is the detail of the ring. The nodes, the logs, the caption and the Ready have the same places with and without numbers.
type Level uint8

// The levels.
const (
	// LessonLevel is the picture for which the texts of lessons are written. Their marks and LessonDetail choose what it has.
	// All other views have this level too.
	LessonLevel Level = iota
	// WithoutNumbers is for watching: plain words on the lanes, and timers as bars.
	WithoutNumbers
	// WithNumbers is for debugging: it adds the values that decide what raft does next.
	WithNumbers
)

// hasLevels reports whether the picture is one of the two between which the user switches.
func (s Spec) hasLevels() bool { return s.Level != LessonLevel }
