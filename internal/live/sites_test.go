package live

import (
	"net/http"
	"strings"
	"testing"
)

// A web page of another site can send requests to the peer port through a browser on this machine.
func TestPeerPortRefusesOtherSites(t *testing.T) {
	t.Parallel()
	f := startCluster(t, 1, nil)
	f.cluster.members.setURL(2, "http://n2.example.org:12379")
	for _, c := range []struct {
		method, host, site string
		status             int
	}{
		{"GET", "", "", http.StatusOK},
		{"GET", "localhost:1", "", http.StatusOK},
		{"GET", "n2.example.org:1", "", http.StatusOK}, // the host of a member
		{"GET", "evil.example.org:1", "", http.StatusMisdirectedRequest},
		{"POST", "", "cross-site", http.StatusForbidden},
		{"GET", "", "cross-site", http.StatusForbidden},
	} {
		r, err := http.NewRequest(c.method, f.cluster.Address(1)+membersPath, strings.NewReader(""))
		if err != nil {
			t.Fatal(err)
		}
		if r.Host = c.host; c.host == "" {
			r.Host = r.URL.Host
		}
		if c.site != "" {
			r.Header.Set("Sec-Fetch-Site", c.site)
		}
		answer, err := http.DefaultClient.Do(r)
		if err != nil {
			t.Fatal(err)
		}
		answer.Body.Close()
		if answer.StatusCode != c.status {
			t.Errorf("%s with host %q and site %q: status %d, want %d", c.method, c.host, c.site, answer.StatusCode, c.status)
		}
	}
	http.DefaultClient.CloseIdleConnections()
}
