package cluster

import "raftviz/cluster/explain/notation"

type (
	// Notation writes entries, messages, snapshots and quorums for the panes of the screen.
	Notation = notation.Writer
	// NotationText is a text of a Notation, in pieces that can have different colours.
	NotationText = notation.Text
)
