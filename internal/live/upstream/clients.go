package upstream

import (
	"bufio"
	"fmt"
	"io"
	"net"
	"net/http"
	"time"
)

// Client is one keep-alive connection to a node's REST API. It does not use http.Client, which
// would take more processor time than the nodes that are measured on the same machine.
type Client struct {
	conn net.Conn
	r    *bufio.Reader
	out  []byte
}

// Dial connects to the REST API on a port of this machine.
func Dial(port int, timeout time.Duration) (*Client, error) {
	conn, err := net.DialTimeout("tcp", fmt.Sprint("127.0.0.1:", port), timeout)
	if err != nil {
		return nil, err
	}
	return &Client{conn: conn, r: bufio.NewReader(conn)}, nil
}

// Close closes the connection.
func (c *Client) Close() { _ = c.conn.Close() }

// Limit sets a deadline for all calls of Do, d from now. Without it a PUT to a raftexample that
// knows no leader would never return.
func (c *Client) Limit(d time.Duration) { _ = c.conn.SetDeadline(time.Now().Add(d)) }

// Do sends a request and returns the status and the body of the response. After an error the
// Client must not be used any more.
func (c *Client) Do(method, target string, body []byte) (status int, answer []byte, err error) {
	c.out = fmt.Appendf(c.out[:0], "%s %s HTTP/1.1\r\nHost: localhost\r\nContent-Length: %d\r\n\r\n%s", method, target, len(body), body)
	if _, err := c.conn.Write(c.out); err != nil {
		return 0, nil, err
	}
	response, err := http.ReadResponse(c.r, nil)
	if err != nil {
		return 0, nil, err
	}
	answer, err = io.ReadAll(response.Body)
	return response.StatusCode, answer, err
}

// Do sends a request to a node and returns the response.
func (n *Node) Do(method, target, body string, timeout time.Duration) (status int, answer string, err error) {
	client, err := Dial(n.Port, timeout)
	if err != nil {
		return 0, "", err
	}
	defer client.Close()
	client.Limit(timeout)
	status, got, err := client.Do(method, target, []byte(body))
	return status, string(got), err
}

// Put puts a value, and reports whether the node has accepted it. The value may not be committed yet.
func (n *Node) Put(key, value string, timeout time.Duration) bool {
	status, _, err := n.Do("PUT", key, value, timeout)
	return err == nil && status == 204
}

// HasValue reports whether a GET from the node returns the value. The request ends after the timeout.
func (n *Node) HasValue(key, value string, timeout time.Duration) bool {
	status, got, err := n.Do("GET", key, "", timeout)
	return err == nil && status == 200 && got == value
}
