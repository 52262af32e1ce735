package session

import "testing"

func TestNoLeaderHasTheTermOfTheBootstrap(t *testing.T) {
	t.Parallel()
	for start, term := range map[string]uint64{"cluster": 2, "cluster index=10": 1, "given logs=- | - | -": 1} {
		v := newSession(t, start, "settle", "campaign 1", "settle").View()
		if v.Node(1).Term != term || v.IsBootstrapTerm(term) || v.IsBootstrapTerm(1) != (term > 1) {
			t.Errorf("%s: n1 leads term %d; the term of the bootstrap is 1: %v", start, v.Node(1).Term, v.IsBootstrapTerm(1))
		}
	}
}
