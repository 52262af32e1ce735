package copies

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"raftviz/internal/open/diagnose"
)

// olderSnapshot is from etcd 3.4.16, which was restored from a backup. alpha has a whole WAL, a damaged database and snapshots
// at 3, 34 and 65. The database of gamma is at 48, and lacks 35 puts. beta is lost.
const olderSnapshot = "../testdata/directories/older-snapshot.tar.xz"

func TestTheReportAndThePlanLendADatabaseToAnOlderSnapshot(t *testing.T) {
	t.Parallel()
	const step = "on alpha, move these files out of member/snap: db, 0000000000000002-0000000000000041.snap. Put a copy of "
	_, report := reportOn(t, olderSnapshot)
	checkAdvice(t, report, borrowOlder)
	if !strings.Contains(report, step+olderSnapshot+"/gamma/member/snap/db there") || !strings.Contains(report, "then start alpha, gamma") {
		t.Error(report)
	}
	s, _ := lab(t, olderSnapshot)
	unwrap := strings.NewReplacer("\n#", "", " ", "").Replace
	text := lossyPlan(t, s, "stop gamma; restart gamma alone; run 40")
	if !strings.HasPrefix(text, "# DO NOT RUN") || !strings.Contains(unwrap(text), unwrap(step)) {
		t.Errorf("%.1200s", text)
	}
}

func TestTheLabKeepsAllPutsAfterThatAdvice(t *testing.T) {
	t.Parallel()
	dir := hundredPuts(t, "after", "cedar40")
	snap := filepath.Join(dir, "ash/member/snap")
	succeed(t, os.RemoveAll(snap))
	succeed(t, os.CopyFS(snap, os.DirFS(filepath.Join(dir, "cedar/member/snap"))))
	succeed(t, os.RemoveAll(filepath.Join(dir, "birch")))
	s, ids := lab(t, dir)
	do(t, s, "", "run 100")
	if ash, cedar := s.View().Node(ids["ash"]).KV.Len(), s.View().Node(ids["cedar"]).KV.Len(); ash != 100 || cedar != 100 {
		t.Errorf("ash has %d keys, and cedar %d", ash, cedar)
	}
}

func TestAnOlderSnapshotIsAdvisedOnlyForVersionsThatUseIt(t *testing.T) {
	t.Parallel()
	e := read(t, olderSnapshot)
	alpha, gamma := e.Member(e.Names().Find("alpha")).Data.Etcd, e.Member(e.Names().Find("gamma")).Data.Etcd
	for minors, want := range map[[2]int]string{
		{0, 0}: noWay, {3, 3}: noWay, {0, 4}: borrowOlder, {6, 0}: borrowOlder, {0, 7}: noWay, {7, 6}: noWay,
	} {
		alpha.Minor, gamma.Minor = minors[0], minors[1]
		checkAdvice(t, strings.Join(strings.Fields(diagnose.Of(e).String()), " "), want)
	}
}
