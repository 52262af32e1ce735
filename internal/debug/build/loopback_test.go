//go:build unix

package build

import (
	"os"
	"os/exec"
	"strings"
	"testing"

	"raftviz/cluster/labtest"
)

// printsAddresses prints the address that each listener would get. It refuses the socket before that is bound.
const printsAddresses = `package main

import (
	"context"
	"net"
	"os"
	"strings"
	"syscall"
)

func main() {
	c := net.ListenConfig{Control: func(_, address string, _ syscall.RawConn) error {
		os.Stdout.WriteString(address + " ")
		return os.ErrInvalid
	}}
	for _, argument := range os.Args[1:] {
		if network, address, _ := strings.Cut(argument, " "); network == "udp" {
			c.ListenPacket(context.Background(), network, address)
		} else {
			c.Listen(context.Background(), network, address)
		}
	}
}
`

func TestThePlainBuildBindsAListenerWithoutAHostToLoopback(t *testing.T) {
	labtest.OnlyLong(t)
	for name, isDownloaded := range map[string]bool{"an installed Go": false, "a Go in the module cache": true} {
		b := builder{ctx: t.Context(), dir: t.TempDir(), work: t.TempDir()}
		writeFile(t, b.dir+"/go.mod", "module listens\n\ngo 1.22\n")
		writeFile(t, b.dir+"/main.go", printsAddresses)
		if isDownloaded {
			root, _ := b.runGo("env", "GOROOT")
			cache := t.TempDir()
			if err := os.Symlink(strings.TrimSpace(string(root)), cache+"/toolchain"); err != nil {
				t.Fatal(err)
			}
			b.environment = []string{"GOMODCACHE=" + cache, "GOROOT=" + cache + "/toolchain"}
		}
		if err := b.readSettings(); err != nil {
			t.Fatal(err)
		}
		executable, err := (&Result{builder: b}).CompilePlain(t.Context())
		if err != nil {
			t.Fatalf("%s: %v", name, err)
		}
		got, err := exec.Command(executable, "tcp :1", "tcp 0.0.0.0:2", "tcp [::]:3", "tcp4 :4", "udp :5", "tcp ", "tcp 127.0.0.2:7").Output()
		if want := "127.0.0.1:1 127.0.0.1:2 127.0.0.1:3 127.0.0.1:4 127.0.0.1:5 127.0.0.1:0 127.0.0.2:7 "; err != nil || string(got) != want {
			t.Errorf("with %s, the addresses are %s, want %s: %v", name, got, want, err)
		}
	}
}

func TestAnUnknownPackageNetIsRefused(t *testing.T) {
	b := builder{settings: goSettings{GOROOT: t.TempDir(), GOMODCACHE: t.TempDir()}}
	if err := os.MkdirAll(b.settings.GOROOT+"/src/net", 0o700); err != nil {
		t.Fatal(err)
	}
	writeFile(t, b.settings.GOROOT+"/src/net/ipsock_posix.go", "package net\n")
	if _, err := b.bindToLoopback(); err == nil {
		t.Error("the program would be built with its own addresses")
	}
}

func TestAPackageNetWithOtherSocketsIsRefused(t *testing.T) {
	if err := (overlay{}).watchSockets(t.TempDir()); err == nil {
		t.Error("the program would be built without the hook")
	}
}
