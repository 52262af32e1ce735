//go:build unix && go1.26

package agent

import (
	"context"
	"errors"
	"io"
	"net"
	"slices"
	"sync"
	"syscall"
)

// This file follows both ends of the client's connections. A goroutine that waits for a socket looks blocked until Go polls the
// network, also if its bytes have arrived. So only the counts of both ends show whether it will go on by itself.

var (
	// dialMu is held from a connect until its connection is listed. The server can accept it in between.
	dialMu sync.Mutex

	// trafficMu guards the variables below, and the fields of each connection.
	trafficMu      sync.Mutex
	trafficChanged = sync.NewCond(&trafficMu)
	// trafficChanges counts the calls of changeTraffic, and dials the connects that are in progress.
	trafficChanges, dials int
	// receivedBytes counts all that the client has read.
	receivedBytes int
	// accepts counts the calls of Accept that wait, by port.
	accepts = map[int]int{}
	// connections has those of which an end is open.
	connections []*connection
)

// connection is a TCP connection from the client to the program's server.
type connection struct {
	// address is that of the client, and port that of the server.
	address        string
	port           int
	isAccepted     bool
	client, server socketState
	// serverReads counts the server's calls of Read that have not returned.
	serverReads int
}

// socketState is one end of a connection. writtenBytes includes the calls of Write that have not returned.
type socketState struct {
	readBytes, writtenBytes int
	isClosed                bool
}

// isInTransit reports whether the kernel will wake a goroutine at one end. The client always reads, but a server need not.
func (c *connection) isInTransit() bool {
	if !c.isAccepted {
		return accepts[c.port] > 0
	}
	forServer := c.server.readBytes < c.client.writtenBytes || c.client.isClosed
	forClient := c.client.readBytes < c.server.writtenBytes || c.server.isClosed
	return forServer && c.serverReads > 0 || forClient && !c.client.isClosed
}

// traffic is the state of all connections. Two values are equal only if nothing has happened between them.
type traffic struct {
	isInTransit bool
	changes     int
	receivedMiB int
}

func currentTraffic() traffic {
	trafficMu.Lock()
	defer trafficMu.Unlock()
	isInTransit := dials > 0 || slices.ContainsFunc(connections, (*connection).isInTransit)
	return traffic{isInTransit, trafficChanges, receivedBytes >> 20}
}

func changeTraffic(change func()) {
	trafficMu.Lock()
	defer trafficMu.Unlock()
	change()
	connections = slices.DeleteFunc(connections, func(c *connection) bool { return c.client.isClosed && c.server.isClosed })
	trafficChanges++
	trafficChanged.Broadcast()
}

// abandonTraffic stops following the connections that are in transit, so that no later command waits for them.
func abandonTraffic() {
	changeTraffic(func() { connections = slices.DeleteFunc(connections, (*connection).isInTransit) })
}

// dial connects the client with the program's server.
func dial(ctx context.Context, network, address string) (net.Conn, error) {
	changeTraffic(func() { dials++ })
	defer changeTraffic(func() { dials-- })
	dialMu.Lock()
	defer dialMu.Unlock()
	conn, err := new(net.Dialer).DialContext(ctx, network, address)
	if err != nil {
		return nil, err
	}
	c := &connection{address: conn.LocalAddr().String(), port: conn.RemoteAddr().(*net.TCPAddr).Port}
	changeTraffic(func() { connections = append(connections, c) })
	return clientSocket{conn, c}, nil
}

// clientSocket is the client's end of a connection. If the server closes its end before it has read the whole request, timing
// decides whether Read or Write gets an error, and which one. So both hide it, and the answer or its absence is the result.
type clientSocket struct {
	net.Conn
	*connection
}

func (s clientSocket) Read(p []byte) (int, error) {
	n, err := s.Conn.Read(p)
	changeTraffic(func() {
		s.client.readBytes += n
		receivedBytes += n
	})
	if errors.Is(err, syscall.ECONNRESET) {
		err = io.EOF
	}
	return n, err
}

func (s clientSocket) Write(p []byte) (int, error) {
	changeTraffic(func() { s.client.writtenBytes += len(p) })
	n, _ := s.Conn.Write(p)
	changeTraffic(func() { s.client.writtenBytes -= len(p) - n })
	return len(p), nil
}

func (s clientSocket) Close() error {
	changeTraffic(func() { s.client.isClosed = true })
	return s.Conn.Close()
}

// Socket is the server's end of a connection. The hook in package net calls its methods around those of the real socket.
type Socket = interface {
	BeginRead()
	EndRead(bytes int)
	BeginWrite(bytes int)
	EndWrite(unwrittenBytes int)
	// BeforeClose returns when the client has read what was written. A close with an unread request discards unsent bytes.
	BeforeClose()
}

// BeginAccept notes a call of Accept on a port. end gets the address of the other side, "" after an error. It returns nil
// unless that is the agent's client.
func BeginAccept(port int) (end func(client string) Socket) {
	changeTraffic(func() { accepts[port]++ })
	return func(client string) (s Socket) {
		dialMu.Lock()
		defer dialMu.Unlock()
		changeTraffic(func() {
			accepts[port]--
			for _, c := range connections {
				if !c.isAccepted && c.address == client && c.port == port {
					c.isAccepted, s = true, serverSocket{c}
				}
			}
		})
		return s
	}
}

type serverSocket struct{ *connection }

func (s serverSocket) BeginRead() { changeTraffic(func() { s.serverReads++ }) }

func (s serverSocket) EndRead(bytes int) {
	changeTraffic(func() {
		s.serverReads--
		s.server.readBytes += bytes
	})
}

func (s serverSocket) BeginWrite(bytes int) { changeTraffic(func() { s.server.writtenBytes += bytes }) }

func (s serverSocket) EndWrite(unwrittenBytes int) {
	changeTraffic(func() { s.server.writtenBytes -= unwrittenBytes })
}

func (s serverSocket) BeforeClose() {
	changeTraffic(func() {
		for s.client.readBytes < s.server.writtenBytes && !s.client.isClosed {
			trafficChanged.Wait()
		}
		s.server.isClosed = true
	})
}
