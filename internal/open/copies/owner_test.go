package copies

import (
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"raftviz/cluster/labtest"
)

// move moves a folder below dir. Both names are relative to dir.
func move(t *testing.T, dir, from, to string) {
	t.Helper()
	aside := filepath.Join(dir, "aside")
	succeed(t, os.Rename(filepath.Join(dir, from), aside))
	succeed(t, os.MkdirAll(filepath.Dir(filepath.Join(dir, to)), 0o700))
	succeed(t, os.Rename(aside, filepath.Join(dir, to)))
}

func TestADirectoryWithoutAWALBelongsToTheMemberInItsPathOrItsLog(t *testing.T) {
	const unknown = ""
	for _, c := range labtest.Sample([]struct{ path, logged, owner string }{
		{"ash", "", "ash"},
		{"ash.etcd", "", "ash"},
		{"ash/data", "", "ash"},
		{"etcd-ash/var/lib/etcd", "", "ash"},
		{"birch-backups/ash/data", "", "ash"},
		{"ash-and-birch/data", "", unknown},
		{"flash/data", "", unknown},
		{"birch-old/data", "", unknown}, // birch has a directory
		{"n1/data", "ash=/srv/n1/data birch=/srv/n2/data", "ash"},
		{"host/srv/n1/data", "ash=/srv/n1/data/ birch=/srv/n2/data", "ash"},
		{"n3/data", "ash=/srv/n1/data birch=/srv/n2/data", unknown},
		{"host/var/lib/etcd", "ash=/var/lib/etcd birch=/var/lib/etcd", unknown},
		{"host/var/lib/etcd", "ash=/var/lib/etcd", unknown}, // the others can have the same path
		{"n1/data", "ash=/srv/n1/data ash=/srv/n4/data birch=/srv/n2/data", "ash"},
	}, 4) {
		t.Run(c.path, func(t *testing.T) {
			t.Parallel()
			dir := hundredPuts(t, "after", "cedar")
			spoil(t, dir, "lost", "whole", "ash")
			move(t, dir, "ash", c.path)
			move(t, dir, "birch", "second")
			for start := range strings.FieldsSeq(c.logged) {
				name, path, _ := strings.Cut(start, "=")
				line := fmt.Sprintf(`{"level":"info","ts":"2026-01-01T12:00:00.001Z","msg":"starting an etcd server","name":%q,"data-dir":%q}`+"\n", name, path)
				succeed(t, os.WriteFile(filepath.Join(dir, name+"-"+filepath.Base(filepath.Dir(path))+".log"), []byte(line), 0o600))
			}
			e := read(t, dir)
			owner := e.Member(e.Names().Find("ash"))
			if isFound := owner.Data != nil && len(e.Members) == 3; isFound != (c.owner != unknown) {
				t.Errorf("the members are %v", e.Names())
			}
		})
	}
}

func TestTwoDirectoriesWithTheSameNameHaveNoOwner(t *testing.T) {
	t.Parallel()
	dir := hundredPuts(t, "after", "cedar")
	spoil(t, dir, "lost", "whole", "ash", "birch")
	move(t, dir, "ash", "1/ash")
	move(t, dir, "birch", "2/ash")
	if e := read(t, dir); e.Member(e.Names().Find("ash")).Data != nil {
		t.Errorf("the members are %v", e.Names())
	}
}

func TestAFolderAroundAllDirectoriesNamesNoOwner(t *testing.T) {
	t.Parallel()
	dir := hundredPuts(t, "after", "cedar")
	spoil(t, dir, "lost", "whole", "birch")
	move(t, dir, "birch", "home-ash/2")
	move(t, dir, "cedar", "home-ash/3")
	if e := read(t, filepath.Join(dir, "home-ash")); e.Member(e.Names().Find("ash")).Data != nil {
		t.Errorf("the members are %v", e.Names())
	}
}

func TestAnEmptyWALDirShowsThatTheWALIsLost(t *testing.T) {
	// The paths are the data directory of ash and its --wal-dir, and then the other arguments.
	for paths, want := range map[string]string{
		"ash/data ash/wal cedar":       restore,
		"ash/data wal/ash cedar":       restore,
		"ash/data empty cedar":         restore,
		"ash/data empty cedar other":   restore,
		"ash/data wal/birch cedar":     ask,
		"ash/data 1/empty cedar other": restore,
	} {
		t.Run(paths, func(t *testing.T) {
			t.Parallel()
			dir := hundredPuts(t, "after", "cedar40")
			spoil(t, dir, "absent", "whole", "ash")
			move(t, dir, "ash", "ash/data")
			var given []string
			for path := range strings.FieldsSeq(paths) {
				given = append(given, filepath.Join(dir, path))
				succeed(t, os.MkdirAll(filepath.Join(dir, path), 0o700))
			}
			succeed(t, os.WriteFile(filepath.Join(given[1], "0.tmp"), nil, 0o600))
			succeed(t, os.Mkdir(filepath.Join(given[1], "lost+found"), 0o700))
			_, text := reportOn(t, given...)
			checkAdvice(t, text, want)
			if want == restore && (!strings.Contains(text, "--wal-dir=NEW_WAL_DIR") || strings.Contains(text, "no valid record")) {
				t.Error(text)
			}
			if isUnused := len(given) > 3 || want == ask; strings.Contains(text, "The folder is empty") != isUnused {
				t.Error(text)
			}
		})
	}
}

func TestAMemberWithoutAWALIsNotFromAnotherCluster(t *testing.T) {
	t.Parallel()
	dir := hundredPuts(t, "after", "cedar40")
	spoil(t, dir, "lost", "whole", "ash", "birch")
	s, _ := lab(t, dir)
	if text := strings.ReplaceAll(plan(t, s, "run 40"), "\n#", ""); !strings.Contains(text, "it fails: no majority") {
		t.Errorf("%.600s", text)
	}
}
