//go:build unix

package procgroup

import (
	"os"
	"os/exec"
	"syscall"
)

// Supported reports whether programs can run on this system.
const Supported = true

// Group is the process group of a command: its process, the children of that process, and a shell that leads them. The shell
// kills the group when raftviz has ended, in whatever way. The terminal's signals do not reach the group.
type Group struct {
	leader *exec.Cmd
	// lifeline is the other end of the shell's input.
	lifeline *os.File
}

// Start starts a command in a new group. Its Cancel kills the whole group.
func Start(cmd *exec.Cmd) (*Group, error) {
	input, lifeline, err := os.Pipe()
	if err != nil {
		return nil, err
	}
	defer input.Close()
	g := &Group{leader: exec.Command("/bin/sh", "-c", "read nothing; kill -s KILL 0"), lifeline: lifeline}
	g.leader.Dir, g.leader.Stdin, g.leader.SysProcAttr = "/", input, &syscall.SysProcAttr{Setpgid: true}
	if err := g.leader.Start(); err != nil {
		_ = lifeline.Close()
		return nil, err
	}
	cmd.SysProcAttr = &syscall.SysProcAttr{Setpgid: true, Pgid: g.leader.Process.Pid}
	cmd.Cancel = g.kill
	if err := cmd.Start(); err != nil {
		g.End(cmd)
		return nil, err
	}
	return g, nil
}

func (g *Group) kill() error { return syscall.Kill(-g.leader.Process.Pid, syscall.SIGKILL) }

// End kills the group, and waits for its command. It does nothing the second time, when the ID can belong to another group.
func (g *Group) End(cmd *exec.Cmd) {
	if g.leader.ProcessState != nil {
		return
	}
	_ = g.kill()
	if cmd.Process != nil {
		_ = cmd.Process.Kill() // it can have left the group
		_ = cmd.Wait()
	}
	_ = g.leader.Wait()
	_ = g.lifeline.Close()
}
