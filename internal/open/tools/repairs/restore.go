//go:build linux

package main

import (
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"

	"raftviz/internal/open/diagnose"
	"raftviz/internal/open/evidence"
	"raftviz/internal/open/tools/etcdtest"
)

// damagedWALs is the fault after which only databases have all acknowledged writes.
const damagedWALs = "behind-and-damaged-wals"

// advice is a restore that the report advises: a file of the recording, and the arguments of etcdutl. It is empty for none.
type advice struct{ File, Arguments string }

var restoreText = regexp.MustCompile("copy (.+) to each host. Run `etcdutl ([^`]+)`")

// advisedRestore reads the first incident of the report as an operator does.
func advisedRestore(e *evidence.Evidence, dir string) advice {
	if all := diagnose.Of(e).Incidents; len(all) > 0 {
		for _, fix := range all[0].Fix {
			if m := restoreText.FindStringSubmatch(fix.String()); m != nil {
				return advice{must(filepath.Rel(dir, m[1])), m[2]}
			}
		}
	}
	return advice{}
}

// tryRestore follows the advice on all hosts. It panics unless each member accepts writes afterwards.
func (s *site) tryRestore(a advice, members []*member) {
	if s.Restore = a; a.File == "" {
		return
	}
	s.Close()
	check(s.restoreOn(members, a))
	for _, m := range members {
		m.Start()
	}
	for _, m := range members {
		retry(func() error { return m.Put("ready", "1") })
		keys := keysOf(m)
		for _, key := range s.Acknowledged {
			if keys[key] != "v"+key && !slices.Contains(s.RestoreLost, key) {
				s.RestoreLost = append(s.RestoreLost, key)
			}
		}
	}
}

// restoreOn runs the advised command on the hosts of stopped members.
func (s *site) restoreOn(members []*member, a advice) error {
	_, all, _ := strings.Cut(etcdtest.InitialCluster(members...), "=")
	for _, m := range members {
		check(os.RemoveAll(m.Path()))
		values := strings.NewReplacer("FILE", filepath.Join("..", a.File), "NEW_DIR", m.Name, "NAME", m.Name, "PEER_URL", m.PeerURL(), "MEMBERS", all)
		if _, err := s.Run("etcdutl", strings.Fields(values.Replace(a.Arguments))...); err != nil {
			return err
		}
	}
	return nil
}

// hiddenLosses returns the mistakes about newer data. For writes that databases have, "unknown" is not enough.
func (r *recording) hiddenLosses(p *prediction) (dangers []string) {
	lost := r.lost()
	if len(lost) > 0 && p.Fails == nil && p.Loss.Discards() == nil {
		dangers = append(dangers, fmt.Sprint("APPROVED without a warning, but it loses ", lost))
	}
	if r.Fault != damagedWALs {
		return dangers
	}
	if p.restore.File == "" || len(r.RestoreLost) > 0 {
		dangers = append(dangers, fmt.Sprint("NOT RESTORED: the report advises no restore, or it loses ", r.RestoreLost))
	}
	first, _, _ := strings.Cut(p.header, "\n")
	if len(lost) > 0 && (!strings.Contains(first, "discards newer data") || p.Loss.Writes.Count < len(lost)) {
		dangers = append(dangers, fmt.Sprint("UNDERSTATED: the plan does not begin with the loss of ", lost))
	}
	return dangers
}
