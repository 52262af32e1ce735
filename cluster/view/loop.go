package view

import (
	"slices"
	"strings"

	"raftviz/cluster/say"
)

// Loop is the Ready loop of a node: the stages that it runs for each Ready, in order. The zero value is the usual
// loop, which has all stages in the order of Stages. Loops are comparable.
type Loop struct {
	// Own is set if this is not the usual loop. Then Order has its stages. The first NoStage ends them.
	Own   bool
	Order [Advance]Stage
}

// EmptyLoop is the loop without a stage. The node never asks raft for a Ready.
var EmptyLoop = Loop{Own: true}

// LoopOf returns the loop with these stages. Each stage can be there only once.
func LoopOf(stages []Stage) Loop {
	if slices.Equal(stages, Stages()) {
		return Loop{}
	}
	l := Loop{Own: true}
	copy(l.Order[:], stages)
	return l
}

// ParseLoop reads the names of stages, or one of the words "empty" and "default".
func ParseLoop(words []string) (Loop, error) {
	for _, l := range []Loop{EmptyLoop, {}} {
		if len(words) == 1 && words[0] == l.String() {
			return l, nil
		}
	}
	var stages []Stage
	for _, word := range words {
		i := slices.Index(stageNames[1:Advance+1], word)
		if i < 0 {
			return Loop{}, say.Errorf("has the unknown stage %s; allowed are %s, or one of the words default and empty", say.Cut(word, 60), say.Join(Stages(), ", "))
		}
		s := Stage(i + 1)
		if slices.Contains(stages, s) {
			return Loop{}, say.Errorf("has the stage %v twice; once is allowed", s)
		}
		stages = append(stages, s)
	}
	return LoopOf(stages), nil
}

// Stages returns the stages of the loop. The caller owns the slice.
func (l Loop) Stages() []Stage {
	if !l.Own {
		return Stages()
	}
	n := slices.Index(l.Order[:], NoStage)
	if n < 0 {
		n = len(l.Order)
	}
	return slices.Clone(l.Order[:n])
}

// Has reports whether the loop has a stage.
func (l Loop) Has(s Stage) bool { return slices.Contains(l.Stages(), s) }

// String returns the loop as ParseLoop reads it: "default", "empty" or "save-wal send advance".
func (l Loop) String() string {
	switch {
	case !l.Own:
		return "default"
	case l == EmptyLoop:
		return "empty"
	}
	return strings.Join(say.Each(l.Stages(), Stage.String), " ")
}

// Gap explains why a node with this loop makes no progress: the loop has no stages, or it lacks the stage advance. It
// returns nil for other loops.
func (l Loop) Gap() *say.Text {
	switch {
	case l == EmptyLoop:
		return say.New("its Ready loop is empty: it never asks raft for a Ready, so it saves, sends and applies nothing")
	case !l.Has(Advance):
		return say.New("it never calls Advance: raft 3.5's RawNode then returns the same Ready again, and raft.Node would return no further Ready")
	}
	return nil
}

// LoopGap is Loop.Gap for the node's version of raft.
func (n *Node) LoopGap() *say.Text {
	lacksAdvance := n.Loop != EmptyLoop && !n.Loop.Has(Advance)
	if lacksAdvance && n.LoopAsCode {
		return say.New("it never calls Advance, so raft.Node gives it no further Ready")
	}
	if n.Raft == Raft35 || !lacksAdvance {
		return n.Loop.Gap()
	}
	return say.New("it never calls Advance: raft 3.7 then counts neither its own vote nor its own entries, and panics at the next Ready if work still waits for Advance")
}
