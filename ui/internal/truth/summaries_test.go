package truth

import (
	"cmp"
	"fmt"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"go.etcd.io/etcd/raft/v3/raftpb"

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

var changeSigns = strings.NewReplacer("add learner ", "~", "learner ", "~", "add ", "+", "remove ", "-", "update ", "=",
	"change ", "", " (explicit)", "", " (implicit)", "", "-joint", "")

// signChange returns each form of a membership change in the same spelling: "+n4-n1".
func signChange(text string) string { return strings.ReplaceAll(changeSigns.Replace(text), " ", "") }

// describes reports whether a text is the content of an entry. Only a put may be cut.
func describes(text string, e *raftpb.Entry) bool {
	whole := view.DescribeData(e)
	switch begin, isCut := strings.CutSuffix(text, "…"); {
	case isConfChange(*e):
		return signChange(text) == signChange(whole)
	case len(e.Data) == 0:
		return text == "no-op"
	case isCut:
		return strings.HasPrefix(whole, "put "+begin)
	}
	return whole == "put "+text
}

var (
	replacedText = regexp.MustCompile(`,? ?replaces(?: (\S+))?$`)
	spanText     = regexp.MustCompile(`^(\d+/\d+(?:…\d+/\d+)?)(?:: |$)`)
	restText     = regexp.MustCompile(`(?:^| and )((?:\d+ (?:puts?|no-ops?|entry|entries)(?:, )?)+)$| \+(\d+)(?: more)?$|^×(\d+)$`)
	countText    = regexp.MustCompile(`(\d+) (put|no-op|entr)`)
	namedText    = regexp.MustCompile(`^(?:(\d+/\d+(?:…\d+/\d+)?) )?(.+)$`)
	mergedText   = regexp.MustCompile(`^(\D*?) ?(n\d(?:[ ,]n?\d)+)$`)
)

// findEntriesFault checks a list of entries. replaced are those that they overwrite.
func findEntriesFault(text string, entries, replaced []raftpb.Entry) string {
	if len(entries) == 0 || isEmptyCell(text) {
		return faultUnless(len(entries) == 0 && isEmptyCell(text), "only an empty field has the sign for that")
	}
	hasChange := slices.ContainsFunc(entries, isConfChange)
	text, admitsMore := strings.CutSuffix(text, " …")
	if said := replacedText.FindStringSubmatch(text); said != nil {
		if replaced == nil || !slices.Contains([]string{"", rangeOfEntries(replaced), fmt.Sprint("×", len(replaced))}, said[1]) {
			return "it does not replace these entries"
		}
		if text = strings.TrimSuffix(text, said[0]); text == "" {
			return faultUnless(!hasChange, "a membership change is left out before the replaced entries")
		}
	} else if admitsMore != (replaced != nil) || admitsMore && !hasChange {
		return "the replaced entries are left out"
	}
	if span := spanText.FindStringSubmatch(text); span != nil {
		if span[1] != rangeOfEntries(entries) {
			return "the range is false"
		}
		if text = strings.TrimPrefix(text, span[0]); text == "" {
			return faultUnless(!hasChange, "a membership change is left out")
		}
	}
	return findItemsFault(text, entries, admitsMore)
}

func faultUnless(isTrue bool, fault string) string {
	if isTrue {
		return ""
	}
	return fault
}

// findItemsFault checks the entries that a text names, and the count of the others.
func findItemsFault(text string, entries []raftpb.Entry, hasOnlyChanges bool) string {
	rest := restText.FindStringSubmatch(text)
	if rest == nil {
		rest = []string{"", "", "0", ""}
	}
	left, named := slices.Clone(entries), []raftpb.Entry(nil)
	for item := range strings.SplitSeq(strings.TrimSuffix(text, rest[0]), ", ") {
		if item == "" {
			continue
		}
		first, count := findNamed(item, left)
		if count == 0 {
			return fmt.Sprintf("there is no %q", item)
		}
		named = append(named, left[first:first+count]...)
		left = slices.Delete(left, first, first+count)
	}
	return cmp.Or(findRestFault(rest, left), findOrderFault(named, left, hasOnlyChanges))
}

// findNamed returns the place and the number of the last entries that an item stands for.
func findNamed(item string, entries []raftpb.Entry) (first, count int) {
	parts := namedText.FindStringSubmatch(item)
	contents := []string{parts[2]}
	if merged := mergedText.FindStringSubmatch(parts[2]); merged != nil {
		contents = nil
		for _, id := range parseRingNodes(merged[2]) {
			contents = append(contents, fmt.Sprint(merged[1], " ", id))
		}
	}
	matches := func(text string, e raftpb.Entry) bool {
		return describes(text, &e) || text == "change" && isConfChange(e)
	}
	for first = len(entries) - len(contents); first >= 0; first-- {
		run := entries[first : first+len(contents)]
		if slices.EqualFunc(contents, run, matches) && (parts[1] == "" || parts[1] == rangeOfEntries(run)) {
			return first, len(run)
		}
	}
	return 0, 0
}

// findRestFault compares a match of restText with the entries that are not named.
func findRestFault(rest []string, left []raftpb.Entry) string {
	total, _ := strconv.Atoi(rest[2] + rest[3])
	for _, said := range countText.FindAllStringSubmatch(rest[1], -1) {
		n, _ := strconv.Atoi(said[1])
		total += n
		isOfKind := func(e raftpb.Entry) bool {
			return said[2] == "entr" || !isConfChange(e) && (len(e.Data) == 0) == (said[2] == "no-op")
		}
		if count(left, isOfKind) != n {
			return "it has not " + said[0]
		}
	}
	return faultUnless(total == len(left), fmt.Sprint(len(left), " entries are left out"))
}

// findOrderFault checks that no entry is left out while a less important one is named.
func findOrderFault(named, left []raftpb.Entry, hasOnlyChanges bool) string {
	for _, shown := range named {
		isMoreImportant := func(e raftpb.Entry) bool {
			return isConfChange(e) || len(e.Data) > 0 && (len(shown.Data) == 0 || e.Index > shown.Index)
		}
		if !isConfChange(shown) && (hasOnlyChanges || slices.ContainsFunc(left, isMoreImportant)) {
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
	leftOutText = regexp.MustCompile(` \+(\d+)(?: more)?$|^×(\d+)$`)
	batchText   = regexp.MustCompile(`^(?:Msg)?(\w+)(?: ×(\d+))?(?: → (` + ringNodes + `))?(?: (✗|✓))?(?: rejected| granted)?,? ?(.*)$`)
)

// findMessagesFault checks a list of messages. Those in afterSave must stand in brackets.
func findMessagesFault(text string, direct, afterSave []*view.Message) string {
	if len(direct)+len(afterSave) == 0 || isEmptyCell(text) {
		return faultUnless(len(direct)+len(afterSave) == 0 && isEmptyCell(text), "only an empty field has the sign for that")
	}
	rest := leftOutText.FindStringSubmatch(text)
	if rest == nil {
		return findBatchesFault(text, 0, direct, afterSave)
	}
	count, _ := strconv.Atoi(rest[1] + rest[2])
	fault := findBatchesFault(strings.TrimSuffix(text, rest[0]), count, direct, afterSave)
	if countsEntries := fault != "" && findBatchesFault(text, 0, direct, afterSave) == ""; countsEntries {
		return ""
	}
	return fault
}

func findBatchesFault(text string, leftOut int, direct, afterSave []*view.Message) string {
	lists, leastShown := [2][]*view.Message{slices.Clone(direct), slices.Clone(afterSave)}, 0
	for batch := range strings.SplitSeq(text, "; ") {
		if batch == "" {
			continue
		}
		list := &lists[0]
		if batch[0] == '(' {
			list, batch = &lists[1], batch[1:len(batch)-1]
		}
		covered, fault := findCovered(batch, *list)
		if fault != "" {
			return fmt.Sprintf("%q: %s", batch, fault)
		}
		leastShown = max(leastShown, weigh(covered[len(covered)-1]))
		*list = slices.DeleteFunc(*list, func(m *view.Message) bool { return slices.Contains(covered, m) })
	}
	left := slices.Concat(lists[0], lists[1])
	if slices.ContainsFunc(left, func(m *view.Message) bool { return weigh(m) < leastShown }) {
		return "a message is left out while a less important one is shown"
	}
	return faultUnless(len(left) == leftOut, fmt.Sprint(len(left), " messages are left out"))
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
	shortNodes      = regexp.MustCompile(`,(\d)`)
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
	members, isCut := strings.TrimSpace(shortNodes.ReplaceAllString(said[2], " n$1")), said[3] != ""
	switch {
	case members == "", members == "joint" && isCut && s.Config.Joint():
		return ""
	case isCut:
		return faultUnless(strings.HasPrefix(s.Config.String(), members+" "), "its members are false")
	}
	return faultUnless(s.Config.String() == members, "its members are false, or cut without a sign")
}
