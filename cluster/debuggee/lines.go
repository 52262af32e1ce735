package debuggee

import (
	"go.etcd.io/etcd/raft/v3/raftpb"

	"raftviz/cluster/debuggee/linelog"
	"raftviz/cluster/debuggee/wire"
	"raftviz/cluster/view"
)

// LinesOf returns the recorder of a cluster, nil if its program records no lines. As a method, it would be a public name.
func LinesOf(c *Cluster) *linelog.Recorder { return c.lines }

// labelAndExplain is label. It also tells the recorder what a proposal means, so that a variable with its data can say so.
func (p *Process) labelAndExplain(n *wire.Note) {
	if n.Kind == wire.Bootstrap && n.State != nil { // nobody proposes these
		for _, e := range n.State.NewEntries {
			p.lines.Explain(e.Data, view.DescribeData(&e))
		}
	}
	isProposal, data := n.Kind == wire.Propose, n.Data
	p.label(n)
	if !isProposal || p.lines == nil || len(data) == 0 {
		return
	}
	if e := &n.Message.Entries[0]; e.Type != raftpb.EntryNormal || RequestOf(e) != 0 {
		p.lines.Explain(data, view.DescribeData(e))
	}
}
