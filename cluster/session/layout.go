package session

import (
	"maps"
	"reflect"
	"slices"
	"strings"
	"syscall"

	"raftviz/cluster/say"
	"raftviz/cluster/view"
	"raftviz/kv"
)

// layout says which parts of a view the checksum in a saved session covers. Users keep their files, so a released
// layout never changes. A field that was added to a view later is not in the layout, and does not change the checksum.
type layout struct {
	// id identifies the layout in an endLine.
	id uint32
	// fields has the names of the covered fields of each struct. A type that is not here is covered completely.
	fields map[reflect.Type][]string
	// sentence returns a sentence of a failure or violation as the release had it. It is nil if the checksum covers
	// only that there is a sentence, and not its wording.
	sentence func(say.Text) say.Text
}

var (
	layoutF015e866 = &layout{id: 0xf94b328d, sentence: sentenceOfF015e866, fields: map[reflect.Type][]string{
		reflect.TypeFor[view.View](): strings.Fields("Step Tick Origin Nodes Names Messages Links Requests Violations"),
		reflect.TypeFor[view.Node](): strings.Fields(`ID Up Remote Watched Silent Unknown Removed Learner ReadyWaiting
			WaitsForNil Role Stage Loop CrashAt FailDiskAt StalledTicks Broken ElectionElapsed ElectionTimeout
			HeartbeatElapsed Overwritten Vote Lead Transferee PendingConfIndex Term Commit Applied Log KV Config
			Progress Ready Disk Failure`),
		reflect.TypeFor[view.Loop]():     strings.Fields("Own Order"),
		reflect.TypeFor[view.Log]():      strings.Fields("Compacted CompactedTerm"),
		reflect.TypeFor[kv.State]():      {},
		reflect.TypeFor[view.Config]():   strings.Fields("Voters Outgoing Learners LearnersNext AutoLeave"),
		reflect.TypeFor[view.Progress](): strings.Fields("ID State RecentActive Paused Learner Inflight Match Next PendingSnapshot"),
		reflect.TypeFor[view.Ready]():    strings.Fields(readyFields),
		reflect.TypeFor[view.Snapshot](): strings.Fields("Index Term Config Data"),
		reflect.TypeFor[view.Message]():  strings.Fields(messageFields),
		reflect.TypeFor[view.InFlight](): strings.Fields(messageFields + " Sent Due"),
		reflect.TypeFor[view.Disk]():     strings.Fields("Last Term Vote Commit BufferedBytes UnsyncedBytes Snapshot"),
		reflect.TypeFor[view.Links]():    strings.Fields("Cut Groups Rules"),
		reflect.TypeFor[view.Link]():     strings.Fields("From To"),
		reflect.TypeFor[view.LinkRule](): strings.Fields("From To MinDelay MaxDelay LossPercent"),
		reflect.TypeFor[view.Request]():  strings.Fields("ID Kind Node Key Value Found Step"),
		reflect.TypeFor[view.Origin]():   strings.Fields("Time Source"),
		reflect.TypeFor[view.Source]():   strings.Fields("File Line Offset"),
		reflect.TypeFor[say.Text]():      strings.Fields("Format Args"),

		reflect.TypeFor[view.Violation](): strings.Fields("Property Nodes Term Index Steps Text"),
	}}
	layout1b4c0dad = layoutF015e866.changed(0x21cf1fd0, func(l *layout) {
		l.sentence = func(text say.Text) say.Text { return text }
		l.fields[reflect.TypeFor[view.Ready]()] = strings.Fields(readyFields + " Foreign Async Code")
		l.fields[reflect.TypeFor[view.Code]()] = strings.Fields("File Text Calls Waits")
	})
	layoutWithoutSentences = layout1b4c0dad.changed(3, func(l *layout) {
		l.sentence, l.fields[reflect.TypeFor[say.Text]()] = nil, []string{}
	})
	layoutWithThreads = layoutWithoutSentences.changed(4, func(l *layout) {
		node, ready := reflect.TypeFor[view.Node](), reflect.TypeFor[view.Ready]()
		l.fields[node] = append(slices.Clip(l.fields[node]), "Threads")
		l.fields[ready] = append(slices.Clip(l.fields[ready]), "Append")
		l.fields[reflect.TypeFor[view.Threads]()] = strings.Fields("Append Apply Responses")
		l.fields[reflect.TypeFor[view.Thread]()] = strings.Fields("Queue Stage StalledTicks")
		l.fields[reflect.TypeFor[view.Responses]()] = strings.Fields("Lane Ready")
		l.fields[reflect.TypeFor[view.StorageAppend]()] = strings.Fields("Responses Stable")
		l.fields[reflect.TypeFor[view.StorageAppendResp]()] = strings.Fields("Term LogTerm Index")
	})
	// currentLayout has the same fields. Its id tells that the file is newer than 0.16.0, and has a pin for each old meaning.
	currentLayout = layoutWithThreads.changed(5, func(*layout) {})

	layouts = []*layout{layoutF015e866, layout1b4c0dad, layoutWithoutSentences, layoutWithThreads, currentLayout}
)

const (
	readyFields   = "Number Soft Hard ReadStates Entries Snapshot CommittedEntries Messages MustSync Plan"
	messageFields = "ID Type Reject Partial From To Term LogTerm Index Commit RejectHint Entries Snapshot Context"
	// lastCoveredProperty is the last property whose violations the layouts cover. A check that was added later does
	// not change the state of a saved session.
	lastCoveredProperty = view.CommitMonotonicity
)

// changed returns a copy of the layout with another id and a change.
func (l layout) changed(id uint32, change func(*layout)) *layout {
	l.id, l.fields = id, maps.Clone(l.fields)
	change(&l)
	return &l
}

// findLayout returns the layout with an id, nil if this version has none.
func findLayout(id uint32) *layout {
	for _, l := range layouts {
		if l.id == id {
			return l
		}
	}
	return nil
}

// hasSentences reports whether a view has a violation or a node with a failure.
func hasSentences(v *view.View) bool {
	return len(v.Violations) > 0 || slices.ContainsFunc(v.Nodes, func(n *view.Node) bool { return n.Failure != nil })
}

// sentenceOfF015e866 returns a sentence with the arguments that it had then: the error of fail-disk was the operating system's number.
func sentenceOfF015e866(text say.Text) say.Text {
	text.Args = slices.Clone(text.Args)
	for i, arg := range text.Args {
		if err, ok := arg.(error); ok && strings.EqualFold(err.Error(), syscall.ENOSPC.Error()) {
			text.Args[i] = syscall.ENOSPC
		}
	}
	return text
}
