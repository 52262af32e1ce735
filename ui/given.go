package ui

import "strings"

// warnOfGivenTerms says once in the status row if the given state of the cluster allows a second leader in a term.
func (m *Model) warnOfGivenTerms() {
	if m.trace.lab == nil {
		return
	}
	warning := m.trace.lab.Given().Warning()
	if warning != nil && !strings.Contains(m.status.Note, m.Say(warning)) {
		m.status.Note = m.joined(m.Say(warning), m.status.Note)
	}
}
