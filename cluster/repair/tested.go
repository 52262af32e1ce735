package repair

import (
	"cmp"
	"fmt"
	"slices"

	"raftviz/cluster/say"
)

// The clusters that `make repairs` compares with the lab have one of these versions, and three or five voters, to which
// a fault can add one.
const (
	oldestTested, newestTested = 5, 7
	fewestTested, mostTested   = 3, 6
)

// untested says why a situation is of no kind that was compared with real etcd, nil if it is of one. The lab has no
// evidence then that its result holds.
func untested(sources []Source) *say.Text {
	var files []*Files
	for _, s := range sources {
		if s.Files != nil {
			files = append(files, s.Files)
		}
	}
	return cmp.Or(untestedVersions(files), unfitDatabase(sources), unmodelled(files), untestedSize(newestOf(sources)))
}

func untestedVersions(files []*Files) *say.Text {
	var minors []int
	for _, f := range files {
		minors = append(append(minors, f.Minor), f.Started...)
	}
	slices.Sort(minors)
	minors = slices.DeleteFunc(slices.Compact(minors), func(minor int) bool { return minor == 0 })
	names := say.Each(minors, func(minor int) string { return fmt.Sprint("3.", minor) })
	switch {
	case len(minors) == 0:
		return say.New("the files do not have the version of etcd")
	case len(minors) > 1:
		return say.New("the cluster has mixed versions (%s), which the lab does not model. A member cannot join a cluster of a newer version", say.Join(names, ", "))
	case minors[0] < oldestTested || minors[0] > newestTested:
		return say.New("no repair was compared with etcd %s", names[0])
	}
	return nil
}

// unfitDatabase names a restored database that could not be compared with another one.
func unfitDatabase(sources []Source) *say.Text {
	for _, s := range sources {
		if s.Files == nil || !s.Files.Restored() {
			continue
		}
		for _, other := range sources {
			if other.ID == s.ID || other.Files == nil || other.Damaged {
				continue
			}
			if _, compared := Differ(s.Files, other.Files); !compared {
				return say.New("the database of %v was restored from a snapshot, and cannot be compared with that of %v", s.ID, other.ID)
			}
		}
	}
	return nil
}

// unmodelled names a fault that lasts at the end of the logs, and that the lab does not have.
func unmodelled(files []*Files) *say.Text {
	for _, f := range files {
		if f.Fault != nil {
			return say.New("the logs end with a fault that the lab does not model: %s", f.Fault)
		}
	}
	return nil
}

func untestedSize(newest Source) *say.Text {
	if c := newest.Config; c != nil && (len(c.Voters) < fewestTested || len(c.Voters) > mostTested) {
		return say.New("no repair was compared with a cluster of this size (voters: %d)", len(c.Voters))
	}
	return nil
}
