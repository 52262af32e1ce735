package upstream

import (
	"bytes"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"time"
)

// loadKey returns key number i of the load, which has many keys with different values.
func loadKey(i int) string { return fmt.Sprintf("/load/%06d", i) }

// loadValue returns the value of key number i.
func loadValue(i int) string { return fmt.Sprintf("value %d", i) }

// connections is the number of connections that write or read the load at the same time.
const connections = 32

// Fill puts the keys from..to-1 of the load through a node, and waits until the node has them. A put with
// status 204 can get lost when the leader changes. Fill repeats such a put.
func (n *Node) Fill(from, to int, timeout time.Duration) error {
	deadline := time.Now().Add(timeout)
	for missing := numbers(from, to); len(missing) > 0; {
		if time.Now().After(deadline) {
			return fmt.Errorf("%s still lacks %d keys after %v; the first is %s", n, len(missing), timeout, loadKey(missing[0]))
		}
		if err := n.each(missing, deadline, func(c *Client, i int) error {
			status, _, err := c.Do("PUT", loadKey(i), []byte(loadValue(i)))
			if err == nil && status != 204 {
				err = fmt.Errorf("PUT %s: status %d", loadKey(i), status)
			}
			return err
		}); err != nil {
			return err
		}
		last := missing[len(missing)-1]
		Poll(2*time.Second, func() bool { return n.HasValue(loadKey(last), loadValue(last), time.Second) })

		var mu sync.Mutex
		var stillMissing []int
		if err := n.each(missing, deadline, func(c *Client, i int) error {
			status, body, err := c.Do("GET", loadKey(i), nil)
			if err == nil && (status != 200 || string(body) != loadValue(i)) {
				mu.Lock()
				stillMissing = append(stillMissing, i)
				mu.Unlock()
			}
			return err
		}); err != nil {
			return err
		}
		missing = stillMissing
	}
	return nil
}

// numbers returns the numbers from..to-1.
func numbers(from, to int) []int {
	all := make([]int, 0, to-from)
	for i := from; i < to; i++ {
		all = append(all, i)
	}
	return all
}

// Has waits until a node has the keys from..to-1 of the load.
func (n *Node) Has(from, to int, timeout time.Duration) error {
	deadline := time.Now().Add(timeout)
	return n.each(numbers(from, to), deadline, func(c *Client, i int) error {
		return waitForKey(c, i, time.Until(deadline))
	})
}

// Logged reports whether key number i of the load is in a node's WAL. Keys that the node has received in a
// snapshot are not in the WAL.
func (n *Node) Logged(i int) (found bool, err error) {
	err = filepath.WalkDir(n.Dir, func(path string, d fs.DirEntry, err error) error {
		if err != nil || filepath.Ext(path) != ".wal" {
			return err
		}
		b, err := os.ReadFile(path)
		found = found || bytes.Contains(b, []byte(loadKey(i)))
		return err
	})
	return found, err
}

// waitForKey waits until a GET returns the value of key number i.
func waitForKey(c *Client, i int, timeout time.Duration) (err error) {
	var status int
	var body []byte
	ok := Poll(timeout, func() bool {
		status, body, err = c.Do("GET", loadKey(i), nil)
		return err != nil || status == 200 && string(body) == loadValue(i)
	})
	if err == nil && !ok {
		err = fmt.Errorf("GET %s: status %d, %q", loadKey(i), status, body)
	}
	return err
}

// each calls do with each of the keys. It uses several connections at the same time. It returns the first
// error.
func (n *Node) each(keys []int, deadline time.Time, do func(*Client, int) error) error {
	var once sync.Once
	var failed error
	var all sync.WaitGroup
	for w := range connections {
		all.Go(func() {
			err := func() error {
				var c *Client
				var err error
				// A node that has just started may not listen yet.
				if !Poll(time.Until(deadline), func() bool {
					c, err = Dial(n.Port, time.Second)
					return err == nil
				}) {
					return err
				}
				defer c.Close()
				c.Limit(time.Until(deadline))
				for k := w; k < len(keys); k += connections {
					if err := do(c, keys[k]); err != nil {
						return err
					}
				}
				return nil
			}()
			if err != nil {
				once.Do(func() { failed = fmt.Errorf("%s: %w", n, err) })
			}
		})
	}
	all.Wait()
	return failed
}

// SnapshotFiles returns the names of a node's snapshot files, the oldest first.
func (n *Node) SnapshotFiles() []string {
	var names []string
	_ = filepath.WalkDir(n.Dir, func(path string, d fs.DirEntry, err error) error {
		if err == nil && !d.IsDir() && strings.HasSuffix(path, ".snap") {
			names = append(names, filepath.Base(path))
		}
		return nil
	})
	slices.Sort(names)
	return names
}
