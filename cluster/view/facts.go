package view

// Facts is a set of groups of a node's fields.
type Facts uint16

// The groups. Log files say little about entries, and data directories say nothing about roles.
const (
	FactUp       Facts = 1 << iota // Up
	FactRole                       // Role and Lead
	FactTerm                       // Term and Vote
	FactLog                        // the entries in Log
	FactCommit                     // Commit
	FactApplied                    // Applied
	FactConfig                     // Config and Learner
	FactProgress                   // Progress, Transferee and PendingConfIndex
	FactReady                      // Ready, Stage and ReadyWaiting
	FactTimers                     // ElectionElapsed, ElectionTimeout and HeartbeatElapsed
	FactDisk                       // Disk
	FactStore                      // KV
	FactStages                     // Stage, Loop and Ready.Plan
)

// Has reports whether the set has one of the groups in f.
func (all Facts) Has(f Facts) bool { return all&f != 0 }

// Foreign reports whether these unknown facts are those of another program's recording: it has Readies, but no stages.
func (all Facts) Foreign() bool { return all&(FactStages|FactReady) == FactStages }
