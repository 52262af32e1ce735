package truth

import (
	"cmp"
	"fmt"
	"math"
	"regexp"
	"slices"
	"strings"
	"unicode"

	"go.etcd.io/etcd/raft/v3/raftpb"

	"raftviz/cluster/say"
	"raftviz/cluster/view"
)

// This file reads the summaries of entries, messages and snapshots, and compares them with raft's values. It does not call the
// notation. Each function named find…Fault returns "" for a true text.

func isEmptyCell(text string) bool { return text == "·" || text == "–" }

func positionOfEntry(e *raftpb.Entry) string { return fmt.Sprint(e.Term, "/", e.Index) }

// rangeOfEntries returns "2/5" or "2/5…2/11".
func rangeOfEntries(entries []raftpb.Entry) string {
	return strings.Join(slices.Compact([]string{positionOfEntry(&entries[0]), positionOfEntry(&entries[len(entries)-1])}), "…")
}

// spellChange returns a membership change in words, from its spelling in scripts: "add n4 n5, remove n1 (explicit)". It
// returns the content of any other entry as it is.
func spellChange(e *raftpb.Entry) string {
	steps, isJoint := strings.CutPrefix(view.DescribeData(e), "change ")
	if !isJoint || !isConfChange(*e) {
		return view.DescribeData(e)
	}
	verbs := map[byte]string{'+': "add", '-': "remove", '~': "add learner", '=': "update"}
	text, last := "", byte(0)
	for step := range strings.FieldsSeq(steps) {
		switch step[0] {
		case '(':
			text += " " + step
		case last:
			text += " " + step[1:]
		default:
			text, last = text+", "+verbs[step[0]]+" "+step[1:], step[0]
		}
	}
	return strings.TrimPrefix(text, ", ")
}

var optionalWords = strings.NewReplacer("add learner", "learner", " (explicit)", "", " (implicit)", "")

// describes reports whether a text is the content of an entry. Only a put may be cut.
func describes(text string, e *raftpb.Entry) bool {
	whole := view.DescribeData(e)
	switch begin, isCut := strings.CutSuffix(text, "…"); {
	case isConfChange(*e):
		return slices.Contains([]string{spellChange(e), optionalWords.Replace(spellChange(e)), "change"}, text)
	case len(e.Data) == 0:
		return text == "no-op"
	case isCut:
		return strings.HasPrefix(whole, "put "+begin) && len(whole) > len("put "+begin)+1 // a cut saves room
	}
	return whole == "put "+text
}

var (
	replacedText = regexp.MustCompile(`,? ?replaces(?: (\S+))?$`)
	extentText   = regexp.MustCompile(`^(\d+/\d+(?:…\d+/\d+)?|\d+ entr(?:y|ies))(?: with (.+)|: (\d+) no-ops)?$`)
	namedText    = regexp.MustCompile(`^(?:(\d+/\d+(?:…\d+/\d+)?) )?(.+)$`)
	mergedText   = regexp.MustCompile(`^(\D+) (n\d(?: n\d)+)$`)
)

// isFounder reports whether an entry of a list adds one of the first members.
func isFounder(e raftpb.Entry, entries []raftpb.Entry) bool {
	return e.Term == 1 && e.Type == raftpb.EntryConfChange && entries[0].Index == 1
}

// findEntriesFault checks a list of entries. replaced are those that they overwrite.
func findEntriesFault(text string, entries, replaced []raftpb.Entry) string {
	if len(entries) == 0 || isEmptyCell(text) {
		return faultUnless(len(entries) == 0 && isEmptyCell(text), "only an empty field has the sign for that")
	}
	hasChange := slices.ContainsFunc(entries, func(e raftpb.Entry) bool { return isConfChange(e) && !isFounder(e, entries) })
	isCut := strings.HasSuffix(text, " …")
	if said := replacedText.FindStringSubmatch(text); said != nil {
		if replaced == nil || !slices.Contains([]string{"", rangeOfEntries(replaced)}, said[1]) {
			return "it does not replace these entries"
		}
		if text, replaced = strings.TrimSuffix(text, said[0]), nil; text == "" {
			return faultUnless(!hasChange, "a membership change is left out before the replaced entries")
		}
	} else if replaced != nil && !(isCut && hasChange) {
		return "the replaced entries are left out"
	}
	if said := extentText.FindStringSubmatch(text); said != nil {
		return findExtentFault(said, entries, hasChange)
	}
	if text == "…" {
		return faultUnless(!hasChange, "a membership change is left out")
	}
	text, isCut = strings.CutSuffix(text, " …")
	if rest, isFromStart := strings.CutPrefix(text, rangeOfEntries(entries[:1])+" … "); isFromStart {
		text, isCut = rest, true
	}
	if rest, isFromStart := strings.CutPrefix(text, rangeOfEntries(entries[:1])+"…"); isFromStart && !unicode.IsDigit([]rune(rest)[0]) {
		text, isCut = rest, true
	}
	left, fault := findItemsFault(text, entries)
	return cmp.Or(fault, faultUnless(isCut == (len(left) > 0 || replaced != nil), "only a list that lacks something has a cut sign"))
}

// findExtentFault checks a match of extentText: its range or its count covers the whole list.
func findExtentFault(said []string, entries []raftpb.Entry, hasChange bool) string {
	switch {
	case said[1] != rangeOfEntries(entries) && said[1] != view.Entries(len(entries)).String():
		return "the range or the count is not that of the whole list"
	case said[3] != "":
		hasData := slices.ContainsFunc(entries, func(e raftpb.Entry) bool { return isConfChange(e) || len(e.Data) > 0 })
		return faultUnless(said[3] == fmt.Sprint(len(entries)) && !hasData, "it has not so many no-op entries")
	case said[2] == "":
		return faultUnless(!hasChange, "a membership change is left out")
	}
	_, fault := findItemsFault(said[2], entries)
	return fault
}

func faultUnless(isTrue bool, fault string) string {
	if isTrue {
		return ""
	}
	return fault
}

// findItemsFault checks the entries that a text names, and returns the others.
func findItemsFault(text string, entries []raftpb.Entry) (left []raftpb.Entry, fault string) {
	left = slices.Clone(entries)
	var named []raftpb.Entry
	for items := strings.Split(text, ", "); len(items) > 0; {
		// A joint change has commas too, so try the most items first.
		used, first, count := len(items)+1, 0, 0
		for count == 0 && used > 1 {
			used--
			first, count = findNamed(strings.Join(items[:used], ", "), left)
		}
		if count == 0 {
			return nil, fmt.Sprintf("there is no %q", items[0])
		}
		named = append(named, left[first:first+count]...)
		left, items = slices.Delete(left, first, first+count), items[used:]
	}
	return left, findOrderFault(named, left, entries)
}

// findNamed returns the place and the number of the last entries that an item stands for.
func findNamed(item string, entries []raftpb.Entry) (first, count int) {
	parts := namedText.FindStringSubmatch(item)
	readings := [][]string{{parts[2]}}
	if merged := mergedText.FindStringSubmatch(parts[2]); merged != nil {
		readings = append(readings, say.Each(parseRingNodes(merged[2]), func(id view.NodeID) string { return fmt.Sprint(merged[1], " ", id) }))
	}
	matches := func(text string, e raftpb.Entry) bool { return describes(text, &e) }
	for _, contents := range readings {
		for first = len(entries) - len(contents); first >= 0; first-- {
			run := entries[first : first+len(contents)]
			if slices.EqualFunc(contents, run, matches) && (parts[1] == "" || parts[1] == rangeOfEntries(run)) {
				return first, len(run)
			}
		}
	}
	return 0, 0
}

// findOrderFault checks that no entry is left out while a less important one is named. Of two puts, the newer one is more
// important.
func findOrderFault(named, left, all []raftpb.Entry) string {
	const change, put, founder, noOp = 0, 1, 2, 3
	rankOf := func(e raftpb.Entry) int {
		switch {
		case isFounder(e, all):
			return founder
		case isConfChange(e):
			return change
		case len(e.Data) > 0:
			return put
		}
		return noOp
	}
	for _, shown := range named {
		isMoreImportant := func(e raftpb.Entry) bool {
			return rankOf(e) < rankOf(shown) || rankOf(e) == put && rankOf(shown) == put && e.Index > shown.Index
		}
		if slices.ContainsFunc(left, isMoreImportant) {
			return positionOfEntry(&shown) + " is named before something more important"
		}
	}
	return ""
}

// weigh returns the place of a message in the order of importance, from 0.
func weigh(m *view.Message) int {
	name := m.Type.String()
	switch {
	case m.Snapshot != nil:
		return 0
	case slices.ContainsFunc(m.LogEntries(), isConfChange):
		return 1
	case m.Reject:
		return 2
	case strings.Contains(name, "Vote"), name == "MsgTimeoutNow", name == "MsgTransferLeader":
		return 3
	case strings.Contains(name, "Heartbeat"), name == "MsgApp" && len(m.Entries) == 0:
		return 5
	}
	return 4
}

var (
	leftOutText = regexp.MustCompile(`(?:^|; )(?:(\d+) (heartbeat|more message|message)s?|…)$`)
	batchText   = regexp.MustCompile(`^Msg(\w+)(?: ×(\d+))?(?: → (` + ringNodes + `))?(?: (✗|✓))?(?: rejected| granted)?,? ?(.*)$`)
)

// findMessagesFault checks a list of messages. Those in afterSave must stand in brackets.
func findMessagesFault(text string, direct, afterSave []*view.Message) string {
	if len(direct)+len(afterSave) == 0 || isEmptyCell(text) {
		return faultUnless(len(direct)+len(afterSave) == 0 && isEmptyCell(text), "only an empty field has the sign for that")
	}
	rest := leftOutText.FindStringSubmatch(text)
	if rest == nil {
		rest = []string{"", "0", ""}
	}
	left, fault := findBatchesFault(strings.TrimSuffix(text, rest[0]), direct, afterSave)
	isOther := func(m *view.Message) bool { return m.Type != raftpb.MsgHeartbeat }
	switch {
	case fault != "":
		return fault
	case rest[1] == "":
		return faultUnless(len(left) > 0, "it has a cut sign, but lacks no message")
	case rest[2] == "heartbeat" && slices.ContainsFunc(left, isOther):
		return "not all messages that are left out are heartbeats"
	}
	return faultUnless(rest[1] == fmt.Sprint(len(left)), fmt.Sprint(len(left), " messages are left out"))
}

// findBatchesFault checks the messages that a text names, and returns the others.
func findBatchesFault(text string, direct, afterSave []*view.Message) (left []*view.Message, fault string) {
	lists, leastShown := [2][]*view.Message{slices.Clone(direct), slices.Clone(afterSave)}, 0
	for _, batch := range sortBatches(strings.Split(text, "; "), slices.Concat(direct, afterSave)) {
		if batch == "" {
			continue
		}
		list := &lists[0]
		if batch[0] == '(' {
			list, batch = &lists[1], batch[1:len(batch)-1]
		}
		covered, fault := findCovered(batch, *list)
		if fault != "" {
			return nil, fmt.Sprintf("%q: %s", batch, fault)
		}
		leastShown = max(leastShown, weigh(covered[len(covered)-1]))
		*list = slices.DeleteFunc(*list, func(m *view.Message) bool { return slices.Contains(covered, m) })
	}
	left = slices.Concat(lists[0], lists[1])
	isMoreImportant := func(m *view.Message) bool { return weigh(m) < leastShown }
	return left, faultUnless(!slices.ContainsFunc(left, isMoreImportant), "a message is left out while a less important one is shown")
}

// sortBatches puts the batches of the most important messages first, so that a broader one does not take their messages.
func sortBatches(batches []string, messages []*view.Message) []string {
	weight := func(batch string) int {
		covered, fault := findCovered(strings.Trim(batch, "()"), messages)
		if fault != "" {
			return math.MaxInt
		}
		return weigh(covered[len(covered)-1])
	}
	slices.SortStableFunc(batches, func(a, b string) int { return cmp.Compare(weight(a), weight(b)) })
	return batches
}

// findCovered returns the messages that a batch stands for, the most important first.
func findCovered(batch string, messages []*view.Message) (covered []*view.Message, fault string) {
	said := batchText.FindStringSubmatch(batch)
	if said == nil {
		return nil, "it is unreadable"
	}
	receivers, values := parseRingNodes(said[3]), said[5]
	want := int(cmp.Or(parseIndex(said[2]), uint64(len(receivers)), 1))
	covered = slices.DeleteFunc(slices.Clone(messages), func(m *view.Message) bool {
		isForOther := len(receivers) > 0 && !slices.Contains(receivers, m.To)
		return m.Type.String() != "Msg"+said[1] || m.Reject != (said[4] == "✗") || isForOther || !canHave(m, values)
	})
	slices.SortStableFunc(covered, func(a, b *view.Message) int { return weigh(a) - weigh(b) })
	if len(covered) < want {
		return nil, fmt.Sprint("it is true of only ", len(covered))
	}
	covered = covered[:want]
	for _, id := range receivers {
		own := slices.DeleteFunc(slices.Clone(covered), func(m *view.Message) bool { return m.To != id })
		if len(own) == 0 || !reachesBothEnds(own, values) {
			return nil, fmt.Sprint("it is false for ", id)
		}
	}
	return covered, ""
}

var valuesText = regexp.MustCompile(`^(commit|up to|with) (?:\d+/)?(\d+)(?:…(?:\d+/)?(\d+))?$`)

// readValues returns the lowest and the highest value of a message for a word of valuesText. ok is false if it has none.
func readValues(m *view.Message, word string) (low, high uint64, ok bool) {
	switch {
	case word == "commit":
		return m.Commit, m.Commit, len(m.Entries) == 0
	case word == "up to":
		return m.Index, m.Index, true
	case m.Snapshot != nil:
		return m.Snapshot.Index, m.Snapshot.Index, true
	case len(m.Entries) > 0:
		return m.Entries[0].Index, m.Entries[len(m.Entries)-1].Index, true
	}
	return 0, 0, false
}

// canHave reports whether the values of a batch are true of a message.
func canHave(m *view.Message, values string) bool {
	if said := valuesText.FindStringSubmatch(values); said != nil {
		low, high, ok := readValues(m, said[1])
		return ok && parseIndex(said[2]) <= low && high <= parseIndex(cmp.Or(said[3], said[2]))
	}
	switch values {
	case "":
		return true
	case "with entries", "no entries":
		return len(m.Entries) > 0 == (values == "with entries")
	}
	carried, isCarried := strings.CutPrefix(values, "with ")
	return isCarried && len(m.Entries) > 0 && findEntriesFault(carried, m.Entries, nil) == ""
}

// reachesBothEnds reports whether some messages have the ends of a range, with their terms.
func reachesBothEnds(messages []*view.Message, values string) bool {
	word, span, _ := strings.Cut(strings.Replace(values, "up to", "up-to", 1), " ")
	if !valuesText.MatchString(values) {
		return true
	}
	var has []string
	for _, m := range messages {
		switch {
		case word == "commit":
			has = append(has, fmt.Sprint(m.Commit))
		case word == "up-to":
			has = append(has, fmt.Sprint(m.Index))
		case m.Snapshot != nil:
			has = append(has, fmt.Sprint(m.Snapshot.Term, "/", m.Snapshot.Index))
		default:
			has = append(has, strings.Split(rangeOfEntries(m.Entries), "…")...)
		}
	}
	return every(strings.Split(span, "…"), func(end string) bool { return slices.Contains(has, end) })
}

var (
	writtenSnapshot = regexp.MustCompile(`^(\d+/\d+)(.*?)( …)?(?: +(\d+) bytes)?$`)
	shortNodes      = regexp.MustCompile(`n\d…n\d`)
)

// findSnapshotFault checks a snapshot. It has all its members, or none, or a sign that some are cut.
func findSnapshotFault(text string, s *view.Snapshot) string {
	if s == nil || isEmptyCell(text) {
		return faultUnless(s == nil && isEmptyCell(text), "only an empty field has the sign for that")
	}
	said := writtenSnapshot.FindStringSubmatch(text)
	if said == nil || said[1] != fmt.Sprint(s.Term, "/", s.Index) || said[4] != "" && said[4] != fmt.Sprint(len(s.Data)) {
		return "its position or its size is false"
	}
	spellOut := func(nodes string) string { return strings.Trim(fmt.Sprint(parseRingNodes(nodes)), "[]") }
	members, isCut := strings.TrimSpace(shortNodes.ReplaceAllStringFunc(said[2], spellOut)), said[3] != ""
	c := &s.Config
	voters := fmt.Sprint("voters ", c.Voters)
	if c.Joint() {
		voters = fmt.Sprint("old ", c.Outgoing, " new ", c.Voters)
	}
	all := voters + either(len(c.Learners) > 0, fmt.Sprint(" learners ", c.Learners), "") +
		either(len(c.LearnersNext) > 0, fmt.Sprint(" future learners ", c.LearnersNext), "") + either(c.AutoLeave, " autoLeave", "")
	members, all = optionalInConfig.Replace(members), optionalInConfig.Replace(all)
	switch {
	case members == "", members == "joint" && isCut && c.Joint():
		return ""
	case isCut:
		return faultUnless(strings.HasPrefix(all, members+" ") && strings.HasPrefix(members, optionalInConfig.Replace(voters)), "its members are false")
	}
	return faultUnless(all == members, "its members are false, or cut without a sign")
}

var optionalInConfig = strings.NewReplacer("old voters", "old", "new voters", "new", ",", "", "[", "", "]", "")
