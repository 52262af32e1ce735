package truth

import (
	"slices"
	"strings"

	"raftviz/cluster/view"
)

// The sentences of the history with which "check" shows that given logs can arise.
const (
	historyTerm    = "    in term %d"
	historyWin     = "%v wins with the votes of %s"
	historyEntry   = "it appends %d/%d"
	historyEntries = "it appends %d/%d to %d/%d"
	historyCopy    = "it copies its log up to %d/%d to %s"
)

// historyEndsInGivenLogs does what the sentences after s say, and compares the logs. The tests of package proof judge the votes.
func historyEndsInGivenLogs(s *statement) bool {
	logs, leader := map[string][]uint64{}, ""
	for _, said := range s.later {
		switch said.format {
		case historyWin:
			leader = said.text(0)
		case historyEntry, historyEntries:
			for len(logs[leader]) < said.int(len(said.args)-1) {
				logs[leader] = append(slices.Clip(logs[leader]), said.number(0))
			}
		case historyCopy:
			for name := range strings.SplitSeq(said.text(2), ", ") {
				logs[name] = logs[leader][:said.int(1)]
			}
		}
	}
	return every(s.lab.Step(0).Nodes, func(n *view.Node) bool { return slices.Equal(logs[n.ID.String()], s.lab.Given().Of(n.ID).Log) })
}
