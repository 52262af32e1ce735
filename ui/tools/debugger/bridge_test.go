//go:build unix

package debugger_test

import (
	"raftviz/ui/lessons"
	"raftviz/ui/tools"
	"raftviz/ui/tools/debugger"
)

func init() { debugger.AllTools, debugger.Course = tools.All, lessons.Course() }
