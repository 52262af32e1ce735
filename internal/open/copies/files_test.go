package copies

import (
	"archive/zip"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"raftviz/cluster/labtest"
	"raftviz/internal/open/diagnose"
	"raftviz/internal/open/load"
)

func succeed(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

// hundredPuts returns a folder with ash, birch and cedar after 100 puts. The stage is "before" or "after" the first
// snapshot of etcd 3.5.35, or "after-3.7". cedar can also be "cedar40" or "cedar80", its copies after so many puts. The
// snapshot is between these two. In the stage "restored", the puts come from a backup, so no WAL has them.
func hundredPuts(t *testing.T, stage, cedar string) string {
	t.Helper()
	archive, err := zip.OpenReader("../testdata/directories/hundred-puts.zip")
	succeed(t, err)
	defer archive.Close()
	dir := t.TempDir()
	for to, from := range map[string]string{"ash": "ash", "birch": "birch", "cedar": cedar} {
		files, err := fs.Sub(archive, stage+"/"+from)
		succeed(t, err)
		succeed(t, os.CopyFS(filepath.Join(dir, to), files))
	}
	return dir
}

// spoil puts the WALs and the databases of members into a state: "whole", "damaged", "absent" or "lost".
func spoil(t *testing.T, dir, wal, database string, members ...string) {
	t.Helper()
	for _, name := range members {
		segment := filepath.Join(dir, name, "member/wal/0000000000000000-0000000000000000.wal")
		switch wal {
		case "damaged":
			content, err := os.ReadFile(segment)
			succeed(t, err)
			copy(content[2000:], "more damage than padding")
			succeed(t, os.WriteFile(segment, content, 0o600))
		case "absent":
			succeed(t, os.RemoveAll(filepath.Dir(segment)))
		case "lost":
			succeed(t, os.Remove(segment))
		}
		switch db := filepath.Join(dir, name, "member/snap/db"); database {
		case "damaged":
			succeed(t, os.WriteFile(db, make([]byte, 32<<10), 0o600))
		case "absent":
			succeed(t, os.RemoveAll(filepath.Dir(db)))
		case "lost":
			succeed(t, os.Truncate(db, 0))
		}
	}
}

// reportOn returns the report, and its text in one line.
func reportOn(t *testing.T, paths ...string) (*diagnose.Report, string) {
	t.Helper()
	e, err := load.Open(t.Context(), paths, load.Options{})
	succeed(t, err)
	r := diagnose.Of(e)
	return r, filepath.ToSlash(strings.Join(strings.Fields(r.String()), " "))
}

// These words stand for each advice.
const (
	ask, replace, restore       = "were not given", "member remove", "snapshot restore"
	rebuild, rebuildAll, borrow = "move member/snap/db out", "move all files in member/snap out", "in its place"
	borrowOlder                 = "move these files out of member/snap"
	noSafeWay                   = "of ash raftviz knows no safe way"
	noWay, healthy              = "knows no way to start", "show no problem"
)

func checkAdvice(t *testing.T, text, want string) {
	t.Helper()
	for _, advice := range []string{ask, replace, restore, rebuild, rebuildAll, borrow, borrowOlder, noSafeWay, noWay, healthy} {
		if strings.Contains(text, advice) != (advice == want) {
			t.Fatalf("want only the advice %q, but %q differs:\n%s", want, advice, text)
		}
	}
}

func TestEachStateOfTheFilesGetsItsAdvice(t *testing.T) {
	const always = "before after after-3.7"
	for _, c := range labtest.Sample([]struct{ wal, database, stages, cedar, one, majority, all string }{
		{"whole", "whole", always, "cedar", healthy, healthy, healthy},
		{"whole", "damaged", "before", "cedar40", replace, rebuild, rebuild},
		{"whole", "damaged", "after", "cedar80", replace, borrow, rebuildAll},
		{"whole", "lost", "after", "cedar80", replace, borrow, rebuildAll},
		{"whole", "damaged", "after-3.7", "cedar80", replace, borrow, noWay},
		{"damaged", "whole", always, "cedar80", replace, restore, restore},
		{"damaged", "damaged", always, "cedar80", replace, noSafeWay, noWay},
		{"whole", "absent", always, "cedar80", ask, ask, ask},
		{"damaged", "absent", always, "cedar80", ask, ask, ask},
		{"absent", "whole", always, "cedar80", ask, ask, ask},
		{"absent", "damaged", always, "cedar80", ask, ask, ask},
	}, 6) {
		for stage := range strings.FieldsSeq(c.stages) {
			t.Run(fmt.Sprint(c.wal, " WAL, ", c.database, " database, ", stage), func(t *testing.T) {
				t.Parallel()
				dir := hundredPuts(t, stage, c.cedar)
				for i, want := range []string{c.one, c.majority, c.all} {
					spoil(t, dir, c.wal, c.database, []string{"ash", "birch", "cedar"}[i])
					r, text := reportOn(t, dir)
					checkAdvice(t, text, want)
					if want == ask && (!strings.Contains(r.Incidents[0].Headline.String(), ask) || strings.Contains(text, "Replace") || strings.Contains(text, "keep that of")) {
						t.Error(text)
					}
				}
			})
		}
	}
}

func TestTheDatabaseOfARestoredClusterIsNotBuiltFromItsWAL(t *testing.T) {
	t.Parallel()
	dir := hundredPuts(t, "restored", "cedar")
	spoil(t, dir, "whole", "lost", "ash", "birch", "cedar")
	for _, c := range []struct{ removed, want string }{{"nothing", noWay}, {"*.snap", noWay}, {"db", ask}} {
		files, _ := filepath.Glob(filepath.Join(dir, "*/member/snap", c.removed))
		for _, file := range files {
			succeed(t, os.Remove(file))
		}
		_, text := reportOn(t, dir)
		checkAdvice(t, text, c.want)
	}
}

func TestUnopenedMembersAreAskedForBeforeOtherAdvice(t *testing.T) {
	t.Parallel()
	dir := hundredPuts(t, "before", "cedar40")
	spoil(t, dir, "whole", "damaged", "ash")
	for _, name := range []string{"birch", "cedar"} {
		succeed(t, os.RemoveAll(filepath.Join(dir, name)))
		r, text := reportOn(t, dir)
		if !strings.HasPrefix(r.Incidents[0].Fix[0].String(), "before you change anything") || !strings.Contains(text, rebuild) {
			t.Error(text)
		}
	}
}

func TestALostWALIsNotAskedFor(t *testing.T) {
	t.Parallel()
	dir := hundredPuts(t, "after", "cedar80")
	spoil(t, dir, "lost", "whole", "ash", "birch")
	for _, path := range []string{dir, zipped(t, dir)} {
		_, text := reportOn(t, path)
		checkAdvice(t, text, restore)
	}
}

func TestAWALIsNamedBeforeTheRestoreOfAnOlderDatabase(t *testing.T) {
	t.Parallel()
	dir := hundredPuts(t, "after-3.7", "cedar40")
	spoil(t, dir, "whole", "damaged", "ash", "birch")
	spoil(t, dir, "damaged", "whole", "cedar")
	_, text := reportOn(t, dir)
	before, _, restores := strings.Cut(text, restore)
	if !restores || !strings.Contains(before, "ash/member/wal") || !strings.Contains(before, noWay) {
		t.Error(text)
	}
}

func TestAPlanAsksForFilesAndNamesThoseThatItGivesUp(t *testing.T) {
	t.Parallel()
	for _, c := range labtest.Sample([]struct{ stage, wal, database, file, advice string }{
		{"before", "whole", "damaged", "member/wal", rebuild},
		{"after", "whole", "damaged", "member/wal", rebuildAll},
		{"after-3.7", "whole", "damaged", "member/wal", noWay},
		{"after", "damaged", "whole", "member/snap/db", "how to restore"},
		{"after", "whole", "whole", "member/wal", "can start from its files"},
		{"after", "absent", "whole", "WAL", ask},
		{"after", "damaged", "absent", "database", ask},
	}, 3) {
		dir := hundredPuts(t, c.stage, "cedar40")
		spoil(t, dir, c.wal, c.database, "ash", "birch")
		s, _ := lab(t, dir)
		text := lossyPlan(t, s, "stop ash; stop birch; stop cedar; restart cedar alone; run 40")
		unwrap := strings.NewReplacer("\n#", "", " ", "", `\`, "/").Replace
		first, _, _ := strings.Cut(text, "lost writes")
		if !strings.Contains(unwrap(first), c.file) || !strings.Contains(unwrap(text), unwrap(c.advice)) || strings.Contains(text, "${STOP") == (c.advice == ask) {
			t.Errorf("%v:\n%.900s", c, text)
		}
	}
}

func zipped(t *testing.T, dir string) string {
	t.Helper()
	file, err := os.Create(filepath.Join(t.TempDir(), "all.zip"))
	succeed(t, err)
	w := zip.NewWriter(file)
	succeed(t, w.AddFS(os.DirFS(dir)))
	succeed(t, w.Close())
	succeed(t, file.Close())
	return file.Name()
}

func TestSeparateWALsAreMatchedWithTheirMembers(t *testing.T) {
	// The paths are the data directories of ash, birch and cedar, and then their WALs.
	for _, c := range labtest.Sample([]struct{ paths, database, want string }{
		{"ash birch cedar z x y", "damaged", borrow},
		{"etcd-ash/data etcd-birch/data etcd-cedar/data wal/3 wal/1 wal/2", "damaged", borrow},
		{"1/data 2/data 3/data 1/wal 2/wal 3/wal", "damaged", borrow},
		{"ash q cedar z x y", "damaged", borrow},
		{"p q r z y x", "whole", healthy},
		{"p q r z y x", "damaged", ask},
	}, 3) {
		t.Run(c.database, func(t *testing.T) {
			t.Parallel()
			from, dir, paths := hundredPuts(t, "after", "cedar80"), t.TempDir(), strings.Fields(c.paths)
			spoil(t, from, "whole", c.database, "ash", "birch")
			for i, old := range slices.Backward(strings.Fields("ash birch cedar ash/member/wal birch/member/wal cedar/member/wal")) {
				paths[i] = filepath.Join(dir, paths[i])
				succeed(t, os.MkdirAll(filepath.Dir(paths[i]), 0o700))
				succeed(t, os.Rename(filepath.Join(from, old), paths[i]))
			}
			mixed := []string{paths[5], paths[0], paths[4], paths[2], paths[3], paths[1]}
			for _, given := range [][]string{paths, mixed, {dir}, {zipped(t, dir)}} {
				_, text := reportOn(t, given...)
				checkAdvice(t, text, c.want)
			}
		})
	}
}

func TestAdviceAndPlanHandleASeparateWAL(t *testing.T) {
	t.Parallel()
	dir := hundredPuts(t, "after", "cedar80")
	spoil(t, dir, "damaged", "whole", "ash", "birch")
	for _, name := range []string{"ash", "birch", "cedar"} {
		succeed(t, os.Rename(filepath.Join(dir, name, "member/wal"), filepath.Join(dir, name+"-wal")))
	}
	_, text := reportOn(t, dir)
	s, _ := lab(t, dir)
	text += plan(t, s, "wipe ash")
	for _, want := range []string{"--wal-dir=NEW_WAL_DIR", "behind the damage in", `cp -a "${WAL_DIR:?}"`, `mv "$WAL_DIR"`, `--wal-dir="${WAL_DIR:?}"`} {
		if !strings.Contains(text, want) {
			t.Errorf("%q is not in\n%s", want, text)
		}
	}
}

func TestTheLabProposesNothingThatGivesUpAWholeWAL(t *testing.T) {
	t.Parallel()
	dir := hundredPuts(t, "before", "cedar40")
	spoil(t, dir, "whole", "damaged", "ash")
	succeed(t, os.RemoveAll(filepath.Join(dir, "birch")))
	s, _ := lab(t, dir)
	for _, question := range []string{"why leader", "why birch", "why birch 1"} {
		if answer, err := s.Do(question); err != nil || strings.Contains(fmt.Sprint(answer), "restart") {
			t.Errorf("%s says %v, %v", question, answer, err)
		}
	}
	if text := lossyPlan(t, s, "stop cedar; restart cedar alone; run 40"); !strings.HasPrefix(text, "# DO NOT RUN") {
		t.Errorf("the plan begins with %.200s", text)
	}
}
