package truth

import (
	"fmt"
	"regexp"
	"slices"
	"strings"

	"go.etcd.io/etcd/raft/v3/raftpb"

	"raftviz/cluster/view"
	"raftviz/ui/frame"
	"raftviz/ui/grid"
	"raftviz/ui/internal/pane/ringlayout"
	"raftviz/ui/internal/views/ringview"
	"raftviz/walkthrough"
)

// This file reads the messages and the clients of the ring.

var (
	ringCount = regexp.MustCompile(` (\d+) more (?: # \w+ )?──$`)
	ringWave  = regexp.MustCompile(`^.(` + ringNodes + `) → (` + ringNodes + `) +(\S.*?) ?(?:· (arrived|lost|dropped|in (\d+) ticks?)(?: in tick \d+)?)? *$`)
)

// listFaults checks that each message in flight is listed once or is counted, and that each other row has messages that
// have ended.
func (p ringPicture) listFaults() (all []string) {
	unlisted := slices.Clone(p.v.Messages)
	for y := range p.plan.List.H {
		row := p.readWave(y)
		if row == nil {
			continue
		}
		for _, from := range parseRingNodes(row[1]) {
			for _, to := range parseRingNodes(row[2]) {
				if !p.takeListed(&unlisted, view.Link{From: from, To: to}, row) {
					all = append(all, fmt.Sprintf("%v→%v has no such message: %q", from, to, row[0]))
				}
			}
		}
	}
	more := 0
	if title := ringCount.FindStringSubmatch(p.row(p.plan.List, 0)); title != nil {
		more = int(parseIndex(title[1]))
	}
	return append(all, p.countFaults(more, len(unlisted))...)
}

// readWave returns the groups of ringWave for a row of the list. A hollow head stands for the word "arrived".
func (p ringPicture) readWave(y int) []string {
	row := p.row(p.plan.List, y)
	if strings.Contains(row, " ▷ ") {
		row = strings.TrimRight(strings.Replace(row, "▷", "→", 1), " ") + " · arrived"
	}
	return ringWave.FindStringSubmatch(row)
}

// isNamedBy reports whether a text has the whole name of a message, or the plain words for it, and else only what it carries.
func (p ringPicture) isNamedBy(m *view.Message, text string) bool {
	name, values, _ := strings.Cut(text, " ")
	if name != m.Type.String() {
		return p.f.Level == ringlayout.WithoutNumbers && p.meansInSimpleWords(m, text)
	}
	return p.carries(m, values)
}

// takeListed reports whether a link has the message of a row. It removes one that is in flight from a list.
func (p ringPicture) takeListed(unlisted *[]view.InFlight, link view.Link, row []string) bool {
	matches := func(m *view.Message) bool {
		return m.From == link.From && m.To == link.To && p.isNamedBy(m, row[3])
	}
	if fate := row[4]; fate != "" && row[5] == "" {
		e, _ := p.lastEvent(func(e *view.Event) bool {
			m := e.Message()
			hasFate := e.Kind == view.Delivered && fate == "arrived" || (e.Kind == view.Lost || e.Kind == view.Dropped) && fate != "arrived"
			return m != nil && hasFate && matches(m)
		})
		return e != nil
	}
	i := slices.IndexFunc(*unlisted, func(m view.InFlight) bool {
		const narrow = 46 // such a list does not name the next tick
		left := max(int(m.Due)-p.v.Tick, 0)
		lacksRoom := grid.Width(strings.TrimRight(row[0], " ")+" · in 10 ticks") > p.plan.List.W
		isDue := left == int(parseIndex(row[5])) || row[5] == "" && p.plan.List.W < narrow && (left == 1 || lacksRoom)
		return isDue && matches(m.Message)
	})
	if i >= 0 {
		*unlisted = slices.Delete(*unlisted, i, i+1)
	}
	return i >= 0
}

// carries reports whether a text has only phrases that are true of a message.
func (p ringPicture) carries(m *view.Message, text string) bool {
	text = " " + strings.ReplaceAll(text, ", ", " , ") + " "
	for _, phrase := range phrasesOf(m) {
		text = strings.Replace(text, " "+phrase+" ", " ", 1)
	}
	text = strings.ReplaceAll(strings.Trim(text, " ,"), " , ", ", ")
	switch {
	case text == "":
		return true
	case m.Snapshot != nil:
		return findSnapshotFault(text, m.Snapshot) == ""
	case len(m.LogEntries()) == 1 && p.hasContent(&m.Entries[0], text):
		return true
	}
	return len(m.LogEntries()) > 0 && findEntriesFault(text, m.Entries, nil) == ""
}

func phrasesOf(m *view.Message) []string {
	before, name := fmt.Sprint(m.LogTerm, "/", m.Index), m.Type.String()
	all := []string{fmt.Sprint("commit ", m.Commit), fmt.Sprint("term ", m.Term), name, strings.TrimPrefix(name, "Msg")}
	all = append(all, map[raftpb.MessageType][]string{
		raftpb.MsgVote: {"last entry " + before, "last " + before}, raftpb.MsgPreVote: {"Pre", "last entry " + before, "last " + before},
		raftpb.MsgHeartbeat:  {"Hb"},
		raftpb.MsgTimeoutNow: {"Now"}, raftpb.MsgTransferLeader: {"Lead"}, raftpb.MsgReadIndex: {"Read"},
	}[m.Type]...)
	switch {
	case m.Reject:
		hint := strings.TrimPrefix(fmt.Sprint(m.LogTerm, "/", m.RejectHint), "0/")
		return append(all, fmt.Sprint("no match at ", m.Index), fmt.Sprint("rejected at ", m.Index), "hint "+hint, "✗", "rejected", strings.TrimSuffix(name[len("Msg"):], "Resp"))
	case strings.HasSuffix(name, "VoteResp"):
		return append(all, "✓", "granted")
	case strings.HasSuffix(name, "Resp"):
		return append(all, fmt.Sprint("✓ ", m.Index), "✓", "●", fmt.Sprint("up to ", m.Index))
	case len(m.Entries) == 0:
		return append(all, "●", "no entries", "after "+before)
	}
	return append(all, "●", "after "+before, fmt.Sprint(len(m.Entries), " entries"))
}

// directions has the columns and rows to which each sign points.
var directions = map[rune][2]int{
	'▶': {1, 0}, '▼': {0, 1}, '◀': {-1, 0}, '▲': {0, -1}, '▷': {1, 0}, '▽': {0, 1}, '◁': {-1, 0}, '△': {0, -1},
}

// laneFaults checks that each message can be selected, and that its label is whole and true. In a triangle, each direction with a
// message has a head at its receiver. A larger ring has the lanes of one node, and listFaults finds the other messages.
func (p ringPicture) laneFaults() (all []string) {
	taken, hasHead := slices.Clone(p.plan.Boxes), false
	for _, m := range p.v.Messages {
		i := slices.IndexFunc(p.f.HitAreas, func(a frame.HitArea) bool {
			return a.Item.Kind == frame.Message && a.Item.Number == uint64(m.ID) && !a.ClickOnly
		})
		if i < 0 {
			return []string{fmt.Sprintf("#%d cannot be selected", m.ID)}
		}
		if p.v.Node(m.To) == nil || p.v.Node(m.From) == nil {
			continue
		}
		place := p.f.HitAreas[i].Rect
		switch {
		case (!place.Empty() || !p.plan.HasHub()) && !p.hasHeadAt(m.To):
			all = append(all, fmt.Sprintf("no head points at the receiver of #%d", m.ID))
		case place.Empty():
		case slices.ContainsFunc(taken, func(r grid.Rect) bool { return !r.Intersect(place).Empty() }):
			all = append(all, fmt.Sprintf("#%d covers something", m.ID))
		case !p.isTrueLabel(m.Message, place):
			all = append(all, fmt.Sprintf("#%d %v is drawn as %q", m.ID, m.Message, p.row(place, 0)))
		}
		taken, hasHead = append(taken, place), true
	}
	if hasHead && !strings.ContainsAny(p.words(p.plan.Area), "▶◀▲▼▷◁△▽╳") {
		all = append(all, "no message has a lane")
	}
	return all
}

// hasHeadAt reports whether a head touches the box of a node, and points at it. The ring can have a lost message on that lane.
func (p ringPicture) hasHeadAt(id view.NodeID) bool {
	box := p.boxOf(id)
	for y := p.plan.Area.Y; y < p.plan.Area.Bottom(); y++ {
		for x := p.plan.Area.X; x < p.plan.Area.Right(); x++ {
			if d, isHead := directions[p.rows[y][x]]; isHead && box.Contains(x+d[0], y+d[1]) || p.rows[y][x] == '╳' {
				return true
			}
		}
	}
	return false
}

// wallFaults checks that a wall has no gap: it stands between two nodes just if no message can pass, also
// by way of other nodes.
func (p ringPicture) wallFaults() (all []string) {
	if !strings.ContainsAny(p.panePicture.String(), "═║") {
		return nil
	}
	p.panePicture = p.drawWithoutMessages()
	isMember := func(n *view.Node) bool { return n.Up || !n.Removed }
	for _, n := range p.v.Nodes {
		reached, isAlone := map[[2]int]bool{}, true
		p.flood(reached, p.boxOf(n.ID).X, p.boxOf(n.ID).Y)
		isBeyond := func(other *view.Node) bool { return !reached[[2]int{p.boxOf(other.ID).X, p.boxOf(other.ID).Y}] }
		for _, other := range p.v.Nodes {
			isLinked := other != n && isMember(n) && isMember(other) && !(isCut(p.v, n.ID, other.ID) && isCut(p.v, other.ID, n.ID))
			if isLinked && isBeyond(other) {
				all = append(all, fmt.Sprintf("the wall stands between %v and %v", n.ID, other.ID))
			}
			isAlone = isAlone && !isLinked
		}
		leaks := func(other *view.Node) bool { return other != n && isMember(other) && !isBeyond(other) }
		if !slices.ContainsFunc(p.v.Nodes, isBeyond) || isAlone && isMember(n) && slices.ContainsFunc(p.v.Nodes, leaks) {
			all = append(all, fmt.Sprintf("the wall around %v has a gap", n.ID))
		}
	}
	return all
}

// drawWithoutMessages draws the ring again as a lesson that has not introduced messages does, because these can cover the wall.
func (p ringPicture) drawWithoutMessages() *panePicture {
	f, g := new(*p.f), grid.New(len(p.rows[0]), len(p.rows))
	f.HitAreas, f.LessonDetail = nil, walkthrough.OwnLesson("en", "five-minutes").Steps[0].Looks.Detail
	ringview.Draw(f, g.Canvas(), ringview.Spec(p.f))
	return &panePicture{f: f, rows: rowsOf(g)}
}

// flood notes the cells of the ring that no wall separates from a cell.
func (p ringPicture) flood(reached map[[2]int]bool, x, y int) {
	if !p.plan.Area.Contains(x, y) || reached[[2]int{x, y}] || strings.ContainsRune("═║╔╗╚╝╠╣╦╩╬", p.rows[y][x]) {
		return
	}
	reached[[2]int{x, y}] = true
	for _, d := range directions {
		p.flood(reached, x+d[0], y+d[1])
	}
}

// isTrueLabel checks the label of a message. Answers that differ have both their labels. A message without a label has one cell.
func (p ringPicture) isTrueLabel(m *view.Message, place grid.Rect) bool {
	text, _, _ := strings.Cut(strings.TrimSpace(p.row(place, 0)), "  ")
	if place.W == 1 {
		return text != "" && (text != "✗" || m.Reject) && (text != "✓" || !m.Reject)
	}
	return p.isNamedBy(m, text)
}

// countsNotes reports whether the picture says that some notes have no room.
func (p ringPicture) countsNotes() bool {
	return ringNoteCount.MatchString(p.row(p.plan.Logs, 0) + " ")
}

var ringNoteCount = regexp.MustCompile(` (\+\d+|\d+ more notes?) `)

var ringClient = regexp.MustCompile(`client at (n\d+) +(waits for|has its answer: ✓ put) (\w+=\w+)[ ,]`)

// clientFaults checks that a client is shown if one waits, and the puts that the notes name.
func (p ringPicture) clientFaults() (all []string) {
	waits := slices.ContainsFunc(p.v.Requests, func(r *view.Request) bool { return !r.NoWait })
	hasOtherTag := p.plan.Notes.Empty() && slices.ContainsFunc(p.v.Requests, func(r *view.Request) bool { return p.tagOf(r.Node) != "" })
	if p.has("client waits") && !waits || waits && !p.has("client") && !p.countsNotes() && !hasOtherTag {
		all = append(all, fmt.Sprint("a client waits: ", waits))
	}
	for _, row := range ringClient.FindAllStringSubmatch(p.panePicture.String(), -1) {
		isIt := func(r *view.Request) bool { return r.Node.String() == row[1] && r.Key+"="+r.Value == row[3] }
		isTrue := slices.ContainsFunc(p.v.Requests, isIt)
		if row[2] != "waits for" {
			answer, _ := p.lastEvent(func(e *view.Event) bool {
				r := e.Request()
				return r != nil && e.Kind == view.Acknowledged && isIt(r)
			})
			isTrue = answer != nil
		}
		if !isTrue {
			all = append(all, "no such client: "+row[0])
		}
	}
	return all
}
