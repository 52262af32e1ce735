package command

import (
	"math"
	"slices"
	"strconv"
	"strings"

	"go.etcd.io/etcd/raft/v3"
	"go.etcd.io/etcd/raft/v3/raftpb"

	"raftviz/cluster/act"
	"raftviz/cluster/say"
	"raftviz/cluster/view"
)

// which selects messages in flight: "#41", "1->3", "->3", "1->3 MsgApp", "MsgApp", "all".
var which = &Type{
	names:      true,
	allowed:    say.Word("#41, 1->3, ->3, 1->3 MsgApp, MsgApp or all"),
	zero:       act.Which{},
	read:       readWhich,
	write:      func(value any) string { return value.(act.Which).String() },
	candidates: whichWords,
}

func readWhich(words []string) (any, int, error) {
	first := words[0]
	switch {
	case first == "all":
		return act.Which{}, 1, nil
	case strings.HasPrefix(first, "#"):
		id, err := readNumber(first[1:], 1, math.MaxInt32)
		if err != nil {
			return nil, 1, isNot("a message's number", say.New("it is written as #41"))
		}
		return act.Which{ID: id}, 1, nil
	case strings.Contains(first, "->"):
		return readLinkAndType(words)
	}
	t, ok := readMessageType(first)
	if !ok {
		return nil, 1, say.Errorf("selects no messages; allowed are #41, 1->3, ->3, 1->3 MsgApp, MsgApp or all; %s", typesAllowed())
	}
	return act.Which{Type: t, Typed: true}, 1, nil
}

func readLinkAndType(words []string) (any, int, error) {
	var w act.Which
	var err error
	if to, ok := strings.CutPrefix(words[0], "->"); ok {
		w.Link.To, err = readNode(to)
	} else {
		w.Link, err = readLink(words[0])
	}
	if err != nil || len(words) == 1 || !strings.HasPrefix(words[1], "Msg") {
		return w, 1, err
	}
	if w.Type, w.Typed = readMessageType(words[1]); !w.Typed {
		return nil, 2, say.Errorf("has an unknown message type; %s", typesAllowed())
	}
	return w, 2, nil
}

// readMessageType returns the type of messages called name. ok is false if no such messages
// travel between nodes.
func readMessageType(name string) (t raftpb.MessageType, ok bool) {
	return raftpb.MessageType(raftpb.MessageType_value[name]), slices.Contains(messageTypes(), name)
}

// messageTypes returns the names of the types that travel between nodes, in raft's order.
func messageTypes() []string {
	var names []string
	for n := range int32(len(raftpb.MessageType_name)) {
		if name := raftpb.MessageType_name[n]; !raft.IsLocalMsg(raftpb.MessageType(n)) {
			names = append(names, name)
		}
	}
	return names
}

func typesAllowed() *say.Text {
	return say.New("message types are %s", strings.Join(messageTypes(), ", "))
}

// whichWords returns the messages in flight, their links and their types.
func whichWords(v *view.View, before []string) []string {
	if v == nil || len(before) > 1 {
		return nil
	}
	var numbers, links, types []string
	for _, m := range v.Messages {
		link := v.Word(m.From) + "->" + v.Word(m.To)
		numbers = append(numbers, "#"+strconv.Itoa(m.ID))
		links = append(links, link)
		if len(before) == 0 || before[0] == link {
			types = append(types, m.Type.String())
		}
	}
	if len(before) == 1 {
		return unique(types)
	}
	return slices.Concat([]string{"all"}, numbers, unique(links), unique(types))
}

func unique(words []string) []string {
	slices.Sort(words)
	return slices.Compact(words)
}
