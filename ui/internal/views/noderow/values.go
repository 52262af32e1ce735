package noderow

import (
	"strings"

	"raftviz/cluster/view"
	"raftviz/ui/grid"
	"raftviz/ui/internal/caption/subject"
	"raftviz/ui/internal/pane/notate"
	"raftviz/ui/paint"
	"raftviz/ui/screen/keyaction"
)

// This file draws the labels and the values in the rows of a node's box.

// valueColumn returns the column in which the value after a label begins.
func (p *pane) valueColumn(label string) int {
	if p.slim() {
		return grid.Width(label) + 1
	}
	return max(p.label, grid.Width(label)+1, 5)
}

// minLabelWidth is the least width in which a shortened label can be recognized.
const minLabelWidth = 4

// labelled draws a label and a value. A slim box shortens the label before it cuts a number.
func (p *pane) labelled(c grid.Canvas, label string, value ...paint.Piece) {
	if room := c.W() - paint.Width(value) - 1; p.slim() && room >= minLabelWidth {
		label = grid.Clip(label, room)
	}
	c.Text(0, 0, paint.Dim, label)
	paint.Write(c, p.valueColumn(label), 0, c.W(), value...)
}

// pair draws two labelled values side by side. A narrow box can have only the first one.
func (p *pane) pair(c grid.Canvas, a string, av paint.Piece, b string, bv paint.Piece) {
	p.labelled(c, a, av)
	x := max(c.W()/2, p.valueColumn(a)+grid.Width(av.Text)+2)
	fits := x+grid.Width(b)+1+max(grid.Width(bv.Text), len("n1")) <= c.W()
	if fits || p.narrowest >= minTermWidth {
		paint.Write(c, x, 0, c.W(), paint.Label(b+" "), bv)
	}
}

// value returns a value of a node. It is highlighted if the shown step has changed it.
func value(text string, changed bool) paint.Piece {
	if changed {
		return paint.In(paint.Changed, text)
	}
	return paint.In(paint.Strong, text)
}

// votes draws the node's vote. It adds the node's leader, unless that is the one with the star. A leader has the match indexes
// of its followers instead. If the node waits for a quorum, votes draws that quorum.
func (p *pane) votes(c grid.Canvas) {
	n := p.n
	switch {
	case p.quorum(c):
	case len(n.Progress) > 1:
		p.matches(c)
	case p.followsAnother() || p.f.Recorded():
		p.pair(c, p.f.T("vote"), p.vote(), p.f.T("leader"), value(p.f.Node(n.Lead), n.Lead != p.was.Lead))
	default:
		p.labelled(c, p.f.T("vote"), p.vote())
	}
}

func (p *pane) vote() paint.Piece { return value(p.f.Node(p.n.Vote), p.n.Vote != p.was.Vote) }

// followsAnother reports whether the roles do not say whom the node follows, because that node leads no more, or not alone.
func (p *pane) followsAnother() bool {
	isObvious := len(p.leaders) == 1 && p.leaders[0] == p.n.Lead
	return p.n.Lead != 0 && p.n.Lead != p.n.ID && !isObvious
}

// commit draws the commit index and the applied index. If the box has no row for the store, it draws the
// store's keys in place of the applied index.
func (p *pane) commit(c grid.Canvas) {
	if p.noVotes && p.n.Role != view.Leader && p.quorum(c) {
		return
	}
	commit := value(p.known(view.FactCommit, p.n.Commit), p.n.Commit != p.was.Commit)
	if p.noStore {
		p.labelled(c, p.f.T("commit"), commit)
		x := p.valueColumn(p.f.T("commit")) + grid.Width(commit.Text) + 2
		if p.narrowest >= minTermWidth {
			x = c.Text(x, 0, paint.Dim, "kv ")
			paint.Write(c, x, 0, c.W(), p.state.Keys(c.W()-x)...)
		} else if keys := p.state.Keys(c.W()); p.n.KV.Len() > 0 && (!p.slim() || x+paint.Width(keys) <= c.W()) {
			paint.Write(c, x, 0, c.W(), keys...)
		}
		return
	}
	if p.narrowest < minTermWidth || p.n.HidesApplying() { // applied has its own row, or is unknown
		p.labelled(c, p.f.T("commit"), commit)
		return
	}
	if !p.joinsVote() {
		p.pair(c, p.f.T("commit"), commit, p.f.T("applied"), p.applied())
		return
	}
	var vote []paint.Piece
	if p.n.Vote != 0 && p.n.Role != view.Leader {
		vote = []paint.Piece{paint.Label("  " + p.f.T("vote") + " "), p.vote()}
	}
	indexes := []paint.Piece{commit, paint.Label("  " + p.f.T("applied") + " "), p.applied()}
	p.labelled(c, p.f.T("commit"), paint.Fitting(c.W()-p.valueColumn(p.f.T("commit")), indexes, vote)...)
}

func (p *pane) applied() paint.Piece {
	if p.n.Down() && p.n.Applied == 0 && !p.f.Recorded() { // the index has ended with the process
		return value("–", false)
	}
	return value(p.known(view.FactApplied, p.n.Applied), p.n.Applied != p.was.Applied)
}

// whyDown returns why the node is down, or how to restart it.
func (p *pane) whyDown() string {
	switch {
	case p.n.Removed:
		return p.f.T("removed from the cluster")
	case p.n.Starting():
		return p.f.F("starting; %s runs the next step", p.f.Key(keyaction.Step.Name(), "space"))
	case p.n.Failure != nil:
		return p.f.Say(p.n.FailureText())
	case p.n.Remote:
		return p.f.T("down, in another process")
	case p.n.IsRecorded():
		return p.f.T("its process does not run")
	case !p.isRestartedByKey() && !p.f.Touch:
		return p.f.F("down; select it, then %s", p.f.Key(keyaction.Restart.Name(), "R"))
	}
	return p.f.F("down; %s restarts it", p.f.Key(keyaction.Restart.Name(), "R"))
}

// isRestartedByKey reports whether the key for a restart acts on this node.
func (p *pane) isRestartedByKey() bool {
	id, isClear := subject.ToRestart(p.f.View(), p.f.Selected)
	return isClear && id == p.n.ID
}

// log draws the log as a row of tiles.
func (p *pane) log(c grid.Canvas) {
	if last := p.n.Log.Last(); p.n.Unknown.Has(view.FactLog) {
		text := "–"
		if last > 0 {
			text = p.f.F("at least %s", notate.Position(p.n.Log.Term(last), last))
		}
		p.labelled(c, p.f.T("log"), paint.Plain(text))
		return
	}
	if p.n.Log.Last() == 0 {
		p.labelled(c, p.f.T("log"), paint.In(paint.Faint, p.f.T("empty")))
		return
	}
	first, label := p.strip.Scale, p.strip.Scale
	if long := p.f.T("log") + " " + first; first != p.f.T("log") && grid.Width(long) < p.stripColumn {
		label = long
	}
	if p.stripColumn > 0 {
		c.Text(0, 0, paint.Dim, label)
	}
	hidesCompacted := p.n.Log.Compacted > 0 && p.strip.Column(p.n.Log.Compacted) < 0
	replacesDots := p.f.HasFrames && p.f.Lesson == nil && p.stripColumn > 0 && first != p.f.T("log") // in a slim box
	if hidesCompacted && (grid.Width(label) < p.stripColumn || replacesDots) {
		c.Text(p.stripColumn-1, 0, paint.Faint, "░")
	}
	p.strip.Draw(c, p.stripColumn, 0, p.n)
	p.strip.MarkChanges(c, p.stripColumn, 0, p.was, p.n)
}

// kv draws the keys and values of the store for which there is room.
func (p *pane) kv(c grid.Canvas) { p.labelled(c, "kv", p.state.Keys(c.W()-p.valueColumn("kv"))...) }

// config draws the voters and learners. "&" separates the two halves of a joint configuration.
func (p *pane) config(c grid.Canvas) {
	cfg := p.n.Config
	if cfg == nil {
		return
	}
	if p.n.Unknown.Has(view.FactConfig) {
		p.labelled(c, p.f.T("voters"), paint.Plain("–"))
		return
	}
	voters := []paint.Piece{paint.Plain(p.f.NodeList(cfg.Voters, " "))}
	var learners, joint []paint.Piece
	if cfg.Joint() {
		voters = append(voters, paint.In(paint.Warn, " & "), paint.Plain(p.f.NodeList(cfg.Outgoing, " ")))
		joint = []paint.Piece{paint.In(paint.Warn, p.f.T("  joint"))}
	}
	if len(cfg.Learners) > 0 {
		word := p.f.T("  learner ")
		if c.W() <= minWideWidth {
			word = " ~"
		}
		learners = []paint.Piece{paint.Label(word), paint.Plain(p.f.NodeList(cfg.Learners, " "))}
	}
	label := p.f.T("voters")
	room := c.W() - p.valueColumn(label)
	if joint != nil && paint.Width(voters) > room { // a part of the voters would mislead
		c.Text(0, 0, paint.Warn, strings.TrimSpace(joint[0].Text))
		return
	}
	p.labelled(c, label, paint.Fitting(room, voters, learners, joint)...)
}
