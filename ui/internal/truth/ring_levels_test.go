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
)

// This file reads the numbers, the rising timers, "not saved" and the plain words.

var (
	ringNumberTitle = regexp.MustCompile(`(?:n\d+'s )?progress|(?:n\d+: )?match|next|inflight|RecentActive|first|timer|term|vote|commit|applied|kv`)
	ringOwner       = regexp.MustCompile(`(n\d+)(?:'s (?:progress|match|next|inflight|RecentActive)| sees|: match)`)
	ringStar        = regexp.MustCompile(` (n\d+) +★ [▐\[░ ]`)
	ringLastWords   = regexp.MustCompile(`(?:\S+ of )?\S*$`)
)

// ringNoTitle matches the rest of a row of titles: the heading, the sign for more nodes, lines, and the indexes of the logs.
var ringNoTitle = regexp.MustCompile(`^(?:Logs|[\d…↓─-]+)$`)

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
	return slices.DeleteFunc(strings.Fields(isRead.ReplaceAllString(row+" ", " ")), ringNoTitle.MatchString)
}

func TestAColumnOfTheRingThatNoJudgeReadsIsFound(t *testing.T) {
	for row, want := range map[string]string{
		" Logs  1-7   8   kv    vote commit applied  n2's progress match  next": "",
		"───  vote commit  n2: match  next active ────":                         "active",
		" … ↓  1-7   8   kv  last  commit":                                      "last",
		" Logs  8   commits":                                                    "s",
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
				return p.hasTrueCells(n, []rune(p.row(table, 0)), []rune(row))
			}
		}
		return true
	})
}

// ringLine matches the values of a field without a column. Two fields can share a row.
var ringLine = regexp.MustCompile(`(?:^ |  )(?:n\d+(?:'s)? )?(\w+)((?:  n\d[^:]*: \S+(?: \S+)*)+)`)

// hasTrueLines checks the lines of the values that have no column. A title without a judge has no true value.
func (p ringPicture) hasTrueLines(n *view.Node) bool {
	side := p.plan.List
	for y := p.plan.Logs.Bottom(); y < side.Bottom(); y++ {
		row := p.row(side, y-side.Y)
		lines := ringLine.FindAllStringSubmatch(row, -1)
		if lines == nil || !strings.HasPrefix(row, lines[0][0]) {
			continue
		}
		for _, line := range lines {
			if slices.Contains([]string{"kv", "pinned", "leaving", "removed"}, line[1]) { // the stores and the tags have other judges
				break
			}
			name := strings.Replace(line[1], "sees", "progress", 1)
			for _, group := range ringStore.FindAllStringSubmatch(line[2], -1) {
				if slices.Contains(parseRingNodes(group[1]), n.ID) && !p.isTrueNumber(n, name, group[2]) {
					return false
				}
			}
		}
	}
	return true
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
		return hasPairs(n, cell)
	case "timer":
		return p.isTrueCount(n, cell)
	case "progress", "match", "next", "inflight", "RecentActive":
		named := ringOwner.FindStringSubmatch(p.panePicture.String())
		stars := ringStar.FindAllStringSubmatch(p.panePicture.String(), -1) // a node without a box has its star twice
		if stars = slices.CompactFunc(stars, func(a, b []string) bool { return a[1] == b[1] }); named == nil && len(stars) == 1 {
			named = stars[0]
		}
		if named == nil {
			return cell == ""
		}
		owner = p.v.Node(parseRingNodes(named[1])[0])
	}
	old, now, hasChanged := strings.Cut(strings.Replace(cell, "none", "–", 1), "→")
	if !hasChanged {
		now = cell
	}
	want := spellNumber(owner, n.ID, name)
	if hasChanged && old != "" && !p.hadValue(owner.ID, n.ID, name, old) {
		return false
	}
	return now == want || now == "" && n.Removed || name == "progress" && wholeStates.Replace(now) == want
}

var wholeStates = strings.NewReplacer("repl.", "replicate", "snap.", "snapshot")

func hasPairs(n *view.Node, text string) bool {
	return every(ringPair.FindAllStringSubmatch(text+" ", -1), func(pair []string) bool { value, _ := n.KV.Get(pair[1]); return value == pair[2] })
}

// spellNumber returns the cell of a column: a value of a node, or what it knows of a member as a leader.
func spellNumber(n *view.Node, member view.NodeID, name string) string {
	i := slices.IndexFunc(n.Progress, func(p view.Progress) bool { return p.ID == member })
	switch {
	case name == "vote" && n.Vote == 0, name == "applied" && n.Down():
		return "–"
	case name == "first":
		return fmt.Sprint(n.Log.Compacted + 1)
	case name == "RecentActive" && i >= 0 && member != n.ID:
		return fmt.Sprint(n.Progress[i].RecentActive)
	case name == "RecentActive":
		return ""
	case name != "progress" && name != "match" && name != "next" && name != "inflight":
		return fmt.Sprint(map[string]any{"term": n.Term, "vote": n.Vote, "commit": n.Commit, "applied": n.Applied}[name])
	case i < 0, member == n.ID && name != "match":
		return ""
	case name == "progress" && n.Progress[i].Paused:
		return n.Progress[i].State.String() + " paused"
	}
	return fmt.Sprint(map[string]any{"progress": n.Progress[i].State, "match": n.Progress[i].Match, "next": n.Progress[i].Next, "inflight": n.Progress[i].Inflight}[name])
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

// hasTrueLevelTimer checks the count in a box, or that its meter is filled as far as its time has passed.
func (p ringPicture) hasTrueLevelTimer(n *view.Node, text string) bool {
	full := strings.Count(text, "▰")
	all := full + strings.Count(text, "▱")
	switch {
	case ringTimeout.MatchString(text):
		return p.f.Tick != nil && p.hasTimedOut(n, text)
	case ringTimer.MatchString(text):
		return n.Up && p.isTrueCount(n, text) && hasTrueTimerWord(n, text)
	case all == 0:
		return !isFollowerWithTimer(n)
	}
	share := min(float64(n.ElectionElapsed)/float64(n.ElectionTimeout), 1)
	return n.Up && (leads(n) || math.Abs(float64(full)-share*float64(all)) <= 1 && (full == all) == (share == 1))
}

var (
	ringUnsaved     = regexp.MustCompile(`(?:(\d+)(?:-\d+)?|\d+/(\d+)(?:…\S+)?[^▐\[]*[▌\]]|[▐\[](\d+)-\d+ *[▌\]]) not saved`)
	ringUnsavedNote = regexp.MustCompile(`(` + ringNodes + `): index (\d+)\S* not saved`)
)

// hasTrueUnsaved checks that the entries with the words "not saved" are not in the node's files, and that the one before is.
func (p ringPicture) hasTrueUnsaved(n *view.Node) bool {
	_, row := p.logRows(n.ID)
	var first uint64
	if found := ringUnsaved.FindStringSubmatch(string(row)); found != nil {
		first = parseIndex(found[1] + found[2] + found[3])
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

var (
	ringStoreLine = regexp.MustCompile(` kv(  n\d.*)`)
	ringStore     = regexp.MustCompile(`  (` + ringNodes + `): (\S+(?: \S+)*)`)
)

func (p ringPicture) hasTrueStoreLine(n *view.Node) bool {
	line := ringStoreLine.FindStringSubmatch(p.panePicture.String())
	return line == nil || every(ringStore.FindAllStringSubmatch(line[1], -1), func(store []string) bool {
		return !slices.Contains(parseRingNodes(store[1]), n.ID) || hasPairs(n, store[2]) && (store[2] != "empty" || n.KV.Len() == 0)
	})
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

var ringEnded = regexp.MustCompile(`, (\d+) (arrived|lost)`)

// countFaults checks the title of the list: the rows and "more" add up to its numbers. The rows of a tick stand for several
// messages each, so there it compares the numbers with the events.
func (p ringPicture) countFaults(title []string, unlisted int) []string {
	more, ended := int(parseIndex(title[2])+parseIndex(title[3])), 0
	for _, found := range ringEnded.FindAllStringSubmatch(title[0], -1) {
		ended += int(parseIndex(found[1]))
	}
	isTrue := title[1] == fmt.Sprint(len(p.v.Messages))
	switch isOfTick := p.f.Tick != nil && p.f.Tick.Phase == ticksummary.Ended; {
	case ended == 0 && more > unlisted: // the title has no room for the counts of the messages that have ended
		isTrue = isTrue && !strings.Contains(title[0], strings.Repeat("─", len(", 10 arrived, 10 lost"))) && more-unlisted <= p.countEndedSince(0)
	case ended == 0:
		isTrue = isTrue && more == unlisted
	case isOfTick:
		isTrue = isTrue && more >= unlisted && ended <= p.countEndedSince(p.f.Tick.Before.Step)
	default:
		isTrue = isTrue && more == unlisted+ended-p.countEndedRows()
	}
	if !isTrue {
		return []string{fmt.Sprintf("%d messages are in flight, and %d have no row: %q", len(p.v.Messages), unlisted, title[0])}
	}
	return nil
}

func (p ringPicture) countEndedRows() (count int) {
	for y := range p.plan.List.H {
		if row := ringWave.FindStringSubmatch(p.row(p.plan.List, y)); row != nil && row[5] != "" && row[6] == "" {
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
	"vote for me?": {raftpb.MsgVote}, "would you vote for me?": {raftpb.MsgPreVote}, "vote?": {raftpb.MsgVote, raftpb.MsgPreVote},
	"✓ yes": {raftpb.MsgVoteResp, raftpb.MsgPreVoteResp}, "✗ no": {raftpb.MsgVoteResp, raftpb.MsgPreVoteResp},
	"I lead": {raftpb.MsgHeartbeat}, "update": {raftpb.MsgApp}, "✓ ok": {raftpb.MsgHeartbeatResp, raftpb.MsgAppResp},
	"✗ something is missing": {raftpb.MsgAppResp}, "✗ missing": {raftpb.MsgAppResp},
	"take my snapshot": {raftpb.MsgSnap}, "snapshot": {raftpb.MsgSnap},
}

func (p ringPicture) meansInSimpleWords(m *view.Message, text string) bool {
	content, isSave := strings.CutPrefix(text, "save")
	content = strings.TrimSpace(content)
	switch {
	case isSave:
		return m.Type == raftpb.MsgApp && len(m.Entries) > 0 &&
			(content == "" || content == fmt.Sprint(len(m.Entries), " entries") || len(m.Entries) == 1 && describes(content, &m.Entries[0]))
	case text == fmt.Sprint(len(m.Entries), " entries"): // a short lane has no room for the verb
		return m.Type == raftpb.MsgApp
	case strings.HasSuffix(text, "final"):
		e := p.v.Node(m.From).Log.Entry(m.Commit)
		subject := strings.TrimSuffix(strings.TrimSuffix(text, " final"), " is")
		return m.Type == raftpb.MsgApp && len(m.Entries) == 0 && e != nil && namesEntry(subject, e)
	case strings.TrimPrefix(text, "do you have ") == fmt.Sprint(m.LogTerm, "/", m.Index, "?"):
		return m.Type == raftpb.MsgApp && len(m.Entries) == 0
	case m.Type == raftpb.MsgProp:
		return strings.HasPrefix(text, "please write") || describes(strings.Fields(text)[0], &m.Entries[0])
	}
	return slices.Contains(simpleWords[text], m.Type) && strings.HasPrefix(text, "✗") == m.Reject
}

// mayOmitClients reports whether the list has no free row, and no open request gets an answer in the rest of the run.
func (p ringPicture) mayOmitClients() bool {
	isFull := strings.TrimSpace(p.row(p.plan.List, p.plan.List.H-1)) != ""
	for step := p.at + 1; step < p.lab.Len(); step++ {
		for _, e := range p.step(step).Events {
			r := e.Request()
			if r != nil && e.Kind == view.Acknowledged && slices.ContainsFunc(p.v.Requests, func(open *view.Request) bool { return open.ID == r.ID && !open.NoWait }) {
				return false
			}
		}
	}
	return isFull
}
