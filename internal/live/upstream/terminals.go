package upstream

import (
	"bytes"
	"os/exec"

	"github.com/creack/pty"
)

// startInTerminal starts a program in a terminal of 120x40. It counts the bytes of the output and discards
// them. waitForOutput waits until all output was read.
func (n *Node) startInTerminal(cmd *exec.Cmd) (waitForOutput func(), err error) {
	tty, err := pty.StartWithSize(cmd, &pty.Winsize{Rows: 40, Cols: 120})
	if err != nil {
		return nil, err
	}
	read := make(chan struct{})
	go func() {
		defer close(read)
		buf := make([]byte, 64<<10)
		for {
			k, err := tty.Read(buf)
			n.DrawnBytes.Add(int64(k))
			// Answer requests for the position of the cursor. Otherwise the program waits for
			// seconds.
			if bytes.Contains(buf[:k], []byte("\x1b[6n")) {
				_, _ = tty.WriteString("\x1b[1;1R")
			}
			if err != nil {
				return
			}
		}
	}()
	return func() { <-read; _ = tty.Close() }, nil
}
