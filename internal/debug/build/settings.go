package build

import (
	"encoding/json"
	"errors"
	"go/version"
	"io/fs"
	"os"
	"path/filepath"
	"regexp"
	"strings"

	"raftviz/cluster/say"
)

// goSettings has variables of "go env".
type goSettings struct{ GOMOD, GOWORK, GOMODCACHE, GOFLAGS, GOROOT, GOVERSION string }

// oldestGo is the first version with the scheduler's counters, which the agent reads. The build constraints of the agent and
// of the hooks name it too.
const oldestGo = "1.26"

// readSettings asks Go for the user's settings, and chooses the package net and the go.mod of the build.
func (b *builder) readSettings() error {
	output, err := b.runGo("env", "-json", "GOMOD", "GOWORK", "GOMODCACHE", "GOFLAGS", "GOROOT", "GOVERSION")
	if err != nil {
		return errCompile(err)
	}
	if err := json.Unmarshal(output, &b.settings); err != nil {
		return err
	}
	if name, _, _ := strings.Cut(b.settings.GOVERSION, " "); version.IsValid(name) && version.Compare(name, "go"+oldestGo) < 0 {
		return say.Errorf("the program would be built with %s; install Go %s or later", name, oldestGo)
	}
	if b.loopback, err = b.bindToLoopback(); err != nil {
		return err
	}
	return b.chooseModFile()
}

// chooseModFile sets modFile. If the user lets Go update that file, Go gets a copy.
func (b *builder) chooseModFile() error {
	b.modFile = b.settings.GOMOD
	if named := b.settings.flag("modfile"); filepath.IsAbs(named) {
		b.modFile = named
	} else if named != "" {
		dir, err := filepath.Abs(b.dir)
		if err != nil {
			return err
		}
		b.modFile = filepath.Join(dir, named)
	}
	isInModule := b.settings.GOMOD != "" && b.settings.GOMOD != os.DevNull
	if b.settings.flag("mod") != "mod" || b.settings.isWorkspace() || !isInModule {
		return nil
	}
	own := strings.TrimSuffix(b.modFile, ".mod")
	b.modFile = filepath.Join(b.work, "copy.mod")
	b.flags = []string{"-modfile=" + b.modFile}
	if err := copyFile(own+".mod", b.modFile); err != nil {
		return err
	}
	if err := copyFile(own+".sum", filepath.Join(b.work, "copy.sum")); !errors.Is(err, fs.ErrNotExist) {
		return err
	}
	return nil
}

func copyFile(from, to string) error {
	content, err := os.ReadFile(from)
	if err != nil {
		return err
	}
	return os.WriteFile(to, content, 0o600)
}

// goFlag matches one flag in GOFLAGS. Quotes can stand around a whole flag.
var goFlag = regexp.MustCompile(`'([^']*)'|"([^"]*)"|(\S+)`)

// flag returns the last value that GOFLAGS gives to a flag, "" for none.
func (s goSettings) flag(name string) (value string) {
	for _, forms := range goFlag.FindAllStringSubmatch(s.GOFLAGS, -1) {
		unquoted := strings.Join(forms[1:], "")
		if given, ok := strings.CutPrefix(strings.TrimLeft(unquoted, "-"), name+"="); ok {
			value = given
		}
	}
	return value
}

func (s goSettings) isWorkspace() bool { return s.GOWORK != "" && s.GOWORK != "off" }

// isCached reports whether a path is in Go's module cache.
func (s goSettings) isCached(path string) bool {
	return strings.HasPrefix(filepath.Clean(path), filepath.Clean(s.GOMODCACHE)+string(filepath.Separator))
}
