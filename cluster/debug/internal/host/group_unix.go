//go:build unix

package host

import (
	"os/exec"
	"syscall"
)

// Supported reports whether programs can run on this system.
const Supported = true

// useProcessGroup keeps the terminal's signals away from a process, and lets Cancel kill its children too.
func useProcessGroup(cmd *exec.Cmd) {
	cmd.SysProcAttr = &syscall.SysProcAttr{Setpgid: true}
	cmd.Cancel = func() error { return syscall.Kill(-cmd.Process.Pid, syscall.SIGKILL) }
}
