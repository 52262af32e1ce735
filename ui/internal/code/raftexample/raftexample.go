// Package raftexample describes the source of etcd's raftexample: its names, and outlines of its functions. The view
// inside, the inspector, the help and the reference in docs/raftexample.md show these texts.
//
// The package knows nothing about a running node. Package examplestate has the values at a step.
package raftexample

import (
	"cmp"
	"fmt"
	"strings"

	"raftviz/cluster/say"
	"raftviz/ui/lang"
)

// NameSection is a table of the reference.
type NameSection struct {
	Title string
	Names []Identifier
}

// Identifier is a channel, a type, a field or a function.
type Identifier struct {
	// Name is as in the source. The name of a method begins with its receiver: "kvstore.Lookup".
	Name string
	// Of is the type or the package of a Name without a receiver, "" for none.
	Of string
	// Versions are the releases of etcd that have the name, "" for all.
	Versions string
	// Writers and Readers list functions. Both are "" for a function or a constant.
	Writers, Readers string
	// Try has the commands that show it, separated by commas. It is "" if raftviz has nothing to show.
	Try string
	// Does continues a sentence that begins with the name. It marks other names with backquotes.
	Does say.Word
}

// Sentence returns the name with what it does, for a screen.
func (id *Identifier) Sentence(in lang.Language) string {
	return strings.ReplaceAll(fmt.Sprintf(in.Within("name and purpose", "%s %s."), id.Name, strings.TrimRight(in.Say(id.Does), ".。")), "`", "")
}

// Short returns a name without its receiver.
func Short(name string) string { return name[strings.LastIndexByte(name, '.')+1:] }

// PowerLoss is the name for a crash of the whole machine.
const PowerLoss = "power loss"

// Translated returns a name in a language. Only the names that are not in the source have a translation.
func Translated(in lang.Language, name string) string {
	switch name {
	case EventLoop:
		return in.T("event loop")
	case Proposals:
		return in.T("proposals")
	case PowerLoss:
		return in.T("power loss")
	}
	return name
}

// aliases has the titles of boxes, and other spellings that articles have.
var aliases = map[string]string{
	"REST API": "httpKVAPI", "MemoryStorage": "raftStorage", "serveHttpKVAPI": "serveHTTPKVAPI", "defaultSnapCount": "defaultSnapshotCount",
	"AddPeer": "transport.AddPeer, RemovePeer", "RemovePeer": "transport.AddPeer, RemovePeer",
	"StartNode": "raftNode.startRaft", "RestartNode": "raftNode.startRaft", "ErrorC": "raftNode.writeError",
}

// receivers replaces other names of a receiver.
var receivers = strings.NewReplacer("rc.node.", "node.", "RawNode.", "node.", "rc.", "raftNode.", "MemoryStorage.", "raftStorage.", "raft.Config.", "Config.")

// Find returns the identifier with a name, nil for none. It prefers the exact name, but the receiver can be missing, and the
// case of the letters can differ. A name with another receiver is another name.
func Find(name string) *Identifier {
	name = cmp.Or(aliases[name], receivers.Replace(name))
	for _, matches := range []func(*Identifier) bool{
		func(id *Identifier) bool { return id.Name == name },
		func(id *Identifier) bool { return Short(id.Name) == name },
		func(id *Identifier) bool { return strings.EqualFold(Short(id.Name), name) },
		func(id *Identifier) bool { return strings.EqualFold(strings.TrimPrefix(id.Of+"."+id.Name, "."), name) },
	} {
		for id := range All {
			if matches(id) {
				return id
			}
		}
	}
	return nil
}

// All yields all identifiers, in the order of the reference.
func All(yield func(*Identifier) bool) {
	for _, s := range Sections {
		for i := range s.Names {
			if !yield(&s.Names[i]) {
				return
			}
		}
	}
}
