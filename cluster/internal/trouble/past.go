package trouble

import "raftviz/cluster/say"

// Past puts the faults that a text of an earlier step names into the past tense, because they can have ended. t can be nil.
func Past(t *say.Text) *say.Text {
	if t == nil {
		return nil
	}
	switch t.Format {
	case "%v is down":
		return say.New("%v was down", t.Args...)
	case "%v and %v are partitioned":
		return say.New("%v and %v were partitioned", t.Args...)
	case "link %v->%v is cut":
		return say.New("link %v->%v was cut", t.Args...)
	case "link %v->%v loses %d%% of its messages":
		return say.New("link %v->%v was losing %d%% of its messages", t.Args...)
	}
	return &say.Text{Format: t.Format, Args: say.Each(t.Args, func(arg any) any {
		if inner, ok := arg.(*say.Text); ok {
			return Past(inner)
		}
		return arg
	})}
}
