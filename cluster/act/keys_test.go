package act

import "testing"

func TestCutRemovesOnlyThisParameter(t *testing.T) {
	for _, c := range []struct {
		uri, rest string
		found     bool
	}{
		{"/x?wait=commit", "/x", true},
		{"/x", "/x", false},
		{"/x?", "/x?", false},
		{"/x?wait=commit&", "/x?", true},
		{"/x?a&wait=commit&b", "/x?a&b", true},
		{"/x?wait=commit&wait=commit", "/x", true},
		{"/x?wait=committed", "/x?wait=committed", false},
		{"/x?Wait=commit", "/x?Wait=commit", false},
		{"/x?a?wait=commit", "/x?a?wait=commit", false},
	} {
		rest, found := CutParameter(c.uri, WaitForCommit)
		if rest != c.rest || found != c.found {
			t.Errorf("%s is cut to %s, %v; want %s, %v", c.uri, rest, found, c.rest, c.found)
		}
	}
}
