package api_test

import (
	"fmt"
	"io"
	"net"
	"net/http"
	"strings"
	"testing"
	"time"

	"raftviz/cluster/explain/trace"
	"raftviz/cluster/labtest"
	"raftviz/cluster/session"
	"raftviz/cluster/view"
	"raftviz/internal/live"
	"raftviz/internal/live/api"
)

func TestMain(m *testing.M) { labtest.MainWithSmallWAL(m) }

// served is a running live cluster of three nodes with the ports of its API.
type served struct {
	t       *testing.T
	cluster *live.Cluster
	ports   *api.Ports
}

// anyPort lets the operating system choose a port.
func anyPort(view.NodeID) int { return 0 }

// serve starts the cluster and serves its API. Only the test starts elections, so a busy machine cannot change the leader.
func serve(t *testing.T) *served { return serveWith(t, 100*time.Millisecond, labtest.LongestElection) }

func serveWith(t *testing.T, tick time.Duration, electionTicks int) *served {
	t.Helper()
	ports, err := api.Listen("127.0.0.1", anyPort, 1, 2, 3)
	if err != nil {
		t.Fatal(err)
	}
	peer := "http://127.0.0.1:0"
	settings := live.Defaults(3)
	settings.Election = electionTicks
	c, err := live.Start(live.Config{Settings: settings, Peers: []string{peer, peer, peer}, DataDir: t.TempDir(), Tick: tick})
	if err != nil {
		t.Fatal(err, ports.Close())
	}
	ports.Serve(api.Live(c), nil)
	s := &served{t, c, ports}
	t.Cleanup(func() {
		if err := ports.Close(); err != nil {
			t.Error(err)
		}
		if err := c.Close(); err != nil {
			t.Error(err)
		}
	})
	if err := c.Run(); err != nil {
		t.Fatal(err)
	}
	s.eventually("n2 knows the members", func(v *view.View) bool { return v.Node(2).Applied >= 3 && v.Node(2).Ready == nil })
	s.do("campaign 2")
	return s
}

// eventually waits until a condition holds. The test fails after 20 seconds. what describes the condition.
func (s *served) eventually(what string, holds func(v *view.View) bool) {
	s.t.Helper()
	for end := time.Now().Add(20 * time.Second); time.Now().Before(end); time.Sleep(5 * time.Millisecond) {
		if holds(s.cluster.Lab().View()) {
			return
		}
	}
	s.t.Fatal("timeout while waiting for this: " + what)
}

// awaitLeader waits until all nodes follow one leader, and returns the leader and the two followers.
func (s *served) awaitLeader() (leader, a, b view.NodeID) {
	s.t.Helper()
	s.eventually("all nodes follow one leader", func(v *view.View) bool {
		leader = v.Leader()
		for _, n := range v.Nodes {
			if n.Lead != leader || n.Applied < 4 {
				return false
			}
		}
		return leader != 0
	})
	return leader, leader%3 + 1, (leader+1)%3 + 1
}

// do runs a command line, which is given as a format with its arguments.
func (s *served) do(format string, args ...any) {
	s.t.Helper()
	line := fmt.Sprintf(format, args...)
	if _, err := session.Live(s.cluster.Lab()).Do(line); err != nil {
		s.t.Fatalf("%s: %v", line, err)
	}
}

func (s *served) url(id view.NodeID, uri string) string {
	return "http://" + s.ports.Address(id) + uri
}

// answer is the response to a request.
type answer struct {
	status int
	body   string
	header http.Header
}

// ask sends a request to a node.
func (s *served) ask(id view.NodeID, method, uri, body string) answer {
	s.t.Helper()
	r, err := http.NewRequest(method, s.url(id, uri), strings.NewReader(body))
	if err != nil {
		s.t.Fatal(err)
	}
	return s.send(r)
}

func (s *served) send(r *http.Request) answer {
	s.t.Helper()
	got, err := http.DefaultClient.Do(r)
	if err != nil {
		s.t.Fatal(err)
	}
	defer got.Body.Close()
	text, err := io.ReadAll(got.Body)
	if err != nil {
		s.t.Fatal(err)
	}
	return answer{got.StatusCode, string(text), got.Header}
}

// check sends a request to a node and checks the status of the answer. Unless want is "", it also checks the
// body.
func (s *served) check(id view.NodeID, method, uri, body string, status int, want string) {
	s.t.Helper()
	a := s.ask(id, method, uri, body)
	if a.status != status || want != "" && a.body != want {
		s.t.Errorf("%s %.60q with %.40q to %v: %d %q, want %d %q", method, uri, body, id, a.status, a.body, status, want)
	}
	if status >= 400 && strings.Count(a.body, "\n") != 1 {
		s.t.Errorf("%s %.60q: the reply is %q, not one line", method, uri, a.body)
	}
}

func TestStatusesAreTheSameAsInRaftexample(t *testing.T) {
	t.Parallel()
	s := serve(t)
	leader, follower, _ := s.awaitLeader()
	s.check(leader, "GET", "/x", "", 404, "Failed to GET\n")
	s.check(leader, "PUT", "/x?wait=commit", "1", 204, "")
	s.check(leader, "GET", "/x", "", 200, "1")
	s.check(leader, "PUT", "/", "the root", 204, "")
	s.check(follower, "PUT", "/a/b?c=d&wait=commit&e", "<b>&\n\x00é", 204, "")
	s.check(follower, "GET", "/a/b?c=d&e", "", 200, "<b>&\n\x00é")
	s.check(follower, "PUT", "/a/b?wait=never", "2", 204, "")
	s.check(leader, "PUT", "/empty?wait=commit", "", 204, "")
	s.check(leader, "GET", "/empty", "", 200, "")
	s.check(leader, "PUT", "/%2e%2e/x%20y?wait=commit", "3", 204, "")
	s.check(leader, "GET", "/%2e%2e/x%20y", "", 200, "3")
	for _, method := range []string{"HEAD", "PATCH", "OPTIONS", "BREW"} {
		a := s.ask(leader, method, "/x", "")
		if a.status != 405 || fmt.Sprint(a.header["Allow"]) != "[PUT GET POST DELETE]" || method != "HEAD" && a.body != "Method not allowed\n" {
			t.Errorf("%s gets %+v; want status 405 with the allowed methods", method, a)
		}
	}
	for _, uri := range []string{"/", "/x", "/4x", "/4/", "/-4", "/4?x"} {
		s.check(leader, "POST", uri, "http://127.0.0.1:1", 400, "Failed on POST\n")
		s.check(leader, "DELETE", uri, "", 400, "Failed on DELETE\n")
	}
	s.check(leader, "POST", "/10", "http://127.0.0.1:1", 400, "member 10 is out of range; members are 1-9\n")
	s.check(leader, "POST", "/4", "nowhere", 400, "\"nowhere\" is not a peer URL; it must be http://HOST:PORT, like http://127.0.0.1:12379\n")
	s.check(leader, "DELETE", "/0", "", 400, "member 0 is out of range; members are 1-9\n")
	if a := s.ask(leader, "GET", "/x", ""); a.header.Get("Content-Type") != "text/plain; charset=utf-8" || a.header.Get("X-Content-Type-Options") != "nosniff" {
		t.Errorf("a value is sent with the header %v; want plain text and nosniff", a.header)
	}
	if a := s.ask(leader, "PUT", "/x", "\xff"); a.status != 400 || a.header.Get("Content-Type") != "text/plain; charset=utf-8" || a.header.Get("X-Content-Type-Options") != "nosniff" {
		t.Errorf("a wrong PUT gets %d with the header %v; want 400, plain text and nosniff", a.status, a.header)
	}
}

func TestMembersCanBeAddedAndRemoved(t *testing.T) {
	t.Parallel()
	s := serve(t)
	leader, follower, other := s.awaitLeader()
	s.check(follower, "POST", "/0x4", "http://127.0.0.1:9", 204, "")
	s.eventually("n4 is a voter", func(v *view.View) bool { return v.Node(leader).Config.Has(4) && v.Node(follower).Config.Has(4) })
	s.eventually("n4 is shown as a node of another process", func(v *view.View) bool { return v.Node(4) != nil && v.Node(4).Remote })
	s.check(leader, "DELETE", "/4", "", 204, "")
	s.eventually("n4 is removed", func(v *view.View) bool { return !v.Node(leader).Config.Has(4) && !v.Node(other).Config.Has(4) })
	s.check(other, "DELETE", fmt.Sprintf("/%d", follower), "", 204, "")
	s.eventually("a follower has stopped", func(v *view.View) bool { return !v.Node(follower).Up })
	s.check(leader, "POST", fmt.Sprintf("/%d", follower), "http://127.0.0.1:9", 400, "")
	s.check(follower, "PUT", "/x", "1", 503, follower.String()+" is down. Ask another member.\n")
	s.check(follower, "GET", "/x", "", 503, follower.String()+" is down. Ask another member.\n")
}

// raftexample answers 204 to both POSTs, and one member never joins.
func TestASecondChangeIsAConflict(t *testing.T) {
	t.Parallel()
	s := serve(t)
	leader, follower, other := s.awaitLeader()
	// The follower gets the change, but its answer to the leader is lost.
	s.do("partition %d | %d,%d", other, leader, follower)
	s.do("cut %d->%d", follower, leader)
	s.check(leader, "POST", "/4", "http://127.0.0.1:9", 204, "")
	s.eventually("the follower has the change", func(v *view.View) bool { return v.Node(follower).Log.Last() == v.Node(leader).Log.Last() })
	pending := "another configuration change is pending; one at a time is allowed\n"
	for _, id := range []view.NodeID{leader, follower} {
		s.check(id, "POST", "/5", "http://127.0.0.1:9", 409, pending)
		s.check(id, "DELETE", fmt.Sprintf("/%d", other), "", 409, pending)
	}
}

// Status 204 does not mean a commit, as in raftexample. With wait=commit it does.
func TestWaitForCommitFailsWithoutAQuorum(t *testing.T) {
	t.Parallel()
	s := serveWith(t, 10*time.Millisecond, labtest.LongestElection)
	leader, follower, other := s.awaitLeader()
	s.do("partition %d | %d,%d", leader, follower, other)
	s.check(leader, "PUT", "/x", "1", 204, "")
	s.check(leader, "PUT", "/x?wait=commit", "1", 503, "the client gave up after 50 ticks; the client cannot know if it commits. "+retryAdvice)
	s.check(leader, "GET", "/x?consistency=linearizable", "", 503, "the client gave up after 50 ticks. "+retryAdvice)
	s.check(leader, "GET", "/x", "", 404, "Failed to GET\n")
	lab := s.cluster.Lab()
	for request, has204 := range map[uint64]bool{1: true, 2: false} {
		story, err := trace.Of(lab.History, "/x", request, lab.Len()-1)
		if err != nil || strings.HasPrefix(story.Outcome.String(), "answered") != has204 {
			t.Errorf("request %d has the trace %v (%v); it got 204: %v", request, story, err, has204)
		}
	}
}

// raft drops proposals while the leader transfers its leadership.
func TestADroppedProposalIsRefusedWithItsReason(t *testing.T) {
	t.Parallel()
	s := serve(t)
	leader, follower, _ := s.awaitLeader()
	s.do("pause")
	s.do("transfer %d", follower)
	why := fmt.Sprintf("%v transfers its leadership to %v. Resume the paused cluster.\n", leader, follower)
	s.check(leader, "PUT", "/x", "1", 503, why)
	s.check(leader, "PUT", "/x?wait=commit", "1", 503, why)
	s.check(leader, "POST", "/4", "http://127.0.0.1:9", 503, why)
}

// raftexample and the small node of 0.7.0 store such keys.
func TestAKeyWithAParameterCanBeReached(t *testing.T) {
	t.Parallel()
	s := serve(t)
	leader, follower, _ := s.awaitLeader()
	stored := []string{
		"/alone?consistency=linearizable", "/both", "/both?wait=commit",
		"/middle?a=1&consistency=linearizable&b=2", "/two?wait=commit&consistency=linearizable",
	}
	const hidden = "/both?consistency=linearizable"
	for _, key := range append(stored, hidden) {
		if err := s.cluster.Lab().Offer(leader, key, "old "+key); err != nil {
			t.Fatal(err)
		}
	}
	s.check(follower, "PUT", "/last?wait=commit", "", 204, "")
	for _, key := range stored {
		s.check(follower, "GET", key, "", 200, "old "+key)
	}
	s.check(follower, "PUT", "/both?wait=commit", "new", 204, "")
	s.check(follower, "GET", "/both", "", 200, "new")
	s.check(follower, "GET", "/both?wait=commit", "", 200, "new")
	s.check(follower, "GET", hidden, "", 200, "new") // it is a linearizable read of /both
	s.check(follower, "GET", hidden+"&consistency=linearizable", "", 200, "old "+hidden)
}

func TestAFollowerServesLinearizableReads(t *testing.T) {
	t.Parallel()
	s := serve(t)
	leader, follower, other := s.awaitLeader()
	for i := range 20 {
		s.check(leader, "PUT", "/x?wait=commit", fmt.Sprint(i), 204, "")
		s.check(follower, "GET", "/x?consistency=linearizable", "", 200, fmt.Sprint(i))
	}
	s.check(follower, "GET", "/y?consistency=linearizable", "", 404, "Failed to GET\n")
	s.do("partition %d | %d,%d", follower, leader, other)
	s.check(leader, "PUT", "/x?wait=commit", "new", 204, "")
	s.check(follower, "GET", "/x", "", 200, "19")
	s.check(follower, "GET", "/x?consistency=linearizable", "", 503, "")
}

func TestAPutWaitsForALeader(t *testing.T) {
	t.Parallel()
	s := serveWith(t, 30*time.Millisecond, 10)
	leader, follower, other := s.awaitLeader()
	s.do("crash %d", leader)
	s.do("crash %d", other)
	s.eventually("no leader is known", func(v *view.View) bool { return v.Node(follower).Lead == 0 })
	startPut := func() <-chan answer {
		done := make(chan answer, 1)
		go func() {
			defer close(done) // ask ends the goroutine if it fails
			done <- s.ask(follower, "PUT", "/x?wait=commit", "1")
		}()
		return done
	}
	if labtest.Long() { // the requests wait for five seconds
		done := startPut()
		s.check(follower, "POST", "/4", "http://127.0.0.1:9", 503, follower.String()+": no leader is known; the request was repeated for 5s. "+retryAdvice)
		if a := <-done; a.status != 503 || !strings.HasPrefix(a.body, follower.String()+": no leader is known") {
			t.Errorf("a put without a leader gets %+v; want status 503 and the reason", a)
		}
	}
	// This put waits until there is a leader, like a put to raftexample.
	done := startPut()
	s.do("restart %d", leader)
	if a := <-done; a.status != 204 {
		t.Errorf("a put that waits for the leader gets %+v, want status 204", a)
	}
	// A linearizable read would fail if a busy machine caused another election.
	s.eventually("the restarted node has applied the put", func(v *view.View) bool { return v.Node(leader).KV.Len() == 1 })
	s.check(leader, "GET", "/x", "", 200, "1")
}

func TestRequestsThatAreTooLargeOrNotTextAreRefused(t *testing.T) {
	t.Parallel()
	s := serve(t)
	leader, _, _ := s.awaitLeader()
	mebibyte := strings.Repeat("v", 1<<20)
	s.check(leader, "PUT", "/x?wait=commit", mebibyte, 204, "")
	s.check(leader, "GET", "/x", "", 200, mebibyte)
	s.check(leader, "PUT", "/x", mebibyte+"v", 413, "the body is larger than 1 MiB\n")
	s.check(leader, "POST", "/4", mebibyte+"v", 413, "")
	s.check(leader, "GET", "/x", mebibyte+"v", 413, "")
	s.check(leader, "PUT", "/"+strings.Repeat("k", 4095)+"?wait=commit", "1", 414, "the URI is longer than 4 KiB\n")
	s.check(leader, "GET", "/"+strings.Repeat("k", 1_000_000), "", 414, "the URI is longer than 4 KiB\n")
	s.check(leader, "POST", "/4", mebibyte, 400, `"`+mebibyte[:59]+"…\" is not a peer URL; it must be http://HOST:PORT, like http://127.0.0.1:12379\n")
	s.check(leader, "PUT", "/"+strings.Repeat("k", 4095), "1", 204, "")
	s.check(leader, "PUT", "/x", "\xff", 400, "")
}

func TestReservedPathsCannotBeKeys(t *testing.T) {
	t.Parallel()
	s := serve(t)
	for _, uri := range []string{"/metrics", "/metrics?x", "/_raftviz", "/_raftviz/view", "/_raftviz/events?from=0", "/_raftviz/x"} {
		for _, method := range []string{"PUT", "POST", "DELETE"} {
			s.check(1, method, uri, "1", 404, "this path belongs to raftviz, and cannot be a key\n")
		}
	}
	s.check(1, "GET", "/_raftviz", "", 404, "")
	s.check(1, "GET", "/_raftviz/views", "", 404, "")
	s.check(1, "GET", "/metrics/x", "", 404, "")
	s.awaitLeader()
	s.check(1, "PUT", "/metricsx?wait=commit", "1", 204, "")
	s.check(1, "GET", "/metricsx", "", 200, "1")
}

// A web page of another site can send requests to a loopback port through the user's browser.
func TestRequestsOfOtherSitesAreRefused(t *testing.T) {
	t.Parallel()
	s := serve(t)
	s.awaitLeader()
	for _, c := range []struct {
		method, uri, header, value string
		host                       string
		status                     int
	}{
		{"POST", "/4", "Origin", "http://evil.example", "", 403},
		{"POST", "/4", "Sec-Fetch-Site", "cross-site", "", 403},
		{"PUT", "/4", "Origin", "http://evil.example", "", 403},
		{"GET", "/4", "Origin", "http://evil.example", "", 404},
		{"GET", "/4", "", "", "evil.example:12380", 421},
		{"PUT", "/4", "", "", "evil.example", 421},
		{"GET", "/4", "", "", "localhost:12380", 404},
		{"GET", "/4", "", "", "n1.localhost", 404},
		{"GET", "/4", "", "", "workstation:80", 404},
		{"GET", "/4", "", "", "[::1]:80", 404},
		// The answers of reserved paths can be large, so other sites cannot even read them.
		{"GET", "/_raftviz/view", "Sec-Fetch-Site", "cross-site", "", 403},
		{"GET", "/_raftviz/events?from=x", "Sec-Fetch-Site", "same-site", "", 403},
		{"GET", "/_raftviz/view", "Origin", "null", "", 403},
		{"GET", "/metrics?x", "Origin", "http://evil.example", "", 403},
		{"GET", "/metrics", "Origin", "http://localhost:1", "localhost:1", 200},
		{"GET", "/_raftviz/view", "Sec-Fetch-Site", "same-origin", "", 200},
		{"GET", "/_raftviz/view", "Sec-Fetch-Site", "none", "", 200},
		{"GET", "/_raftviz/view", "", "", "", 200},
	} {
		r, err := http.NewRequest(c.method, s.url(1, c.uri), strings.NewReader("http://127.0.0.1:9"))
		if err != nil {
			t.Fatal(err)
		}
		r.Host = c.host
		if c.header != "" {
			r.Header.Set(c.header, c.value)
		}
		if a := s.send(r); a.status != c.status {
			t.Errorf("%+v: got status %d, %.80q", c, a.status, a.body)
		}
	}
}

func TestEachMemberHasAPortEvenWhileItIsDown(t *testing.T) {
	t.Parallel()
	s := serve(t)
	leader, follower, _ := s.awaitLeader()
	s.do("crash %d", follower)
	s.check(follower, "GET", "/x", "", 503, follower.String()+" is down. Restart it, or ask another member.\n")
	s.check(follower, "GET", "/_raftviz/view", "", 200, "")
	s.do("restart %d", follower)
	s.check(follower, "PUT", "/x?wait=commit", "1", 204, "")
	s.do("add 4")
	s.eventually("n4 is served", func(*view.View) bool { return s.ports.Address(4) != "" })
	s.check(4, "PUT", "/x?wait=commit", "2", 204, "")
	s.check(leader, "GET", "/x?consistency=linearizable", "", 200, "2")
}

func TestListenNamesAPortThatIsInUse(t *testing.T) {
	l, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	defer l.Close()
	taken := l.Addr().(*net.TCPAddr).Port
	_, err = api.Listen("127.0.0.1", func(id view.NodeID) int {
		if id == 2 {
			return taken
		}
		return 0
	}, 1, 2)
	want := fmt.Sprintf("n2 cannot listen at 127.0.0.1:%d: address already in use; stop the program that uses this port, or give another one", taken)
	if err == nil || err.Error() != want {
		t.Errorf("the error is %v\nwant %s", err, want)
	}
}

// With the rule wait-for-nil, a node that restarts with a snapshot does not listen, as in raftexample up to etcd
// 3.4.
func TestThePortOfANodeThatWaitsForANilIsClosed(t *testing.T) {
	t.Parallel()
	s := serve(t)
	_, a, b := s.awaitLeader()
	address := s.ports.Address(a)
	restart := func(rule, how string) {
		s.do("%s wait-for-nil on %d", rule, a)
		s.do("crash %d", a)
		s.do("restart %d%s", a, how)
	}
	listens := func(*view.View) bool {
		c, err := net.Dial("tcp", address)
		if err == nil {
			c.Close()
		}
		return err == nil
	}
	s.do("snapshot %d", a)
	restart("violate", "")
	s.eventually("the port is closed", func(v *view.View) bool { return !listens(v) })
	s.check(b, http.MethodPut, "/k", "v", http.StatusNoContent, "")
	s.eventually("the node applies the put", func(v *view.View) bool { return v.Node(a).KV.Map()["/k"] == "v" })
	if listens(nil) {
		t.Error("the port is open again")
	}
	restart("obey", " slowly") // the stages follow by themselves
	s.eventually("the port is open again", listens)
}

func TestTheCommandHTTPNamesTheKeysOfTheAPI(t *testing.T) {
	s := serve(t)
	leader, _, _ := s.awaitLeader()
	for i, uri := range []string{"/b", "/a/b", "/caf%E9", "/a%20b?c=d"} {
		s.do("http PUT %s v", uri)
		s.eventually("the put is applied", func(v *view.View) bool { return v.Node(leader).KV.Len() > i })
		s.check(leader, "GET", uri, "", 200, "v")
	}
	if _, err := session.Live(s.cluster.Lab()).Do("http PUT /metrics v"); err == nil {
		t.Error("a reserved path is a key")
	}
}

const retryAdvice = "Try again when a majority of the members is up and connected.\n"
