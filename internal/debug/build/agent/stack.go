//go:build unix && go1.26

package agent

import (
	"runtime"
	"strings"
	"sync/atomic"

	"raftviz/cluster/debuggee/wire"
)

// loopGoroutine begins the stack trace of the goroutine that runs the Ready loop, such as "goroutine 7 [".
var loopGoroutine atomic.Pointer[string]

// rememberLoopGoroutine notes that the caller runs the Ready loop.
func rememberLoopGoroutine() {
	name := ownGoroutine()
	loopGoroutine.Store(&name)
}

// isLoopGoroutine reports whether the caller runs the Ready loop.
func isLoopGoroutine() bool {
	name := loopGoroutine.Load()
	return name != nil && *name == ownGoroutine()
}

func ownGoroutine() string {
	head := make([]byte, 64)
	name, _, _ := strings.Cut(string(head[:runtime.Stack(head, false)]), "[")
	return name + "["
}

// reportStack reports the stack trace of the loop's goroutine, unless that has not reached the loop, or has ended.
func reportStack() {
	head := loopGoroutine.Load()
	if head == nil {
		return
	}
	all := make([]byte, 64<<10)
	size := runtime.Stack(all, true)
	for ; size == len(all); size = runtime.Stack(all, true) {
		all = make([]byte, 2*len(all))
	}
	for _, trace := range strings.Split(string(all[:size]), "\n\n") {
		if strings.HasPrefix(trace, *head) {
			write(wire.Note{Kind: wire.Stack, Text: trace})
		}
	}
}
