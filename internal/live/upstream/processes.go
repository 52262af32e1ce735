package upstream

import (
	"bytes"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"strconv"
	"strings"
	"sync/atomic"
	"syscall"
	"time"
)

// Kind is the program that a node runs.
type Kind int

const (
	Upstream Kind = iota
	Raftviz
	// SmallNode is the program of raftviz loop new --program.
	SmallNode
)

// smallSnapshot is the usual number of entries after which a SmallNode takes a snapshot.
const smallSnapshot = 200

func (k Kind) String() string {
	return [...]string{Upstream: "upstream", Raftviz: "raftviz", SmallNode: "small node"}[k]
}

// Mode says how the processes of the nodes are started.
type Mode int

const (
	// SharedSession starts the processes without a screen in the session of this process, so that
	// they end with it.
	SharedSession Mode = iota
	// OwnSession starts each process without a screen in a session of its own, as if from separate
	// terminals. Linux divides processor time between sessions, so both programs need the same
	// number of sessions in a comparison. Otherwise the results can differ by a factor of 1.3.
	OwnSession
	// WithScreen is like OwnSession, but raftviz draws its screen.
	WithScreen
)

// Node is a member. Its process can be stopped and started again.
type Node struct {
	Kind Kind
	ID   int
	// URL is the URL of the peer port.
	URL string
	// Port is the port of the REST API.
	Port int
	// Dir is the working directory of the process. The files of the node are in it.
	Dir string
	// CPU is the total processor time of the node's processes that were stopped.
	CPU time.Duration
	// DrawnBytes is the number of bytes that the node's processes have written to their terminals.
	DrawnBytes atomic.Int64

	program string
	// raft is the value of --raft, "" for none.
	raft string
	join bool
	mode Mode
	// snapshotEntries is the --snapshot of a SmallNode.
	snapshotEntries int

	cmd *exec.Cmd
	// ended is closed when the process has ended and all its output was read.
	ended chan struct{}
}

func (n *Node) String() string { return fmt.Sprintf("n%d (%s)", n.ID, n.Kind) }

// Start starts the process. members are the URLs of all members in the order of their IDs.
func (n *Node) Start(members []string) error {
	args := []string{"--id", strconv.Itoa(n.ID), "--cluster", strings.Join(members, ","), "--port", strconv.Itoa(n.Port)}
	if n.Kind == Raftviz {
		args = append([]string{"live", "--data-dir", filepath.Join(n.Dir, "data")}, args...)
		if n.mode != WithScreen {
			args = append(args, "--headless")
		}
		if n.raft != "" {
			args = append(args, "--raft", n.raft)
		}
	}
	if n.Kind == SmallNode {
		args = append(args, "--snapshot", strconv.Itoa(n.snapshotEntries))
	}
	if n.join {
		args = append(args, "--join")
	}
	cmd := exec.Command(n.program, args...)
	cmd.Dir = n.Dir
	cmd.Env = append(os.Environ(), "TERM=xterm-256color")
	log, err := os.OpenFile(n.log(), os.O_CREATE|os.O_APPEND|os.O_WRONLY, 0o600)
	if err != nil {
		return err
	}
	defer func() { _ = log.Close() }()
	cmd.Stderr = log

	waitForOutput := func() {}
	cmd.SysProcAttr = &syscall.SysProcAttr{Setsid: n.mode != SharedSession}
	if n.Kind == Raftviz && n.mode == WithScreen {
		waitForOutput, err = n.startInTerminal(cmd)
	} else {
		cmd.Stdout = log
		err = cmd.Start()
	}
	if err != nil {
		return fmt.Errorf("%s: %w", n, err)
	}
	n.cmd, n.ended = cmd, make(chan struct{})
	go func() {
		defer close(n.ended)
		_ = cmd.Wait()
		waitForOutput()
	}()
	return nil
}

// log returns the file for the output of the process.
func (n *Node) log() string { return filepath.Join(n.Dir, "output") }

// Up reports whether the process runs.
func (n *Node) Up() bool {
	if n.cmd == nil {
		return false
	}
	select {
	case <-n.ended:
		return false
	default:
		return true
	}
}

// Stop sends the process a signal and waits until it has ended. After ten seconds it kills the
// process and returns an error. After SIGTERM the status must be 0, or 143 with a
// screen. Only raftexample does not handle the signal.
func (n *Node) Stop(sig syscall.Signal) error {
	if !n.Up() {
		return nil
	}
	_ = n.cmd.Process.Signal(syscall.SIGCONT) // a test may have paused it
	_ = n.cmd.Process.Signal(sig)
	var err error
	if !n.WaitEnd(10 * time.Second) {
		err = fmt.Errorf("%s: still runs 10 seconds after %v", n, sig)
		_ = n.cmd.Process.Kill()
		<-n.ended
	}
	n.CPU += n.cmd.ProcessState.UserTime() + n.cmd.ProcessState.SystemTime()
	if code := n.cmd.ProcessState.ExitCode(); err == nil && n.Kind != Upstream && sig == syscall.SIGTERM && code != 0 && code != 128+int(sig) {
		err = fmt.Errorf("%s: %v after %v", n, n.cmd.ProcessState, sig)
	}
	return err
}

// WaitEnd waits until the process has ended. It returns false after a timeout.
func (n *Node) WaitEnd(timeout time.Duration) bool {
	select {
	case <-n.ended:
		return true
	case <-time.After(timeout):
		return false
	}
}

// Output returns the last 2,000 bytes of the log.
func (n *Node) Output() string {
	b, err := os.ReadFile(n.log())
	if err != nil {
		return err.Error()
	}
	return string(bytes.TrimSpace(b[max(0, len(b)-2000):]))
}
