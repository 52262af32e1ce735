package watch

import (
	"io"
	"net/http"
	"net/http/httptest"
	"strings"
	"sync/atomic"
	"testing"

	"raftviz/cluster/steps"
	"raftviz/cluster/view"
)

func TestAStreamThatCannotBeReadIsReportedOnce(t *testing.T) {
	t.Parallel()
	for _, tt := range []struct{ name, contentType, body, want string }{
		{"d5b0543", "application/vnd.raftviz.steps.1", "", "it runs another version of raftviz"},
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
			warnings, stop := FollowWithWarnings(p.lab(1), []string{other.URL})
			p.await("two attempts have ended", func() bool { return requests.Load() > 2 })
			stop()
			var said []string
			for w := range warnings {
				said = append(said, w.String())
			}
			p.lab(1).Walk(0, func(_ int, events []view.Event) bool {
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

// The releases up to 1b4c0dad name no version in their request.
func TestReleasedWatchersGetTheFormatThatTheyRead(t *testing.T) {
	t.Parallel()
	server := httptest.NewServer(Handler(singleNode(t).Live()))
	defer server.Close()
	for version, want := range map[string]string{"": "2.70.13d3a475", "3.1.0": "2.70.13d3a475", steps.Version(): steps.Version()} {
		request, err := http.NewRequest(http.MethodGet, server.URL, nil)
		if err != nil {
			t.Fatal(err)
		}
		if version != "" {
			request.Header.Set(versionHeader, version)
		}
		answer, err := server.Client().Do(request)
		if err != nil {
			t.Fatal(err)
		}
		want = "raftviz steps, version " + want
		frame := make([]byte, 1+len(want))
		_, err = io.ReadFull(answer.Body, frame)
		answer.Body.Close()
		if got := string(frame[1:]); err != nil || got != want {
			t.Errorf("a reader of version %q gets %q, %v; want %q", version, got, err, want)
		}
	}
}

func TestFollowNamesItsVersion(t *testing.T) {
	t.Parallel()
	var named atomic.Pointer[string]
	other := httptest.NewServer(http.HandlerFunc(func(_ http.ResponseWriter, r *http.Request) {
		named.Store(new(r.Header.Get(versionHeader)))
	}))
	defer other.Close()
	p := startProcesses(t, 1, nil)
	defer Follow(p.lab(1), []string{other.URL})()
	p.await("a request has arrived", func() bool { return named.Load() != nil })
	if got := *named.Load(); got != steps.Version() {
		t.Errorf("the request names the version %q, want %q", got, steps.Version())
	}
}
