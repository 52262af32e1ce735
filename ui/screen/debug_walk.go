package screen

import "raftviz/ui/screen/keyaction"

// This file has the rows of the keys that walk through the lines of a program. Package debugger binds their actions.

// walkKeys returns the keys that only a user's program has.
func walkKeys() []Binding {
	rows := []Binding{
		{ID: keyaction.NextLine, key: "J", Does: "line", more: "show the node's next line, also in a call or another goroutine", Synonyms: "walk into debugger",
			Do: needsTool},
		{ID: keyaction.PreviousLine, key: "K", Does: "back", more: "show the node's previous line", Do: needsTool},
		{ID: keyaction.StepOver, key: "X", Does: "over", more: "go to the next line of this function, over its calls", Do: needsTool},
		{ID: keyaction.StepOut, key: "E", Does: "out", more: "go out of this function, to its caller", Synonyms: "return finish", Do: needsTool},
		{ID: keyaction.FollowSend, key: "Y", Does: "follow", more: "go from a send on a channel to its receiver, or back",
			Do: needsTool, caption: func(m *Model) string { return m.Within("send", "follow") }},
		{ID: keyaction.Calls, key: "L", Does: "calls", more: "list the calls and the functions, and go to one; or type :FILE:LINE", Do: needsTool},
	}
	for i := range rows {
		rows[i].Place, rows[i].why, rows[i].yields = InProgram, []Reason{WhyNoLines}, true
	}
	return rows
}

// WhyNoLines returns why no walk is possible, "" if one is.
func WhyNoLines(m *Model) string {
	return Unless(m.Viewer.RecordsLines(), m.T("these nodes do not record their lines"))
}
