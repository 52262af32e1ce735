package main

import (
	"context"
	"errors"
	"fmt"
	"os"
	"slices"
	"sync"
	"sync/atomic"
	"syscall"
	"time"

	"raftviz/internal/live/upstream"
)

const (
	// electionTimeout limits the time until the first election is over.
	electionTimeout = 30 * time.Second
	// catchUpTimeout limits the time until all nodes have applied all PUTs.
	catchUpTimeout = 60 * time.Second
	// keyPrefix is the prefix of all keys of the connections.
	keyPrefix = "/bench/"
	// keysEach is the number of keys of a connection. It uses them in turn, so that the store does
	// not grow.
	keysEach = 256
)

// measure starts a cluster of three nodes, sends PUTs for some seconds, and stops it.
func measure(ctx context.Context, s settings, programs upstream.Programs, dir string, k upstream.Kind) (r result, err error) {
	if ctx.Err() != nil {
		return r, ctx.Err()
	}
	mode := upstream.OwnSession
	if s.screen {
		mode = upstream.WithScreen
	}
	c, err := upstream.NewCluster(programs, dir, mode, k, k, k)
	if err != nil {
		return r, err
	}
	defer func() { err = errors.Join(err, c.Stop(syscall.SIGTERM), os.RemoveAll(dir)) }()
	if err := c.Start(); err != nil {
		return r, err
	}
	for _, n := range c.Nodes {
		if err := c.Replicate(n, electionTimeout); err != nil {
			return r, withOutput(c, err)
		}
	}

	connections := make([]*connection, s.connections)
	for i := range connections {
		if connections[i], err = connect(i, c.Nodes[i%len(c.Nodes)]); err != nil {
			return r, err
		}
		defer connections[i].client.Close()
	}
	took, err := load(ctx, connections, time.Duration(s.seconds)*time.Second)
	if err != nil {
		return r, withOutput(c, err)
	}
	last := time.Now()
	// The proposals of a node keep their order. When all nodes have applied the last one, they have
	// also applied the earlier ones, except those that are lost.
	for _, n := range c.Nodes {
		if err := c.Replicate(n, catchUpTimeout); err != nil {
			return r, withOutput(c, err)
		}
	}
	r.catchUp = time.Since(last)
	if err := compareValues(connections, c.Nodes); err != nil {
		return r, withOutput(c, err)
	}
	if err := c.Stop(syscall.SIGTERM); err != nil {
		return r, err
	}
	commits, err := committed(c.Nodes)
	if err != nil {
		return r, err
	}

	var all []time.Duration
	for _, one := range connections {
		all = append(all, one.took...)
	}
	slices.Sort(all)
	r.rate = float64(len(all)) / took.Seconds()
	r.p50, r.p99 = all[len(all)/2], all[len(all)*99/100]
	r.commitRate = float64(commits) / (took + r.catchUp).Seconds()
	r.lost = 100 * (1 - float64(commits)/float64(len(all)))
	for _, n := range c.Nodes {
		r.cpu += n.CPU / time.Duration(max(commits, 1))
		if k == upstream.Raftviz && s.screen && n.DrawnBytes.Load() == 0 {
			return r, fmt.Errorf("%s drew nothing", n)
		}
	}
	return r, nil
}

// withOutput adds to an error the output of the nodes that have ended.
func withOutput(c *upstream.Cluster, err error) error {
	for _, n := range c.Nodes {
		if !n.Up() {
			err = fmt.Errorf("%w; %s has ended; the end of its output is\n%s", err, n, n.Output())
		}
	}
	return err
}

// connection is one client.
type connection struct {
	client *upstream.Client
	keys   []string
	// took has the time from each PUT to its answer.
	took []time.Duration
}

// connect connects client number i to a node.
func connect(i int, n *upstream.Node) (*connection, error) {
	client, err := upstream.Dial(n.Port, electionTimeout)
	if err != nil {
		return nil, err
	}
	c := &connection{client: client, took: make([]time.Duration, 0, 1<<16)}
	for k := range keysEach {
		c.keys = append(c.keys, fmt.Sprintf("%s%02d/%03d", keyPrefix, i, k))
	}
	return c, nil
}

// load sends PUTs on all connections for a duration. It returns the time that this
// really took.
func load(ctx context.Context, connections []*connection, d time.Duration) (time.Duration, error) {
	var stop atomic.Bool
	defer time.AfterFunc(d, func() { stop.Store(true) }).Stop()
	defer context.AfterFunc(ctx, func() { stop.Store(true) })()
	errs := make([]error, len(connections))
	begun := time.Now()
	var all sync.WaitGroup
	for i, c := range connections {
		all.Go(func() { errs[i] = c.put(&stop, d) })
	}
	all.Wait()
	return time.Since(begun), errors.Join(append(errs, ctx.Err())...)
}

// put sends PUTs until stop is set.
func (c *connection) put(stop *atomic.Bool, d time.Duration) error {
	// A PUT to a raftexample without a leader never returns.
	c.client.Limit(d + electionTimeout)
	var b []byte
	before := time.Now()
	for !stop.Load() {
		b = fmt.Appendf(b[:0], "%08d", len(c.took))
		status, _, err := c.client.Do("PUT", c.keys[len(c.took)%keysEach], b)
		if err != nil {
			return err
		}
		if status != 204 {
			return fmt.Errorf("PUT: status %d", status)
		}
		now := time.Now()
		c.took = append(c.took, now.Sub(before))
		before = now
	}
	return nil
}

// compareValues checks that all nodes have the same values. These can be older than the last PUTs,
// because followers drop proposals if a buffer is full.
func compareValues(connections []*connection, nodes []*upstream.Node) error {
	first := map[string]string{}
	for i, n := range nodes {
		client, err := upstream.Dial(n.Port, electionTimeout)
		if err != nil {
			return err
		}
		defer client.Close()
		client.Limit(catchUpTimeout)
		for _, c := range connections {
			for _, key := range c.keys[:min(len(c.took), keysEach)] {
				status, body, err := client.Do("GET", key, nil)
				if err != nil {
					return err
				}
				got := fmt.Sprintf("status %d, %q", status, body)
				if i == 0 {
					first[key] = got
				} else if got != first[key] {
					return fmt.Errorf("GET %s: %s answers %s, and %s %s", key, n, got, nodes[0], first[key])
				}
			}
		}
	}
	return nil
}
