// Package cluster has the Lab: a cluster of real etcd raft nodes that records every step. The Lab
// has a method for each command.
//
// In virtual time one goroutine uses the Lab, and the network is simulated. The Lab is then
// deterministic: the same settings and the same calls give the same steps, messages and bytes on
// disk. So the package reads no clock and no global random source, and no result depends on the
// order of a map. Live is a Lab that runs by the wall clock and over TCP. Package live drives it.
//
// Each method that does something records steps. If raft refuses a request, for example because
// there is no leader, a step has an event for that, and the method returns no error. If the call
// itself is wrong, the method returns an error and does not change the cluster. A method that has
// to end early also returns an error, such as a *Violated. The steps before that are recorded.
//
// One lock guards a live cluster, so its steps have an order. A stage releases the lock while it waits for the disk, so
// that raft receives proposals and messages meanwhile. Messages and answers leave the process only after the step that
// caused them is recorded.
//
// Begin with lab.go and schedule.go. The files live_*, debug_* and open_* serve one optional feature each.
package cluster
