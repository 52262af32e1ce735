package screen

import (
	"fmt"
	"io"
	"net"
	"net/http"
	"strings"
	"testing"
	"time"

	"raftviz/cluster/endpoint"
	"raftviz/cluster/session"
	"raftviz/cluster/transcript"
	"raftviz/cluster/view"
	"raftviz/internal/live/api"
	"raftviz/ui/grid"
	"raftviz/ui/screen/screentest"
)

// httpFlow is a flow whose cluster also serves HTTP clients.
type httpFlow struct {
	*flow
	ports *api.Ports
}

// startHTTPFlow returns a flow like startFlow, in which each node has a REST API.
func startHTTPFlow(t *testing.T) *httpFlow {
	t.Helper()
	ports, err := api.Listen("127.0.0.1", func(view.NodeID) int { return 0 }, 1, 2, 3)
	if err != nil {
		t.Fatal(err)
	}
	m := newModel(session.New(""), grid.Plain(), "cluster seed=1", "settle", "until leader != 0", "settle")
	listen := func(string, func(view.NodeID) int, ...view.NodeID) (endpoint.Ports, error) { return ports, nil }
	if err := m.tools.equip(m, Options{Tools: TestTools, HTTP: "127.0.0.1:0", Features: Features{Listen: listen}}); err != nil {
		t.Fatal(err)
	}
	m.maxWait = screentest.WaitLimit
	fl := flowOf(t, m)
	m.tools.start(m, fl.Send)
	t.Cleanup(func() {
		if err := m.tools.close(); err != nil {
			t.Error(err)
		}
	})
	fl.WaitFor("45 steps")
	return &httpFlow{fl, ports}
}

// request sends a request to a node, and returns the status and the body of the answer as one
// text.
func (s *httpFlow) request(id view.NodeID, method, uri, body string) string {
	s.t.Helper()
	return <-s.startRequest(id, method, uri, body)
}

// startRequest sends a request to a node and does not wait. The channel gets the answer as request
// returns it, or the text of an error.
func (s *httpFlow) startRequest(id view.NodeID, method, uri, body string) <-chan string {
	s.t.Helper()
	r, err := http.NewRequest(method, "http://"+s.ports.Address(id)+uri, strings.NewReader(body))
	if err != nil {
		s.t.Fatal(err)
	}
	return sendRequest(r)
}

// sendRequest is startRequest for any request.
func sendRequest(r *http.Request) <-chan string {
	answer := make(chan string, 1)
	client := http.Client{Timeout: screentest.WaitLimit}
	go func() {
		got, err := client.Do(r)
		if err != nil {
			answer <- err.Error()
			return
		}
		defer got.Body.Close()
		text, err := io.ReadAll(got.Body)
		if err != nil {
			answer <- err.Error()
			return
		}
		answer <- strings.TrimSpace(fmt.Sprint(got.StatusCode, " ", string(text)))
	}()
	return answer
}

func (s *httpFlow) checkAnswer(answer, want string) {
	s.t.Helper()
	if answer != want {
		s.t.Errorf("the answer is %q, want %q", answer, want)
	}
}

// TestFlowHTTPRequestsRunAsCommands sends requests while the lab is paused. Those that wait for a
// commit are answered when the user runs the steps.
func TestFlowHTTPRequestsRunAsCommands(t *testing.T) {
	t.Parallel()
	s := startHTTPFlow(t)
	s.checkAnswer(s.request(3, "PUT", "/colour", "it's blue # \\"), "204")
	s.WaitFor(`› put /colour 'it'\''s blue # \' via 3`)
	s.checkAnswer(s.request(3, "GET", "/colour", ""), "404 Failed to GET")
	s.WaitFor("› get /colour via 3")
	committed := s.startRequest(2, "PUT", "/x?wait=commit", "1")
	s.WaitFor("› put /x 1 via 2")
	read := s.startRequest(1, "GET", "/x?consistency=linearizable", "")
	s.WaitFor("› read /x via 1")
	s.Press("S")
	s.checkAnswer(<-committed, "204")
	s.checkAnswer(<-read, "404 Failed to GET") // this read began before the put was committed
	s.checkAnswer(s.request(1, "GET", "/x", ""), "200 1")
	s.checkAnswer(s.request(1, "GET", "/colour", ""), `200 it's blue # \`)
	m := s.quit()
	file, err := m.Engine.Saved()
	if err != nil || !strings.Contains(file, "\nput /x 1 via 2\n") || !strings.Contains(file, " via 3 nowait\n") {
		t.Errorf("the saved session does not have the client's put (%v):\n%s", err, file)
	}
}

func TestFlowFailedHTTPRequestsSayWhy(t *testing.T) {
	t.Parallel()
	s := startHTTPFlow(t)
	s.checkAnswer(s.request(1, "PUT", "/x", "two\nlines"), `400 the lab runs a request as a command: the line has the control character '\n'; a command is one line of text`)
	s.checkAnswer(s.request(1, "PUT", "/x", "a\x00b"), `400 the lab runs a request as a command: the line has the control character '\x00'; a command is one line of text`)
	s.checkAnswer(s.request(1, "POST", "/4", "http://127.0.0.1:9"), "204")
	s.WaitFor("› add 4")
	s.checkAnswer(s.request(1, "DELETE", "/2", ""), "409 another configuration change is pending; one at a time is allowed. In raftviz, P runs the cluster.")
	s.WaitFor("› remove 2")
	s.Press("S")
	s.WaitFor("n3 hears that n4 acknowledges")
	pending := s.startRequest(2, "PUT", "/x?wait=commit", "1")
	s.WaitFor("› put /x 1 via 2")
	s.Press(":crash 2", "enter")
	s.checkAnswer(<-pending, "503 n2 went down; the client cannot know if it commits. In raftviz, :restart 2 starts it again.")
	s.checkAnswer(s.request(2, "PUT", "/x", "1"), "503 put: n2 is down; these nodes are up: 1, 3, 4. In raftviz, :restart 2 starts it again.")
	s.Press("[", "[")
	s.WaitFor("◀ step")
	if got := s.request(1, "PUT", "/x", "1"); !strings.HasPrefix(got, "503 the screen shows step ") {
		t.Errorf("while an older step is shown, the answer is %q", got)
	}
	s.Press("}")
	m := s.quit("n4")
	if m.Viewer.Past() || len(m.Viewer.State().Branches) != 1 {
		t.Errorf("step %d of %d is shown and the branches are %+v, want the newest step and only main",
			m.Viewer.At(), m.Viewer.Newest(), m.Viewer.State().Branches)
	}
}

func TestFlowAnAddedNodeServesHTTP(t *testing.T) {
	t.Parallel()
	s := startHTTPFlow(t)
	s.checkAnswer(s.request(3, "POST", "/4", ""), "204")
	s.Press("S")
	s.WaitFor("n3 hears that n4 acknowledges")
	for end := time.Now().Add(screentest.WaitLimit); s.ports.Address(4) == ""; time.Sleep(20 * time.Millisecond) {
		if time.Now().After(end) {
			t.Fatal("n4 has no HTTP address")
		}
	}
	s.checkAnswer(s.request(4, "PUT", "/x?wait=never", "1"), "204")
	if got := s.request(4, "GET", "/metrics", ""); !strings.Contains(got, `raftviz_proposals_total{node="n4"} 1`) {
		t.Errorf("the metrics are %s", got)
	}
	if got := s.request(4, "GET", "/_raftviz/view", ""); !strings.HasPrefix(got, `200 {"step":`) {
		t.Errorf("the view is %.80s", got)
	}
	s.quit()
}

func TestWrongHTTPAddressesAreRefused(t *testing.T) {
	taken, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	defer taken.Close()
	for address, want := range map[string]string{
		"nowhere":             `http: "nowhere" is not an address; write HOST:PORT, like 127.0.0.1:12380`,
		"127.0.0.1:x":         `http: "127.0.0.1:x" is not an address; write HOST:PORT, like 127.0.0.1:12380`,
		"127.0.0.1:65536":     `http: "127.0.0.1:65536" is not an address; write HOST:PORT, like 127.0.0.1:12380`,
		taken.Addr().String(): "http: n1 cannot listen at " + taken.Addr().String() + ": address already in use; stop the program that uses this port, or give another one",
	} {
		_, err := withTools(Options{Role: localUser{}, Features: allFeatures, HTTP: address, UsualHTTP: "127.0.0.1:12380"}).Open()
		if err == nil || err.Error() != want || exitStatus(err) != transcript.ExitWrong {
			t.Errorf("for the address %s the error is %v, want %s", address, err, want)
		}
	}
}
