// Command web is raftviz in a browser: see docs/web.md. Its arguments are the language, the address of the page, and the theme.
package main

import (
	"fmt"
	"os"
	"runtime/debug"

	"raftviz/internal/open/reportview"
	"raftviz/ui/lang"
	"raftviz/ui/lessons"
	"raftviz/ui/screen"
	"raftviz/ui/tools"
)

func main() {
	// The garbage collector shares the only thread, so it runs rarely while there is room.
	debug.SetGCPercent(400)
	debug.SetMemoryLimit(1 << 30)
	o := screen.Options{
		Home: true, Lessons: lessons.Course(), Tools: tools.All, Features: screen.Features{OpenFiles: reportview.Open},
		Appearance: screen.Appearance{Language: lang.Of(os.Args[1]), PageURL: os.Args[2], StartsWithRing: true},
	}
	if stored := (screen.Appearance{Theme: os.Args[3]}); stored.Check() == nil { // another release can have stored it
		o.Theme = stored.Theme
	}
	if err := screen.RunPage(o); err != nil {
		fmt.Fprintln(os.Stderr, err)
	}
}
