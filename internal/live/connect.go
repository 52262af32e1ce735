package live

import (
	"errors"
	"net"
	"time"

	"go.etcd.io/etcd/client/pkg/v3/types"
	"go.etcd.io/etcd/raft/v3/raftpb"

	"raftviz/cluster/endpoint"
	"raftviz/cluster/say"
	"raftviz/cluster/view"
)

// This file has functions of realtime.Outside: address, up, down, send and configured. The Lab is
// locked while it calls them.

// closePorts closes all ports.
func (c *Cluster) closePorts() {
	for _, p := range c.ports {
		p.close()
		if p.listener != nil {
			p.listener.Close()
		}
	}
}

// port returns the peer port of a local node, and begins to listen if necessary.
func (c *Cluster) port(id view.NodeID) (*port, error) {
	p := c.ports[id]
	if p != nil && p.listener != nil {
		return p, nil
	}
	l, err := ListenAt(id, c.members.host(id))
	if err != nil {
		return nil, err
	}
	if p == nil {
		p = &port{cluster: c, id: id, woken: make(chan struct{}, 1)}
		c.ports[id] = p
		c.running.Go(func() { c.loop(p) })
	}
	p.listener = l
	c.members.bound(id, l.Addr().(*net.TCPAddr).Port)
	return p, nil
}

// address returns the URL of a member, for the Context of the change that adds the member. If the
// member will run in this process, address opens its port if necessary. The port is in the member's
// URL. If the URL is unknown, address opens raftexample's default port, or any free port if the
// default one is in use.
func (c *Cluster) address(id view.NodeID) (context []byte, err error) {
	m := c.members
	if m.local(id) && c.ports[id] == nil {
		known := m.url(id) != ""
		_, err := c.port(id)
		if err != nil && !known {
			m.setURL(id, "http://127.0.0.1:0")
			_, err = c.port(id)
		}
		if err != nil {
			return nil, err
		}
	}
	if u := m.url(id); u != "" {
		return []byte(u), nil
	}
	return nil, say.Errorf("the peer URL of %v is unknown; add the member with POST /%d and its URL as the body", id, id)
}

// up connects a node that starts to the members in Config.Peers. If the node is the only one in this
// process and has empty files, up first asks the other members whether the node has lost its files.
func (c *Cluster) up(id view.NodeID, empty bool) error {
	if empty && c.config.Node != 0 {
		if err := c.checkNew(id); err != nil {
			return err
		}
	}
	if empty && !c.config.Join {
		if err := checkDistinct(c.config.Peers); err != nil {
			return err
		}
	}
	p, err := c.port(id)
	if err != nil {
		return err
	}
	if err := p.open(); err != nil {
		return err
	}
	p.config = nil // the node begins with an earlier one
	for i := range c.config.Peers {
		peer := view.NodeID(i + 1)
		p.add(peer, c.members.url(peer))
	}
	return nil
}

// down closes the connections of a node.
func (c *Cluster) down(id view.NodeID) {
	if p := c.ports[id]; p != nil {
		p.close()
	}
}

// send gives a message to rafthttp. It does not block. If the sender is down, the message is lost.
func (c *Cluster) send(from view.NodeID, m raftpb.Message) {
	p := c.ports[from]
	if p == nil || p.transport == nil {
		return
	}
	// A node that was down while a member joined must answer that member before it can apply the change.
	if to := view.NodeID(m.To); p.transport.Get(types.ID(to)) == nil && !c.members.get(to).refused {
		c.connect(p, to)
	}
	p.transport.Send([]raftpb.Message{m})
}

// connect connects a node to a member. If the member's URL is unknown, it starts to search for it.
func (c *Cluster) connect(p *port, peer view.NodeID) {
	if url := c.members.url(peer); url != "" {
		p.add(peer, url)
	} else if !c.members.get(peer).sought {
		c.members.change(peer, func(m *member) { m.sought = true })
		c.running.Go(func() { c.find(peer) })
	}
}

// configured connects a node to the members of a configuration that it has applied. A member
// that was removed stays connected for lingerTicks, so that it learns of its removal.
func (c *Cluster) configured(id view.NodeID, cc raftpb.ConfChangeV2, now *view.Config) {
	c.members.learn(cc)
	p := c.ports[id]
	if p == nil || p.transport == nil {
		return
	}
	c.noteRemovals(p, now)
	if len(cc.Changes) == 0 { // the configuration can be that of a snapshot
		c.askForRemovals(now)
	}
	for _, change := range cc.Changes {
		if peer := view.NodeID(change.NodeID); change.Type == raftpb.ConfChangeRemoveNode && !now.Has(peer) {
			time.AfterFunc(lingerTicks*c.config.Tick, func() { c.forget(p, peer) })
		}
	}
	for peer := view.NodeID(1); peer <= view.MaxNodes; peer++ {
		if !now.Has(peer) {
			continue
		}
		c.members.change(peer, func(m *member) { m.refused = false })
		c.connect(p, peer)
	}
}

// receive gives messages of peers to the Lab. It waits until the cluster has started.
func (c *Cluster) receive(ms ...raftpb.Message) error {
	if !c.waitForStart() {
		return errors.New("the member does not run")
	}
	return c.lab.Received(ms...)
}

// find asks the other members for the URL of a member until one of them knows it. This is
// necessary after a snapshot, because its configuration contains the member, but not the URL, and
// after a message from a member that is not in the node's configuration yet.
func (c *Cluster) find(peer view.NodeID) {
	defer c.members.change(peer, func(m *member) { m.sought = false })
	for range endpoint.Every(c.ended, 10*c.config.Tick) {
		if c.members.url(peer) != "" {
			break
		}
		for _, other := range c.members.reachable() {
			c.members.ask(c.ended, other)
		}
	}
	if !c.waitForStart() {
		return
	}
	c.lab.Lock()
	defer c.lab.Unlock()
	for _, p := range c.ports {
		if n := c.lab.Node(p.id); p.transport != nil && n.Config.Has(peer) {
			p.add(peer, c.members.url(peer))
		}
	}
}

// forget closes the connection of a node to a removed member, unless it was added again.
func (c *Cluster) forget(p *port, peer view.NodeID) {
	c.lab.Lock()
	defer c.lab.Unlock()
	if n := c.lab.Node(p.id); n == nil || n.Config == nil || n.Config.Has(peer) {
		return
	}
	c.members.change(peer, func(m *member) { m.refused = true })
	p.remove(peer)
}
