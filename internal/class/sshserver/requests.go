package sshserver

import (
	"strings"

	"charm.land/ssh"
	gossh "golang.org/x/crypto/ssh"
)

// maxVariables is the maximum number of environment variables that a client can set.
const maxVariables = 32

// openSession opens the session of a connection. There is one, and it has only the requests that a screen needs.
func openSession(srv *ssh.Server, conn *gossh.ServerConn, channel gossh.NewChannel, ctx ssh.Context) {
	if loginOf(ctx).hasSession.Swap(true) {
		_ = channel.Reject(gossh.Prohibited, "a connection has one session")
		return
	}
	ssh.DefaultSessionHandler(srv, conn, &filtered{channel}, ctx)
}

// filtered refuses the requests that a screen does not need.
type filtered struct{ gossh.NewChannel }

func (f *filtered) Accept() (gossh.Channel, <-chan *gossh.Request, error) {
	channel, all, err := f.NewChannel.Accept()
	if err != nil {
		return nil, nil, err
	}
	allowed := make(chan *gossh.Request)
	go func() {
		defer close(allowed)
		variables, started := 0, false
		for r := range all {
			switch r.Type {
			case "pty-req", "shell":
				started = started || r.Type == "shell"
				allowed <- r
			case "window-change":
				if started { // before that, nobody reads the sizes, and the library would block for ever
					allowed <- r
				}
			case "env":
				if variables++; variables <= maxVariables && len(r.Payload) < 256 && aboutTerminal(r.Payload) {
					allowed <- r
					continue
				}
				_ = r.Reply(false, nil)
			default:
				_ = r.Reply(false, nil)
			}
		}
	}()
	return channel, allowed, nil
}

// aboutTerminal reports whether a request sets a variable with the language or the colours of the terminal.
func aboutTerminal(payload []byte) bool {
	var v struct{ Name, Value string }
	if gossh.Unmarshal(payload, &v) != nil {
		return false
	}
	return v.Name == "LANG" || v.Name == "COLORTERM" || v.Name == "NO_COLOR" || strings.HasPrefix(v.Name, "LC_")
}
