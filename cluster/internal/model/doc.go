// Package model is the group of the packages that apply Raft's rules to one state, without running a node.
//
// A package belongs here if it derives facts or proofs from a view or from logs. It may import the groups lab and input.
package model
