package program

import _ "embed"

//go:embed smallnode/main.go
var smallNode string

// SmallNode returns the source of a whole node on etcd's raft, in one file. The screen shows it, but no lab runs it.
func SmallNode() string { return smallNode }
