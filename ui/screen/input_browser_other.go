//go:build !js

package screen

import (
	"os"
	"time"

	"github.com/atotto/clipboard"
)

// InPage is set if the program runs in a browser: see input_browser_js.go. Only tests change it.
var InPage = false

func yield() {}

// ChooseFiles asks the user for files to open.
func ChooseFiles(m *Model) { m.OpenPrompt("open ") }

// clipboardLimit is how long the screen waits for the system's clipboard. On most systems, another program
// writes to it, which can hang.
const clipboardLimit = 500 * time.Millisecond

// systemClipboard returns the function that writes to the system's clipboard. It returns nil if there is
// none. Over SSH, it also returns nil, because that clipboard is not the one of the user's machine.
func systemClipboard() func(text string) error {
	if clipboard.Unsupported || isRemote() {
		return nil
	}
	return clipboard.WriteAll
}

// lacksClipboardProgram reports whether a program such as xclip would give the user a clipboard.
func lacksClipboardProgram() bool { return clipboard.Unsupported && !isRemote() }

func isRemote() bool { return os.Getenv("SSH_CONNECTION") != "" || os.Getenv("SSH_TTY") != "" }
