// Package etcd is the group of the packages about etcd's own code: the rules of its repairs, and the faults of its
// libraries.
//
// A package belongs here if it follows etcd's source, and not the Raft algorithm. It may import no other group.
package etcd
