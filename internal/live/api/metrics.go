package api

import (
	"net/http"

	"github.com/prometheus/client_golang/prometheus"
	"github.com/prometheus/client_golang/prometheus/promhttp"
	"go.etcd.io/etcd/raft/v3/raftpb"

	"raftviz/cluster/endpoint"
	"raftviz/cluster/explain/availability"
	"raftviz/cluster/view"
)

// newMetrics returns a handler for a member's metrics. It also serves the metrics of rafthttp, the Go
// runtime and the process, which are in Prometheus's default registry.
func newMetrics(m endpoint.Member) http.Handler {
	own := prometheus.NewRegistry()
	own.MustRegister(&collector{m})
	return promhttp.HandlerFor(prometheus.Gatherers{own, prometheus.DefaultGatherer}, promhttp.HandlerOpts{})
}

// collector is a prometheus.Collector that reads a member's metrics from its view.
type collector struct{ endpoint.Member }

// gauge is a metric of a node.
type gauge struct {
	*prometheus.Desc
	read func(v *view.View, n *view.Node) float64
}

// describe returns the description of a metric. It has the label node, and those in labels.
func describe(name, help string, labels ...string) *prometheus.Desc {
	return prometheus.NewDesc("raftviz_"+name, help, append([]string{"node"}, labels...), nil)
}

var gauges = []gauge{
	{describe("up", "Whether the node runs."), func(_ *view.View, n *view.Node) float64 { return number(n.Up) }},
	{describe("term", "The node's term."), func(_ *view.View, n *view.Node) float64 { return float64(n.Term) }},
	{describe("is_leader", "Whether the node leads."), func(_ *view.View, n *view.Node) float64 { return number(n.Up && n.Role == view.Leader) }},
	{describe("leader", "The number of the leader that the node follows, 0 for none."), func(_ *view.View, n *view.Node) float64 { return float64(n.Lead) }},
	{describe("available", "Whether a leader can commit new entries now, as far as the node's process knows."), available},
	{describe("commit_index", "The node's commit index."), func(_ *view.View, n *view.Node) float64 { return float64(n.Commit) }},
	{describe("applied_index", "The last index that the node's store has applied."), func(_ *view.View, n *view.Node) float64 { return float64(n.Applied) }},
	{describe("last_index", "The last index of the node's log."), func(_ *view.View, n *view.Node) float64 { return float64(n.Log.Last()) }},
	{describe("snapshot_index", "The index of the node's newest snapshot, 0 for none."), snapshot},
}

var (
	role      = describe("role", "1 for the role that the node has.", "role")
	sent      = describe("messages_sent_total", "Raft messages that the node has sent.", "type")
	received  = describe("messages_received_total", "Raft messages that have reached the node.", "type")
	waiting   = describe("requests_waiting", "The number of requests to the node that have no answer yet.")
	proposals = describe("proposals_total", "Puts that clients have asked the node to propose.")
	steps     = prometheus.NewDesc("raftviz_steps_total", "Steps of the cluster that were recorded in this process.", nil, nil)
)

// Describe sends nothing. Prometheus then does not check the metrics in advance.
func (c *collector) Describe(chan<- *prometheus.Desc) {}

// Collect sends the metrics. For a node that was never started, it sends only the number of steps.
func (c *collector) Collect(to chan<- prometheus.Metric) {
	record := c.Record()
	to <- prometheus.MustNewConstMetric(steps, prometheus.CounterValue, float64(record.Len))
	v := record.View()
	n := v.Node(c.ID())
	if n == nil {
		return
	}
	name := n.ID.String()
	for _, g := range gauges {
		to <- prometheus.MustNewConstMetric(g.Desc, prometheus.GaugeValue, g.read(v, n), name)
	}
	if n.Up {
		to <- prometheus.MustNewConstMetric(role, prometheus.GaugeValue, 1, name, n.Role.String())
	}
	counts := record.Lab.Counts(n.ID)
	to <- prometheus.MustNewConstMetric(waiting, prometheus.GaugeValue, float64(counts.Waiting), name)
	to <- prometheus.MustNewConstMetric(proposals, prometheus.CounterValue, float64(counts.Proposals), name)
	collectMessages(to, sent, &counts.Sent, name)
	collectMessages(to, received, &counts.Received, name)
}

// collectMessages sends a counter for each type of message whose count is not 0.
func collectMessages(to chan<- prometheus.Metric, d *prometheus.Desc, counts *[view.MessageTypes]uint64, name string) {
	for t, count := range counts {
		if count > 0 {
			to <- prometheus.MustNewConstMetric(d, prometheus.CounterValue, float64(count), name, raftpb.MessageType(t).String())
		}
	}
}

func snapshot(_ *view.View, n *view.Node) float64 {
	if n.Disk == nil {
		return 0
	}
	return float64(n.Disk.Snapshot)
}

func available(v *view.View, _ *view.Node) float64 {
	return number(availability.IsAvailable(v))
}

func number(yes bool) float64 {
	if yes {
		return 1
	}
	return 0
}
