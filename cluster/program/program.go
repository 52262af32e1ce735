// Package program runs a Ready loop that a user has written in Go. An interpreter runs the file, so the user
// needs no compiler and no network.
//
// The loop does not work on the node itself. For each Ready, the program records which calls the loop makes,
// and the node then does the same in stages. So a node can crash between any two calls.
package program

import (
	"cmp"
	"errors"
	"io"
	"io/fs"
	"reflect"
	"regexp"

	"github.com/traefik/yaegi/interp"
	"go.etcd.io/etcd/raft/v3"
	"go.etcd.io/etcd/raft/v3/raftpb"

	"raftviz/cluster/internal/userfile"
	"raftviz/cluster/rule"
	"raftviz/cluster/say"
	"raftviz/cluster/view"
)

// Program is a Ready loop in Go. It is not safe for concurrent use.
type Program struct {
	file string
	// run calls the user's function with the node current.
	run     func()
	current *node
}

// Load reads and compiles a file with a function readyLoop: see Template.
func Load(file string) (*Program, error) { return LoadWith(userfile.Local, file) }

// LoadWith is Load for a command, whose user may have no access to files.
func LoadWith(files userfile.Access, file string) (*Program, error) {
	source, err := files.Read(file, userfile.Kind{Noun: say.Word("a loop"), MaxBytes: maxBytes})
	if errors.Is(err, fs.ErrNotExist) { // in the form that os.IsNotExist knows
		return nil, &fs.PathError{Op: "open", Path: file, Err: userfile.Cause(err)}
	}
	if err != nil {
		return nil, err
	}
	return compile(file, source)
}

// The limits of a file. Each cluster of "raftviz loop check" compiles it again.
const (
	maxBytes          = 256 << 10
	maxFileStatements = 2_000
)

func compile(file, source string) (p *Program, err error) {
	defer func() {
		if r := recover(); r != nil {
			err = say.Errorf("%s: the interpreter cannot run this file: %v", file, r)
		}
	}()
	if source, err = prepare(file, source); err != nil {
		return nil, err
	}
	p = &Program{file: file, current: &node{}} // a function init runs before the first Ready
	in := interp.New(interp.Options{Stdout: io.Discard, Stderr: io.Discard})
	if err := in.Use(p.symbols()); err != nil {
		return nil, err
	}
	if _, err := in.Eval(source); err != nil {
		return nil, say.Errorf("%s:%s", file, position.ReplaceAllString(err.Error(), "$1:"))
	}
	run, err := in.Eval("main." + entryPoint)
	if err != nil {
		return nil, err
	}
	p.run = run.Interface().(func())
	return p, nil
}

// position matches the position in an error of the interpreter. Its column is wrong: see prepare.
var position = regexp.MustCompile(`^(?:_\.go:)?([0-9]+):[0-9]+:`)

// symbols returns the packages that a program can import, and the functions that prepare calls.
func (p *Program) symbols() interp.Exports {
	pb := map[string]reflect.Value{
		"Entry": reflect.ValueOf((*raftpb.Entry)(nil)), "HardState": reflect.ValueOf((*raftpb.HardState)(nil)),
		"Snapshot": reflect.ValueOf((*raftpb.Snapshot)(nil)), "Message": reflect.ValueOf((*raftpb.Message)(nil)),
		"EntryNormal": reflect.ValueOf(raftpb.EntryNormal), "EntryConfChange": reflect.ValueOf(raftpb.EntryConfChange),
		"EntryConfChangeV2": reflect.ValueOf(raftpb.EntryConfChangeV2),
	}
	for number, name := range raftpb.MessageType_name {
		pb[name] = reflect.ValueOf(raftpb.MessageType(number))
	}
	return interp.Exports{
		raftPath + "/raft": {
			"Ready": reflect.ValueOf((*raft.Ready)(nil)), "SoftState": reflect.ValueOf((*raft.SoftState)(nil)),
			"IsEmptySnap": reflect.ValueOf(raft.IsEmptySnap), "IsEmptyHardState": reflect.ValueOf(raft.IsEmptyHardState),
			"StateFollower": reflect.ValueOf(raft.StateFollower), "StateCandidate": reflect.ValueOf(raft.StateCandidate),
			"StateLeader": reflect.ValueOf(raft.StateLeader), "StatePreCandidate": reflect.ValueOf(raft.StatePreCandidate),
		},
		raftpbPath + "/raftpb": pb,
		labPath + "/lab": {
			"Node": reflect.ValueOf(func() *node { return p.current }),
			"At":   reflect.ValueOf(func(line int) { p.current.at(line) }),
			"Ended": reflect.ValueOf(func() bool {
				p.current.ended = p.current.taken
				return p.current.ended
			}),
		},
	}
}

// Plan runs the program for one Ready. It returns the stages in the order in which the program calls them, and
// the rules that the program breaks by the arguments of its calls.
func (p *Program) Plan(rd raft.Ready) (stages []view.Stage, broken rule.Set, err error) {
	n := &node{ready: rd}
	p.current = n
	defer func() {
		if r := recover(); r != nil && r != any(stop{}) {
			n.err = cmp.Or(n.err, say.Errorf("panic: %v", r))
		}
		if n.err != nil {
			err = say.Errorf("%s:%d: %w", p.file, n.line, n.err)
		}
		stages, broken = n.stages, n.broken
	}()
	p.run()
	if n.ended {
		return
	}
	n.err = say.Errorf("readyLoop has returned; it must run for ever: for { select { case rd := <-n.Ready(): … } }")
	return
}
