package session

import (
	"slices"
	"sync/atomic"

	"raftviz/cluster"
	"raftviz/cluster/disk"
	"raftviz/cluster/say"
	"raftviz/cluster/userfile"
)

// Limits are the limits of a guest: a user who reaches this process over the network.
type Limits struct {
	// Steps is the maximum number of steps of a cluster. Kept is how many of them stay in the memory.
	Steps, Kept int
	// Branches is the maximum number of clusters.
	Branches int
	// Line is the maximum length of a command line in bytes. It also limits keys and values.
	Line int
	// Files limits the size of the nodes' files and of duplicated messages, nil for no limit. All sessions of a guest share it.
	Files *disk.Quota
	// NoSearch forbids "can", "explore", "seeds" and the replays of "why" while it is true, except in the lines of a lesson. It can be nil.
	NoSearch *atomic.Bool
}

// forbidsSearch reports whether a line with these options must not search now. l can be nil.
func (l *Limits) forbidsSearch(options []Option) bool {
	return l != nil && l.NoSearch != nil && l.NoSearch.Load() && !slices.Contains(options, OfLesson)
}

// ForGuest returns a session for a guest. Its clusters have temporary directories, and no command of it can read or
// write a file that the guest names.
func ForGuest(l Limits) *Session { return &Session{limits: &l, keep: l.Kept} }

// Limited returns a session with the limits of a guest, in which the local user can name files. The caller must refuse
// an untrusted command that names one.
func Limited(l Limits) *Session {
	s := ForGuest(l)
	s.files = userfile.Local
	return s
}

// Reading returns a session that only looks at the cluster of another session.
func Reading(r *cluster.Recording, l Limits) *Session { return ForGuest(l).with("recording", r.Lab) }

// UsesFiles reports whether the user can name files that commands read and write.
func (s *Session) UsesFiles() bool { return s.files.Granted() }

// check returns an error if a cluster has reached the maximum number of steps, or the files their maximum size.
func (l *Limits) check(step int) error {
	if l == nil || step < l.Steps {
		return l.checkFiles()
	}
	return say.Errorf("the cluster has %d steps, and no more are allowed here; the command \"cluster\" starts a new one", step)
}

// quota returns the limit of the files, nil for none.
func (l *Limits) quota() *disk.Quota {
	if l == nil {
		return nil
	}
	return l.Files
}

// checkFiles returns an error if the files and duplicated messages of the guest's clusters are too large.
func (l *Limits) checkFiles() error {
	if !l.quota().Exceeded() {
		return nil
	}
	return say.Errorf("the duplicated messages and the files of your clusters have more than %d MiB; in the lab or lesson with the largest one, type \"cluster\" and then delete-branch", l.Files.Bytes()>>20)
}
