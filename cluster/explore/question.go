package explore

import (
	"raftviz/cluster"
	"raftviz/cluster/command"
	"raftviz/cluster/condition"
	"raftviz/cluster/explore/internal/can"
	"raftviz/cluster/view"
)

// Question asks whether a condition can come true in a lab.
type Question struct {
	// Start returns a new lab in the state from which each try begins.
	Start func() (*cluster.Lab, error)
	// Wanted is the condition. A try ends when Before holds and Wanted does not. Before can be nil.
	Wanted, Before *condition.Condition
	// Rules is nil unless the question is about a task. Both conditions are nil then.
	Rules *Rules
	// Progress is called after each step with the number of the try. Its error ends the search.
	Progress func(try int) error
	// StartTry returns a cheaper lab that makes the same steps as that of Start. If it is set, the tries use it, and Start
	// only confirms the answer.
	StartTry func() (*cluster.Lab, error)
	// Admits is Rules.Admits for a question without Rules. nil allows all commands.
	Admits func(c command.Command, faults int) bool
	// seed lets a benchmark measure other random choices.
	seed uint64
}

// Rules replace the conditions of a Question by the goal and the limits of a task.
type Rules struct {
	// Admits reports whether a try that has caused this number of faults may run a command.
	Admits func(c command.Command, faults int) bool
	// NewJudge returns the judge for one try.
	NewJudge func() Judge
	// Known are scripts that have reached the goal from other steps. The search begins with their ends.
	Known [][]command.Command
}

// Judge is called with each step of a try, until the try has reached the goal or can no longer reach it.
type Judge func(lab *cluster.Lab, step int) (isReached, isMissed bool, err error)

// Answer is the result of Ask: whether the condition has come true, and the script and the story of that way.
type Answer can.Answer

// Ask searches for a short script that makes the condition true. from is the view of the labs that q.Start returns.
func Ask(q Question, from *view.View) (Answer, error) {
	asked := can.Question{
		Start: q.Start, Wanted: q.Wanted, Before: q.Before, Progress: q.Progress, StartTry: q.StartTry, Admits: q.Admits, Seed: q.seed,
	}
	if r := q.Rules; r != nil {
		asked.Rules = &can.Rules{Admits: r.Admits, Known: r.Known, NewJudge: func() can.Judge { return can.Judge(r.NewJudge()) }}
	}
	answer, err := can.Ask(asked, from)
	return Answer(answer), err
}
