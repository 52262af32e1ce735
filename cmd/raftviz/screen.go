package main

import (
	"cmp"
	"context"
	"net"
	"strconv"

	"raftviz/cluster/endpoint"
	"raftviz/cluster/view"
	"raftviz/internal/live/api"
	"raftviz/internal/open/reportview"
	"raftviz/ui/lessons"
	"raftviz/ui/screen"
	"raftviz/ui/tools"
)

// defaultHTTP is the address at which the first member of raftexample serves its REST API.
var defaultHTTP = net.JoinHostPort("127.0.0.1", strconv.Itoa(endpoint.DefaultAPIPort(1)))

// runScreen gives the course, the tools and the features to a screen, and shows it. A signal ends it with the terminal restored.
func runScreen(ctx context.Context, o screen.Options) error {
	endsItself.Store(true)
	o.Lessons, o.Tools, o.Raftexample = cmp.Or(o.Lessons, lessons.Course()), tools.All, raftexampleForHome
	o.UsualHTTP, o.StartsWithRing = defaultHTTP, true
	o.Features = screen.Features{
		OpenFiles: reportview.Open,
		Listen: func(host string, port func(view.NodeID) int, ids ...view.NodeID) (endpoint.Ports, error) {
			return api.Listen(host, port, ids...)
		},
	}
	return screen.Run(ctx, o)
}
