// Package api serves a node to its clients over HTTP. It has the same methods, paths and status
// codes as raftexample's REST API. It adds writes that wait until they are applied, linearizable
// reads, the members, the view, a stream of the steps, and metrics. docs/live.md is the reference.
//
// The handlers use a node through the interface Member. This package implements it for the
// nodes of a live cluster, and package screen implements it for the nodes of the lab.
package api
