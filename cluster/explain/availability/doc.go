// Package availability estimates whether a cluster can commit entries, without running it. It is a model of Raft.
//
// It exists because the condition "available" and its JSON field are released. Add no cases to it: say less, or replay the
// real nodes. The earlier meanings of the condition use today's outlook, so a correction can change a session of 0.4.0.
package availability
