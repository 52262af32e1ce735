//go:build linux

package debug_test

import (
	"archive/zip"
	"context"
	"errors"
	"maps"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"strconv"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"raftviz/cluster/labtest"
	"raftviz/cluster/view"
	"raftviz/internal/debug"
)

// wantOneLine fails unless an error is one line with some texts.
func wantOneLine(t *testing.T, err error, texts ...string) {
	t.Helper()
	for _, text := range texts {
		if err == nil || strings.Contains(err.Error(), "\n") || !strings.Contains(err.Error(), text) {
			t.Errorf("the error is %v, want one line with %q", err, text)
		}
	}
}

func TestOnlyAFolderHidesEtcdsRaftexample(t *testing.T) {
	t.Chdir(t.TempDir())
	t.Setenv("PATH", "")
	errorOf := func(name string) error {
		_, err := debug.BuildWith(t.Context(), name, debug.Options{Patience: patience})
		return err
	}
	wantOneLine(t, errorOf("raftexample"), "go is not in PATH", "raftviz --view inside")
	wantOneLine(t, errorOf("./raftexample"), "is not a folder")
	write(t, "raftexample", "an executable")
	wantOneLine(t, errorOf("raftexample"), "raftviz --view inside")

	t.Chdir(t.TempDir())
	write(t, "raftexample/main.go", "")
	wantOneLine(t, errorOf("raftexample"), "raftviz builds the program with it")
	_, err := debug.BuildExample(t.Context(), debug.Options{}) // it ignores the folder
	wantOneLine(t, err, "needs it to build raftexample")
}

// useProxy gives Go a proxy, and an empty module cache.
func useProxy(t *testing.T, proxy string) {
	for name, value := range map[string]string{"GOPROXY": proxy, "GOMODCACHE": t.TempDir(), "GOFLAGS": "-modcacherw", "GONOPROXY": "none", "GOSUMDB": "off"} {
		t.Setenv(name, value)
	}
}

func TestTheFirstStartOfRaftexampleAsksForANetwork(t *testing.T) {
	useProxy(t, "off")
	_, err := debug.BuildWith(t.Context(), "raftexample", debug.Options{Patience: patience})
	wantOneLine(t, err, "GOPROXY=off", "needs a network", "raftviz --view inside")
}

func TestOnlyAFailedDownloadIsBlamedOnTheNetwork(t *testing.T) {
	for _, c := range []struct{ proxy, flags, want string }{
		{"file://" + t.TempDir(), "", "needs a network"},
		{"off", "-bogus", "go cannot build raftexample"},
		{"off", "-overlay=" + t.TempDir() + "/missing.json", "go cannot build raftexample"},
		{"off", "-e", "GOFLAGS hides the reason"},
	} {
		useProxy(t, c.proxy)
		t.Setenv("GOFLAGS", "-modcacherw "+c.flags)
		_, err := debug.BuildWith(t.Context(), "raftexample", debug.Options{Patience: patience})
		wantOneLine(t, err, c.want)
		if blames := strings.Contains(err.Error(), "network"); blames != (c.flags == "") {
			t.Errorf("with the flags %q, the error is %v", c.flags, err)
		}
	}
}

// listeners returns the listening addresses of the processes below a folder, by their sockets. They have the form of /proc/net/tcp.
func listeners(dir string) map[string]string {
	const addressField, stateField, inodeField, listening = 1, 3, 9, "0A"
	sockets, found := map[string]bool{}, map[string]string{}
	for _, process := range must(filepath.Glob("/proc/[0-9]*")) {
		if cwd, _ := os.Readlink(process + "/cwd"); strings.HasPrefix(cwd, dir+"/nodes-") {
			for _, fd := range must(filepath.Glob(process + "/fd/*")) {
				socket, _ := os.Readlink(fd)
				sockets[socket] = true
			}
		}
	}
	for _, table := range must(filepath.Glob("/proc/net/tcp*")) {
		for line := range strings.Lines(read(table)) {
			if f := strings.Fields(line); f[stateField] == listening && sockets["socket:["+f[inodeField]+"]"] {
				found[f[inodeField]] = f[addressField]
			}
		}
	}
	return found
}

func wantLoopback(t *testing.T, build string, addresses map[string]string, nodes int) {
	t.Helper()
	if len(addresses) < 2*nodes {
		t.Errorf("the %s build listens on %v, want two addresses for each of %d nodes", build, addresses, nodes)
	}
	for _, address := range addresses {
		if !strings.HasPrefix(address, "0100007F:") && !strings.HasPrefix(address, "7F000001:") {
			t.Errorf("the %s build listens on %s", build, address)
		}
	}
}

func TestRaftexampleListensOnlyOnLoopback(t *testing.T) {
	labtest.OnlyLong(t)
	t.Run("built in", func(t *testing.T) { wantBothBuildsOnLoopback(t, "raftexample") })
	t.Run("a folder", func(t *testing.T) { wantBothBuildsOnLoopback(t, raftexample(t, "../live/upstream")) })
}

func wantBothBuildsOnLoopback(t *testing.T, dir string) {
	tmp := must(filepath.EvalSymlinks(t.TempDir()))
	t.Setenv("TMPDIR", tmp)
	p := build(t, dir)
	r := start(t, p)
	r.do(elected + "add 4; run 3; crash 2; restart 2; run 1")
	wantLoopback(t, "stepped", listeners(tmp), 4)
	if warnings := r.events(view.Warned); warnings != "" {
		t.Error(warnings)
	}
	r.Close()

	ended, seen := make(chan struct{}), map[string]string{}
	go func() {
		defer close(ended)
		if failure, err := p.RunPlain(t.Context(), 3); failure != nil || err != nil {
			t.Error(failure, err)
		}
	}()
	for { // the processes live until an election has ended
		select {
		case <-ended:
			wantLoopback(t, "plain", seen, 3)
			return
		case <-time.After(20 * time.Millisecond):
			maps.Copy(seen, listeners(tmp))
		}
	}
}

func TestRaftexampleHasEtcdsLinesAndTakesASnapshot(t *testing.T) {
	labtest.OnlyLong(t)
	t.Parallel()
	p, upstream := build(t, "raftexample"), raftexample(t, "../live/upstream")
	for _, name := range []string{"main.go", "httpapi.go", "kvstore.go", "raft.go", "listener.go"} {
		if text := p.Files["raftexample/"+name]; text == nil || *text != read(upstream+"/"+name) {
			t.Errorf("%s is not etcd's", name)
		}
	}
	if edited := p.Edited(); edited != "" {
		t.Errorf("%s counts as edited", edited)
	}
	takeTour(t, p).do("rebuild")

	r := start(t, p)
	r.do(elected + "fill " + strconv.Itoa(p.Example.SnapshotEntries) + "; settle; expect node(1).first == 6 && node(1).last == 10005")
	r.saw(view.TriggeredSnapshot, "n1 made a snapshot")
}

// etcdZip is the path of raftexample's module on a proxy.
const etcdZip = "/go.etcd.io/etcd/v3/@v/v3.6.14.zip"

// serveModules lets Go download from a proxy on loopback, which has the modules of the user's cache. The first request for raftexample
// goes to first. It returns the number of requests so far.
func serveModules(t *testing.T, first func(w http.ResponseWriter, r *http.Request, file string)) *atomic.Int64 {
	build(t, "raftexample") // it fills the user's cache
	cache := runGo(t, ".", "env", "GOMODCACHE") + "/cache/download"
	var requests, ofEtcd atomic.Int64
	proxy := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		requests.Add(1)
		if r.URL.Path == etcdZip && ofEtcd.Add(1) == 1 {
			first(w, r, cache+etcdZip)
			return
		}
		http.ServeFile(w, r, cache+r.URL.Path)
	}))
	t.Cleanup(proxy.Close)
	useProxy(t, proxy.URL)
	return &requests
}

func TestAnInterruptedDownloadIsRepeatedAndThenNeedsNoNetwork(t *testing.T) {
	labtest.OnlyLong(t)
	ctx, interrupt := context.WithCancel(t.Context())
	defer interrupt()
	given := os.Getenv("GOFLAGS") // with other flags, the build cache would lack all packages
	requests := serveModules(t, func(w http.ResponseWriter, r *http.Request, file string) {
		whole := must(os.ReadFile(file))
		_, _ = w.Write(whole[:len(whole)/2])
		interrupt()
		<-r.Context().Done()
	})
	// These settings are for the user's own modules.
	t.Setenv("GOFLAGS", given+" -modcacherw -mod=vendor -modfile=other.mod")
	t.Setenv("GOWORK", t.TempDir()+"/go.work")
	t.Setenv("GO111MODULE", "off")
	if !debug.ExampleNeedsDownload(ctx) || requests.Load() != 0 {
		t.Fatalf("the empty cache is not noticed, or only with %d requests", requests.Load())
	}
	var progress []debug.Download
	o := debug.Options{Patience: patience, Downloading: func(d debug.Download) { progress = append(progress, d) }}
	if _, err := debug.BuildWith(ctx, "raftexample", o); !errors.Is(err, context.Canceled) {
		t.Fatalf("the error is %v", err)
	}

	progress = nil
	must(debug.BuildWith(t.Context(), "raftexample", o))
	want := debug.Download{Source: "go.etcd.io/etcd/v3 v3.6.14", Begun: 29, Modules: 29, HasEnded: true}
	if len(progress) != want.Modules+1 || progress[want.Modules] != want {
		t.Errorf("the progress is %+v", progress)
	}

	progress = nil
	requests.Store(0)
	if debug.ExampleNeedsDownload(t.Context()) {
		t.Error("the full cache is not noticed")
	}
	start(t, must(debug.BuildWith(t.Context(), "raftexample", o))).do(elected + "expect leader == 1")
	if progress != nil || requests.Load() != 0 {
		t.Errorf("the next start has made %d requests: %+v", requests.Load(), progress)
	}
}

func TestAChangedRaftexampleIsRefused(t *testing.T) {
	labtest.OnlyLong(t)
	serveModules(t, func(w http.ResponseWriter, _ *http.Request, file string) {
		original, changed := must(zip.OpenReader(file)), zip.NewWriter(w)
		defer original.Close()
		defer changed.Close()
		for _, f := range original.File[1:] {
			_ = changed.Copy(f)
		}
	})
	_, err := debug.BuildWith(t.Context(), "raftexample", debug.Options{Patience: patience})
	wantOneLine(t, err, "go refuses go.etcd.io/etcd/v3@", "checksum mismatch")
	if strings.Contains(err.Error(), "network") {
		t.Errorf("the error blames the network: %v", err)
	}
}
