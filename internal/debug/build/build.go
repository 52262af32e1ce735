// Package build compiles a user's program so that raftviz can step it. It changes no file of the user: all changes are in
// an overlay for "go build".
//
//   - settings.go reads the user's settings of Go.
//   - packages.go asks Go for the program's packages, and refuses other shapes than raftexample's.
//   - versions.go finds the version of raft, and explains a version that does not fit.
//   - marks.go marks the statements of the user's Ready loop.
//   - lines.go adds the calls that record each line. sites.go describes a line, and scopes.go its names.
//   - parameters.go looks for the parameters with which a put waits, and a read is linearizable.
//   - hooks.go adds the package agent and the files of _hooks to raft, wal and rafthttp.
//   - loopback.go keeps the program's listeners on this machine, and adds the hook to package net.
//   - overlay.go writes the overlay, also for modules in Go's module cache.
//   - raftexample.go downloads etcd's raftexample, and builds a copy of it.
package build

import (
	"bytes"
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"maps"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strings"

	"raftviz/cluster/debuggee"
	"raftviz/cluster/say"
	"raftviz/internal/debug/procgroup"
)

// Result is a program that was built.
type Result struct {
	debuggee.Source
	Executable string
	builder    builder
}

// CompilePlain builds the program without hooks, and returns the executable. Only its listeners differ: see bindToLoopback.
func (r *Result) CompilePlain(ctx context.Context) (executable string, err error) {
	b := r.builder
	b.ctx, executable = ctx, filepath.Join(b.work, "plain")
	file, err := b.loopback.write(b.work)
	if err != nil {
		return "", err
	}
	if _, err := b.runOnModule("build", "-trimpath", "-buildvcs=false", "-ldflags=-s -w", "-overlay", file, "-o", executable, "."); err != nil {
		return "", errCompile(err)
	}
	return executable, nil
}

// builder builds one program.
type builder struct {
	ctx context.Context
	// dir is the folder of the main package, as the user has written it. work is the folder for all results.
	dir, work string
	// shownDir replaces dir in the names of the files, unless it is "".
	shownDir string
	// environment has variables for Go that replace the user's.
	environment []string
	// toolchain is a GOROOT that replaces the user's, "" for none.
	toolchain string
	// added has further files of the main package, which record no lines. loopback has the changes that each build gets.
	added, loopback overlay
	overlay         overlay
	settings        goSettings
	// modFile is the go.mod that Go reads. flags are the flags that name it to the commands list and build.
	modFile string
	flags   []string
	// recordsLines is set if the program must record its lines and values.
	recordsLines bool
}

// Program builds the main package in dir. It writes only into the empty folder work. An error has one line.
func Program(ctx context.Context, dir, work string, recordsLines bool) (*Result, error) {
	work, err := filepath.Abs(work) // Go and the program run in other folders
	if err != nil {
		return nil, err
	}
	b := &builder{ctx: ctx, dir: dir, work: work, recordsLines: recordsLines}
	if err := b.checkFolderAndGo(); err != nil {
		return nil, err
	}
	return b.build()
}

// build builds the program without its lines if only these keep it from compiling.
func (b builder) build() (*Result, error) {
	r, err := b.buildOnce()
	misfit, isMisfit := errors.AsType[misfitError](err)
	switch {
	case !isMisfit:
		return r, err
	case !b.recordsLines:
		return nil, misfit.error
	}
	b.recordsLines = false
	if r, err = b.build(); err == nil {
		r.NoLines = say.New("raftviz records no lines, because the program does not compile with the calls for that: %s", placeInOverlay.ReplaceAllString(misfit.cause.Error(), "$1"))
	}
	return r, err
}

// misfitError says that a program compiles, but not with the overlay.
type misfitError struct {
	error
	cause error
}

// buildOnce has its own copy of the builder, because it changes it.
func (b builder) buildOnce() (*Result, error) {
	r := &Result{Executable: filepath.Join(b.work, "program")}
	b.overlay = overlay{}
	if err := b.readSettings(); err != nil {
		return nil, err
	}
	packages, err := b.listPackages()
	if err != nil {
		return nil, err
	}
	libraries, err := librariesOf(packages)
	if err != nil {
		return nil, err
	}
	r.Raft = libraries.version
	if err := b.markProgram(packages, libraries, r); err != nil {
		return nil, err
	}
	if err := b.hook(libraries); err != nil {
		return nil, err
	}
	maps.Copy(b.overlay, b.added)
	maps.Copy(b.overlay, b.loopback)
	r.builder = b
	return r, b.compile(r.Executable, libraries)
}

// compile builds with the overlay. With -trimpath, Go's build cache does not depend on the folder work.
func (b *builder) compile(executable string, l *libraries) error {
	file, err := b.overlay.write(b.work)
	if err != nil {
		return err
	}
	if l.raft.Module.releaseLine() == "" { // raft alone shows much sooner that its hooks do not fit
		if _, err := b.runOnModule("build", "-trimpath", "-overlay", file, l.raft.ImportPath); err != nil && placeInHook.MatchString(err.Error()) {
			return l.errMisfit(err)
		}
	}
	_, failure := b.runOnModule("build", "-trimpath", "-buildvcs=false", "-ldflags=-s -w", "-overlay", file, "-o", executable, ".")
	if failure == nil {
		return nil
	}
	// Only a build without the overlay tells whose error it is, and has the user's own columns.
	if _, err := b.runOnModule("build", "-trimpath", "-buildvcs=false", "-o", os.DevNull, "."); err != nil {
		return errCompile(err)
	}
	return misfitError{l.errMisfit(failure), failure}
}

func errCompile(err error) error { return say.Errorf("the program does not compile: %w", err) }

// runOnModule runs a command of go that reads modFile.
func (b *builder) runOnModule(command string, args ...string) ([]byte, error) {
	return b.runGo(slices.Concat([]string{command}, b.flags, args)...)
}

// runGo runs the command go in the program's folder, and returns its output.
func (b *builder) runGo(args ...string) ([]byte, error) { return b.runGoWatched(io.Discard, args...) }

// runGoWatched is runGo with a writer that also gets the standard error.
func (b *builder) runGoWatched(watcher io.Writer, args ...string) ([]byte, error) {
	cmd := exec.CommandContext(b.ctx, "go", args...)
	cmd.Dir = b.dir
	cmd.Env = append(cmd.Environ(), "TMPDIR="+b.work) // the user's can be a relative path
	cmd.Env = append(cmd.Env, b.environment...)
	if b.toolchain != "" {
		cmd.Path, cmd.Env = filepath.Join(b.toolchain, "bin", "go"), append(cmd.Env, "GOROOT="+b.toolchain, "GOTOOLCHAIN=local")
	}
	var output, complaints bytes.Buffer
	cmd.Stdout, cmd.Stderr = &output, io.MultiWriter(&complaints, watcher)
	group, err := procgroup.Start(cmd) // go does not end its compilers if it is killed
	if err == nil {
		err = cmd.Wait()
		group.End(cmd)
	}
	switch {
	case b.ctx.Err() != nil:
		return nil, b.ctx.Err()
	case errors.As(err, new(*exec.ExitError)):
		return nil, errors.New(b.firstComplaint(complaints.String()))
	}
	return output.Bytes(), err
}

var (
	// goChatter matches the lines of go that are no error.
	goChatter = regexp.MustCompile(`(?m)^(# |go: downloading ).*\n`)
	// relativePlace matches a place in a file, relative to the program's folder.
	relativePlace = regexp.MustCompile(`^[^/\s:][^\s:]*\.go:\d+`)
	// placeInOverlay matches a place in a file of the overlay. Only its name and its line are the user's.
	placeInOverlay = regexp.MustCompile(`^.*?/\d+-([^/]+\.go:\d+):\d+`)
)

// showPath returns the name that the user sees for a path from the program's folder.
func (b *builder) showPath(path string) string { return filepath.Join(cmp.Or(b.shownDir, b.dir), path) }

// firstComplaint returns the first error of go in one line, with a path that is right in the user's own folder.
func (b *builder) firstComplaint(complaints string) string {
	joined := strings.ReplaceAll(goChatter.ReplaceAllString(complaints, ""), "\n\t", " ")
	first, rest, _ := strings.Cut(strings.TrimSpace(joined), "\n")
	first = relativePlace.ReplaceAllStringFunc(first, func(place string) string { return b.showPath(place) })
	if rest != "" {
		return fmt.Sprintf("%s (+%d)", first, strings.Count(rest, "\n")+1)
	}
	return first
}
