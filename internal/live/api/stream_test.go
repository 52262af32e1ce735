package api_test

import (
	"bufio"
	"bytes"
	"context"
	"encoding/json"
	"fmt"
	"io"
	"net"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"

	"raftviz/cluster"
	"raftviz/cluster/act"
	"raftviz/cluster/endpoint"
	"raftviz/cluster/labtest"
	"raftviz/cluster/record"
	"raftviz/cluster/script"
	"raftviz/cluster/session"
	"raftviz/cluster/setting"
	"raftviz/cluster/transcript"
	"raftviz/cluster/view"
	"raftviz/internal/live/api"
)

// stream opens a stream of steps from n1.
func (s *served) stream(uri string) *bufio.Reader {
	s.t.Helper()
	got, err := http.Get(s.url(1, uri))
	if err != nil {
		s.t.Fatal(err)
	}
	s.t.Cleanup(func() { got.Body.Close() })
	if got.StatusCode != 200 || got.Header.Get("Content-Type") != "application/x-ndjson" {
		s.t.Fatalf("%s: %v", uri, got)
	}
	return bufio.NewReader(got.Body)
}

// next reads a step from a stream.
func next(t *testing.T, r *bufio.Reader) record.Step {
	t.Helper()
	line, err := r.ReadBytes('\n')
	if err != nil {
		t.Fatal(err)
	}
	var step record.Step
	d := json.NewDecoder(bytes.NewReader(line))
	d.DisallowUnknownFields()
	if err := d.Decode(&step); err != nil {
		t.Fatalf("%v in %s", err, line)
	}
	return step
}

func TestTheStreamHasEveryStep(t *testing.T) {
	t.Parallel()
	s := serve(t)
	leader, _, _ := s.awaitLeader()
	newSteps := s.stream("/_raftviz/events")
	newest := s.cluster.Lab().Len()
	allSteps := s.stream("/_raftviz/events?from=0")
	s.do("put x 1 via %d", leader)
	for i, put := 0, false; i <= newest || !put; i++ {
		if i > newest+10_000 {
			t.Fatal("no step has the command put")
		}
		step := next(t, allSteps)
		if step.Step != i {
			t.Fatalf("the stream has step %d, want %d", step.Step, i)
		}
		if i == 0 && (!strings.HasPrefix(step.Command, "cluster nodes=3 ") || len(step.Nodes) != 3) {
			t.Errorf("the first step is %+v; want the command cluster and three nodes", step)
		}
		put = put || step.Command == fmt.Sprintf("put x 1 via %d", leader)
	}
	first := next(t, newSteps)
	if first.Step > newest || len(first.Nodes) != 3 {
		t.Errorf("the stream of new steps begins with %+v; want three nodes, and at most step %d", first, newest)
	}
	if step := next(t, newSteps); step.Step != first.Step+1 || len(step.Nodes) == 3 {
		t.Errorf("the second new step is %+v; want step %d with changed nodes only", step, first.Step+1)
	}
	for _, from := range []string{"-1", "x", "", "1e9", "99999999"} {
		s.check(1, "GET", "/_raftviz/events?from="+from, "", 400, "")
	}
	if a := s.ask(1, "GET", "/_raftviz/events?from="+strings.Repeat("9", 2000), ""); a.status != 400 || len(a.body) > 200 {
		t.Errorf("a long number gets %d and %d bytes, want 400 and a short line", a.status, len(a.body))
	}
}

func TestTheStreamHasTheSameLinesAsRunJSON(t *testing.T) {
	const lines = "cluster\nsettle\ncampaign 1\nsettle\nput x '<1>' via 2\nrun 5\n"
	var want bytes.Buffer
	read, err := script.Parse("lines", lines)
	if err != nil {
		t.Fatal(err)
	}
	on := session.New("")
	defer on.Close()
	if err := transcript.Run(context.Background(), read, on, &want, transcript.JSON); err != nil {
		t.Fatal(err)
	}
	steps, _, _ := strings.Cut(want.String(), `{"final":`)
	got := readLines(t, &staticMember{lab: on.Lab()}, "/_raftviz/events?from=0", strings.Count(steps, "\n"))
	if got != steps {
		t.Errorf("the stream is\n%.500s\nwant\n%.500s", got, steps)
	}
}

// staticMember is a member of a Lab that makes no more steps.
type staticMember struct {
	endpoint.Member
	lab *cluster.Lab
}

func (m *staticMember) ID() view.NodeID { return 1 }

func (m *staticMember) Record() endpoint.Record {
	return endpoint.Record{Lab: m.lab, Len: m.lab.Len(), Command: m.lab.CommandText}
}

// readLines reads the first lines of a member's stream.
func readLines(t *testing.T, m endpoint.Member, uri string, lines int) string {
	t.Helper()
	server := httptest.NewServer(api.NewHandler(m))
	defer server.Close()
	got, err := http.Get(server.URL + uri)
	if err != nil {
		t.Fatal(err)
	}
	defer got.Body.Close()
	var all strings.Builder
	for r := bufio.NewReader(got.Body); lines > 0; lines-- {
		line, err := r.ReadString('\n')
		if err != nil {
			t.Fatal(err)
		}
		all.WriteString(line)
	}
	return all.String()
}

func TestTheStreamReportsSkippedSteps(t *testing.T) {
	lab, err := cluster.New(setting.Defaults(), "")
	if err != nil {
		t.Fatal(err)
	}
	defer lab.Close()
	lab.Keep(40)
	if err := act.Run(lab.Sim, 30); err != nil {
		t.Fatal(err)
	}
	oldest := lab.Oldest()
	if oldest < 10 {
		t.Fatalf("the oldest step that is kept is %d, want at least 10", oldest)
	}
	got := readLines(t, &staticMember{lab: lab}, "/_raftviz/events?from=3", 3)
	lines := strings.Split(got, "\n")
	if lines[0] != fmt.Sprintf(`{"skipped":%d}`, oldest-3) || !strings.HasPrefix(lines[1], fmt.Sprintf(`{"step":%d,`, oldest)) ||
		!strings.HasPrefix(lines[2], fmt.Sprintf(`{"step":%d,`, oldest+1)) {
		t.Errorf("the lines are %q; want the number of skipped steps, and then the steps from %d", lines, oldest)
	}
	if r := bufio.NewReader(strings.NewReader(lines[1] + "\n")); len(next(t, r).Nodes) != 3 {
		t.Errorf("the first step after skipped ones has not all nodes: %s", lines[1])
	}
}

// The cluster does not wait for a slow client.
func TestASlowClientGetsEveryStep(t *testing.T) {
	labtest.OnlyLong(t)
	t.Parallel()
	s := serve(t)
	leader, _, _ := s.awaitLeader()
	conn, err := net.Dial("tcp", s.ports.Address(1))
	if err != nil {
		t.Fatal(err)
	}
	defer conn.Close()
	from := s.cluster.Lab().Len()
	fmt.Fprintf(conn, "GET /_raftviz/events?from=%d HTTP/1.1\r\nHost: x\r\n\r\n", from)
	// The connection can buffer much less than all these values.
	value := strings.Repeat("v", 128<<10)
	for i := range 50 {
		s.check(leader, "PUT", "/x?wait=commit", value+fmt.Sprint(i), 204, "")
	}
	newest := s.cluster.Lab().Len()
	got, err := http.ReadResponse(bufio.NewReader(conn), nil)
	if err != nil {
		t.Fatal(err)
	}
	count := &counter{r: got.Body}
	r := bufio.NewReader(count)
	for i := from; i < newest; i++ {
		if step := next(t, r); step.Step != i {
			t.Fatalf("the stream has step %d, want %d", step.Step, i)
		}
	}
	if count.bytes < 16<<20 {
		t.Errorf("the stream has only %d bytes, which the connection could buffer", count.bytes)
	}
}

// counter counts the bytes that are read.
type counter struct {
	r     io.Reader
	bytes int
}

func (c *counter) Read(p []byte) (int, error) {
	n, err := c.r.Read(p)
	c.bytes += n
	return n, err
}

func TestAStreamEndsWhenTheServerCloses(t *testing.T) {
	t.Parallel()
	s := serve(t)
	s.awaitLeader()
	r := s.stream("/_raftviz/events")
	next(t, r)
	if err := s.ports.Close(); err != nil {
		t.Error(err)
	}
	// If Close ends the request by force, the last chunk is missing, and the error is io.ErrUnexpectedEOF.
	if _, err := io.Copy(io.Discard, r); err != nil {
		t.Error(err)
	}
}

func TestTheViewIsARecordView(t *testing.T) {
	t.Parallel()
	s := serve(t)
	leader, _, _ := s.awaitLeader()
	s.check(leader, "PUT", "/x?wait=commit", "<1>", 204, "")
	a := s.ask(1, "GET", "/_raftviz/view", "")
	var v record.View
	d := json.NewDecoder(strings.NewReader(a.body))
	d.DisallowUnknownFields()
	if err := d.Decode(&v); err != nil || a.header.Get("Content-Type") != "application/json" {
		t.Fatal(err, a.header)
	}
	if len(v.Nodes) != 3 || v.Leader != record.ID(leader) || v.Nodes[leader-1].KV["/x"] != "<1>" {
		t.Errorf("the view is %.300s; want three nodes, the leader %v and /x", a.body, leader)
	}
}
