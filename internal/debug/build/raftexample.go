package build

import (
	"bytes"
	"context"
	_ "embed"
	"errors"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"

	"raftviz/cluster/debuggee"
	"raftviz/cluster/say"
)

// This file builds etcd's own raftexample. Only its version and its checksums are in raftviz. Go downloads the source.

// These module files pin raftexample. They have the versions of internal/live/upstream, and a test compares them.
var (
	//go:embed raftexample/go.mod.txt
	exampleMod string
	//go:embed raftexample/go.sum.txt
	exampleSum string
)

const (
	// ExampleName stands for the folder in the names of raftexample's files.
	ExampleName = "raftexample"
	// ExampleModule and ExampleVersion name the module that has raftexample.
	ExampleModule, ExampleVersion = "go.etcd.io/etcd/v3", "v3.6.14"

	examplePackage = ExampleModule + "/contrib/raftexample"
)

// thresholdsFile joins the copy of raftexample. It sets two variables before main runs, unless the environment has no values.
const (
	thresholdsFile = "raftviz_thresholds.go"
	thresholdsCode = `package main

import (
	"fmt"
	"os"
)

func init() {
	fmt.Sscan(os.Getenv("` + debuggee.ThresholdsVariable + `"), &defaultSnapshotCount, &snapshotCatchUpEntriesN)
}
`
)

// ExampleModules returns the number of modules that raftexample needs, with its own.
func ExampleModules() int { return strings.Count(exampleMod, "\n\t") }

// Example is Program for raftexample. It calls downloading for each module that Go begins to download, and then with "" if there
// was one.
func Example(ctx context.Context, work string, recordsLines bool, downloading func(module string)) (*Result, error) {
	work, err := filepath.Abs(work)
	if err != nil {
		return nil, err
	}
	if _, err := exec.LookPath("go"); err != nil {
		return nil, WithoutExample(say.Errorf("the command go is not in PATH, and raftviz needs it to build raftexample"))
	}
	b := &builder{ctx: ctx, dir: filepath.Join(work, ExampleName), shownDir: ExampleName, work: work, recordsLines: recordsLines}
	if err := b.writeExampleModule(); err != nil {
		return nil, err
	}
	source, err := b.downloadExample(downloading)
	if err != nil {
		return nil, err
	}
	if err := os.CopyFS(b.dir, os.DirFS(source)); err != nil {
		return nil, err
	}
	dir, err := filepath.EvalSymlinks(b.dir) // Go can know the folder by either name
	if err != nil {
		return nil, err
	}
	b.added = overlay{filepath.Join(b.dir, thresholdsFile): thresholdsCode, filepath.Join(dir, thresholdsFile): thresholdsCode}
	return b.build()
}

// LacksExample reports whether Example would download something. It uses no network. work is an empty folder.
func LacksExample(ctx context.Context, work string) bool {
	b := &builder{ctx: ctx, dir: filepath.Join(work, ExampleName), work: work}
	if b.writeExampleModule() != nil { // Example fails in the same way, before any download
		return false
	}
	b.environment = append(b.environment, "GOPROXY=off", "GONOPROXY=none")
	_, err := b.downloadExample(func(string) {})
	return err != nil
}

// WithoutExample adds what a user can do who cannot run raftexample.
func WithoutExample(err error) error {
	return say.Errorf(`%w; "raftviz --view inside" shows its parts without running it`, err)
}

// writeExampleModule writes the module files. The user's settings of Go apply, except those that would choose other module files.
func (b *builder) writeExampleModule() error {
	if err := os.Mkdir(b.dir, 0o700); err != nil {
		return err
	}
	for name, text := range map[string]string{"go.mod": exampleMod, "go.sum": exampleSum} {
		if err := os.WriteFile(filepath.Join(b.dir, name), []byte(text), 0o600); err != nil {
			return err
		}
	}
	b.environment = []string{"GO111MODULE=on", "GOWORK=off"}
	flags, err := b.runGo("env", "GOFLAGS")
	if err != nil {
		return b.errExample(say.Errorf("go cannot build raftexample: %w", err))
	}
	b.environment = append(b.environment, "GOFLAGS="+strings.TrimSpace(string(flags))+" -mod=readonly -modfile=")
	return nil
}

// downloadExample returns the folder of raftexample in Go's module cache. Go downloads what the cache lacks, and checks it against
// go.sum. It uses no network otherwise, and ignores what an interrupted download has left.
func (b *builder) downloadExample(downloading func(module string)) (dir string, err error) {
	watcher := &downloadWatcher{downloading: downloading}
	output, err := b.runGoWatched(watcher, "list", "-deps", "-f", "{{if not .DepOnly}}{{.Dir}}{{end}}", examplePackage)
	if watcher.hasDownloaded {
		downloading("")
	}
	if err != nil {
		return "", b.errExample(explainListError(placeOfImport.ReplaceAllString(err.Error(), "")))
	}
	if dir = strings.TrimSpace(string(output)); dir == "" { // with -e in GOFLAGS, go does not fail
		return "", b.errExample(say.Errorf("go does not find raftexample, and GOFLAGS hides the reason"))
	}
	return dir, nil
}

var (
	// placeOfImport matches the beginning of an error about a module: the place at which another module imports it.
	placeOfImport = regexp.MustCompile(`^(go: |.*\.go:\d+:\d+: )`)
	// failedFetch matches the errors of go about a proxy or a host that has not given it a module.
	failedFetch = regexp.MustCompile(`GOPROXY=off|(Get|read|reading) "?(https?|file)://|unrecognized import path|git ls-remote`)
	// wrongChecksum matches the error about a module that differs from go.sum, and captures the module.
	wrongChecksum = regexp.MustCompile(`verifying (\S+): checksum mismatch`)
)

// explainListError blames the network only if a download has failed.
func explainListError(cause string) error {
	if module := wrongChecksum.FindStringSubmatch(cause); module != nil {
		return say.Errorf("go refuses %s because of a checksum mismatch: your proxy or your module cache has changed it", module[1])
	}
	if failedFetch.MatchString(cause) {
		return say.Errorf("go cannot download raftexample (%s); the first start needs a network", cause)
	}
	return say.Errorf("go cannot build raftexample: %w", errors.New(cause))
}

// errExample is WithoutExample, unless the user has interrupted the command.
func (b *builder) errExample(err error) error {
	if b.ctx.Err() != nil {
		return b.ctx.Err()
	}
	return WithoutExample(err)
}

// downloadWatcher reads the standard error of go.
type downloadWatcher struct {
	downloading   func(module string)
	hasDownloaded bool
	// partial is the beginning of the next line.
	partial []byte
}

func (w *downloadWatcher) Write(p []byte) (int, error) {
	lines := bytes.Split(append(w.partial, p...), []byte("\n"))
	w.partial = lines[len(lines)-1]
	for _, line := range lines[:len(lines)-1] {
		if module, isDownload := strings.CutPrefix(string(line), "go: downloading "); isDownload {
			w.hasDownloaded = true
			w.downloading(module)
		}
	}
	return len(p), nil
}
