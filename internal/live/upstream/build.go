package upstream

import (
	"bytes"
	"errors"
	"fmt"
	"os/exec"
	"path/filepath"
)

// Programs has the path of the executable of each kind.
type Programs map[Kind]string

// ErrNoModules is the error of BuildUpstream if raftexample's modules are neither in the module cache nor available
// from a proxy.
var ErrNoModules = errors.New("its modules are not available")

// BuildUpstream builds raftexample, in the version that go.mod pins, into dir. It returns
// ErrNoModules if the source is missing.
func BuildUpstream(dir string) (string, error) {
	module, err := moduleDir()
	if err != nil {
		return "", err
	}
	const program = "go.etcd.io/etcd/v3/contrib/raftexample"
	// go list reads the sources of all imported packages without compiling them.
	if err := goTool(module, "list", "-deps", "-f", "{{.ImportPath}}", program); err != nil {
		return "", fmt.Errorf("%w: %w", ErrNoModules, err)
	}
	path := filepath.Join(dir, "raftexample")
	return path, goTool(module, "build", "-o", path, program)
}

// BuildRaftviz builds raftviz into dir, from the module around this one.
func BuildRaftviz(dir string) (string, error) {
	module, err := moduleDir()
	if err != nil {
		return "", err
	}
	path := filepath.Join(dir, "raftviz")
	return path, goTool(filepath.Join(module, "../../.."), "build", "-o", path, "./cmd/raftviz")
}

// moduleDir returns the directory of this module. The working directory must be in it.
func moduleDir() (string, error) {
	out, err := exec.Command("go", "env", "GOMOD").Output()
	if err != nil {
		return "", fmt.Errorf("go env GOMOD: %w", err)
	}
	return filepath.Dir(string(bytes.TrimSpace(out))), nil
}

// goTool runs the go command in a directory.
func goTool(dir string, args ...string) error {
	cmd := exec.Command("go", args...)
	cmd.Dir = dir
	if out, err := cmd.CombinedOutput(); err != nil {
		return fmt.Errorf("go %s in %s: %w: %s", args[0], dir, err, bytes.TrimSpace(out))
	}
	return nil
}
