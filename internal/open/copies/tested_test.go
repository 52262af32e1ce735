package copies

import (
	"maps"
	"slices"
	"strings"
	"testing"

	"raftviz/cluster/labtest"
	"raftviz/cluster/session"
	"raftviz/cluster/view"
	"raftviz/internal/open/evidence"
)

func TestOnlyATestedKindOfSituationWorks(t *testing.T) {
	t.Parallel()
	const healthy, restored = "../testdata/incidents/stalled-leader-with-data", "../testdata/directories/restored-alone.tar.xz"
	each := func(change func(*evidence.Data)) func(*evidence.Evidence) {
		return func(e *evidence.Evidence) {
			e.Lines = nil
			for _, m := range e.Members {
				change(m.Data)
			}
		}
	}
	cases := map[string]struct {
		path   string
		change func(*evidence.Evidence)
	}{
		"it works":                            {healthy, func(*evidence.Evidence) {}},
		"mixed versions (3.5, 3.6)":           {healthy, upgradeOne},
		"compared with etcd 3.4":              {healthy, each(func(d *evidence.Data) { d.Etcd.Minor = 4 })},
		"a fault that the lab does not model": {healthy, expireCertificate},
		"it fails: the databases of":          {restored, func(*evidence.Evidence) {}},
		"gamma was restored from a snapshot":  {restored, each(func(d *evidence.Data) { d.Etcd.Log = view.NewLog(d.Log.Last(), d.Hard.Term) })},
	}
	for _, want := range labtest.Sample(slices.Sorted(maps.Keys(cases)), 3) {
		c := cases[want]
		e := read(t, c.path)
		c.change(e)
		l, err := Start(e, 1, State{})
		if err != nil {
			t.Fatal(err)
		}
		s := session.Copied(l, nil)
		text := strings.ReplaceAll(plan(t, s, "run 50"), "\n#", "")
		if !strings.Contains(text, want) || strings.Contains(text, "repair: it works") != (want == "it works") {
			t.Errorf("the plan lacks %q:\n%.400s", want, text)
		}
		s.Close()
	}
}

// expireCertificate lets the logs end with a refused certificate.
func expireCertificate(e *evidence.Evidence) {
	last := e.Lines[len(e.Lines)-1]
	peer := e.Members[slices.IndexFunc(e.Members, func(m *evidence.Member) bool { return m.ID != last.Member })]
	e.Lines = append(e.Lines, evidence.Line{
		Kind: evidence.PeerInactive, File: last.File, Time: last.Time, Member: last.Member, Peer: peer.ID,
		Text: &evidence.Text{Reason: "x509: certificate has expired"},
	})
}

// upgradeOne lets the log of one member say that it runs etcd 3.6.
func upgradeOne(e *evidence.Evidence) {
	e.Lines = append(e.Lines, evidence.Line{Kind: evidence.Starting, Member: e.Members[0].ID, Text: &evidence.Text{Version: "3.6.0"}})
}
