package frame

// DetailRows estimates the number of rows that the logs, the progress or the stores need, and is 0
// for other views. It counts things that seldom change, so that the layout does not change at every step.
func (f *Frame) DetailRows() int {
	const (
		aroundEntries = 9 // the title, the headings and the note
		aroundKeys    = 3 // the title and the headings
	)
	nodes := f.View().Nodes
	switch f.Page {
	case LogsPage:
		first, last := nodes[0].Log.First(), uint64(0)
		for _, n := range nodes {
			first, last = min(first, n.Log.First()), max(last, n.Log.Last())
		}
		return aroundEntries + int(min(last+1-min(first, last+1), LookBack))
	case ProgressPage:
		members := len(nodes) + (len(nodes)+1)/2 // half of them can have a remark
		return aroundMembers + members*max(len(f.View().Leaders()), 1)
	case KeyValuePage:
		rows := len(f.Summary.OperationsUpTo(f.At))
		for _, n := range nodes {
			rows = max(rows, n.KV.Len())
		}
		return 2 * (aroundKeys + max(rows, aroundKeys)) // the stores and the operations have the same height
	}
	return 0
}
