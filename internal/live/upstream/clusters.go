package upstream

import (
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"syscall"
	"time"
)

// Cluster is a cluster whose nodes are processes on this machine.
type Cluster struct {
	Nodes []*Node
	// Raft is the version of raft with which Start starts the nodes of raftviz, "" for the default.
	Raft string

	programs Programs
	dir      string
	mode     Mode
	// members has the URL of each node that is or was a member. members[i] belongs to node i+1.
	members []string
	// replicated is the number of keys that Replicate has put.
	replicated int
}

// NewCluster returns a cluster with one node for each of the kinds. Their files are in dir. The nodes do
// not run before Start.
func NewCluster(programs Programs, dir string, mode Mode, kinds ...Kind) (*Cluster, error) {
	c := &Cluster{programs: programs, dir: dir, mode: mode}
	for _, k := range kinds {
		if _, err := c.Add(k, false); err != nil {
			return nil, err
		}
	}
	return c, nil
}

// Add adds a node. join is set if it joins a running cluster.
func (c *Cluster) Add(k Kind, join bool) (*Node, error) {
	ports, err := freePorts(2)
	if err != nil {
		return nil, err
	}
	n := &Node{
		Kind: k, ID: len(c.members) + 1, URL: fmt.Sprint("http://127.0.0.1:", ports[0]), Port: ports[1],
		program: c.programs[k], join: join, mode: c.mode, snapshotEntries: smallSnapshot,
	}
	n.Dir = filepath.Join(c.dir, fmt.Sprint("n", n.ID))
	if err := os.MkdirAll(n.Dir, 0o700); err != nil {
		return nil, err
	}
	c.Nodes = append(c.Nodes, n)
	c.members = append(c.members, n.URL)
	return n, nil
}

// Start starts some nodes, or all if none are given.
func (c *Cluster) Start(nodes ...*Node) error {
	if len(nodes) == 0 {
		nodes = c.Nodes
	}
	for _, n := range nodes {
		n.raft = c.Raft
		if err := n.Start(c.members); err != nil {
			return err
		}
	}
	return nil
}

// Stop stops all nodes.
func (c *Cluster) Stop(sig syscall.Signal) error {
	var errs []error
	for _, n := range c.Nodes {
		errs = append(errs, n.Stop(sig))
	}
	return errors.Join(errs...)
}

// Up returns the nodes whose processes run.
func (c *Cluster) Up() []*Node {
	return slices.DeleteFunc(slices.Clone(c.Nodes), func(n *Node) bool { return !n.Up() })
}

// Replicate puts a key through one node and waits until the nodes in on have it. Without on, it waits for
// all nodes that run.
func (c *Cluster) Replicate(through *Node, timeout time.Duration, on ...*Node) error {
	if len(on) == 0 {
		on = c.Up()
	}
	c.replicated++
	key, value := fmt.Sprintf("/replicated/%d", c.replicated), fmt.Sprint("through ", through.ID)
	deadline := time.Now().Add(timeout)
	var lastPut time.Time
	for _, n := range on {
		ok := Poll(time.Until(deadline), func() bool {
			// Accepted PUTs can get lost when the leader changes or a follower's buffer is
			// full. So put again.
			callTimeout := min(time.Second, max(time.Until(deadline), time.Millisecond))
			if time.Since(lastPut) > 200*time.Millisecond && through.Put(key, value, callTimeout) {
				lastPut = time.Now()
			}
			return n.HasValue(key, value, callTimeout)
		})
		if !ok {
			return fmt.Errorf("%s does not have a key that was put through %s after %v", n, through, timeout)
		}
	}
	return nil
}
