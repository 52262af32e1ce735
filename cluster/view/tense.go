package view

import (
	"cmp"

	"raftviz/cluster/say"
)

// pastOf has the past tense of each fault that can end. A recorded text has no other identity than its format.
var pastOf = map[string]string{}

var (
	sayDown        = tenses(say.New("%v is down"), say.New("%v was down"))
	sayPartitioned = tenses(say.New("%v and %v are partitioned"), say.New("%v and %v were partitioned"))
	sayCut         = tenses(say.New("link %v->%v is cut"), say.New("link %v->%v was cut"))
	sayLossy       = tenses(say.New("link %v->%v loses %d%% of its messages"), say.New("link %v->%v was losing %d%% of its messages"))
)

func tenses(present, past *say.Text) func(args ...any) *say.Text {
	pastOf[present.Format] = past.Format
	return func(args ...any) *say.Text { return &say.Text{Format: present.Format, Args: args} }
}

// SayDown says that a node is down.
func SayDown(id NodeID) *say.Text { return sayDown(id) }

// SayLossy says that a link loses a part of its messages.
func SayLossy(from, to NodeID, percent int) *say.Text { return sayLossy(from, to, percent) }

// Past puts the faults that a text of an earlier step names into the past tense, because they can have ended. t can be nil.
func Past(t *say.Text) *say.Text {
	if t == nil {
		return nil
	}
	return &say.Text{Format: cmp.Or(pastOf[t.Format], t.Format), Args: say.Each(t.Args, func(arg any) any {
		if inner, ok := arg.(*say.Text); ok {
			return Past(inner)
		}
		return arg
	})}
}
