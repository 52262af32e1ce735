package truth

import (
	"fmt"
	"math"
	"regexp"
	"slices"
	"strings"
	"testing"

	"go.etcd.io/etcd/raft/v3/raftpb"

	"raftviz/cluster/view"
	"raftviz/ui/grid"
	"raftviz/ui/internal/caption/ticksummary"
	"raftviz/ui/internal/pane/ringlayout"
)

// This file reads the numbers, the rising timers, "not saved" and the plain words.

var (
	ringNumberTitle = regexp.MustCompile(`\b(?:progress|match|next|timer|vote|commit|applied|kv)\b`)
	ringOwner       = regexp.MustCompile(`(n\d+)(?:'s progress| [^\n│┃]*  ★ leader)`)
	ringLastWords   = regexp.MustCompile(`(?:\S+ of )?\S*$`)
	// ringTitles matches the titles at the end of a row. The quorum and the notes stand before them.
	ringTitles = regexp.MustCompile(` (?:kv|timer|vote|commit|match)(?:[ ─]+[a-z]+)*[ ─]*$`)
)

// ringNoTitle matches the lines between the titles.
var ringNoTitle = regexp.MustCompile(`^─+$`)

// onlyTitles returns a row of titles with blanks in place of all that stands before them.
func onlyTitles(row string) string {
	titles := ringTitles.FindString(row)
	return strings.Repeat(" ", grid.Width(row)-grid.Width(titles)) + titles
}

// titleFaults names each column that hasTrueNumbers does not read. Its numbers could be wrong.
func (p ringPicture) titleFaults() (all []string) {
	for _, table := range []grid.Rect{p.plan.Logs, p.plan.Numbers} {
		if table.Empty() {
			continue
		}
		for _, title := range findUnreadTitles(p.row(table, 0), ringNumberTitle) {
			all = append(all, fmt.Sprintf("no judge reads the column %q", title))
		}
	}
	return all
}

func findUnreadTitles(row string, isRead *regexp.Regexp) []string {
	return slices.DeleteFunc(strings.Fields(isRead.ReplaceAllString(onlyTitles(row)+" ", " ")), ringNoTitle.MatchString)
}

func TestAColumnOfTheRingThatNoJudgeReadsIsFound(t *testing.T) {
	for row, want := range map[string]string{
		" x=1 ■□ needs 1   kv    vote commit applied  match  next  progress": "",
		"───  commit ── match  next active ────":                             "active",
		" add n4 is not committed  kv  last  commit":                         "last",
		"   kv  commits": "commits",
	} {
		if got := strings.Join(findUnreadTitles(row, ringNumberTitle), " "); got != want {
			t.Errorf("%q has the unread titles %q, want %q", row, got, want)
		}
	}
}

// hasTrueNumbers checks the columns beside and below the logs.
func (p ringPicture) hasTrueNumbers(n *view.Node) bool {
	return p.hasTrueLines(n) && every([]grid.Rect{p.plan.Logs, p.plan.Numbers}, func(table grid.Rect) bool {
		for y := 1; y < table.H; y++ {
			if row := p.row(table, y); strings.HasPrefix(row, fmt.Sprint(" ", n.ID, " ")) {
				return p.hasTrueCells(n, []rune(onlyTitles(p.row(table, 0))), []rune(row))
			}
		}
		return true
	})
}

// hasTrueLines checks the row with the states of the progress. A follower that it does not name must be replicating, unless the
// row counts what it leaves out.
func (p ringPicture) hasTrueLines(n *view.Node) bool {
	if p.plan.States.Empty() {
		return true
	}
	row := p.row(p.plan.States, 0)
	for _, group := range ringStates.FindAllStringSubmatch(ringMoreNotes.ReplaceAllString(row, ""), -1) {
		if slices.Contains(parseRingNodes(group[1]), n.ID) {
			return p.isTrueNumber(n, "progress", group[2])
		}
	}
	state := spellNumber(p.findProgressOwner(), n.ID, "progress")
	return slices.Contains([]string{"–", "★ leader", "replicate"}, state) || ringMoreNotes.MatchString(row)
}

var (
	ringStates    = regexp.MustCompile(`  (` + ringNodes + `): (\S+(?: \S+)*)`)
	ringMoreNotes = regexp.MustCompile(` (\+\d+|\d+ more notes?) *$`)
)

// findProgressOwner returns the leader that the picture names beside the progress. Without a name, that is the only leader, the
// selected one at the level with numbers, or the newest.
func (p ringPicture) findProgressOwner() *view.Node {
	for y := p.plan.Logs.Y; y < p.plan.List.Y; y++ {
		if named := ringOwner.FindStringSubmatch(p.row(p.plan.Logs, y-p.plan.Logs.Y)); named != nil {
			return p.v.Node(parseRingNodes(named[1])[0])
		}
	}
	if selected := p.v.Node(p.f.Selected); selected != nil && leads(selected) && p.f.Level == ringlayout.WithNumbers {
		return selected
	}
	return p.v.Node(p.v.Leader())
}

// hasTrueCells reads a number up to the end of its title, and a text from the beginning of its title.
func (p ringPicture) hasTrueCells(n *view.Node, titles, row []rune) bool {
	found := findInRow(ringNumberTitle, titles)
	for i, title := range found {
		words := strings.Fields(title.groups[0])
		name, cell := words[len(words)-1], ringLastWords.FindString(string(row[:title.x+title.width]))
		if name == "kv" || name == "progress" {
			end := len(row)
			if i+1 < len(found) {
				end = found[i+1].x - 1
			}
			cell, _, _ = strings.Cut(string(row[title.x:end]), "  ")
		}
		if !p.isTrueNumber(n, name, strings.TrimSpace(cell)) {
			return false
		}
	}
	return true
}

func (p ringPicture) isTrueNumber(n *view.Node, name, cell string) bool {
	owner := n
	switch name {
	case "kv":
		return hasPairs(n, cell) && (cell != "empty" || n.KV.Len() == 0) && (cell != "down" || !n.Up)
	case "timer":
		return p.isTrueCount(n, cell)
	case "progress", "match", "next":
		owner = p.findProgressOwner()
	}
	cell, remark, _ := strings.Cut(cell, ", ")
	if remark != "" && !isTrueRemark(owner, n.ID, remark) {
		return false
	}
	old, now, hasChanged := strings.Cut(cell, "→")
	if !hasChanged {
		now = cell
	}
	want := spellNumber(owner, n.ID, name)
	if hasChanged && old != "" && !p.hadValue(owner.ID, n.ID, name, old) {
		return false
	}
	return now == want || now == "" && n.Removed || name == "progress" && wholeStates.Replace(now) == want
}

// isTrueRemark checks the words after the state of a member's progress.
func isTrueRemark(lead *view.Node, member view.NodeID, remark string) bool {
	pr := progressOf(lead, member)
	return remark == fmt.Sprint("inflight ", pr.Inflight) || remark == fmt.Sprint("first ", lead.Log.Compacted+1) || remark == "not active" && !pr.RecentActive
}

var ringVote = regexp.MustCompile(`vote (\S+)`)

// hasTrueVote checks the vote in the lower border of a box. Each closed box with numbers has one.
func (p ringPicture) hasTrueVote(n *view.Node, box grid.Rect) bool {
	vote := ringVote.FindStringSubmatch(p.row(box, box.H-1))
	if vote == nil {
		return !n.Up || box.H == ringlayout.LowBox || p.f.Level != ringlayout.WithNumbers
	}
	return p.isTrueNumber(n, "vote", vote[1])
}

var wholeStates = strings.NewReplacer("repl.", "replicate", "snap.", "snapshot")

func hasPairs(n *view.Node, text string) bool {
	return every(ringPair.FindAllStringSubmatch(text+" ", -1), func(pair []string) bool { value, _ := n.KV.Get(pair[1]); return value == pair[2] })
}

// spellNumber returns the cell of a column: a value of a node, or what it knows of a member as a leader.
func spellNumber(n *view.Node, member view.NodeID, name string) string {
	if n == nil { // nobody leads
		return "–"
	}
	i := slices.IndexFunc(n.Progress, func(p view.Progress) bool { return p.ID == member })
	switch {
	case name == "vote" && n.Vote == 0:
		return "none"
	case name == "applied" && n.Down():
		return "–"
	case name != "progress" && name != "match" && name != "next":
		return fmt.Sprint(map[string]any{"vote": n.Vote, "commit": n.Commit, "applied": n.Applied}[name])
	case i < 0:
		return "–"
	case member == n.ID && name == "next":
		return ""
	case member == n.ID && name == "progress":
		return "★ leader"
	case name == "progress" && n.Progress[i].Paused:
		return n.Progress[i].State.String() + " paused"
	}
	return fmt.Sprint(map[string]any{"progress": n.Progress[i].State, "match": n.Progress[i].Match, "next": n.Progress[i].Next}[name])
}

// hadValue reports whether a cell had a text before the shown tick or step, or at some step since the node's last Ready but one.
func (p ringPicture) hadValue(id, member view.NodeID, name, text string) bool {
	has := func(v *view.View) bool {
		n := v.Node(id)
		return n != nil && strings.HasPrefix(spellNumber(n, member, name)+" ", strings.TrimSuffix(text, ".")) &&
			(name == "progress" || spellNumber(n, member, name) == text)
	}
	if p.f.Tick != nil && has(p.f.Tick.Before) {
		return true
	}
	for step, takes := p.at-1, 0; step >= p.f.Oldest && takes < 2; step-- {
		s := p.f.Step(step)
		if has(&s.View) {
			return true
		}
		if s.Node == id && s.Kind == view.KindTake && !p.f.Settings.Async {
			takes++
		}
	}
	return false
}

// ringBeat matches a heartbeat timer without its limit.
var ringBeat = regexp.MustCompile(`beat (\d+)`)

// hasTrueLevelTimer checks the count in a box, or that its meter is filled as far as its time has passed.
func (p ringPicture) hasTrueLevelTimer(n *view.Node, text string) bool {
	full := strings.Count(text, "▰")
	all := full + strings.Count(text, "▱")
	switch {
	case ringTimeout.MatchString(text):
		return p.f.Tick != nil && p.hasTimedOut(n, text)
	case ringTimer.MatchString(text):
		return n.Up && p.isTrueCount(n, text) && hasTrueTimerWord(n, text)
	case ringBeat.MatchString(text):
		return leads(n) && labelShows(text, ringBeat, uint64(n.HeartbeatElapsed))
	case all == 0:
		return !isFollowerWithTimer(n)
	}
	share := min(float64(n.ElectionElapsed)/float64(n.ElectionTimeout), 1)
	return n.Up && (leads(n) || math.Abs(float64(full)-share*float64(all)) <= 1 && (full == all) == (share == 1))
}

var (
	ringUnsaved     = regexp.MustCompile(` (?:(?:last )?(\d+) )?(?:not saved|unsaved)`)
	ringUnsavedNote = regexp.MustCompile(`(` + ringNodes + `): index (\d+)\S* not saved`)
)

// hasTrueUnsaved checks that the entries with the words "not saved" are not in the node's files, and that the one before is.
func (p ringPicture) hasTrueUnsaved(n *view.Node) bool {
	_, row := p.logRows(n.ID)
	var first uint64
	if found := ringUnsaved.FindStringSubmatch(string(row)); found != nil {
		first = n.Log.Last() + 1 - max(parseIndex(found[1]), 1)
	}
	for _, note := range ringUnsavedNote.FindAllStringSubmatch(p.panePicture.String(), -1) {
		if slices.Contains(parseRingNodes(note[1]), n.ID) {
			first = parseIndex(note[2])
		}
	}
	if first == 0 {
		return true
	}
	isReplaced := n.Overwritten > 0 || n.Disk.Snapshot < n.Log.Compacted
	return n.Up && (first > n.Disk.Last || isReplaced) && (first == n.Log.First() || first-1 <= n.Disk.Last)
}

var ringGaugeOfContent = regexp.MustCompile(`(n\d+): ([^:■□\n]{1,12}?) ((?:old voters |old )?[■□])`)

// withIndexesOfGauges replaces the content in the title of a leader's gauge by the index of the entry that has it. That is the
// one at the commit index if all its squares are filled.
func (p ringPicture) withIndexesOfGauges(text string) string {
	for _, at := range slices.Backward(ringGaugeOfContent.FindAllStringSubmatchIndex(text, -1)) {
		n, content := p.v.Node(parseRingNodes(text[at[2]:at[3]])[0]), text[at[4]:at[5]]
		if strings.HasSuffix(content, "votes") || strings.HasPrefix(content, "entry ") {
			continue
		}
		index := firstOwnUncommitted(n)
		matched := matchingUpTo(n, votersOf(n.Config), n.Commit)
		if n.Applied < n.Commit && n.Log.Term(n.Commit) == n.Term && !strings.Contains(squaresOf(n.Config, matched), "□") {
			index = n.Commit
		}
		if e := n.Log.Entry(index); e == nil || !describes(content, e) {
			index = math.MaxInt32
		}
		text = text[:at[4]] + fmt.Sprint("entry 0/", index) + text[at[5]:]
	}
	return text
}

// countFaults checks the title of the list. It counts the messages in flight without a row, and can add those that have ended.
// After a tick, the rows and the count have each message of that tick.
func (p ringPicture) countFaults(more, unlisted int) []string {
	isTrue := more >= unlisted && more-unlisted <= p.countEndedSince(0)
	if p.f.Tick != nil && p.f.Tick.Phase == ticksummary.Ended {
		isTrue = more == unlisted+p.countEndedSince(p.f.Tick.Before.Step)-p.countEndedRows()
	}
	hasFreeRow := p.plan.List.H > 1 && strings.TrimSpace(p.row(p.plan.List, p.plan.List.H-1)) == ""
	if !isTrue || more > 0 && hasFreeRow {
		return []string{fmt.Sprintf("%d messages are in flight, %d have no row, and the title counts %d", len(p.v.Messages), unlisted, more)}
	}
	return nil
}

func (p ringPicture) countEndedRows() (count int) {
	for y := range p.plan.List.H {
		if row := p.readWave(y); row != nil && row[4] != "" && row[5] == "" {
			count += len(parseRingNodes(row[1])) * len(parseRingNodes(row[2]))
		}
	}
	return count
}

func (p ringPicture) countEndedSince(first int) (count int) {
	for step := first + 1; step <= p.at; step++ {
		for _, e := range p.f.Step(step).Events {
			if e.Message() != nil && (e.Kind == view.Lost || e.Kind == view.Dropped || e.Kind == view.Delivered) {
				count++
			}
		}
	}
	return count
}

// simpleWords has the types of message for which some words may stand. plainWordChecks judges the writes that they name.
var simpleWords = map[string][]raftpb.MessageType{
	"vote for me?": {raftpb.MsgVote}, "would you vote?": {raftpb.MsgPreVote},
	"✓ yes": {raftpb.MsgVoteResp, raftpb.MsgPreVoteResp}, "✗ no": {raftpb.MsgVoteResp, raftpb.MsgPreVoteResp},
	"I lead": {raftpb.MsgHeartbeat}, "log update": {raftpb.MsgApp}, "✓ ok": {raftpb.MsgHeartbeatResp, raftpb.MsgAppResp},
	"✗ no match":       {raftpb.MsgAppResp},
	"take my snapshot": {raftpb.MsgSnap},
}

func (p ringPicture) meansInSimpleWords(m *view.Message, text string) bool {
	content, isSave := strings.CutPrefix(text, "save")
	content = strings.TrimSpace(content)
	switch {
	case isSave:
		return m.Type == raftpb.MsgApp && len(m.Entries) > 0 &&
			(content == "" || content == fmt.Sprint(len(m.Entries), " entries") || len(m.Entries) == 1 && describes(content, &m.Entries[0]))
	case m.Type == raftpb.MsgApp && len(m.Entries) == 1: // a change has its own verb
		return isConfChange(m.Entries[0]) && describes(text, &m.Entries[0])
	case strings.HasSuffix(text, "final"):
		e := p.v.Node(m.From).Log.Entry(m.Commit)
		subject := strings.TrimSuffix(strings.TrimSuffix(text, " final"), " is")
		return m.Type == raftpb.MsgApp && len(m.Entries) == 0 && e != nil && (subject == "it" || namesEntry(subject, e))
	case strings.TrimPrefix(text, "do you have ") == fmt.Sprint(m.LogTerm, "/", m.Index, "?"):
		return m.Type == raftpb.MsgApp && len(m.Entries) == 0
	case m.Type == raftpb.MsgProp:
		return strings.HasPrefix(text, "please write")
	}
	return slices.Contains(simpleWords[text], m.Type) && strings.HasPrefix(text, "✗") == m.Reject
}
