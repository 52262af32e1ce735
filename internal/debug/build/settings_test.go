//go:build unix

package build

import (
	"errors"
	"fmt"
	"io/fs"
	"os"
	"slices"
	"strings"
	"testing"
)

func TestTheLastValueOfAFlagCounts(t *testing.T) {
	for flags, want := range map[string]string{
		"":                                  "",
		"-mod=mod -tags=modfile=x":          "",
		"-trimpath  --modfile=a.mod":        "a.mod",
		"-modfile=a.mod -modfile=b.mod":     "b.mod",
		`'-modfile=my dev.mod' "-tags=a b"`: "my dev.mod",
		`"-ldflags=-s -modfile=a.mod"`:      "",
	} {
		if got := (goSettings{GOFLAGS: flags}).flag("modfile"); got != want {
			t.Errorf("%q names the file %q, want %q", flags, got, want)
		}
	}
}

func TestAnOldGoIsRefusedInOneLine(t *testing.T) {
	for name, want := range map[string]string{
		"go1.25.9":         "the program would be built with go1.25.9; install Go 1.26 or later",
		"go1.9 X:regabi":   "the program would be built with go1.9; install Go 1.26 or later",
		"go1.26.0":         "",
		"go1.26rc1":        "",
		"go1.100.1":        "",
		"devel go1.28-abc": "",
	} {
		root := t.TempDir()
		script := fmt.Sprintf("#!/bin/sh\necho '{\"GOVERSION\": %q, \"GOROOT\": %q, \"GOMODCACHE\": \"/cache\"}'\n", name, root)
		if err := errors.Join(os.WriteFile(root+"/go", []byte(script), 0o700), os.MkdirAll(root+"/src/net", 0o700)); err != nil {
			t.Fatal(err)
		}
		writeFile(t, root+"/src/net/ipsock_posix.go", "package net\nfunc internetSocket() {}\n")
		for file, functions := range map[string]string{
			"fd_posix.go":      "func (*netFD) Read(); func (*netFD) Write(); func (*netFD) closeWrite(); func (*netFD) Close()",
			"fd_unix.go":       "func (*netFD) accept()",
			"tcpsock_posix.go": "func (*TCPConn) readFrom()",
			"writev_unix.go":   "func (*netFD) writeBuffers()",
		} {
			writeFile(t, root+"/src/net/"+file, "package net\n"+strings.ReplaceAll(functions, "()", "() {}"))
		}
		t.Setenv("PATH", root)
		got := ""
		if err := (&builder{ctx: t.Context(), dir: root, work: t.TempDir()}).readSettings(); err != nil {
			got = err.Error()
		}
		if got != want {
			t.Errorf("with %s, the error is %q, want %q", name, got, want)
		}
	}
}

func TestTheAgentAndTheHooksAskForTheOldestGo(t *testing.T) {
	names, _ := fs.Glob(sources, "*/*.go") // the pattern is valid
	for _, name := range names {
		constraint, _, _ := strings.Cut(embedded(name), "\n")
		if !strings.HasSuffix(name, "_test.go") && !strings.HasSuffix(constraint, " go"+oldestGo) {
			t.Errorf("%s begins with %q, want the constraint go%s", name, constraint, oldestGo)
		}
	}
}

func TestTheModuleCacheIsFoundInEachSpelling(t *testing.T) {
	for cache, want := range map[string]bool{"/go/mod": true, "/go/mod/": true, "/go//x/../mod": true, "/go/mo": false} {
		if got := (goSettings{GOMODCACHE: cache}).isCached("/go/mod/raft"); got != want {
			t.Errorf("%s has /go/mod/raft: %v, want %v", cache, got, want)
		}
	}
}

func TestGoGetsACopyOfAFileThatItMayUpdate(t *testing.T) {
	dir := t.TempDir()
	for _, name := range []string{"go.mod", "go.sum", "dev.mod"} {
		writeFile(t, dir+"/"+name, name)
	}
	for _, tt := range []struct {
		flags, workspace string
		// mod and sum are the contents of the files that Go reads.
		mod, sum string
		isCopy   bool
	}{
		{"", "", "go.mod", "go.sum", false},
		{"-modfile=dev.mod", "", "dev.mod", "", false},
		{"-modfile=" + dir + "/dev.mod", "", "dev.mod", "", false},
		{"-mod=mod", "off", "go.mod", "go.sum", true},
		{"-mod=mod -modfile=dev.mod", "", "dev.mod", "", true},
		{"-mod=mod -mod=readonly", "", "go.mod", "go.sum", false},
		{"-mod=mod", "/go.work", "go.mod", "go.sum", false},
	} {
		b := &builder{dir: dir, work: t.TempDir(), settings: goSettings{GOMOD: dir + "/go.mod", GOFLAGS: tt.flags, GOWORK: tt.workspace}}
		err := b.chooseModFile()
		mod, _ := os.ReadFile(b.modFile)
		sum, _ := os.ReadFile(strings.TrimSuffix(b.modFile, "mod") + "sum")
		isCopy := strings.HasPrefix(b.modFile, b.work) && slices.Equal(b.flags, []string{"-modfile=" + b.modFile})
		if err != nil || string(mod) != tt.mod || string(sum) != tt.sum || isCopy != tt.isCopy {
			t.Errorf("%+v: Go reads %s with %q and %q, and gets the flags %q: %v", tt, b.modFile, mod, sum, b.flags, err)
		}
	}
}

func TestNothingIsCopiedOutsideOfAModule(t *testing.T) {
	b := &builder{work: t.TempDir(), settings: goSettings{GOMOD: os.DevNull, GOFLAGS: "-mod=mod"}}
	if err := b.chooseModFile(); err != nil || b.flags != nil {
		t.Errorf("the flags are %q: %v", b.flags, err)
	}
}
