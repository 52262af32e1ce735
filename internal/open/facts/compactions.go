package facts

import "raftviz/internal/open/evidence"

// compaction is a compaction of a member's database. It is an entry of the raft log, so all members that keep up with
// the leader begin it at the same time.
type compaction struct {
	// Line is the line in which this member reports the compaction. First is the earliest such line of all members for
	// the same revision. Both are indexes of Facts.Lines.
	Line, First int
	// Late is set if the member began it much later, and its clock cannot be the reason.
	Late bool
}

// began returns the time at which the work of a line with a duration began.
func (f *Facts) began(line int) int64 { return f.Time(line) - f.Lines[line].Took }

func (f *Facts) compactions() (all []*compaction) {
	type entry struct {
		history  *History
		revision uint64
	}
	delay := func(c *compaction) int64 { return f.began(c.Line) - f.began(c.First) }
	first, last := map[entry]int{}, map[*Life]*compaction{}
	for _, i := range f.All(evidence.Compacted) {
		p := f.LifeOf(i)
		e := entry{p.History, f.Lines[i].Index}
		if _, ok := first[e]; !ok || e.revision == 0 {
			first[e] = i
		}
		c := &compaction{Line: i, First: first[e]}
		c.Late = f.began(i)-f.Latest(c.First) > Moment && f.SameClock(p.Member, f.Lines[c.First].Member)
		if before := last[p]; before != nil && max(delay(c)-delay(before), delay(before)-delay(c)) < Moment {
			c.Late, before.Late = false, false // a clock that was set shows as the same delay each time
		}
		last[p], all = c, append(all, c)
	}
	return all
}
