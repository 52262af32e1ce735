// Package debug builds a user's program for "raftviz debug". It is the only code that starts programs, and only the command
// line imports it. So no script, session, lesson, link, hand-in, request or guest can name one.
package debug

import (
	"context"
	"maps"
	"os"
	"slices"
	"time"

	"raftviz/cluster/debug/internal/build"
	"raftviz/cluster/debug/internal/host"
	"raftviz/cluster/internal/debuggee"
	"raftviz/cluster/say"
)

// Build builds the main package in dir for session.OfProgram. arguments are the user's own ones for the program. A statement
// counts as still running after patience. When ctx ends, all processes are killed and the build is removed.
func Build(ctx context.Context, dir string, arguments []string, patience time.Duration) (*debuggee.Program, error) {
	if !host.Supported {
		return nil, say.Errorf("stepping a program needs Unix; on Windows, run raftviz in WSL")
	}
	all, err := host.Arguments(arguments)
	if err != nil {
		return nil, err
	}
	return target{ctx, dir, arguments, host.Config{Arguments: all, Patience: patience}}.build(ctx)
}

// target is a program as the command line has named it.
type target struct {
	ctx       context.Context
	dir       string
	arguments []string
	config    host.Config
}

// build builds the program, unless building ends first.
func (t target) build(building context.Context) (*debuggee.Program, error) {
	work, err := os.MkdirTemp("", "build-")
	if err != nil {
		return nil, err
	}
	remove := func() { _ = os.RemoveAll(work) }
	built, err := build.Program(building, t.dir, work)
	if err != nil {
		remove()
		return nil, err
	}
	context.AfterFunc(t.ctx, remove)
	t.config.Executable, t.config.ShownNames = built.Executable, built.ShownNames
	return &debuggee.Program{
		Source: built.Source, Name: t.dir, Arguments: t.arguments, Rebuild: t.rebuild,
		NewHost: func() (debuggee.Host, error) { return host.New(t.ctx, t.config) },
		Edited:  func() string { return firstEdited(built.Files) },
	}, nil
}

func (t target) rebuild(check func() error) (p *debuggee.Program, err error) {
	building, cancel := context.WithCancel(t.ctx)
	defer cancel()
	done := make(chan struct{})
	go func() {
		defer close(done)
		p, err = t.build(building)
	}()
	for {
		if stopped := check(); stopped != nil {
			cancel()
			<-done
			return nil, stopped
		}
		select {
		case <-done:
			return p, err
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
