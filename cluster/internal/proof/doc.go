// Package proof proves that something never happens, for a "no" of the command "can". No run of the real nodes can show
// that, so it is a model of Raft.
//
//   - Arises decides whether any run can produce some logs (arise.go).
//   - A Future has each log that a node can ever hold (future.go, on the tree of all logs in tree.go).
//   - Refute uses it to answer a question with "no" (refute.go). cluster.go reads the state of a lab. condition.go and
//     settings.go list the forms of a question and the settings that a proof covers.
//
// A Future can have more logs than any run reaches, but never fewer. So a "no" is certain, and no answer means nothing.
package proof
