package screen

import (
	"os"
	"syscall/js"
	"time"
)

// This file has what a screen needs of a browser. input_browser_other.go has the same for a terminal.

const (
	InPage         = true
	clipboardLimit = time.Hour // the browser may ask the user
)

// jsPage has the actions of page.ts, and jsInputs the queue of the inputs in worker.ts.
var jsPage, jsInputs = js.Global().Get("page"), js.Global().Get("inputs")

// await returns the value of a promise, which must not be rejected.
func await(promise js.Value) js.Value {
	result := make(chan js.Value, 1)
	callback := js.FuncOf(func(_ js.Value, args []js.Value) any { result <- args[0]; return nil })
	defer callback.Release()
	promise.Call("then", callback)
	return <-result
}

// yielded is when the program last got a message of the page.
var yielded time.Time

// yield lets the screen handle keys during long work, because WebAssembly does not preempt goroutines.
func yield() {
	if time.Since(yielded) > 20*time.Millisecond {
		await(js.Global().Call("pause"))
		yielded = time.Now()
	}
}

// ChooseFiles asks the user for files to open.
func ChooseFiles(*Model) { jsPage.Call("show", "choose") }

func lacksClipboardProgram() bool { return false }

func systemClipboard() func(text string) error {
	return func(text string) error {
		if !await(jsPage.Call("copy", text)).Bool() {
			return os.ErrPermission
		}
		return nil
	}
}
