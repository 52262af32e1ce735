//go:build unix && go1.26

package agent

import (
	"io"
	"net"
	"testing"
	"time"
)

// connectClient returns the client's end of a connection, and the listener that has not accepted it yet.
func connectClient(t *testing.T) (clientSocket, net.Listener) {
	listener, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	conn, err := dial(t.Context(), "tcp", listener.Addr().String())
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() {
		conn.Close()
		listener.Close()
		changeTraffic(func() { connections, accepts = nil, map[int]int{} })
	})
	return conn.(clientSocket), listener
}

func TestAConnectionIsInTransitWhileTheKernelWillWakeAGoroutine(t *testing.T) {
	client, listener := connectClient(t)
	alone(t)
	var (
		endAccept func(string) Socket
		server    Socket
	)
	conn, err := listener.Accept()
	if err != nil {
		t.Fatal(err)
	}
	defer conn.Close()
	for _, step := range []struct {
		name        string
		do          func()
		isInTransit bool
	}{
		{"nobody accepts", func() {}, false},
		{"another port accepts", func() { BeginAccept(client.port + 1) }, false},
		{"the server accepts", func() { endAccept = BeginAccept(client.port) }, true},
		{"it gets another client", func() { endAccept("127.0.0.1:1") }, false},
		{"it gets this client", func() { server = BeginAccept(client.port)(conn.RemoteAddr().String()) }, false},
		{"the server leaves a request unread", func() { client.Write([]byte("abc")) }, false},
		{"the server reads", func() { server.BeginRead() }, true},
		{"it reads again after a part", func() { server.EndRead(2); server.BeginRead() }, true},
		{"it reads again after the rest", func() { server.EndRead(1); server.BeginRead() }, false},
		{"the server writes", func() { server.BeginWrite(3); conn.Write([]byte("ok")); server.EndWrite(1) }, true},
		{"the client has read that", func() { io.ReadFull(client, make([]byte, 2)) }, false},
		{"the server closes", func() { server.BeforeClose() }, true},
	} {
		step.do()
		if got := currentTraffic().isInTransit; got != step.isInTransit || got && isQuiet() {
			t.Errorf("%s: in transit is %v, and isQuiet %v", step.name, got, isQuiet())
		}
	}
	client.Close()
	if len(connections) > 0 {
		t.Error("a connection stays listed after both ends have closed")
	}
}

func TestAReadingServerMustSeeTheClientClose(t *testing.T) {
	client, _ := connectClient(t)
	server := BeginAccept(client.port)(client.address)
	server.BeginRead()
	client.Close()
	if !currentTraffic().isInTransit {
		t.Error("the end of the stream is not awaited")
	}
}

func TestAConnectIsInTransit(t *testing.T) {
	_, listener := connectClient(t)
	alone(t)
	dialMu.Lock() // it stands for a connect that waits for the kernel
	dialed := make(chan net.Conn)
	go func() {
		conn, _ := dial(t.Context(), "tcp", listener.Addr().String())
		dialed <- conn
	}()
	for survey().busy != nil {
		isQuiet() // it yields
	}
	if isQuiet() {
		t.Error("the connect is not awaited")
	}
	dialMu.Unlock()
	(<-dialed).Close()
}

func TestAConnectionThatNeverArrivesIsAwaitedOnlyOnce(t *testing.T) {
	client, _ := connectClient(t)
	alone(t)
	BeginAccept(client.port) // as by a listener with the same port on another address
	patience = 10 * time.Millisecond
	awaitRest()
	if currentTraffic().isInTransit {
		t.Error("the next command would wait again")
	}
}

func TestAnErrorOfTheRequestsWriteIsHidden(t *testing.T) {
	client, _ := connectClient(t)
	client.Conn.Close()
	if n, err := client.Write([]byte("abc")); n != 3 || err != nil || client.client.writtenBytes != 0 {
		t.Errorf("Write returns %d, %v, and counts %d bytes", n, err, client.client.writtenBytes)
	}
}
