package screen

import (
	"fmt"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"raftviz/cluster/view"
	"raftviz/ui/frame"
	"raftviz/ui/grid"
	"raftviz/ui/internal/pane/ringlayout"
)

// This file reads the facts of facts_test.go from the cells of a screen.

// viewReader has the cells of view 1, and the steps from which the expected values come.
type viewReader struct {
	*frame.Frame
	rows []string
	// layout and plan only say where to read.
	layout frame.Layout
	plan   ringlayout.Plan
	// missing has what the present fact lacks.
	missing []string
}

func readView(s *screen) *viewReader {
	r := &viewReader{Frame: s.M.Drawn(), rows: strings.Split(s.M.View(), "\n"), layout: s.M.Layout()}
	r.plan, _ = ringlayout.Fit(r.layout.Ring)
	return r
}

func (r *viewReader) tells(fact string) bool {
	factReaders[fact](r)
	return r.missing == nil
}

// want notes a pattern that a text lacks.
func (r *viewReader) want(text, pattern string, args ...any) {
	if pattern = fmt.Sprintf(pattern, args...); !regexp.MustCompile(pattern).MatchString(text) {
		r.missing = append(r.missing, fmt.Sprintf("%s in %.30s", pattern, text))
	}
}

func (r *viewReader) all() string { return strings.Join(r.rows, "\n") }

func (r *viewReader) cut(area grid.Rect) (text string) {
	for _, row := range r.rows[area.Y:area.Bottom()] {
		text += string([]rune(row + strings.Repeat(" ", area.Right()))[area.X:area.Right()]) + "\n"
	}
	return text
}

func (r *viewReader) box(id view.NodeID) string {
	i := slices.IndexFunc(r.HitAreas, func(a frame.HitArea) bool { return a.Item == frame.Item{Kind: frame.Node, Node: id} })
	return r.cut(r.HitAreas[i].Rect)
}

// rowOf returns a row of a part of the ring's picture.
func (r *viewReader) rowOf(part grid.Rect, y int) string {
	picture := r.layout.Panes[frame.NodesPane]
	return strings.TrimRight(r.cut(grid.Rect{X: picture.X + part.X, Y: picture.Y + part.Y + y, W: part.W, H: 1}), "\n")
}

// log returns the row of a node in the logs.
func (r *viewReader) log(n *view.Node) string {
	return r.rowOf(r.plan.Logs, 1+slices.Index(r.View().Nodes, n)*r.plan.Stride)
}

// cell returns what a node has in the columns of a title. A number ends where its title does.
func (r *viewReader) cell(title string, n *view.Node) string {
	const widest = 7
	for table, stride := range map[grid.Rect]int{r.plan.Logs: r.plan.Stride, r.plan.Numbers: 1} {
		titles := r.rowOf(table, 0)
		if at := regexp.MustCompile(` ` + title + `\b`).FindStringIndex(titles); at != nil && !table.Empty() {
			column := grid.Rect{X: table.X + grid.Width(titles[:at[1]]) - widest, Y: table.Y, W: widest}
			if title == "progress" {
				column.X, column.W = column.Right()-len(title), len("replicate>probe paused")
				column.W = min(column.W, table.Right()-column.X)
			}
			text, _, _ := strings.Cut(r.rowOf(column, 1+slices.Index(r.View().Nodes, n)*stride), "│")
			return strings.TrimRight(text, " ")
		}
	}
	if vote := regexp.MustCompile(`vote (\S+)`).FindStringSubmatch(r.box(n.ID)); title == "vote" && vote != nil {
		return vote[1]
	}
	return r.valueInLine(title, n)
}

var groupInLine = regexp.MustCompile(`  (n\d(?:[ …]n\d)*): (\S+(?: [^\s│]+)*)`)

// valueInLine returns what a node has in the lines of a field without a column: "progress  n4: probe". The row leaves out
// the followers that the leader replicates to, if it has others.
func (r *viewReader) valueInLine(title string, n *view.Node) string {
	for _, line := range regexp.MustCompile(` `+title+`(  n\d.*)`).FindAllStringSubmatch(r.all(), -1) {
		for _, group := range groupInLine.FindAllStringSubmatch(line[1], -1) {
			for names := range strings.FieldsSeq(group[1]) {
				if name := n.ID.String(); names[:len(name)] <= name && name <= names[len(names)-len(name):] {
					return group[2]
				}
			}
		}
	}
	if title == "progress" && strings.Contains(r.rowOf(r.plan.States, 0), ": ") {
		return "replicate"
	}
	return "no column " + title
}

func (r *viewReader) title() string {
	return r.rows[slices.IndexFunc(r.rows, func(row string) bool { return regexp.MustCompile(`save +HardState`).MatchString(row) })-1]
}

func (r *viewReader) forEachUp(read func(n *view.Node)) {
	for _, n := range r.View().Nodes {
		if n.Up {
			read(n)
		}
	}
}

// forEachFollower reads the progress of the leader that the titles name.
func (r *viewReader) forEachFollower(read func(lead, n *view.Node, p view.Progress)) {
	leaders := r.View().Leaders()
	if len(leaders) == 0 {
		return
	}
	named := regexp.MustCompile(`(n\d)(?:'s progress| [^\n│┃]*  ★ leader)`).FindStringSubmatch(r.all())
	if named == nil && len(leaders) == 1 { // the only star in the table
		named = regexp.MustCompile(`(n\d) ★`).FindStringSubmatch(r.log(r.View().Node(leaders[0])))
	}
	i := slices.IndexFunc(r.View().Nodes, func(n *view.Node) bool { return named != nil && n.ID.String() == named[1] && n.Role == view.Leader })
	if i < 0 {
		r.missing = append(r.missing, "the leader whose progress it is")
		return
	}
	lead := r.View().Nodes[i]
	for _, p := range lead.Progress {
		if p.ID != lead.ID {
			read(lead, r.View().Node(p.ID), p)
		}
	}
}

// lastDelivery returns the last message that has arrived.
func (r *viewReader) lastDelivery() *view.Message {
	step := r.At
	for r.Step(step).Message == nil {
		step--
	}
	return r.Step(step).Message
}

// earlier returns a node in the last step in which a value of it was different.
func (r *viewReader) earlier(n *view.Node, value func(*view.Node) uint64) *view.Node {
	step := r.At
	for value(r.Step(step).View.Node(n.ID)) == value(n) {
		step--
	}
	return r.Step(step).View.Node(n.ID)
}

func (r *viewReader) leader() *view.Node { return r.View().Node(r.View().Leader()) }

func (r *viewReader) readVotes() {
	r.forEachUp(func(n *view.Node) {
		r.want(r.cell("vote", n), `%s$`, strings.Replace(n.Vote.String(), view.NodeID(0).String(), "none", 1))
	})
}

func (r *viewReader) readIndexes() {
	r.forEachUp(func(n *view.Node) {
		r.want(r.cell("commit", n), `\b%d$`, n.Commit)
		r.want(r.cell("applied", n), `\b%d$`, n.Applied)
	})
}

var roleWords = map[view.Role]string{view.Follower: "follower|joining|not a member yet", view.Candidate: "◆ ?cand", view.Leader: "★ leader"}

var routeOfRow = regexp.MustCompile(`^ n\d([ …]n\d)* → n\d([ …]n\d)*`)

// countMessages returns the number of messages in a route such as "n1 → n2 n4…n6".
func countMessages(route string) int {
	count := strings.Count(route, "n") - 1
	for _, ends := range regexp.MustCompile(`(\d)…n(\d)`).FindAllStringSubmatch(route, -1) {
		count += int(ends[2][0]-ends[1][0]) - 1
	}
	return count
}

// roleSigns follow the name in a narrow box.
var roleSigns = map[view.Role]string{view.Follower: " |◌", view.Candidate: "◆", view.Leader: "★"}

// factReaders has a function for each fact of the table.
var factReaders = map[string]func(r *viewReader){
	"role and term of each node": func(r *viewReader) {
		for _, n := range r.View().Nodes {
			word := roleWords[n.Role]
			if !n.Up {
				word = "✗ crashed"
			}
			if r.plan.Boxes[0].W < ringlayout.WordedBox {
				r.want(r.box(n.ID), `%v (%s)`, n.ID, map[bool]string{true: roleSigns[n.Role], false: "✗"}[n.Up])
			} else {
				r.want(r.box(n.ID), `(?s)%v\b.*(%s)`, n.ID, word)
			}
			r.want(r.box(n.ID), `\b(term |t)(\d+→)?%d\b`, n.Term)
		}
	},
	"five fields of the Ready": func(r *viewReader) {
		r.want(r.all(), `Ready.* of n\d.*\n│ +save +HardState .*\n│ +save +Entries .*\n│ +send +Messages .*\n│ +apply +CommittedEntries .*\n│ +save\+apply Snapshot `)
	},
	"row or count of each message in flight": func(r *viewReader) {
		list := r.layout.Ring.Divide().Network
		told := 0
		for y := range list.H {
			row := r.rowOf(list, y)
			if more := regexp.MustCompile(` (\d+) more ─`).FindStringSubmatch(row); y == 0 && more != nil {
				told, _ = strconv.Atoi(more[1])
			} else if route := routeOfRow.FindString(row); route != "" && !regexp.MustCompile(`· (arrived|lost)`).MatchString(row) {
				told += countMessages(route)
			}
		}
		if count := len(r.View().Messages); told < count {
			r.missing = append(r.missing, fmt.Sprintf("%d of %d messages", count-told, count))
		}
	},
	"timers as bars": func(r *viewReader) {
		r.forEachUp(func(n *view.Node) {
			switch {
			case n.Role == view.Leader, !n.Config.IsVoter(n.ID):
			case n.ElectionElapsed == 0:
				r.want(r.box(n.ID), `(?s)timer[^▰]*▱▱▱`)
			default:
				r.want(r.box(n.ID), `(?s)timer.*▰`)
			}
		})
	},
	"timers and timeouts": func(r *viewReader) {
		r.forEachUp(func(n *view.Node) {
			if n.Role != view.Leader && n.Config.IsVoter(n.ID) {
				r.want(r.box(n.ID), `(?s)\b%d[ │┃\n]+of (new )?%d`, n.ElectionElapsed, n.ElectionTimeout)
			}
		})
	},
	"kv beside the logs": func(r *viewReader) { r.want(r.rowOf(r.plan.Logs, 0), ` kv\b`) },
	"stores": func(r *viewReader) {
		for key, value := range r.leader().KV.All {
			r.want(r.log(r.leader()), `  %s=%s`, key, value)
		}
	},
	"votes": (*viewReader).readVotes,
	"vote, commit and applied": func(r *viewReader) {
		r.readVotes()
		r.readIndexes()
	},
	"commit and applied": (*viewReader).readIndexes,
	"changed commit": func(r *viewReader) {
		r.want(r.cell("commit", r.leader()), `\b%d→%d$`, r.leader().Commit-1, r.leader().Commit)
	},
	"heartbeat timer of each leader": func(r *viewReader) {
		for _, id := range r.View().Leaders() {
			r.want(r.box(id), `beat %d( of %d| [^o])`, r.View().Node(id).HeartbeatElapsed, r.Settings.Heartbeat)
		}
	},
	"step in the header": func(r *viewReader) { r.want(r.rows[0], ` step %d `, r.At) },
	"cause in the title": func(r *viewReader) {
		m := r.lastDelivery()
		name := m.Type.String()
		if r.HasPlainNames() {
			name = map[string]string{"MsgApp": "save x=1"}[name]
		}
		r.want(r.title(), `(cause:|←) %v from %v`, name, m.From)
	},
	"cause in the list": func(r *viewReader) {
		m := r.lastDelivery()
		r.want(r.all(), `%v → %v +(MsgAppResp|✓ ok).* arrived`, m.From, m.To)
	},
	"only whole values": func(r *viewReader) {
		r.want(r.all(), `w=6 x=7 (…|y=100 (…|z=2))|w=6 …`)
	},
	"match and next": func(r *viewReader) {
		r.forEachFollower(func(_, n *view.Node, p view.Progress) {
			r.want(r.cell("match", n), `\b%d$`, p.Match)
			r.want(r.cell("next", n), `\b%d$`, p.Next)
		})
	},
	"state of each follower": func(r *viewReader) {
		r.forEachFollower(func(_, n *view.Node, p view.Progress) {
			word := p.State.String()[:len("snap")] + `\S*`
			if p.Paused {
				word += " paused"
			}
			r.want(r.cell("progress", n), `%s(, .*)?$`, word)
		})
	},
	"changed vote": func(r *viewReader) {
		n := r.View().Node(r.lastDelivery().To)
		r.want(r.cell("vote", n), `%v→%v$`, r.earlier(n, func(n *view.Node) uint64 { return uint64(n.Vote) }).Vote, n.Vote)
	},
	"changed next": func(r *viewReader) {
		next := func(n *view.Node) uint64 { return n.ProgressOf(2).Next }
		r.want(r.cell("next", r.View().Node(2)), `\b%d→%d$`, next(r.earlier(r.leader(), next)), next(r.leader()))
	},
	"cause with the candidate's last entry": func(r *viewReader) {
		m := r.lastDelivery()
		r.want(r.title(), `MsgVote from %v: term %d, last entry %d/%d`, m.From, m.Term, m.LogTerm, m.Index)
	},
	"cause with the refused index and the hint": func(r *viewReader) {
		m := r.lastDelivery()
		r.want(r.title(), `MsgAppResp from %v ✗ rejected.* at %d, hint %d/%d`, m.From, m.Index, m.LogTerm, m.RejectHint)
	},
	"hint in the list": func(r *viewReader) {
		m := r.lastDelivery()
		r.want(r.all(), `%v [→▷] %v +MsgAppResp ✗.* hint %d/%d`, m.From, m.To, m.LogTerm, m.RejectHint)
	},
	"quorum": func(r *viewReader) {
		r.want(r.all(), `(n\d: votes|x=1) ■□{%[1]d} needs %[1]d`, len(r.View().Nodes)/2)
	},
	"plain words on a lane": func(r *viewReader) { r.want(r.all(), `vote( for me)?\?|save x=1`) },
	"raft's names in the list": func(r *viewReader) {
		m := r.View().Messages[len(r.View().Messages)-1]
		r.want(r.all(), `%v → [n\d ,]+ %v `, m.From, m.Type)
	},
	"newest entry with its content": func(r *viewReader) {
		log := r.leader().Log
		content := strings.TrimPrefix(r.Say(view.SayData(log.Entry(log.Last()))), "put ")
		r.want(r.log(r.leader()), `%d/%d %s`, log.Term(log.Last()), log.Last(), content)
	},
	"whether it is saved": func(r *viewReader) {
		if n := r.leader(); strings.Contains(r.all(), "not saved") != (n.Disk.Last < n.Log.Last()) {
			r.missing = append(r.missing, fmt.Sprint("the WAL ends at ", n.Disk.Last))
		}
	},
	"next stage": func(r *viewReader) { r.want(r.all(), `(: |▶ )%v|▶ +saveWAL`, r.leader().Stage) },
	"loop":       func(r *viewReader) { r.want(r.all(), `▶ +saveWAL\(rd\)`) },
	"client": func(r *viewReader) {
		put := r.View().Requests[0]
		r.want(r.all(), `client at %v +waits for %s=%s|client waits`, put.Node, put.Key, put.Value)
	},
	"who does not know of the commit": func(r *viewReader) { r.want(r.all(), `ommitted up to (index )?%d.* n2`, r.leader().Commit) },
	"conflict":                        func(r *viewReader) { r.want(r.log(r.View().Node(1)), `\] *(✗|conflict)`) },
	"who is cut off":                  func(r *viewReader) { r.want(r.all(), `cut off`) },
	"stages that ran, and those that did not": func(r *viewReader) {
		r.want(r.all(), `✓ save-wal[ ─]+(✓ )?append-storage[ ─]+✗ send[ ─]+(✗ )?advance|(?s)✓ +saveWAL.*✗ +send`)
	},
	"for whom n4 is a voter": func(r *viewReader) {
		name := func(isVoter bool) string {
			ids := r.View().Where(func(n *view.Node) bool { return n.ID != 4 && n.Config.IsVoter(4) == isVoter })
			return strings.Trim(fmt.Sprint(ids), "[]")
		}
		r.want(r.all(), `n4 is a voter for %s, not (yet )?for %s`, name(true), name(false))
	},
	"compacted log": func(r *viewReader) { r.want(r.log(r.leader()), `░`) },
}
