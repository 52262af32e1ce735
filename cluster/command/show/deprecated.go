package show

import (
	"raftviz/cluster/say"
	"raftviz/cluster/view"
)

// This file keeps the names of release d5b0543 working.

// Deprecated: Use [Cluster], which includes the links.
func Links(l *view.Links) string {
	var text say.Lines
	for _, line := range links(l) {
		text.Linef("%s", line)
	}
	return text.String()
}
