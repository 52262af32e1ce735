package why_test

import (
	"cmp"
	"fmt"
	"reflect"
	"slices"
	"testing"

	"raftviz/cluster"
	"raftviz/cluster/labtest"
	"raftviz/cluster/record"
	"raftviz/cluster/session"
	"raftviz/cluster/view"
)

// rarePlaces are scripts for states that few seeds reach. They begin with n1 as the leader.
var rarePlaces = [][]string{
	// A snapshot replaces a longer log.
	{"isolate 1", "put a 1 via 1", "put a 2 via 1", "put a 3 via 1", "campaign 2", "settle", "snapshot 2", "heal", "run 5"},
	// An entry replaces a longer tail.
	{"isolate 1", "put a 1 via 1", "put a 2 via 1", "campaign 2", "settle", "heal", "run 5"},
	// The term changes before Advance.
	{"put x 1", "ready 1", "deliver 1->2", "stage 2", "campaign 2", "ready 2", "settle"},
	// A postponed read outlasts its term.
	{"campaign 2", "until leader == 2", "isolate 2", "read x via 2", "settle", "campaign 1", "settle", "heal", "run 2", "campaign 2", "settle"},
	// A leader steps down with more queued reads than a step lists.
	{"isolate 1", "read a via 1", "read b via 1", "read c via 1", "read d via 1", "campaign 2", "settle", "heal", "run 2"},
}

func TestPlacesAndReadsEqualTheFieldsOfRaft(t *testing.T) {
	for _, version := range versions {
		t.Run(version, func(t *testing.T) {
			t.Parallel()
			for seed := range labtest.Size(1, 150) {
				comparePlaces(t, fmt.Sprint("seed ", seed), func(s *session.Session) { playSeed(t, s, version, seed) })
			}
			for i, lines := range rarePlaces {
				comparePlaces(t, fmt.Sprint("script ", i), func(s *session.Session) {
					do(t, s, "cluster catchup=0 "+version, "settle", "campaign 1", "settle")
					do(t, s, lines...)
				})
			}
		})
	}
}

// comparePlaces reads raft after each step. It reads the steps only at the end, because they must not change later.
func comparePlaces(t *testing.T, name string, play func(*session.Session)) {
	s := session.New("")
	defer s.Close()
	inRaft := map[int]map[view.NodeID]places{}
	s.Watch(func(step int) error {
		inRaft[step] = placesInLab(s.Lab())
		return nil
	})
	play(s)
	if len(inRaft) == 0 {
		t.Fatalf("%s has compared nothing", name)
	}
	for step := range s.Lab().Len() {
		for id, want := range inRaft[step] {
			if got := placesInView(s.Lab().Step(step).View.Node(id)); !reflect.DeepEqual(got, want) {
				t.Fatalf("%s, step %d: %v has\n%+v, but its raft has\n%+v", name, step, id, got, want)
			}
		}
	}
}

type places struct {
	offset, inProgress, snapshot, first, last, applying, applied uint64
	unstable, queued, postponed                                  int
	storageTerms                                                 []uint64
	reads                                                        []view.WaitingRead
}

func placesInView(n *view.Node) places {
	r, reads := record.NodeOf(n), n.WaitingReads()
	p := places{
		offset: r.UnstableOffset, inProgress: r.OffsetInProgress, snapshot: r.UnstableSnapshot,
		first: r.StorageFirst, last: r.StorageLast, applying: r.Applying, applied: r.RaftApplied,
		unstable: r.Unstable, queued: r.QueuedReads, postponed: r.PostponedReads,
		reads: slices.Concat(reads.Queued.Oldest, reads.Postponed.Oldest),
	}
	if all, ok := n.Places(); ok {
		for i := p.first; i <= p.last; i++ {
			p.storageTerms = append(p.storageTerms, all.StorageTerm(i))
		}
	}
	return p
}

func placesInLab(l *cluster.Lab) map[view.NodeID]places {
	all := map[view.NodeID]places{}
	for _, member := range elements(dig(reflect.ValueOf(l), "members")) {
		all[view.NodeID(number(member, "id"))] = placesInNode(dig(member, "node"))
	}
	return all
}

// number returns a field, 0 if it does not exist.
func number(v reflect.Value, path ...string) uint64 {
	if v = dig(v, path...); v.IsValid() {
		return v.Uint()
	}
	return 0
}

func placesInNode(node reflect.Value) places {
	if !node.IsValid() {
		return places{}
	}
	r, stored := dig(node, "raw", "rn", "raft"), elements(dig(node, "storage", "ents"))
	unstable, queued, postponed := dig(r, "raftLog", "unstable"), queuedReads(r), elements(dig(r, "pendingReadIndexMessages"))
	const listed = 3
	p := places{
		offset: number(unstable, "offset"), inProgress: number(unstable, "offsetInProgress"),
		snapshot: number(unstable, "snapshot", "Metadata", "Index"), unstable: dig(unstable, "entries").Len(),
		first: number(stored[0], "Index") + 1, last: number(stored[len(stored)-1], "Index"),
		applying: number(r, "raftLog", "applying"), applied: number(r, "raftLog", "applied"),
		queued: len(queued), postponed: len(postponed), reads: queued[:min(len(queued), listed)],
	}
	for _, e := range stored[1:] {
		p.storageTerms = append(p.storageTerms, number(e, "Term"))
	}
	for _, m := range postponed[:min(len(postponed), listed)] {
		p.reads = append(p.reads, readOf(r, m))
	}
	return p
}

func readOf(r, message reflect.Value) view.WaitingRead {
	context := dig(dig(message, "Entries").Index(0), "Data").Bytes()
	return view.WaitingRead{Context: string(context), From: view.NodeID(cmp.Or(number(message, "From"), number(r, "id")))}
}

func queuedReads(r reflect.Value) (reads []view.WaitingRead) {
	add := func(status, acks reflect.Value, counts func(ack reflect.Value) bool) {
		read := readOf(r, dig(status, "req"))
		read.Index = number(status, "index")
		for id, ack := range acks.Seq2() {
			if counts(ack) {
				read.Acks = append(read.Acks, view.NodeID(id.Uint()))
			}
		}
		slices.Sort(read.Acks)
		reads = append(reads, read)
	}
	ro := dig(r, "readOnly")
	for _, context := range elements(dig(ro, "readIndexQueue")) { // raft 3.5
		status := dig(ro, "pendingReadIndex").MapIndex(reflect.ValueOf(context.String()))
		add(status, dig(status, "acks"), reflect.Value.Bool)
	}
	for i, status := range elements(dig(ro, "unconfirmedReads")) { // raft 3.7
		add(status, dig(ro, "acks"), func(ack reflect.Value) bool { return ack.Uint() > number(ro, "confirmedReads")+uint64(i) })
	}
	return reads
}
