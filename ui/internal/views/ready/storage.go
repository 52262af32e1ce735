package ready

import (
	"strings"

	"raftviz/cluster/say"
	"raftviz/cluster/view"
)

// This file has the messages of a Ready with AsyncStorageWrites, as raft lists them. Messages ends with those for the
// storage threads. Votes and acknowledgements are not in it: they are the Responses of the MsgStorageAppend.

// addStorageMessages adds the messages for the threads to the field Messages.
func (v *readyView) addStorageMessages(messages *field) {
	for _, lane := range []view.Lane{view.AppendLane, view.ApplyLane} {
		if len(v.rd.StagesIn(lane)) > 0 {
			messages.threads = append(messages.threads, lane)
		}
	}
	if len(v.rd.Messages) == 0 {
		messages.value, messages.staysInNode = text(strings.Join(say.Each(messages.threads, view.Lane.Message), ", ")), true
	}
}

// responses returns the field Responses. If some are for other nodes, its row has only these, on their way to the network.
func (v *readyView) responses() field {
	if toPeers := v.rd.PeerResponses(); len(toPeers) > 0 {
		d := v.messageField(view.PartResponses, toPeers)
		d.messages = v.rd.Append.Responses
		return d
	}
	return field{name: view.PartResponses, value: text(v.allResponses()), staysInNode: true}
}
