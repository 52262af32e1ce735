package repair

import "raftviz/cluster/view"

// Twin is a second process, or a second data directory, with the ID of a member.
type Twin struct {
	ID view.NodeID
	// Host is the member on whose machine the twin runs or is stored. It is 0 if the directory may be only a backup.
	Host view.NodeID
	// Place is the start of the process in its log, or the directory. Original is the same for the member, and can be zero.
	Place, Original view.Source
	// Log is that of the directory, nil for a process.
	Log *view.Log
	// Probable is set if no single log shows both IDs.
	Probable bool
}
