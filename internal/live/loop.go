package live

import (
	"slices"

	"raftviz/cluster/endpoint"
	"raftviz/cluster/network"
)

// clock ticks the local nodes until the cluster closes.
func (c *Cluster) clock() {
	for range endpoint.Every(c.ended, c.config.Tick) {
		c.lab.Clock()
	}
}

// loop processes the Readies of a node, as raftexample's serveChannels does, and gives the reports of its transport
// to the Lab. It runs in the node's goroutine until the cluster closes.
func (c *Cluster) loop(p *port) {
	if !c.waitForStart() {
		return
	}
	for {
		select {
		case <-p.woken:
		case <-c.ended.Done():
			return
		}
		for more := true; more && c.ended.Err() == nil; more = c.lab.Turn(p.id) {
			for _, r := range p.takeReports() {
				c.lab.Reported(r)
			}
		}
	}
}

// wake makes the goroutine of a node process its Ready and its reports.
func (p *port) wake() {
	select {
	case p.woken <- struct{}{}:
	default: // it is awake already
	}
}

// report adds a report of the transport, unless an equal one waits already: rafthttp reports an unreachable peer
// for each message that it cannot send. report does not wait for the Lab, which can be locked, because it is sending
// a message.
func (p *port) report(r network.Report) {
	p.mu.Lock()
	defer p.mu.Unlock()
	if !slices.Contains(p.reports, r) {
		p.reports = append(p.reports, r)
		p.wake()
	}
}

// takeReports returns all reports, and removes them.
func (p *port) takeReports() []network.Report {
	p.mu.Lock()
	defer p.mu.Unlock()
	reports := p.reports
	p.reports = nil
	return reports
}
