package examplestate

import (
	"raftviz/cluster/node"
	"raftviz/cluster/rule"
	"raftviz/cluster/view"
	"raftviz/ui/internal/code/raftexample"
)

// This file finds the version of raftexample that a node runs, from the rules that it breaks.

// isOld reports whether a node starts and publishes like raftexample up to etcd 3.4.
func isOld(n *view.Node) bool { return n.WaitsForNil || n.Broken.Has(rule.WaitForNil) }

// broken returns the rules that the process breaks. A store that waits for a nil goes on waiting after "obey".
func (p *Process) broken() rule.Set {
	if isOld(p.Node) {
		return p.Broken.With(rule.WaitForNil)
	}
	return p.Broken
}

var loopOf2020 = node.LoopOf(view.Loop{}, rule.Raftexample2020)

// Is2020 reports whether the node runs the raftexample of 2020, with no further change.
func (p *Process) Is2020() bool { return p.Broken == rule.Raftexample2020 && p.Loop == loopOf2020 }

// Version names the version that the node runs.
func (p *Process) Version() string {
	switch broken := p.broken(); {
	case p.Is2020():
		return "2020"
	case p.Broken.HasAll(rule.Raftexample2020):
		return p.f.T("2020, changed")
	case broken&rule.Raftexample2020 != 0:
		return p.f.T("mixed versions")
	case broken != 0 || p.Loop.Own:
		return p.f.T("etcd 3.6, changed")
	}
	return "etcd 3.6"
}

// Has reports whether the node's version has a field or a channel.
func (p *Process) Has(name string) bool {
	switch name {
	case "lastIndex":
		return isOld(p.Node)
	case "applyDoneC":
		return !isOld(p.Node)
	}
	return true
}

// Spelled returns a name as the node's version spells it, in the language of the frame.
func (p *Process) Spelled(name string) string {
	if name == "serveHTTPKVAPI" && isOld(p.Node) {
		return "serveHttpKVAPI"
	}
	return raftexample.Translated(p.f.Language, name)
}
