// Package watch sends steps between processes, so that each process can show the logs, stores,
// Readies and disks of all nodes. Handler streams the steps of the local nodes in the format of
// package stepstream. Follow reads such streams into a live Lab, which records them together with its
// own steps.
//
// The sender reads the steps from its history, so a slow reader does not delay the cluster. If a
// reader is too far behind, the sender skips steps and continues with the newest one.
package watch
