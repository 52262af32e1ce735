//go:build unix

package debug_test

import (
	"os"
	"regexp"
	"strings"
	"testing"

	"raftviz/cluster/labtest"
)

func TestTheUsersSettingsOfGoWorkAndChangeNoFile(t *testing.T) {
	labtest.OnlyLong(t)
	dir := module(t, edited(t))
	incomplete := regexp.MustCompile(`.*go.uber.org/multierr.*\n`).ReplaceAllString(read(dir+"/go.mod"), "")
	write(t, dir+"/dev.mod", read(dir+"/go.mod"))
	write(t, dir+"/dev.sum", read(dir+"/go.sum"))
	write(t, dir+"/go.mod", incomplete)
	t.Setenv("GOMODCACHE", runGo(t, dir, "env", "GOMODCACHE")+"/")
	t.Chdir(t.TempDir())
	t.Setenv("TMPDIR", "tm p é")
	write(t, "tm p é/file", "")
	given := os.Getenv("GOFLAGS") // with other flags, the build cache would lack all packages
	for _, flags := range []string{"-modfile=dev.mod", "-mod=mod"} {
		t.Setenv("GOFLAGS", given+" "+flags)
		start(t, build(t, dir)).do("cluster nodes=1; until leader != 0")
	}
	if read(dir+"/go.mod") != incomplete || read(dir+"/go.sum") != read(dir+"/dev.sum") || read(dir+"/dev.mod") == incomplete {
		t.Error("a file of the module has changed")
	}
}

func TestALibraryWithAPlaceholderVersionRuns(t *testing.T) {
	labtest.OnlyLong(t)
	t.Parallel()
	const server = "go.etcd.io/etcd/server/v3"
	dir := module(t, edited(t))
	source := runGo(t, dir, "list", "-m", "-f", "{{.Dir}}", server)
	if err := os.CopyFS(dir+"/server", os.DirFS(source)); err != nil {
		t.Fatal(err)
	}
	runGo(t, dir, "mod", "edit", "-require", server+"@v3.0.0-00010101000000-000000000000", "-replace", server+"=./server")
	if output := start(t, build(t, dir)).do("cluster nodes=1; until leader != 0; check"); !strings.Contains(output, "n1 leads") {
		t.Errorf("check says: %s", output)
	}
}
