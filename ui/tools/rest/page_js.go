package rest

import (
	"fmt"

	"raftviz/cluster/view"
	"raftviz/ui/screen"
)

// Tool has no ports in a page, which does without the packages for the network.
type Tool struct {
	screen.NoHooks
	usualHTTP string
}

// usualPeerURL is right only for the members up to 6. The page's help adds member 4.
func usualPeerURL(id view.NodeID) string { return fmt.Sprintf("http://127.0.0.1:%d2379", uint64(id)) }
