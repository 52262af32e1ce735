package command

import "slices"

// traits has what each row must decide. Other code asks for these, and not for the name of a command. Rows write them
// without the names of the fields, so that the compiler demands all. No zero value is valid.
type traits struct {
	scope    scope
	effect   Effect
	clock    clockUse
	harm     harm
	programs programUse
}

// scope says where a command works. A command can still refuse for a reason of its own, as "undo" does on a live cluster.
type scope uint8

const (
	onAnySteps scope = iota + 1 // It needs only steps, so it also works in a recording.
	onNodes                     // It needs a cluster that runs nodes.
	onNewLab                    // It starts a lab, which neither a recording nor a live session can do.
)

// clockUse says whether a command moves the virtual clock.
type clockUse uint8

const (
	keepsClock clockUse = iota + 1
	stepsClock          // It moves the clock only with a step that shows this.
	movesClock          // It counts ticks, which can pass without a step after the last node has stopped.
)

// Effect says what a command does, as far as other code depends on it. A row needs the arguments that its effect names.
type Effect uint8

const (
	ownEffect Effect = iota + 1 // None of the following describes it.

	// These effects only run the schedule: see Spec.OnlyRunsSchedule.

	TicksNodes // It ticks the nodes N|all, COUNT times.
	RunsStages // It runs COUNT stages of a node.
	RunsReady  // It finishes the Ready of a node.
	Delivers   // It delivers messages in flight.
	Settles    // It runs the schedule until only ticks are left.
	RunsSteps  // It runs the schedule for COUNT steps.
	RunsTicks  // It runs the schedule for TICKS ticks.
	RunsUntil  // It runs the schedule until a condition holds.

	// These effects do more than the schedule, or make no step.

	DropsMessages    // It removes messages in flight.
	DefersMessages   // It lets messages in flight, or their copies, arrive later.
	SetsLink         // It sets the chances of later messages.
	BreaksRule       // It makes the node "on", or all nodes, break a rule.
	ObeysRule        // It ends the breaking of a rule.
	SetsLoop         // It gives nodes another Ready loop.
	Restarts         // It starts a node that is down from its own files.
	LosesFiles       // It removes the files of a node.
	TakesSnapshot    // It makes a node take a snapshot.
	AddsNote         // It adds a step that has only a text.
	ChecksSafety     // It checks and prints all safety properties.
	ExpectsViolation // It fails unless PROPERTY was violated.
	ExpectsBreach    // It fails unless OBLIGATION was breached.
	SearchesSteps    // It fails unless COND held after any step.
	MarksStudent     // It marks the place of a student's commands.
	GoesForward      // It shows the step that is STEPS later.
	Saves            // It writes the branch to a file.
	Explores         // It searches for a run with a finding.
	startsCluster    // Its arguments are the settings of a new cluster.
	limitsCommand    // It runs the first steps of another command: see Command.Whole.

	// These effects end at a step that takes a Ready: see view.Step.NewReady.

	RunsToReady     // It goes on by COUNT Readies. It only runs the schedule, or shows recorded steps.
	GoesBackToReady // It goes back by COUNT Readies.

	TracesStep     // It replays the lab up to STEP, and prints the stacks of that step.
	GivesState     // It replaces step 0 by one in which nodes have a given state.
	SearchesFuture // It tries commands on replays of the lab, and prints a script.
	SearchesGets   // It fails unless a get has returned a stale value.
	Fills          // It proposes COUNT empty entries.
	ComparesStores // It settles, and compares the stores.
	GoesBack       // It shows the step that is STEPS earlier.
	GoesTo         // It shows the Moment STEP.
	TriesSeeds     // It runs the commands of the branch with many seeds, and prints their totals.
)

// Does reports whether the command has one of the effects. s can be nil, as for a blank line.
func (s *Spec) Does(effects ...Effect) bool { return s != nil && slices.Contains(effects, s.effect) }

// OnlyRunsSchedule reports whether the command only chooses which pending action comes next.
func (s *Spec) OnlyRunsSchedule() bool {
	return s.Does(TicksNodes, RunsStages, RunsReady, Delivers, Settles, RunsSteps, RunsTicks, RunsUntil, RunsToReady)
}

// SetsBehaviour reports whether the command changes how nodes follow the Ready contract.
func (s *Spec) SetsBehaviour() bool { return s.Does(BreaksRule, ObeysRule, SetsLoop) }

// LeavesRaft reports whether the command can break an assumption of Raft: that nodes keep its rules, their disks and their
// members, that they apply their log from its snapshot on, and that no ID is used twice.
func (c Command) LeavesRaft() bool {
	c = c.Whole()
	return c.Spec.Does(BreaksRule, SetsLoop, LosesFiles) || c.Args["alone"] == true || c.Args["again"] == true || keepsStore(c.Args)
}

// TicksAll reports whether the command ticks every node that is up, and does nothing else.
func (c Command) TicksAll() bool { return c.Spec.Does(TicksNodes) && c.Args.Node("N|all") == 0 }

// MovesClock reports whether the command can move the virtual clock without making a step.
func (s *Spec) MovesClock() bool { return s.clock == movesClock }

// InRecordings reports whether the command works in a recording. These are the commands that only look.
func (s *Spec) InRecordings() bool { return s.scope == onAnySteps }

// StartsLab reports whether the command starts a lab that shares no steps with the shown cluster.
func (s *Spec) StartsLab() bool { return s.scope == onNewLab }
