package linelog

import (
	"slices"
	"strings"

	"raftviz/cluster/debuggee/wire"
	"raftviz/cluster/view"
)

// Table has the sites of a program. It is immutable.
type Table struct {
	sites, functions []*Site
	// assigned has the names of the fields and of the packages' variables that a line can set.
	assigned map[string]bool
}

// NewTable gets the sites in the order of their numbers.
func NewTable(all []*wire.Site) *Table {
	t := &Table{assigned: map[string]bool{}}
	for _, code := range all {
		s := &Site{Source: view.Source{File: code.File, Line: code.Line}, Function: code.Function, IsEntry: code.IsEntry, code: code}
		for _, c := range code.Channels {
			if c.IsSend {
				s.Channels = append(s.Channels, c.Text+"<-")
			} else if !c.IsRange {
				s.Channels = append(s.Channels, "<-"+c.Text)
			}
		}
		for _, name := range code.Writes {
			t.assigned[name] = true
		}
		if s.IsEntry && !strings.HasSuffix(s.Function, ".func") {
			t.functions = append(t.functions, s)
		}
		t.sites = append(t.sites, s)
	}
	return t
}

// Listed returns the sites that can be the Site of a Line. t can be nil.
func Listed(t *Table) []*Site {
	if t == nil {
		return nil
	}
	return slices.DeleteFunc(slices.Clone(t.sites), func(s *Site) bool { return s.code.IsHeld || s.code.IsMuted })
}
