package commandtests

import (
	"strings"
	"testing"

	"raftviz/cluster"
	"raftviz/cluster/session"
	"raftviz/cluster/view"
)

// raft has one error for all dropped proposals, and none for most other ignored requests. The
// Refused events have the exact reason.
func TestARefusalSaysWhy(t *testing.T) {
	const elect = "cluster nodes=3 linger=5\nsettle\ncampaign 1\nsettle\n"
	for name, c := range map[string]struct{ commands, want string }{
		"put, no leader":             {"cluster\nsettle\nput x 1 via 2", "n2 refused: n2 knows no leader at term 1"},
		"read, no leader":            {"cluster\nsettle\nread x via 2", "n2 refused: n2 knows no leader at term 1"},
		"change, no leader":          {"cluster\nsettle\nadd 4", "n1 refused: n1 knows no leader at term 1"},
		"put, transfer":              {elect + "isolate 3\ntransfer 3\nput x 1", "n1 refused: n1 transfers its leadership to n3"},
		"change, transfer":           {elect + "isolate 3\ntransfer 3\nadd 4", "n1 refused: n1 transfers its leadership to n3"},
		"forwarded put, transfer":    {elect + "isolate 3\ntransfer 3\nput x 1 via 2\nsettle", "n1 refused: n1 transfers its leadership to n3"},
		"put, leader removed itself": {elect + "remove 1\nsettle\nput x 1 via 1", "n1 refused: n1 leads, but was removed from the configuration, so it takes no proposals"},
		"campaign, changes to apply": {"cluster\nsettle\ncrash 1\nrestart 1\ncampaign 1", "n1 refused: an election: n1 must apply configuration changes first"},
		"campaign of the leader":     {elect + "campaign 1", "n1 refused: an election: n1 leads already"},
		"campaign of a learner":      {elect + "add 4 learner\nsettle\nrun 2\ncampaign 4", "n4 refused: an election: n4 is a learner"},
		"campaign of a new node":     {elect + "add 4\ncampaign 4", "n4 refused: an election: n4 is not in the configuration that it has applied"},
		"transfer to a learner":      {elect + "add 4 learner\nsettle\nrun 2\ntransfer 4", "n1 refused: a transfer: n4 is a learner"},
		"transfer to the leader":     {elect + "transfer 1", "n1 refused: a transfer: n1 leads already"},
		"transfer to a removed node": {elect + "remove 3\nsettle\nrun 2\ntransfer 3", "n1 refused: a transfer: n3 is not in the configuration"},
		"transfer, a second time":    {elect + "isolate 3\ntransfer 3\ntransfer 3", "n1 refused: a transfer: the transfer to n3 has not ended yet"},
		"transfer, no leader":        {"cluster\nsettle\ntransfer 2", "n1 refused: a transfer: n1 knows no leader at term 1"},
		"promotion of a voter":       {elect + "promote 2", "n1 refused: n2 cannot be promoted, because it is a voter already"},
		"leave-joint where none is":  {elect + "leave-joint", "n1 refused: a configuration change: leave-joint is allowed only in a joint configuration; raft appended the empty entry 2/5 in its place, and ProposeConfChange returns nil"},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			s := session.New("")
			t.Cleanup(func() { s.Close() })
			for line := range strings.SplitSeq(c.commands, "\n") {
				if _, err := s.Do(line); err != nil {
					t.Fatalf("%s: %v", line, err)
				}
			}
			if got := lastRefusal(s.Lab()); got != c.want {
				t.Errorf("the last refusal is %q, want %q", got, c.want)
			}
		})
	}
}

// lastRefusal returns the text of the newest Refused event, "" for none.
func lastRefusal(l *cluster.Lab) (text string) {
	l.Kept().Walk(0, func(_ int, events []view.Event) bool {
		for _, e := range events {
			if e.Kind == view.Refused {
				text = e.String()
			}
		}
		return true
	})
	return text
}
