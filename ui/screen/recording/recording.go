// Package recording has the recording of a real cluster, as the screen shows it. It owns the session of its steps. The code
// that reads the files makes one, and needs no screen for that.
package recording

import (
	"raftviz/cluster"
	"raftviz/cluster/say"
	"raftviz/cluster/session"
	"raftviz/cluster/view"
	"raftviz/ui/frame"
)

// Recording has steps that nobody can change, and the report about them.
type Recording struct {
	Session *session.Session
	Report  *frame.Report
	// Lab returns the session of a lab that starts from copies of the data directories.
	Lab func() (*session.Session, error)
	// Remove removes temporary files, when the screen is closed. It can be nil.
	Remove func() error
	// files has the content of the disk view for the members that it has shown already.
	files map[view.NodeID]*frame.Disk
}

// New returns the recording that a report is about.
func New(steps *cluster.Recording, report *frame.Report, lab func() (*session.Session, error)) *Recording {
	return &Recording{Session: session.Recorded(steps), Report: report, Lab: lab, files: map[view.NodeID]*frame.Disk{}}
}

// FilesOf returns the content of the disk view for a member. newest is the number of the last step.
func (r *Recording) FilesOf(id view.NodeID, newest int) *frame.Disk {
	if r.files[id] == nil {
		d := &frame.Disk{Node: id, Step: newest, Listing: r.Report.Listing(id)}
		if d.Listing == nil {
			d.Err = say.Errorf("the data directory of this member was not opened")
		}
		r.files[id] = d
	}
	return r.files[id]
}
