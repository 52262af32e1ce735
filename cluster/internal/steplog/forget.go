package steplog

import (
	"unsafe"

	"go.etcd.io/etcd/raft/v3/raftpb"

	"raftviz/cluster/internal/pending"
	"raftviz/cluster/view"
)

// Keep limits the number of kept steps, 0 for no limit. The recorder keeps fewer while they are large because of
// snapshots or of many messages in flight. The check of linearizability forgets no operation.
func (r *Recorder) Keep(steps int) {
	r.History.Keep(steps)
	r.large.keep = steps
}

// KeepLive is Keep for a live cluster. The clients' data also makes a step large, and their operations are forgotten with
// their steps.
func (r *Recorder) KeepLive(steps int) {
	r.Keep(steps)
	r.large.live = true
}

// Limit returns the argument of the last Keep or KeepLive.
func (r *Recorder) Limit() int { return r.large.keep }

const (
	// largeBytes is the size from which a step is large. It is about the size of a usual step.
	largeBytes = 512
	// MinLiveBytes is the room for large steps in a live cluster that keeps only a few steps. minLabBytes is that in
	// a lab, of which a guest has many.
	MinLiveBytes = 16 << 20
	minLabBytes  = 4 << 20
	// EntryBytes is about the memory that steps keep for an applied put without its data: its entry, its events and
	// its part of the store.
	EntryBytes = 1024
	// eventBytes is about the memory of another event, with its request or its reason.
	eventBytes = 256
)

// largeSteps limits the memory of large steps to about that of the usual steps that a lab keeps.
type largeSteps struct {
	// keep is the number of usual steps, 0 for no limit and for a recording.
	keep int
	live bool
	// list has the newest large steps, oldest first. bytes is the sum of their sizes.
	list  []largeStep
	bytes int
	// messages and requests are those of the last step.
	messages []view.InFlight
	requests []*view.Request
}

type largeStep struct{ number, bytes int }

// add adds the next step. If the large steps need too much memory, it returns how many steps can stay, else 0.
func (l *largeSteps) add(s *view.Step) (stay int) {
	size := l.size(s)
	if size < largeBytes {
		return 0
	}
	l.list, l.bytes = append(l.list, largeStep{s.Step, size}), l.bytes+size
	room := max(l.keep*largeBytes, minLabBytes)
	if l.live {
		room = max(room, MinLiveBytes)
	}
	if l.bytes <= room {
		return 0
	}
	for len(l.list) > 1 && l.bytes > room-room/8 {
		l.list, l.bytes = l.list[1:], l.bytes-l.list[0].bytes
	}
	return min(s.Step-l.list[0].number+2, l.keep)
}

// size returns the memory that the next step needs in addition to that of a usual step.
func (l *largeSteps) size(s *view.Step) (size int) {
	size = copiedBytes(l.messages, s.Messages) + copiedBytes(l.requests, s.Requests)
	l.messages, l.requests = s.Messages, s.Requests
	for i := range s.Events {
		if m := s.Events[i].Message(); m != nil && m.Snapshot != nil {
			size += len(m.Snapshot.Data)
		}
	}
	if l.live {
		size += clientBytes(s.Events)
	}
	return size
}

// clientBytes returns an upper bound for the memory that the events of a step keep because of clients' requests. A
// usual step has room for the overhead of one request.
func clientBytes(events []view.Event) int {
	data, overhead := 0, 0
	for i := range events {
		e := &events[i]
		if request := e.Request(); request != nil {
			data, overhead = data+pending.Size(request), overhead+eventBytes
		}
		if entry := e.Entry(); entry != nil { // the store has its own copy of the value
			data, overhead = data+len(entry.Data), overhead+EntryBytes
		}
		if m := e.Message(); m != nil {
			data += entriesBytes(m.Entries)
		}
		if rd := e.Ready(); rd != nil {
			if e.Kind == view.Took {
				data += readyBytes(rd)
			}
		}
	}
	return data + max(overhead-EntryBytes, 0)
}

// readyBytes returns the size of the data that is new in a Ready. The entries of a MsgApp are those of the log.
func readyBytes(r *view.Ready) int {
	size := entriesBytes(r.Entries)
	if r.Snapshot != nil {
		size += 2 * len(r.Snapshot.Data) // the store is made from it
	}
	for _, m := range r.Messages {
		if m.Snapshot != nil {
			size += len(m.Snapshot.Data)
		} else if m.Type == raftpb.MsgProp {
			size += entriesBytes(m.Entries)
		}
	}
	return size
}

func entriesBytes(entries []raftpb.Entry) (size int) {
	for i := range entries {
		size += len(entries[i].Data)
	}
	return size
}

// copiedBytes returns the size of a list, or 0 if it shares its array with the list before.
func copiedBytes[T any](before, now []T) int {
	if len(now) == 0 || cap(before) > 0 && &before[:cap(before)][cap(before)-1] == &now[:cap(now)][cap(now)-1] {
		return 0
	}
	return cap(now) * int(unsafe.Sizeof(now[0]))
}

// append adds a step to the history, and drops old steps if there are too many.
func (r *Recorder) append(s *view.Step) {
	if r.large.keep > 0 {
		if stay := r.large.add(s); stay > 0 {
			r.History.Keep(stay)
			defer r.History.Keep(r.large.keep)
		}
	}
	if !r.History.Append(s) || r.Safety == nil {
		return
	}
	if r.large.keep > 0 && !r.large.live { // only commands make requests, and a script's verdict must not depend on its length
		r.Safety.ForgetEntries(r.History.Step(0))
	} else {
		r.Safety.Forget(r.History.Step(0))
		r.newestPuts.forget(r.History.Oldest())
	}
}
