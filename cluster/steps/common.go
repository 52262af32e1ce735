package steps

import (
	"reflect"

	"raftviz/cluster/rule"
	"raftviz/cluster/say"
	"raftviz/cluster/view"
)

// The common format is that of release f015e866. All later releases read it, and write it for a reader of another
// version. It never changes. An Encoder leaves out the fields and events that were added later.

const (
	commonVersion = "2.70.13d3a475"
	// commonForms is the number of forms in the common format.
	commonForms = 39
)

// commonFields has the number of fields that each struct of raftviz has in the common format. They are its first ones.
var commonFields = map[reflect.Type]int{
	reflect.TypeFor[view.Step]():      7,
	reflect.TypeFor[view.View]():      9,
	reflect.TypeFor[view.Origin]():    2,
	reflect.TypeFor[view.Source]():    3,
	reflect.TypeFor[view.Node]():      35,
	reflect.TypeFor[view.Loop]():      2,
	reflect.TypeFor[view.Config]():    5,
	reflect.TypeFor[view.Progress]():  9,
	reflect.TypeFor[view.Ready]():     10,
	reflect.TypeFor[view.Snapshot]():  4,
	reflect.TypeFor[view.Message]():   14,
	reflect.TypeFor[view.Disk]():      7,
	reflect.TypeFor[view.Request]():   7,
	reflect.TypeFor[view.Violation](): 6,
	reflect.TypeFor[view.InFlight]():  3,
	reflect.TypeFor[view.Links]():     3,
	reflect.TypeFor[view.Link]():      2,
	reflect.TypeFor[view.LinkRule]():  4,
	reflect.TypeFor[view.Event]():     10,
	reflect.TypeFor[say.Text]():       2,
}

// commonHighest has the highest value in the common format of each enumeration that an event can have as its kind, its
// subject, or an argument of its text.
var commonHighest = map[reflect.Type]uint64{
	reflect.TypeFor[view.EventKind](): uint64(view.Recovered),
	reflect.TypeFor[view.Start]():     uint64(view.StartAlone),
	reflect.TypeFor[view.Timer]():     uint64(view.StallTimer),
	reflect.TypeFor[rule.Rule]():      18,
	reflect.TypeFor[view.Lane]():      uint64(view.NoLane),
}

// isCommon reports whether the common format has a value that is the kind or the subject of an event, or an argument
// of a text. The zero Value stands for nil.
func isCommon(v reflect.Value) bool {
	if !v.IsValid() {
		return true
	}
	if limit, ok := commonHighest[v.Type()]; ok {
		return v.Uint() <= limit
	}
	f := formOfArgument(v.Type())
	return f == nil || f.number < commonForms
}

// withCommonEvents returns a copy of a step that has only the events of the common format.
func withCommonEvents(s *view.Step) *view.Step {
	common := *s
	common.Events = nil
	for _, e := range s.Events {
		if isCommon(reflect.ValueOf(e.Kind)) && isCommon(reflect.ValueOf(e.Subject)) {
			common.Events = append(common.Events, e)
		}
	}
	return &common
}
