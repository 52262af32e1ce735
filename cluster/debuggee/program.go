// Package debuggee is what a lab knows about a user's program and its processes. It starts no process and reads no clock:
// package debug does that, and only the command line calls it.
//
// A Process passes the lab's commands on, and keeps the notes that come back. Package node turns these into events.
//
// This folder is also a group. A package belongs here if the lab needs it to talk to a user's program, or to judge its
// answers. It may import no other group.
package debuggee

import (
	"context"
	"strings"

	"raftviz/cluster/debuggee/linelog"
	"raftviz/cluster/debuggee/wire"
	"raftviz/cluster/say"
	"raftviz/cluster/view"
)

// Source is what the build has found in a program. It is immutable.
type Source struct {
	// Files has the texts of the user's Go files, by their paths from the working directory.
	Files map[string]*string
	// File has the Ready loop, which receives a Ready in the line Waits.
	File  string
	Waits int
	// Stops has Waits, and the first line of each statement that the lab runs as one step.
	Stops []int
	Raft  view.RaftVersion
	// ShownNames has the name in Files for each of these files, by its name in a stack trace.
	ShownNames map[string]string
	// WaitNamed and ReadNamed are the lines that name WaitParameter and ReadParameter, nil for none.
	WaitNamed, ReadNamed *view.Source
	// ReadsClock is set if the files use time.Now, time.Since or time.Until.
	ReadsClock bool
	// Lines is nil unless the program records its lines. NoLines says why it does not, if it was meant to.
	Lines   *linelog.Table
	NoLines *say.Text
}

// placeOf returns the innermost frame in the user's files. A goroutine that has none counts as the Ready loop's.
func (s *Source) placeOf(stack []wire.Frame) *view.Source {
	for _, f := range stack {
		if shown, isOfUser := s.ShownNames[f.File]; isOfUser {
			return &view.Source{File: shown, Line: f.Line}
		}
	}
	return &view.Source{File: s.File, Line: s.Waits}
}

// Program is one build of a user's program.
type Program struct {
	Source
	// Name is its folder as the user has written it. Arguments are the user's own ones for it.
	Name      string
	Arguments []string
	// NodeFiles is the value of --files.
	NodeFiles string
	// Declared has the requests that the user has declared. See also Requests.
	Declared Declared
	// NewHost prepares the processes of a new cluster.
	NewHost func() (Host, error)
	// Edited returns one of the Files whose text has changed since the build, "" for none. It is safe to call at any time.
	Edited func() string
	// Rebuild builds the same folder again. It calls check regularly, and ends with its error.
	Rebuild func(check func() error) (*Program, error)
	// Await runs work in a goroutine, and calls check regularly meanwhile. An error of check cancels the work, and is returned.
	Await func(check func() error, work func(context.Context)) error
	// ForSearch returns the same build with the patience of a search, and with that of a script. Their processes end with ctx.
	ForSearch func(ctx context.Context) (hasty, patient *Program)
	// RunPlain builds the program without raftviz's changes, and runs a cluster of it on loopback. failure says why no put has
	// committed there. It is nil if one has.
	RunPlain func(ctx context.Context, nodes int) (failure *say.Text, err error)
	// RunPlainWith is RunPlain for a program whose commit a put and a get do not show.
	RunPlainWith func(ctx context.Context, nodes int, c *Change) (failure *say.Text, err error)
	// Example describes the raftexample that raftviz has downloaded. It is nil for a program from a folder.
	Example *Example
}

// Example is what raftviz knows about its version of etcd's raftexample.
type Example struct {
	// Version is that of etcd, such as "3.6.8".
	Version string
	// SnapshotEntries is the number of new entries after which a node has taken a snapshot, and has compacted all older ones.
	SnapshotEntries int
}

// Thresholds has the values of raftexample's defaultSnapshotCount and snapshotCatchUpEntriesN. The zero value keeps its own.
type Thresholds struct{ Snapshot, CatchUp uint64 }

// AreSet reports whether they replace raftexample's own values.
func (t Thresholds) AreSet() bool { return t != Thresholds{} }

// ThresholdsVariable is the environment variable from which the copy of raftexample reads the two numbers.
const ThresholdsVariable = "RAFTVIZ_THRESHOLDS"

// Change has writes after which a GET no longer has the answer of a new cluster.
type Change struct {
	Writes []wire.Request
	Get    wire.Request
	Before view.Answer
}

// Host starts the processes of one cluster.
type Host interface {
	Start(Place) (Pipe, error)
	URL(view.NodeID) string
	Close() error
}

// Place decides the arguments of a process. The process gets the URLs of the nodes up to LastPeer.
type Place struct {
	ID, LastPeer view.NodeID
	Joins        bool
	Thresholds   Thresholds
	Halt         wire.Halt
}

// Pipe leads to a process.
type Pipe interface {
	// Exchange sends a command, and returns the notes up to its end. After an error the process has ended, and the notes are
	// its last ones.
	Exchange(wire.Command) ([]*wire.Note, error)
	// Kill ends the process with SIGKILL, and waits for that. It can be called again.
	Kill()
}

// Exit is the error for a process that has ended by itself.
type Exit struct {
	// Status is like "exit status 1". IsClean is set for status 0, and IsUsage if the program does not know a flag.
	Status           string
	IsClean, IsUsage bool
	// Panic is the message of a panic, or "". Place is its innermost frame in the user's files, or nil.
	Panic    string
	Place    *view.Source
	LastLine string
	// RealSeconds is set if the process has failed between two commands. It is the time from its start to the second one.
	RealSeconds int
}

func (e *Exit) Error() string           { return e.Say().String() }
func (e *Exit) In(p say.Printer) string { return e.Say().In(p) }

// Say returns the end of the process as a part of a sentence.
func (e *Exit) Say() *say.Text {
	switch {
	case e.RealSeconds > 0:
		plain := *e
		plain.RealSeconds = 0
		return say.New("%s; it ended between two steps: its own timers use the real clock, which has run for %d s since its start, "+
			"also without ticks; if one of them is a timeout, raise it", plain.Say(), e.RealSeconds)
	case e.Panic != "" && e.Place != nil:
		return say.New("%s (%s)", e.Panic, e.Place.String())
	case e.Panic != "":
		return say.New("%s", e.Panic)
	case e.IsUsage:
		return say.New("%s; give the program's flags after --, with {id}, {port} and {peers}, and those of raftviz before it", e.LastLine)
	case e.LastLine == "":
		return say.New("the program ended with %s", e.Status)
	}
	return say.New("the program ended with %s; its last output is: %s", e.Status, e.LastLine)
}

// LacksFile reports whether the last words of the process are about a missing file or folder.
func (e *Exit) LacksFile() bool {
	return strings.Contains(e.Panic+e.LastLine, "no such file or directory")
}

// WithFolderHint adds the remedy for a missing file to an error.
func WithFolderHint(err error) error {
	return say.Errorf("%w; it runs in a temporary folder, and --files DIR copies the files and folders that it needs there", err)
}

// StillRunning is the error for a statement that has not ended in time.
type StillRunning struct {
	*say.Text
	Node view.NodeID
}

func (e *StillRunning) Error() string { return e.String() }

// Unsupported returns the error for a program that uses something that raftviz cannot step.
func Unsupported(what any) error {
	return say.Errorf("the program uses %s, which raftviz cannot step; the recorder in docs/open.md can show its Readies afterwards", what)
}
