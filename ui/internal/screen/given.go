package screen

import "raftviz/cluster/command"

// warnOfGivenTerms says in the status row if the given state of the cluster allows a second leader in a term.
func (m *Model) warnOfGivenTerms() {
	if m.trace.lab != nil {
		m.status.Note = m.joined(m.Say(m.trace.lab.Given().Warning()), m.status.Note)
	}
}

// warnAfterScript is warnOfGivenTerms for the last line of a script. If that line is "given", its report has the warning
// already.
func (m *Model) warnAfterScript(last Outcome) {
	if !last.Spec.Does(command.GivesState) {
		m.warnOfGivenTerms()
	}
}
