package build

import (
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"raftviz/cluster/view"
)

const (
	raftPath35  = "go.etcd.io/etcd/raft/v3"
	serverPath  = "go.etcd.io/etcd/server/v3"
	placeholder = "v3.0.0-00010101000000-000000000000"

	code35 = "type Ready struct{ Entries []pb.Entry }; type Config struct{ ID uint64 }"
	code36 = "type Ready struct{ Entries []pb.Entry }; type Config struct{ AsyncStorageWrites bool }"
	code37 = "type Ready struct{ Entries []*pb.Entry }; type Config struct{ AsyncStorageWrites bool }"
)

func writeFile(t *testing.T, path, text string) {
	t.Helper()
	if err := os.WriteFile(path, []byte(text), 0o600); err != nil {
		t.Fatal(err)
	}
}

// packageWith returns the root package of a module. It has one file with these declarations.
func packageWith(t *testing.T, m goModule, declarations string) *goPackage {
	m.Dir = t.TempDir()
	writeFile(t, filepath.Join(m.Dir, "a.go"), "package raft; "+declarations)
	return &goPackage{ImportPath: m.Path, Name: "raft", Dir: m.Dir, GoFiles: []string{"a.go"}, Module: &m}
}

func moduleAt(path, version string) goModule { return goModule{Path: path, Version: version} }

func (m goModule) replacedBy(path, version string) goModule {
	m.Replace = &goModule{Path: path, Version: version}
	return m
}

func TestOnlyAReleaseIsJudgedByItsNumber(t *testing.T) {
	server := moduleAt(serverPath, "v3.5.37")
	for name, tt := range map[string]struct {
		raft, server goModule
		code         string
		want         view.RaftVersion
		// refused is the module that the error names.
		refused string
	}{
		"a release":                {moduleAt(raftPath35, "v3.5.37"), server, code35, view.Raft35, ""},
		"a placeholder for etcd":   {moduleAt(raftPath, "v3.6.0"), moduleAt(serverPath, placeholder).replacedBy("./server", ""), code36, view.Raft36, ""},
		"a pseudo-version":         {moduleAt(raftPath, "v3.0.0-20230805183326-89c97ed7f982"), server, code36, view.Raft36, ""},
		"3.7 before its first tag": {moduleAt(raftPath, "v3.6.1-0.20260101000000-0123456789ab"), server, code37, view.Raft37, ""},
		"an alpha of 3.6":          {moduleAt(raftPath35, "v3.6.0-alpha.0"), server, code35, view.Raft35, ""},
		"a workspace":              {moduleAt(raftPath, ""), server, code37, view.Raft37, ""},
		"a fork":                   {moduleAt(raftPath, "v3.6.0").replacedBy("example.org/raft/v3", "v3.0.1"), server, code36, view.Raft36, ""},
		"a folder":                 {moduleAt(raftPath, "v3.9.0").replacedBy("../raft", ""), server, code37, view.Raft37, ""},
		"a later release":          {moduleAt(raftPath, "v3.6.0").replacedBy(raftPath, "v3.9.0"), server, code37, 0, raftPath + " v3.9.0"},
		"a later etcd":             {moduleAt(raftPath, "v3.7.0"), moduleAt(serverPath, "v3.50.0"), code37, 0, serverPath + " v3.50.0"},
		"etcd 3.4":                 {moduleAt("go.etcd.io/etcd/raft", "v0.5.0-alpha.5.0.20200910180754-dd1b699fc489"), server, code35, 0, "etcd/raft v0.5.0"},
		"etcd 3.3":                 {moduleAt("github.com/coreos/etcd/raft", "v3.3.27+incompatible"), server, code35, 0, "etcd/raft v3.3.27"},
	} {
		l, err := librariesOf([]*goPackage{packageWith(t, tt.raft, tt.code), {ImportPath: transportPath, Module: &tt.server}})
		switch {
		case tt.refused == "" && (err != nil || l.version != tt.want):
			t.Errorf("%s: got %+v, %v; want version %v", name, l, err, tt.want)
		case tt.refused != "" && (err == nil || !strings.Contains(err.Error(), tt.refused) || !strings.Contains(err.Error(), "supported are")):
			t.Errorf("%s: the error is %v, want one that refuses %s", name, err, tt.refused)
		}
	}
}

func TestAMisfitNamesTheWayToARelease(t *testing.T) {
	alpha, server := moduleAt(raftPath35, "v3.5.0-alpha.0"), moduleAt(serverPath, "v3.5.37")
	const advice = "; the oldest release that fits is v%s.0; to get one, change to your program's folder and run: "
	advice35, advice36 := fmt.Sprintf(advice, "3.5"), fmt.Sprintf(advice, "3.6")
	for name, tt := range map[string]struct {
		raft, server goModule
		isVendored   bool
		want         string
	}{
		"releases":    {moduleAt(raftPath35, "v3.5.37"), server, false, ""},
		"a workspace": {goModule{Path: raftPath35, Main: true}, server, false, ""},
		"alphas": {alpha, moduleAt(serverPath, alpha.Version), false,
			advice35 + "go get go.etcd.io/etcd/raft/v3@v3.5.0 go.etcd.io/etcd/server/v3@v3.5.0 ."},
		"etcd of another line": {alpha, moduleAt(serverPath, "v3.6.8"), false, advice35 + "go get go.etcd.io/etcd/raft/v3@v3.5.0 ."},
		"vendored":             {alpha, server, true, advice35 + "go get go.etcd.io/etcd/raft/v3@v3.5.37 . && go mod vendor"},
		"replaced": {moduleAt(raftPath35, "v3.5.9").replacedBy(raftPath35, alpha.Version), server, false,
			advice35 + "go mod edit -dropreplace go.etcd.io/etcd/raft/v3 && go get go.etcd.io/etcd/raft/v3@v3.5.37 ."},
		"raft's own repository": {moduleAt(raftPath, placeholder), moduleAt(serverPath, "v3.6.8"), false,
			advice36 + "go get go.etcd.io/raft/v3@v3.6.0 ."},
	} {
		raft := packageWith(t, tt.raft, code35)
		if tt.isVendored {
			raft.Module.Dir = ""
		}
		l, err := librariesOf([]*goPackage{{ImportPath: "fmt"}, raft, {ImportPath: walPath, Module: &tt.server}})
		if err != nil {
			t.Fatal(err)
		}
		err = l.errMisfit(errors.New("/tmp/a b/8-raftviz_raft_state.go:33:22: r.x undefined"))
		if want := tt.server.Version + ": r.x undefined" + tt.want; !strings.HasSuffix(err.Error(), want) {
			t.Errorf("%s: the error is %q, want the end %q", name, err, want)
		}
	}
}

func TestTheAdviceDropsEachPinOfEtcdsModules(t *testing.T) {
	const pkgPath, boltPath = "go.etcd.io/etcd/pkg/v3", "go.etcd.io/bbolt"
	pkg := moduleAt(pkgPath, "v3.6.0-rc.0").replacedBy(pkgPath, "v3.6.0-alpha.0")
	l, err := librariesOf([]*goPackage{
		{Module: &pkg}, {Module: &pkg}, {Module: new(moduleAt(boltPath, "v1.4.0").replacedBy("../bolt", ""))},
		packageWith(t, moduleAt(raftPath, "v3.6.0").replacedBy(raftPath, "v3.0.0-20221201111702-eaa6808e1f7a"), code35),
		{ImportPath: walPath, Module: new(moduleAt(serverPath, "v3.6.1").replacedBy(serverPath, "v3.6.1"))},
	})
	if err != nil {
		t.Fatal(err)
	}
	want := fmt.Sprintf("run: go mod edit -dropreplace %s -dropreplace %s -dropreplace %s && go get %[1]s@v3.6.1 %[2]s@v3.6.0 %[3]s@v3.6.1 .",
		pkgPath, raftPath, serverPath)
	if err := l.errMisfit(errors.New("r.x undefined")); !strings.HasSuffix(err.Error(), want) {
		t.Errorf("the error is %q, want the end %q", err, want)
	}
}
