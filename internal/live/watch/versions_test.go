package watch

import (
	"io"
	"net/http"
	"net/http/httptest"
	"strings"
	"sync/atomic"
	"testing"

	"raftviz/cluster/view"
)

func TestAStreamThatCannotBeReadIsReportedOnce(t *testing.T) {
	t.Parallel()
	for _, tt := range []struct{ name, contentType, body, want string }{
		{"d5b0543", "application/vnd.raftviz.steps.1", "", "it runs another version of raftviz"},
		{"0.16.0", contentType, "\x24raftviz steps, version 2.70.13d3a475", "both processes need the same version of raftviz"},
		{"newer", contentType, "\x18raftviz steps, version 9", `the stream has format version "9"`},
		{"another program", "text/plain", "", `status 200 and content type "text/plain"`},
	} {
		t.Run(tt.name, func(t *testing.T) {
			t.Parallel()
			var requests atomic.Int32
			other := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) {
				requests.Add(1)
				w.Header().Set("Content-Type", tt.contentType)
				io.WriteString(w, tt.body)
			}))
			defer other.Close()
			p := startProcesses(t, 1, nil)
			warnings, stop := Follow(p.lab(1), []string{other.URL})
			p.await("two attempts have ended", func() bool { return requests.Load() > 2 })
			stop()
			var said []string
			for w := range warnings {
				said = append(said, w.String())
			}
			p.lab(1).Kept().Walk(0, func(_ int, events []view.Event) bool {
				for _, e := range events {
					if e.Kind == view.Noted {
						said = append(said, e.String())
					}
				}
				return true
			})
			if len(said) != 2 || said[0] != said[1] || !strings.Contains(said[0], other.URL) || !strings.Contains(said[0], tt.want) {
				t.Errorf("got %q, want one warning and one note with the URL and %q", said, tt.want)
			}
		})
	}
}
