package facts

import "raftviz/internal/open/evidence"

// Alarm is a time in which an alarm of etcd was active.
type Alarm struct {
	// Name is NOSPACE or CORRUPT.
	Name string
	// Lines show that it was active.
	Lines []int
	// Disarmed is the line that ended it, or None. etcd 3.6 and later have no such line. Defragmented is a line about
	// a defragmentation after the last of Lines that can have helped, or None.
	Disarmed, Defragmented int
	// Futile is a line about the last defragmentation if that did not help, or None. It freed almost nothing or, if the line
	// has no sizes, the alarm soon returned.
	Futile int
}

const (
	// soonAgain is the time after a disarm in which a new alarm shows that the repair has failed.
	soonAgain = 60 * Second
	// usefulShare is the part of a database that a defragmentation must free. Its pages are never quite full, so it nearly
	// always frees some percent.
	usefulShare = 0.1
)

func (f *Facts) findAlarms() (all []*Alarm) {
	last := map[string]*Alarm{}
	for _, i := range f.All(evidence.AlarmRaised, evidence.NoSpace, evidence.AlarmActive, evidence.AlarmReported, evidence.HashDiffers, evidence.AlarmDisarmed, evidence.Defragmented) {
		name := "NOSPACE"
		if f.Is(i, evidence.HashDiffers) || f.Text(i).Reason == "CORRUPT" {
			name = "CORRUPT"
		}
		switch a := last[name]; {
		case !f.Is(i, evidence.AlarmDisarmed, evidence.Defragmented):
			futile := f.futileBefore(a, i)
			if a == nil || a.Disarmed != None && f.Time(i)-f.Time(a.Disarmed) > Moment {
				a = &Alarm{Name: name}
				last[name], all = a, append(all, a)
			}
			a.Lines, a.Disarmed, a.Defragmented, a.Futile = append(a.Lines, i), None, None, futile
		case a == nil || a.Disarmed != None:
		case f.Is(i, evidence.AlarmDisarmed):
			a.Disarmed = i
		case !f.freedLittle(i):
			a.Defragmented, a.Futile = i, None
		case a.Defragmented == None:
			a.Futile = i
		}
	}
	return all
}

// freedLittle reports whether the line of a defragmentation has sizes, and they are almost equal.
func (f *Facts) freedLittle(line int) bool {
	after, freed := f.Lines[line].Count, f.Lines[line].Index
	return after > 0 && float64(freed) < usefulShare*float64(after+freed)
}

// futileBefore returns Futile for an alarm that is active at a line. a is the last alarm before the line, or nil.
func (f *Facts) futileBefore(a *Alarm, line int) int {
	switch {
	case a == nil, a.Disarmed != None && f.Time(line)-f.Time(a.Disarmed) > soonAgain:
		return None
	case a.Disarmed != None && a.Defragmented != None && f.Lines[a.Defragmented].Count == 0:
		return a.Defragmented
	}
	return a.Futile
}
