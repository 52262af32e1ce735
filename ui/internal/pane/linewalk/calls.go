package linewalk

// Call is a row in the list of calls.
type Call struct {
	// Index is that of the row's first line.
	Index int
	Name  string
	// Indent counts the callers that have rows above it. It is 0 where another goroutine takes its turn.
	Indent int
	// GoesOn is set if the call has begun before the row.
	GoesOn bool
	// Repeats counts the further calls of the same function that follow directly, and have no rows.
	Repeats int
}

// Around returns the indexes of the whole steps that have some lines before and after a place. end is the index after the last one.
func (p Place) Around(lines int) (first, end int) {
	return p.First(p.Lines[max(p.Index-lines, 0)].Step), p.First(p.Lines[min(p.Index+lines, len(p.Lines)-1)].Step + 1)
}

// Calls returns the calls in the result of Around, in the order in which they ran, and the row that has the place.
func (p Place) Calls(lines int) (calls []Call, present int) {
	now := p.Line()
	first, end := p.Around(lines)
	base := 0
	for i := first; i < end; i++ {
		l := p.Lines[i]
		beginsTurn := i == first || l.Goroutine != p.Lines[i-1].Goroutine || l.Depth < base
		if beginsTurn {
			base = l.Depth
		}
		if !beginsTurn && !l.IsEntry {
			continue
		}
		call := Call{Index: i, Name: ShortName(l.Function), Indent: l.Depth - base, GoesOn: !l.IsEntry}
		if beginsTurn && l.IsEntry { // no row above it has its caller
			stack := Place{p.Log, i}.Stack()
			call.Name = Path(stack[max(len(stack)-2, 0):])
		}
		if last := len(calls) - 1; !beginsTurn && calls[last].Indent == call.Indent && p.isRepeat(calls[last].Index, i) {
			calls[last].Repeats++
		} else {
			calls = append(calls, call)
		}
		if i <= p.Index && l.Call == now.Call {
			present = len(calls) - 1
		}
	}
	return calls, present
}

// isRepeat reports whether two lines are the head of one function, in one step.
func (l Log) isRepeat(first, second int) bool {
	a, b := l.Lines[first], l.Lines[second]
	return a.IsEntry && a.Function == b.Function && a.Step == b.Step
}
