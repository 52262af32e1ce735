package upstream

import (
	"fmt"
	"os"
	"regexp"
	"strconv"
	"time"
)

// leaderText finds the leader in the metrics of raftviz, and in the log of raftexample.
var leaderText = regexp.MustCompile(`(?m)(?:^raftviz_leader\{.*\}|elected leader|changed leader from \d+ to) (\d+)`)

// Leader commits a put, and returns the leader that all running nodes know.
func (c *Cluster) Leader(timeout time.Duration) (leader *Node, err error) {
	if err := c.Replicate(c.Up()[0], timeout); err != nil {
		return nil, fmt.Errorf("no leader: %w", err)
	}
	if !Poll(timeout, func() bool { leader = c.agreedLeader(); return leader != nil }) {
		return nil, fmt.Errorf("the nodes do not agree on a leader after %v", timeout)
	}
	return leader, nil
}

// agreedLeader returns nil unless all running nodes name the same one of them.
func (c *Cluster) agreedLeader() (leader *Node) {
	id := c.Up()[0].knownLeader()
	for _, n := range c.Up() {
		if n.knownLeader() != id {
			return nil
		}
		if n.ID == id {
			leader = n
		}
	}
	return leader
}

// knownLeader returns the last leader that a node has named, 0 for none.
func (n *Node) knownLeader() (id int) {
	log, _ := os.ReadFile(n.log())
	text := string(log)
	if n.Kind == Raftviz {
		_, text, _ = n.Do("GET", "/metrics", "", electionTimeout)
	}
	for _, found := range leaderText.FindAllStringSubmatch(text, -1) {
		id, _ = strconv.Atoi(found[1])
	}
	return id
}
