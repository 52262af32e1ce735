// Command web is raftviz in a browser: see docs/web.md. Its arguments are the language and the address of the page.
package main

import (
	"fmt"
	"os"
	"runtime/debug"

	"raftviz/ui"
	"raftviz/ui/lang"
)

func main() {
	// The garbage collector shares the only thread, so it runs rarely while there is room.
	debug.SetGCPercent(400)
	debug.SetMemoryLimit(1 << 30)
	if err := ui.RunPage(ui.Appearance{Language: lang.Of(os.Args[1]), PageURL: os.Args[2]}); err != nil {
		fmt.Fprintln(os.Stderr, err)
	}
}
