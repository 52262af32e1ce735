package cluster

// StopChecking turns off the safety checks after each step.
func (l *Lab) StopChecking() { l.recorder.Safety = nil }

// KeepSegments makes the nodes purge their WALs, as live nodes do.
func (l *Lab) KeepSegments(n int) { l.dir.KeepSegments(n) }
