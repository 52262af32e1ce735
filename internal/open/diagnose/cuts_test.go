package diagnose_test

import (
	"encoding/json"
	"io/fs"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"raftviz/cluster/labtest"
	"raftviz/internal/open/tools/accuracy"
)

// claim is what an incident of the JSON report states.
type claim struct {
	Cause, Member, Begin, Severity string
	Probable                       bool
}

// isSame leaves out the severity, which depends on what follows.
func (c claim) isSame(other claim) bool {
	c.Severity = other.Severity
	return c == other
}

func claimsOf(t *testing.T, report []byte) []claim {
	var r struct{ Incidents []claim }
	check(t, json.Unmarshal(report, &r))
	return r.Incidents
}

// The truth of a recording is that of its whole logs, so it judges each statement about a part.
func TestACertainStatementOutlastsACutAndALaterFault(t *testing.T) {
	labtest.OnlyLong(t)
	cutsOfEach := labtest.Size(1, 150)
	files := unpack(t, "testdata/accuracy/recordings.tar.xz")
	dirs, err := fs.ReadDir(files, ".")
	check(t, err)
	for _, dir := range dirs {
		r, err := accuracy.Read(files, dir.Name())
		check(t, err)
		random, whole := rand.New(rand.NewPCG(uint64(r.Seed), 94)), r.Cases(0)[0]
		checkLaterKill(t, r, whole, reportOf(t, &whole))
		for range cutsOfEach {
			c := r.Cut(random)
			report := reportOf(t, &c)
			statements, err := r.Score(&c, report)
			check(t, err)
			for _, s := range statements {
				// A change is over at once. The truth has only the whole move of a member, with its restart.
				isOfChange := strings.HasPrefix(s.Text, "status over of membership-changed")
				if s.Verdict == accuracy.WrongCertain && !isOfChange || s.Verdict == accuracy.WrongAdvice {
					t.Errorf("seed %d, %s: %v: %s", r.Seed, c.Name, s.Verdict, s.Text)
				}
			}
			checkLaterKill(t, r, c, report)
		}
	}
}

func checkLaterKill(t *testing.T, r *accuracy.Recording, c accuracy.Case, report []byte) {
	certain := slices.DeleteFunc(claimsOf(t, report), func(c claim) bool {
		isOnlyOfExcerpts := c.Cause == "slow-requests" && c.Severity == "notice" // a longer log has it as a warning
		return c.Probable || c.Cause == "unknown" || isOnlyOfExcerpts
	})
	if len(certain) == 0 {
		return
	}
	longer := r.WithLaterKill(c)
	later := claimsOf(t, reportOf(t, &longer))
	for _, before := range certain {
		if !slices.ContainsFunc(later, before.isSame) {
			t.Errorf("seed %d, %s: a later kill replaces %v with %v", r.Seed, c.Name, before, later)
		}
	}
}
