// Package debug builds a user's program for "raftviz debug" and "raftviz explore". Only the command line imports it. So no
// script, session, lesson, link, hand-in, request or guest can name a program.
//
// The RawNode runs in the user's process. The lab sends it a command, such as "run the next statement". The agent there
// writes a note for each call into raft, the WAL, the Storage and the transport. It ends the command when all goroutines
// wait, which the scheduler's counters show, or else their stacks.
//
// A node.Node follows these notes through raw.Mirror, and emits the usual events. So the schedule, the network and the
// checks are the lab's own. The steps have labels in place of the program's data, which can differ in each run. The lab
// sees a store only through GET, so "compare" sends requests that make no step.
//
// With Options.Lines, each statement of the user's module also calls the agent, which reports its line and its values. Package
// linelog keeps these beside the steps.
//
// The hooks must behave as the libraries do. libraries_test.go has a row for each method, and runs it with and without
// them. The hooks compile only inside a program, so run this after you change one:
//
//	RAFTVIZ_TEST_EFFORT=3 go test ./internal/debug
package debug

import (
	"context"
	"maps"
	"os"
	"slices"
	"time"

	"raftviz/cluster/debuggee"
	"raftviz/cluster/say"
	"raftviz/internal/debug/build"
	"raftviz/internal/debug/host"
	"raftviz/internal/debug/procgroup"
)

// Options says how a program runs.
type Options struct {
	// Arguments are the user's own ones for the program.
	Arguments []string
	// Patience is the time after which a statement counts as still running.
	Patience time.Duration
	// Put is the request that answers after its commit, and Read the linearizable one, such as "GET /kv/{key}". "none" says
	// that the program has no such request. For "", the source decides.
	Put, Read string
	// Files is a folder whose content each node finds in its own folder at its first start, "" for none.
	Files string
	// Downloading gets the progress of a download of raftexample. It can be nil.
	Downloading func(Download)
	// Lines makes the program record its lines, their values and its goroutines: see processes.Group.Lines.
	Lines bool
}

// BuildWith builds the main package in dir for session.OfProgram. When ctx ends, all processes are killed and the build is
// removed. If dir is "raftexample", and no folder has that name, it downloads and builds etcd's program.
func BuildWith(ctx context.Context, dir string, o Options) (*debuggee.Program, error) {
	if namesExample(dir) {
		return BuildExample(ctx, o)
	}
	if !procgroup.Supported {
		return nil, errNeedsUnix
	}
	return target{ctx: ctx, dir: dir}.buildWith(o)
}

var errNeedsUnix = say.Errorf("stepping a program needs Unix; on Windows, run raftviz in WSL")

func (t target) buildWith(o Options) (*debuggee.Program, error) {
	all, err := host.Arguments(o.Arguments)
	if err != nil {
		return nil, err
	}
	declared, err := debuggee.Declare(o.Put, o.Read)
	if err != nil {
		return nil, err
	}
	if o.Files != "" {
		if err := host.CheckNodeFiles(o.Files); err != nil {
			return nil, say.Errorf("%s: %w", "--files", err)
		}
	}
	t.arguments, t.declared = o.Arguments, declared
	t.config = host.Config{Arguments: all, Patience: o.Patience, NodeFiles: o.Files, RecordsLines: o.Lines}
	return t.build(t.ctx)
}

// target is a program as the command line has named it.
type target struct {
	ctx       context.Context
	dir       string
	arguments []string
	declared  debuggee.Declared
	config    host.Config
	// example is nil for a program in the folder dir.
	example *debuggee.Example
	// downloading is for build.Example.
	downloading func(module string)
}

// compile builds the program in the folder work.
func (t target) compile(ctx context.Context, work string) (*build.Result, error) {
	if t.example != nil {
		return build.Example(ctx, work, t.config.RecordsLines, t.downloading)
	}
	return build.Program(ctx, t.dir, work, t.config.RecordsLines)
}

// build builds the program, unless building ends first.
func (t target) build(building context.Context) (*debuggee.Program, error) {
	work, err := os.MkdirTemp("", "build-")
	if err != nil {
		return nil, err
	}
	remove := func() { _ = os.RemoveAll(work) }
	built, err := t.compile(building, work)
	if err != nil {
		remove()
		return nil, err
	}
	context.AfterFunc(t.ctx, remove)
	t.config.Executable, t.config.ShownNames = built.Executable, built.ShownNames
	p := &debuggee.Program{
		Source: built.Source, Name: t.dir, Arguments: t.arguments, Declared: t.declared, Rebuild: t.rebuild, Await: t.await,
		NodeFiles: t.config.NodeFiles, Example: t.example,
		NewHost: func() (debuggee.Host, error) { return host.New(t.ctx, t.config) },
		Edited:  func() string { return firstEdited(built.Files) },
	}
	if t.example != nil { // its files are in no folder of the user
		p.Edited = func() string { return "" }
	}
	p.ForSearch = func(ctx context.Context) (hasty, patient *debuggee.Program) {
		return t.variant(ctx, p, searchPatience), t.variant(ctx, p, ScriptPatience)
	}
	p.RunPlain = func(ctx context.Context, nodes int) (*say.Text, error) { return p.RunPlainWith(ctx, nodes, nil) }
	p.RunPlainWith = func(ctx context.Context, nodes int, change *debuggee.Change) (*say.Text, error) {
		plain, err := built.CompilePlain(ctx)
		if err != nil {
			return nil, err
		}
		return host.Plain{Stepped: t.config, Executable: plain, Nodes: nodes, Forms: p.Requests(), Change: change}.Run(ctx)
	}
	return p, nil
}

// A statement counts as still running after these times. A search meets a loop that hangs many times, so it waits less.
const (
	ScriptPatience = 10 * time.Second
	searchPatience = time.Second
)

// variant returns a program with another patience, whose processes record no lines and end with ctx.
func (t target) variant(ctx context.Context, p *debuggee.Program, patience time.Duration) *debuggee.Program {
	t.config.Patience, t.config.RecordsLines = patience, false
	other := *p
	other.Lines = nil
	other.NewHost = func() (debuggee.Host, error) { return host.New(ctx, t.config) }
	return &other
}

func (t target) rebuild(check func() error) (p *debuggee.Program, err error) {
	t.downloading = func(string) {} // the screen has the terminal
	if stopped := t.await(check, func(ctx context.Context) { p, err = t.build(ctx) }); stopped != nil {
		return nil, stopped
	}
	return p, err
}

// await implements debuggee.Program.Await.
func (t target) await(check func() error, work func(context.Context)) error {
	ctx, cancel := context.WithCancel(t.ctx)
	defer cancel()
	done := make(chan struct{})
	go func() {
		defer close(done)
		work(ctx)
	}()
	for {
		if stopped := check(); stopped != nil {
			cancel()
			<-done
			return stopped
		}
		select {
		case <-done:
			return nil
		case <-time.After(100 * time.Millisecond):
		}
	}
}

func firstEdited(files map[string]*string) string {
	for _, name := range slices.Sorted(maps.Keys(files)) {
		if now, _ := os.ReadFile(name); string(now) != *files[name] {
			return name
		}
	}
	return ""
}
