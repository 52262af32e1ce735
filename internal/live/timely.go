package live

import (
	"net"
	"time"
)

// Timely is a listener for connections on which each write fails if it takes longer than WriteTime.
// So a client can read slowly, but a client that reads nothing is disconnected.
//
// rafthttp needs this limit. Before it removes a peer, it waits until the writes to the peer have
// ended, and the Lab is locked during this time.
type Timely struct {
	net.Listener
	WriteTime time.Duration
}

// Accept waits for the next connection.
func (l Timely) Accept() (net.Conn, error) {
	c, err := l.Listener.Accept()
	if err != nil {
		return nil, err
	}
	return timelyConn{c, l.WriteTime}, nil
}

type timelyConn struct {
	net.Conn
	writeTime time.Duration
}

func (c timelyConn) Write(b []byte) (int, error) {
	if err := c.SetWriteDeadline(time.Now().Add(c.writeTime)); err != nil {
		return 0, err
	}
	return c.Conn.Write(b)
}
