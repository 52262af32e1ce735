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
// README.md in this folder has a line for each package below it, and says which are meant for other programs.
//
// # The files
//
// The core is in these files. Begin with the first row.
//
//	the Lab and its steps  lab.go nodes.go schedule.go record.go settings.go mode.go
//	Readies                readies.go nextready.go lanes.go behaviour.go raftexample.go
//	the network            messages.go links.go resends.go
//	clients                clients.go http.go compare.go
//	members                members.go versions.go given.go
//	crashes and restarts   crashes.go restarts.go keptstore.go files.go
//	slow nodes             stalls.go clocks.go slowdisks.go snapshots.go
//	checks                 check.go breaches.go caveats.go
//	names for the screen   notation.go readylist.go causes.go exact.go
//
// The other files serve one feature each:
//
//	live clusters          live.go wire.go batch.go backlog.go ask.go rest.go
//	their other processes  remotefeed.go matcher.go unobserved.go
//	a user's program       processes*.go
//	open, and repairs      recording.go restore.go copies.go fromcopies.go repairs.go etcd.go
//	old names              deprecated.go
package cluster
