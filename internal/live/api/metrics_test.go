package api_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/prometheus/common/expfmt"
	"github.com/prometheus/common/model"

	"raftviz/cluster/view"
)

// metrics returns the metrics of a node. The keys have the form "name{label=value,...}".
func (s *served) metrics(id view.NodeID) map[string]float64 {
	s.t.Helper()
	a := s.ask(id, "GET", "/metrics", "")
	if a.status != 200 || !strings.HasPrefix(a.header.Get("Content-Type"), "text/plain; version=0.0.4") {
		s.t.Fatalf("/metrics gets status %d with the header %v", a.status, a.header)
	}
	parser := expfmt.NewTextParser(model.LegacyValidation)
	families, err := parser.TextToMetricFamilies(strings.NewReader(a.body))
	if err != nil {
		s.t.Fatal(err)
	}
	all := map[string]float64{}
	for name, family := range families {
		for _, m := range family.Metric {
			var labels []string
			for _, l := range m.Label {
				labels = append(labels, l.GetName()+"="+l.GetValue())
			}
			all[fmt.Sprintf("%s{%s}", name, strings.Join(labels, ","))] = m.GetGauge().GetValue() + m.GetCounter().GetValue()
		}
	}
	return all
}

func TestMetricsShowTheStateOfTheNode(t *testing.T) {
	t.Parallel()
	s := serve(t)
	leader, follower, other := s.awaitLeader()
	for range 3 {
		s.check(follower, "PUT", "/x?wait=commit", "1", 204, "")
	}
	m := s.metrics(follower)
	n := s.cluster.Lab().View().Node(follower)
	label := "{node=" + follower.String() + "}"
	for name, want := range map[string]float64{
		"up": 1, "term": float64(n.Term), "is_leader": 0, "leader": float64(leader), "available": 1, "commit_index": float64(n.Commit),
		"applied_index": float64(n.Applied), "last_index": float64(n.Log.Last()), "snapshot_index": 0,
		"requests_waiting": 0, "proposals_total": 3,
	} {
		if got, ok := m["raftviz_"+name+label]; !ok || got != want {
			t.Errorf("raftviz_%s is %v (found: %v), want %v", name, got, ok, want)
		}
	}
	// with returns the label of the follower and another label, sorted by name.
	with := func(key, value string) string {
		labels := []string{"node=" + follower.String(), key + "=" + value}
		slices.Sort(labels)
		return "{" + strings.Join(labels, ",") + "}"
	}
	if m["raftviz_role"+with("role", "follower")] != 1 || m["raftviz_messages_sent_total"+with("type", "MsgProp")] != 3 ||
		m["raftviz_messages_received_total"+with("type", "MsgApp")] < 3 || m["raftviz_steps_total{}"] < 20 {
		t.Errorf("the metrics are %v", m)
	}
	for _, prefix := range []string{"etcd_network_", "go_goroutines", "process_"} {
		if !strings.Contains(fmt.Sprint(m), prefix) {
			t.Errorf("no metric has the prefix %s", prefix)
		}
	}
	if got := s.metrics(leader)["raftviz_is_leader{node="+leader.String()+"}"]; got != 1 {
		t.Errorf("raftviz_is_leader of the leader is %v, want 1", got)
	}
	s.do("crash %d", other)
	m = s.metrics(other)
	if up, ok := m["raftviz_up{node="+other.String()+"}"]; up != 0 || !ok {
		t.Errorf("raftviz_up of a node that is down is %v (found: %v), want 0", up, ok)
	}
}

// The view of a live cluster has only the oldest requests, but the metric counts all of them.
func TestAllWaitingRequestsAreCounted(t *testing.T) {
	t.Parallel()
	s := serve(t)
	leader, _, _ := s.awaitLeader()
	s.do("pause")
	for range 70 {
		s.check(leader, "PUT", "/x", "1", 204, "")
	}
	if got := s.metrics(leader)["raftviz_requests_waiting{node="+leader.String()+"}"]; got != 70 {
		t.Errorf("%v requests are waiting, want 70", got)
	}
}
