package notation

import (
	"reflect"
	"slices"
	"strings"
	"testing"

	"go.etcd.io/etcd/raft/v3/raftpb"

	"raftviz/cluster/say"
	"raftviz/cluster/view"
	"raftviz/kv"
)

var english = ForPrinter(say.Printer{})

// entriesFrom returns entries of a term from an index on. A word is "x=1", "no-op", or changes such as "+4" and "+4,-1".
func entriesFrom(term, index uint64, words string) (entries []raftpb.Entry) {
	for word := range strings.FieldsSeq(words) {
		e := raftpb.Entry{Term: term, Index: index}
		if key, value, isPut := strings.Cut(word, "="); isPut {
			e.Data = kv.Put{Key: key, Val: value}.Encode()
		} else if word == "other" {
			e.Data = []byte(word)
		} else if word != "no-op" {
			e.Type, e.Data = encodeChange(word)
		}
		if entries = append(entries, e); index > 0 {
			index++
		}
	}
	return entries
}

func encodeChange(word string) (raftpb.EntryType, []byte) {
	types := map[byte]raftpb.ConfChangeType{'+': raftpb.ConfChangeAddNode, '-': raftpb.ConfChangeRemoveNode, '~': raftpb.ConfChangeAddLearnerNode}
	var joint raftpb.ConfChangeV2
	for part := range strings.SplitSeq(word, ",") {
		if part != "leave" {
			joint.Changes = append(joint.Changes, raftpb.ConfChangeSingle{Type: types[part[0]], NodeID: uint64(part[1] - '0')})
		}
	}
	if len(joint.Changes) == 1 {
		data, _ := (&raftpb.ConfChange{Type: joint.Changes[0].Type, NodeID: joint.Changes[0].NodeID}).Marshal()
		return raftpb.EntryConfChange, data
	}
	data, _ := joint.Marshal()
	return raftpb.EntryConfChangeV2, data
}

// formsOf returns each form that a width from 70 down to 4 gives.
func formsOf(t *testing.T, write func(width int) Text) (forms []string) {
	for width := 70; width >= 4; width-- {
		text := write(width)
		if english.measure(text) > width && text.String() != write(0).String() {
			t.Errorf("%q is wider than %d, but is not the shortest form", text, width)
		}
		forms = append(forms, text.String())
	}
	return slices.Compact(forms)
}

func checkForms(t *testing.T, got, want []string) {
	t.Helper()
	if !slices.Equal(got, want) {
		t.Errorf("the forms are\n%#v, want\n%#v", got, want)
	}
}

func TestLegendOfEntries(t *testing.T) {
	stored := &view.Node{Log: view.NewLog(4, 2).AppendAll(entriesFrom(2, 5, "a=1"))}
	storedTwo := &view.Node{Log: view.NewLog(4, 2).AppendAll(entriesFrom(2, 5, "a=1 b=2"))}
	for name, tt := range map[string]struct {
		entries []raftpb.Entry
		saver   *view.Node
		want    []string
	}{
		"a put":             {entriesFrom(2, 5, "x=1"), nil, []string{"2/5 x=1", "2/5"}},
		"a long put":        {entriesFrom(2, 5, "key=v1"), nil, []string{"2/5 key=v1", "2/5 key=…", "2/5 key…", "2/5"}},
		"a no-op":           {entriesFrom(2, 4, "no-op"), nil, []string{"2/4 no-op", "2/4"}},
		"a learner":         {entriesFrom(2, 5, "~4"), nil, []string{"2/5 add learner n4", "2/5 learner n4", "learner n4", "change", "2/5"}},
		"a joint change":    {entriesFrom(2, 5, "+4,-1"), nil, []string{"2/5 add n4, remove n1", "add n4, remove n1", "change", "2/5"}},
		"its end":           {entriesFrom(2, 6, "leave"), nil, []string{"2/6 leave-joint", "leave-joint", "change", "2/6"}},
		"the first members": {entriesFrom(1, 1, "+1 +2 +3"), nil, []string{"1/1…1/3 add n1 n2 n3", "add n1 n2 n3", "1/1…1/3", "…"}},
		"puts": {entriesFrom(2, 5, "a=1 b=2 c=3 d=4"), nil, []string{
			"2/5 a=1, 2/6 b=2, 2/7 c=3, 2/8 d=4",
			"2/5…2/8 with a=1, b=2, c=3, d=4",
			"2/5…2/8 with b=2, c=3, d=4",
			"2/5…2/8 with c=3, d=4",
			"2/5…2/8 with d=4",
			"2/5…2/8",
			"…",
		}},
		"a change among puts": {entriesFrom(2, 5, "a=1 b=2 c=3 -1 d=4 e=5 f=6"), nil, []string{
			"2/5 a=1, 2/6 b=2, 2/7 c=3, 2/8 remove n1, 2/9 d=4, 2/10 e=5, 2/11 f=6",
			"2/5…2/11 with a=1, b=2, c=3, remove n1, d=4, e=5, f=6",
			"2/5…2/11 with b=2, c=3, remove n1, d=4, e=5, f=6",
			"2/5…2/11 with c=3, remove n1, d=4, e=5, f=6",
			"2/5…2/11 with remove n1, d=4, e=5, f=6",
			"2/5…2/11 with remove n1, e=5, f=6",
			"2/5…2/11 with remove n1, f=6",
			"2/5…2/11 with remove n1",
			"remove n1, f=6 …",
			"remove n1 …",
			"change …",
			"…",
		}},
		"two changes": {entriesFrom(2, 5, "+4 no-op -1"), nil, []string{
			"2/5 add n4, 2/6 no-op, 2/7 remove n1",
			"2/5…2/7 with add n4, remove n1",
			"2/5…2/7 with remove n1",
			"remove n1 …",
			"change …",
			"2/5…2/7",
			"…",
		}},
		"the first members and a put": {entriesFrom(1, 1, "+1 +2 +3 no-op x=1"), nil, []string{
			"1/1…1/3 add n1 n2 n3, 1/4 no-op, 1/5 x=1",
			"1/1…1/5 with x=1",
			"1/1…1/5",
			"…",
		}},
		"the first members and a change": {entriesFrom(1, 1, "+1 +2 +3 no-op x=1 ~4"), nil, []string{
			"1/1…1/3 add n1 n2 n3, 1/4 no-op, 1/5 x=1, 1/6 add learner n4",
			"1/1…1/3 add n1 n2 n3, 1/4 no-op, 1/5 x=1, 1/6 learner n4",
			"1/1…1/6 with x=1, learner n4",
			"1/1…1/6 with learner n4",
			"1/1 … x=1, learner n4",
			"1/1 … learner n4",
			"1/1…learner n4",
			"learner n4 …",
			"change …",
			"1/1…1/6",
			"…",
		}},
		"a fill": {entriesFrom(2, 5, strings.Repeat("no-op ", 100)), nil, []string{"2/5…2/104: 100 no-ops", "2/5…2/104", "…"}},
		"data of another program": {entriesFrom(2, 5, strings.Repeat("other ", 9)), nil, []string{
			"2/5…2/13 with undecodable (…, undecodable (…, undecodable (…",
			"2/5…2/13 with undecodable (…, undecodable (…",
			"2/5…2/13 with undecodable (…",
			"2/5…2/13",
			"…",
		}},
		"a proposal": {entriesFrom(0, 0, "a=1 b=2"), nil, []string{"a=1, b=2", "…"}},
		"one that replaces": {entriesFrom(3, 5, "no-op"), stored, []string{
			"3/5 no-op, replaces 2/5",
			"3/5, replaces 2/5",
			"3/5 replaces 2/5",
			"replaces 2/5",
			"replaces",
			"3/5",
		}},
		"two that replace two": {entriesFrom(3, 5, "no-op c=3"), storedTwo, []string{
			"3/5 no-op, 3/6 c=3, replaces 2/5…2/6",
			"3/5…3/6 with c=3, replaces 2/5…2/6",
			"3/5…3/6, replaces 2/5…2/6",
			"3/5…3/6 replaces 2/5…2/6",
			"replaces 2/5…2/6",
			"replaces",
			"3/5…3/6",
			"…",
		}},
		"a change that replaces": {entriesFrom(3, 5, "-1"), stored, []string{
			"3/5 remove n1, replaces 2/5",
			"remove n1, replaces 2/5",
			"change, replaces 2/5",
			"remove n1 …",
			"change …",
			"3/5",
		}},
		"one that raft repeats":    {entriesFrom(2, 5, "a=1"), stored, []string{"2/5 a=1", "2/5"}},
		"one after the stored end": {entriesFrom(3, 6, "c=3"), stored, []string{"3/6 c=3", "3/6"}},
	} {
		t.Run(name, func(t *testing.T) {
			checkForms(t, formsOf(t, func(width int) Text { return english.Entries(tt.entries, tt.saver, width) }), tt.want)
		})
	}
}

// toEach returns a copy of a message for each receiver.
func toEach(m view.Message, receivers ...view.NodeID) []*view.Message {
	return say.Each(receivers, func(id view.NodeID) *view.Message {
		own := m
		own.To = id
		return &own
	})
}

func commit(index uint64) view.Message { return view.Message{Type: raftpb.MsgApp, Commit: index} }

var (
	put       = view.Message{Type: raftpb.MsgApp, LogTerm: 2, Index: 4, Commit: 4, Entries: entriesFrom(2, 5, "x=1")}
	removal   = view.Message{Type: raftpb.MsgApp, LogTerm: 2, Index: 4, Commit: 4, Entries: entriesFrom(2, 5, "-1 x=1")}
	ack       = view.Message{Type: raftpb.MsgAppResp, Index: 5}
	refusal   = view.Message{Type: raftpb.MsgAppResp, Index: 5, Reject: true, LogTerm: 2, RejectHint: 3}
	vote      = view.Message{Type: raftpb.MsgVote, Term: 2, LogTerm: 1, Index: 3}
	granted   = view.Message{Type: raftpb.MsgVoteResp}
	heartbeat = view.Message{Type: raftpb.MsgHeartbeat, Commit: 4}
	snapshot  = view.Message{Type: raftpb.MsgSnap, Snapshot: &view.Snapshot{Term: 2, Index: 7, Config: view.Config{Voters: []view.NodeID{1, 2, 3}}}}
)

func TestLegendOfMessages(t *testing.T) {
	for name, tt := range map[string]struct {
		messages, afterSave []*view.Message
		want                []string
	}{
		"a put for two": {toEach(put, 1, 2), nil, []string{
			"MsgApp → n1 n2 with 2/5",
			"MsgApp → n1 n2",
			"MsgApp ×2",
			"…",
		}},
		"a range of commits": {slices.Concat(toEach(commit(5), 1, 2), toEach(commit(11), 1, 2)), nil, []string{
			"MsgApp ×4 → n1 n2, commit 5…11",
			"MsgApp ×4 → n1 n2",
			"MsgApp ×4",
			"…",
		}},
		"only one has the put": {slices.Concat(toEach(commit(4), 1, 2), toEach(put, 1)), nil, []string{
			"MsgApp → n1 n2, commit 4; MsgApp → n1 with 2/5",
			"MsgApp ×3 → n1 n2",
			"MsgApp → n1; …",
			"MsgApp ×3",
			"…",
		}},
		"a snapshot": {slices.Concat(toEach(heartbeat, 2, 3), toEach(put, 2), toEach(snapshot, 3)), nil, []string{
			"MsgHeartbeat → n2 n3; MsgApp → n2 with 2/5; MsgSnap → n3 with 2/7",
			"MsgHeartbeat → n2 n3; MsgApp → n2; MsgSnap → n3",
			"MsgApp → n2 with 2/5; MsgSnap → n3 with 2/7; …",
			"MsgApp → n2; MsgSnap → n3; 2 heartbeats",
			"MsgApp → n2; MsgSnap → n3; …",
			"MsgSnap → n3 with 2/7; …",
			"MsgSnap → n3; …",
			"MsgSnap; …",
			"…",
		}},
		"a membership change": {toEach(removal, 2), nil, []string{
			"MsgApp → n2 with 2/5 remove n1, 2/6 x=1",
			"MsgApp → n2 with remove n1 …",
			"MsgApp → n2 with 2/5…2/6",
			"MsgApp → n2",
			"MsgApp",
			"…",
		}},
		"a refusal": {slices.Concat(toEach(ack, 3), toEach(refusal, 3)), nil, []string{
			"MsgAppResp → n3 ✓ up to 5; MsgAppResp → n3 ✗ rejected",
			"MsgAppResp → n3; MsgAppResp → n3 ✗",
			"MsgAppResp → n3 ✗ rejected; …",
			"MsgAppResp → n3 ✗; …",
			"MsgAppResp ✗; …",
			"2 messages",
			"…",
		}},
		"a vote after a save": {nil, toEach(granted, 3), []string{
			"(MsgVoteResp → n3 ✓ granted)",
			"(MsgVoteResp → n3)",
			"(MsgVoteResp)",
			"…",
		}},
	} {
		t.Run(name, func(t *testing.T) {
			checkForms(t, formsOf(t, func(width int) Text { return english.Messages(tt.messages, tt.afterSave, width) }), tt.want)
		})
	}
}

func TestLegendOfMessagesInPlainWords(t *testing.T) {
	w := english
	w.Plain = func(m *view.Message) []string {
		return map[raftpb.MessageType][]string{raftpb.MsgApp: {"save x=1", "save"}, raftpb.MsgHeartbeat: {"I lead"}}[m.Type]
	}
	messages := slices.Concat(toEach(heartbeat, 2, 3), toEach(put, 2, 3), toEach(put, 2))
	checkForms(t, formsOf(t, func(width int) Text { return w.Messages(messages, nil, width) }), []string{
		"save x=1 → n2 n3; I lead → n2 n3",
		"save x=1 → n2 n3; …",
		"save x=1; …",
		"save; …",
		"…",
	})
	if got := w.Messages(toEach(vote, 2), nil, 70).String(); got != "MsgVote → n2" {
		t.Errorf("a message without plain words is %q", got)
	}
}

func TestLegendOfOneMessage(t *testing.T) {
	for name, tt := range map[string]struct {
		message         view.Message
		labels, details []string
	}{
		"a put": {put, []string{"MsgApp x=1", "MsgApp"}, []string{
			"2/5 x=1 after 2/4, commit 4",
			"2/5 x=1 after 2/4",
			"2/5 x=1",
		}},
		"a change": {removal, []string{"MsgApp remove n1 …", "MsgApp 2 entries", "MsgApp"}, []string{
			"2/5 remove n1, 2/6 x=1 after 2/4, commit 4",
			"2/5 remove n1, 2/6 x=1 after 2/4",
			"2/5 remove n1, 2/6 x=1",
			"remove n1, x=1",
			"remove n1 …",
			"change …",
		}},
		"a commit": {commit(5), []string{"MsgApp commit 5", "MsgApp"}, []string{
			"no entries, after 0/0, commit 5",
			"after 0/0, commit 5",
			"commit 5",
		}},
		"an answer": {ack, []string{
			"MsgAppResp ✓ up to 5",
			"MsgAppResp ✓ 5",
			"MsgAppResp ✓",
			"✓ up to 5",
			"✓",
		}, []string{"✓ up to 5", "✓"}},
		"a refusal": {refusal, []string{
			"MsgAppResp ✗ rejected",
			"MsgAppResp ✗",
			"✗ rejected",
			"✗",
		}, []string{"✗ rejected, no match at 5, hint 2/3", "✗ rejected, no match at 5", "✗ hint 2/3", "✗ rejected", "✗"}},
		"a vote": {vote, []string{"MsgVote", "MsgVo…"}, []string{"term 2, last entry 1/3", "term 2, last 1/3", "term 2"}},
		"granted": {granted, []string{
			"MsgVoteResp ✓ granted",
			"MsgVoteResp ✓",
			"✓ granted",
			"✓",
		}, []string{"✓ granted", "✓"}},
		"a heartbeat": {heartbeat, []string{"MsgHeartbeat", "MsgHe…"}, []string{"commit 4"}},
		"a snapshot":  {snapshot, []string{"MsgSnap 2/7", "MsgSnap", "MsgSn…"}, []string{"2/7 voters n1 n2 n3", "2/7 voters n1…n3", "2/7 …", "2/7"}},
	} {
		t.Run(name, func(t *testing.T) {
			checkForms(t, english.Labels(&tt.message, 1), tt.labels)
			checkForms(t, english.Details(&tt.message), tt.details)
		})
	}
}

func TestTheValuesOfARefusalKeepItsHint(t *testing.T) {
	refusal := view.Message{Type: raftpb.MsgAppResp, Reject: true, Index: 5, LogTerm: 2, RejectHint: 3}
	checkForms(t, english.Values(&refusal), []string{"✗ rejected, no match at 5, hint 2/3", "✗ rejected at 5, hint 2/3", "✗ hint 2/3", "✗ rejected", "✗"})
}

func TestLegendOfSnapshots(t *testing.T) {
	ids := func(all ...view.NodeID) []view.NodeID { return all }
	for name, tt := range map[string]struct {
		config view.Config
		want   []string
	}{
		"voters": {view.Config{Voters: ids(1, 2, 3)}, []string{"2/7 voters n1 n2 n3", "2/7 voters n1…n3", "2/7 …", "2/7"}},
		"joint": {view.Config{Voters: ids(3, 5), Outgoing: ids(1, 3), Learners: ids(4)}, []string{
			"2/7 old voters n1 n3, new voters n3 n5, learners n4",
			"2/7 old n1 n3 new n3 n5 learners n4",
			"2/7 old n1 n3 new n3 n5 …",
			"2/7 joint …",
			"2/7 …",
			"2/7",
		}},
		"unknown members": {view.Config{}, []string{"2/7 …", "2/7"}},
	} {
		t.Run(name, func(t *testing.T) {
			s := &view.Snapshot{Term: 2, Index: 7, Config: tt.config}
			checkForms(t, formsOf(t, func(width int) Text { return english.Snapshot(s, width) }), tt.want)
		})
	}
}

func TestLegendOfQuorums(t *testing.T) {
	ids := func(all ...view.NodeID) []view.NodeID { return all }
	for name, tt := range map[string]struct {
		config view.Config
		want   []string
	}{
		"one of three": {view.Config{Voters: ids(1, 2, 3)}, []string{
			"■□ needs 1 more answer",
			"■□ needs 1 more",
			"■□ needs 1",
			"■□",
			"1",
		}},
		"reached": {view.Config{Voters: ids(1)}, []string{"■ quorum", "■", "1"}},
		"joint": {view.Config{Outgoing: ids(1, 2, 3), Voters: ids(2, 3, 4, 5)}, []string{
			"old ■□ needs 1, new □□□ needs 3",
			"old ■□, new □□□",
			"■□→□□□",
			"1→0",
		}},
	} {
		t.Run(name, func(t *testing.T) {
			checkForms(t, english.Quorum(&tt.config, func(id view.NodeID) bool { return id == 1 }, true), tt.want)
		})
	}
}

func TestNoTwoTypesHaveTheSameShortestLabel(t *testing.T) {
	types := map[string]raftpb.MessageType{}
	for _, kind := range []raftpb.MessageType{
		raftpb.MsgApp, raftpb.MsgSnap, raftpb.MsgVote, raftpb.MsgPreVote, raftpb.MsgPreVoteResp, raftpb.MsgHeartbeat, raftpb.MsgHeartbeatResp,
		raftpb.MsgTimeoutNow, raftpb.MsgProp, raftpb.MsgTransferLeader, raftpb.MsgReadIndex, raftpb.MsgReadIndexResp, raftpb.MsgAppResp,
	} {
		labels := english.Labels(&view.Message{Type: kind, Index: 5}, 1)
		shortest := labels[len(labels)-1]
		if other, isTaken := types[shortest]; isTaken || english.Width(shortest) > len("MsgPre..") {
			t.Errorf("%v and %v have the label %q", kind, other, shortest)
		}
		types[shortest] = kind
	}
}

func TestTheCacheGivesTheCountOfEachList(t *testing.T) {
	entries := entriesFrom(2, 1, strings.Repeat("a=1 no-op b=2 +4 ", 100))
	log := view.NewLog(0, 0).AppendAll(entries)
	for range 2 {
		for first := 0; first < 200; first += 37 {
			for end := first + minCachedEntries; end <= len(entries); end += 41 {
				inLog := list{log: log, span: view.Span{First: uint64(first + 1), Last: uint64(end)}}
				want := list{entries: entries[first:end]}.count()
				if a, b := inLog.takeCensus(), (list{entries: entries[first:end]}).takeCensus(); !reflect.DeepEqual(a, want) || !reflect.DeepEqual(b, want) {
					t.Fatalf("entries %d to %d: got %v and %v, want %v", first, end, a, b, want)
				}
			}
		}
	}
}

func TestReceiversShareATextOnlyIfTheyGetEquallyManyMessages(t *testing.T) {
	got := english.Messages(toEach(commit(5), 2, 2, 3), nil, 70).String()
	if want := "MsgApp ×2 → n2, commit 5; MsgApp → n3, commit 5"; got != want {
		t.Errorf("the text is %q, want %q", got, want)
	}
}

func TestEntriesAfterAWaitingSnapshotReplaceNothing(t *testing.T) {
	n := &view.Node{Log: view.NewLog(4, 2).AppendAll(entriesFrom(2, 5, "a=1 b=2"))}
	entries := entriesFrom(3, 6, "x=1")
	if !Replaces(n, entries) {
		t.Error("without a snapshot, 3/6 does not replace 2/6")
	}
	n.Waiting = &view.Waiting{Snapshot: true}
	if Replaces(n, entries) {
		t.Error("3/6 replaces an entry that the snapshot removes")
	}
}

func TestOnlyConsecutiveNodesAreARange(t *testing.T) {
	for want, ids := range map[string][]view.NodeID{"n1 n2": {1, 2}, "n1…n3": {1, 2, 3}, "n1 n3…n6 n8 n9": {1, 3, 4, 5, 6, 8, 9}, "n3 n2 n1": {3, 2, 1}} {
		if got := english.Nodes(ids, true); got != want {
			t.Errorf("the nodes are %q, want %q", got, want)
		}
	}
}

func TestAWaitingSnapshotHasThePositionOfTheProgress(t *testing.T) {
	leader := &view.Node{Log: view.NewLog(5, 2), Progress: []view.Progress{{ID: 4, PendingSnapshot: 5}, {ID: 5}}}
	counts := view.MessageCounts{{Type: raftpb.MsgSnap, To: 4, Count: 1}, {Type: raftpb.MsgSnap, To: 5, Count: 1}}
	if got, want := english.WaitingMessagesOf(leader, counts, 70).String(), "MsgSnap → n4 with 2/5; MsgSnap → n5"; got != want {
		t.Errorf("the text is %q, want %q", got, want)
	}
}
