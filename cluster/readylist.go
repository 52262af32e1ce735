package cluster

import "raftviz/cluster/explain/readylist"

type (
	// ReadyList has the rows of the table of Readies. The zero value is empty.
	ReadyList = readylist.List
	// ReadyRow is a Ready, or a fault between two Readies.
	ReadyRow = readylist.Row
)

// ReadyParts are the fields of a Ready that have a column in that table.
var ReadyParts = readylist.Parts
