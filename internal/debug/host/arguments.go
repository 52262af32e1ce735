package host

import (
	"fmt"
	"maps"
	"regexp"
	"slices"
	"strings"

	"raftviz/cluster/debuggee"
	"raftviz/cluster/say"
	"raftviz/cluster/view"
)

// usualArguments are those of raftexample.
var usualArguments = []string{"--id", "{id}", "--cluster", "{peers}", "--port", "{port}", "--join={join}"}

var placeholder = regexp.MustCompile(`\{\w+\}`)

var placeholders = map[string]func(*Host, debuggee.Place) any{
	"{id}":       func(_ *Host, p debuggee.Place) any { return uint64(p.ID) },
	"{port}":     func(h *Host, p debuggee.Place) any { return h.clientPort(p.ID) },
	"{peerport}": func(h *Host, p debuggee.Place) any { return h.peerPort(p.ID) },
	"{join}":     func(_ *Host, p debuggee.Place) any { return p.Joins },
	"{peers}": func(h *Host, p debuggee.Place) any {
		var urls []string
		for id := view.NodeID(1); id <= p.LastPeer; id++ {
			urls = append(urls, h.URL(id))
		}
		return strings.Join(urls, ",")
	},
}

// Arguments returns the arguments of a program, with placeholders. The user's own follow those of raftexample, or replace
// them if they have {peers}.
func Arguments(own []string) ([]string, error) {
	used := placeholder.FindAllString(strings.Join(own, " "), -1)
	for _, name := range used {
		if placeholders[name] == nil {
			return nil, say.Errorf("the placeholder %s is unknown; allowed are %s", name, strings.Join(slices.Sorted(maps.Keys(placeholders)), ", "))
		}
	}
	switch {
	case !slices.Contains(used, "{peers}"):
		return slices.Concat(usualArguments, own), nil
	case !slices.Contains(used, "{id}") && !slices.Contains(used, "{peerport}"):
		return nil, say.Errorf("arguments with {peers} replace the usual ones, so they also need {id} and {port}")
	}
	return own, nil
}

// argumentsOf fills in the placeholders. Only a node that joins gets a flag such as --join={join}.
func (h *Host) argumentsOf(place debuggee.Place) (all []string) {
	fill := func(name string) string { return fmt.Sprint(placeholders[name](h, place)) }
	for _, argument := range h.Arguments {
		if place.Joins || !strings.HasSuffix(argument, "={join}") {
			all = append(all, placeholder.ReplaceAllStringFunc(argument, fill))
		}
	}
	return all
}
