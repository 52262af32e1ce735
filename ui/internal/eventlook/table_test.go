package eventlook

import (
	"testing"

	"raftviz/cluster/view"
	"raftviz/ui/glossary"
)

func TestEveryKindOfEventHasALook(t *testing.T) {
	for kind := range view.EventKind(view.NumEventKinds()) {
		if int(kind) >= len(looks) || looks[kind].glyph == nil || looks[kind].sign == nil || looks[kind].pace == nil {
			t.Errorf("the event %d, %q, needs a whole row in ui/internal/eventlook/table.go", kind, kind)
		} else if _, ok := glossary.Of(TermOf(kind)); !ok {
			t.Errorf("the event %q has the term %q, which is not in ui/glossary/terms.go", kind, TermOf(kind))
		}
	}
}
