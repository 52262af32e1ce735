// Package tools lists the tools of the screen. Each is a package below this one, which uses the exported names of package
// screen. The screen imports none of them.
package tools

import (
	"raftviz/ui/screen"
	"raftviz/ui/tools/debugger"
	"raftviz/ui/tools/help"
	"raftviz/ui/tools/home"
	"raftviz/ui/tools/inspector"
	"raftviz/ui/tools/loop"
	"raftviz/ui/tools/menus"
	"raftviz/ui/tools/rest"
	"raftviz/ui/tools/search"
)

// All returns new tools for one screen: see screen.Options.Tools. Their order is that of their hooks. The debugger hides the
// line of curl that rest has added, takes a typed name before the help does, and an item before the inspector.
func All() []screen.Tool {
	return []screen.Tool{&rest.Tool{}, &debugger.Tool{}, inspector.Tool{}, &loop.Tool{}, help.Tool{}, search.Tool{}, &menus.Tool{}, home.Tool{}}
}
