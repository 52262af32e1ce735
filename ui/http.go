//go:build !js

package ui

import (
	"net"
	"strconv"

	"raftviz/cluster/live"
)

// DefaultHTTP is the address at which the first member of raftexample serves its REST API.
var DefaultHTTP = net.JoinHostPort("127.0.0.1", strconv.Itoa(live.DefaultAPIPort(1)))

func usualHTTP() string { return DefaultHTTP }
