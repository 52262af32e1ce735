// Package upstream runs raftviz and etcd's raftexample. Its tests put both into one cluster, to
// check that they are compatible. Its benchmark measures one after the other. It is a module
// of its own, so that raftviz does not depend on raftexample. It also tests the program of
// raftviz loop new --program.
//
// Tests cannot read the output of the programs, because raftviz may draw its screen there. They
// use HTTP, and pause processes to find the leader.
package upstream
