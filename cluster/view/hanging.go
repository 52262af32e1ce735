package view

import "raftviz/cluster/say"

// HangingRequest is an HTTP request that a user's program has not answered.
type HangingRequest struct {
	// Step is the one in which it was sent.
	Step int
	// Text names the request, and says where it waits.
	Text *say.Text
}
