//go:build unix

package screen

import "golang.org/x/sys/unix"

// hasJobControl reports whether a shell can resume this process. Such a shell gives each job its own process group.
func hasJobControl() bool {
	session, _ := unix.Getsid(0)
	group, _ := unix.Getpgid(0)
	return session != group
}
