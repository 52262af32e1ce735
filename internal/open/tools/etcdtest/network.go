//go:build linux

package etcdtest

import (
	"net"

	"golang.org/x/sys/unix"
)

// LinkState says what happens to the data that one member sends to another.
type LinkState int

const (
	// Open delivers the data.
	Open LinkState = iota
	// Cut keeps the data until the link is open again, as TCP does while packets are lost.
	Cut
	// Reset closes the connections that the sender has opened, and new ones too.
	Reset
)

// link is one direction between two members.
type link struct{ from, to *Member }

// SetLink changes one direction between two members.
func (c *Cluster) SetLink(from, to *Member, state LinkState) {
	if !c.Proxied {
		c.Fatal("SetLink needs Config.Proxied")
	}
	c.mu.Lock()
	defer c.mu.Unlock()
	c.links[link{from, to}] = state
	for connection, l := range c.connections {
		if c.links[l] == Reset {
			connection.Close()
		}
	}
	c.linkChanged.Broadcast()
}

func (m *Member) behindProxy() string { return m.host + proxiedPort }

// openProxy listens at the member's peer URL. It must be closed when the process ends, so that the other members
// get "connection refused", as they do without a proxy.
func (m *Member) openProxy() (closeProxy func()) {
	l, err := net.Listen("tcp", m.peerAddress())
	m.cluster.check(err)
	go func() {
		for {
			incoming, err := l.Accept()
			if err != nil {
				return
			}
			go m.cluster.serve(incoming, link{m.cluster.sender(incoming), m})
		}
	}()
	return func() { l.Close() }
}

func (c *Cluster) serve(incoming net.Conn, l link) {
	defer incoming.Close()
	if l.from == nil || c.waitWhileCut(l) == Reset {
		return
	}
	outgoing, err := net.Dial("tcp", l.to.behindProxy())
	if err != nil {
		return
	}
	c.mu.Lock()
	c.connections[incoming] = l
	c.mu.Unlock()
	go c.forward(outgoing, incoming, link{l.to, l.from})
	c.forward(incoming, outgoing, l)
	c.mu.Lock()
	delete(c.connections, incoming)
	c.mu.Unlock()
}

// forward copies one direction of a connection. The end of a connection is held back like data.
func (c *Cluster) forward(from, to net.Conn, l link) {
	defer to.Close()
	for data := make([]byte, 16<<10); ; {
		n, err := from.Read(data)
		if c.waitWhileCut(l); err != nil {
			return
		}
		_, _ = to.Write(data[:n]) // If the receiver has closed the connection, the other direction passes this on.
	}
}

func (c *Cluster) waitWhileCut(l link) LinkState {
	c.mu.Lock()
	defer c.mu.Unlock()
	for c.links[l] == Cut {
		c.linkChanged.Wait()
	}
	return c.links[l]
}

// sender returns the member that has the other end of a connection, nil if it is closed already. etcd does not say
// in every request who sends it.
func (c *Cluster) sender(incoming net.Conn) *Member {
	for _, m := range c.Members() {
		if hasOtherEnd(m.PID(), incoming) {
			return m
		}
	}
	return nil
}

// hasOtherEnd examines the sockets of a child process. This needs Linux 5.6.
func hasOtherEnd(pid int, incoming net.Conn) bool {
	process, err := unix.PidfdOpen(pid, 0)
	if err != nil {
		return false
	}
	defer unix.Close(process)
	const maxFiles = 256 // A member of five has about 50.
	for number := range maxFiles {
		if fd, err := unix.PidfdGetfd(process, number, 0); err == nil {
			local, _ := unix.Getsockname(fd)
			remote, _ := unix.Getpeername(fd)
			unix.Close(fd)
			if sameAddress(local, incoming.RemoteAddr()) && sameAddress(remote, incoming.LocalAddr()) {
				return true
			}
		}
	}
	return false
}

func sameAddress(socket unix.Sockaddr, address net.Addr) bool {
	a, ok := socket.(*unix.SockaddrInet4)
	b := address.(*net.TCPAddr)
	return ok && a.Port == b.Port && b.IP.Equal(a.Addr[:])
}
