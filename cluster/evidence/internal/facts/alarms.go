package facts

import "raftviz/cluster/evidence"

// Alarm is a time in which an alarm of etcd was active.
type Alarm struct {
	// Name is NOSPACE or CORRUPT.
	Name string
	// Lines show that it was active.
	Lines []int
	// Disarmed is the line that ended it, or None. etcd 3.6 and later have no such line. Defragmented is a line about
	// a defragmentation after the last of Lines, or None.
	Disarmed, Defragmented int
}

func (f *Facts) findAlarms() (all []*Alarm) {
	last := map[string]*Alarm{}
	for _, i := range f.All(evidence.AlarmRaised, evidence.NoSpace, evidence.AlarmActive, evidence.HashDiffers, evidence.AlarmDisarmed, evidence.Defragmented) {
		name := "NOSPACE"
		if f.Is(i, evidence.HashDiffers) || f.Text(i).Reason == "CORRUPT" {
			name = "CORRUPT"
		}
		switch a := last[name]; {
		case !f.Is(i, evidence.AlarmDisarmed, evidence.Defragmented):
			if a == nil || a.Disarmed != None && f.Time(i)-f.Time(a.Disarmed) > Moment {
				a = &Alarm{Name: name}
				last[name], all = a, append(all, a)
			}
			a.Lines, a.Disarmed, a.Defragmented = append(a.Lines, i), None, None
		case a == nil || a.Disarmed != None:
		case f.Is(i, evidence.AlarmDisarmed):
			a.Disarmed = i
		default:
			a.Defragmented = i
		}
	}
	return all
}
