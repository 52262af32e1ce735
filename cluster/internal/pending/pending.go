// Package pending keeps the clients' requests that have no answer yet, in a list that views can share.
package pending

import (
	"cmp"
	"iter"
	"slices"

	"raftviz/cluster/view"
)

// Requests has the requests without an answer, and gives IDs to new ones.
type Requests struct {
	// lastID is the ID of the newest request.
	lastID uint64
	// listed has the oldest requests, at most maxListed, sorted by ID. Views share the slice, so its elements never
	// change.
	listed    []*view.Request
	maxListed int
	// unlisted has the newer requests, sorted by ID. No view refers to it, so an answer needs no copy of it.
	unlisted []*view.Request
	// bytes has for each node the size of the keys and values of its requests.
	bytes map[view.NodeID]int
}

// New returns an empty list. Views get at most maxListed of its requests.
func New(maxListed int) Requests {
	return Requests{maxListed: maxListed, bytes: map[view.NodeID]int{}}
}

// NextID returns the ID of a new request.
func (r *Requests) NextID() uint64 {
	r.lastID++
	return r.lastID
}

// LastID returns the ID of the newest request, 0 for none.
func (r *Requests) LastID() uint64 { return r.lastID }

// SkipTo makes the IDs of new requests higher than id.
func (r *Requests) SkipTo(id uint64) { r.lastID = max(r.lastID, id) }

// Add adds the newest requests.
func (r *Requests) Add(asked ...*view.Request) {
	for _, one := range asked {
		r.bytes[one.Node] += Size(one)
	}
	room := min(len(asked), r.maxListed-len(r.listed))
	r.listed, r.unlisted = append(r.listed, asked[:room]...), append(r.unlisted, asked[room:]...)
}

// Size returns the size of the key and the value of a request, in bytes.
func Size(r *view.Request) int { return len(r.Key) + len(r.Value) }

// BytesAt returns the sum of the sizes of a node's requests.
func (r *Requests) BytesAt(id view.NodeID) int { return r.bytes[id] }

// Listed returns the oldest requests, for a view. The slice never changes.
func (r *Requests) Listed() []*view.Request { return r.listed }

// All returns the requests, oldest first.
func (r *Requests) All() iter.Seq[*view.Request] {
	return func(yield func(*view.Request) bool) {
		for _, list := range [...][]*view.Request{r.listed, r.unlisted} {
			for _, one := range list {
				if !yield(one) {
					return
				}
			}
		}
	}
}

// Find returns the request with this ID, nil if it does not wait for an answer.
func (r *Requests) Find(id uint64) *view.Request {
	if i, found := searchRequest(r.listed, id); found {
		return r.listed[i]
	}
	if i, found := searchRequest(r.unlisted, id); found {
		return r.unlisted[i]
	}
	return nil
}

func searchRequest(list []*view.Request, id uint64) (index int, found bool) {
	return slices.BinarySearchFunc(list, id, func(r *view.Request, id uint64) int { return cmp.Compare(r.ID, id) })
}

// Remove removes a request that has its answer now.
func (r *Requests) Remove(answered *view.Request) {
	r.bytes[answered.Node] -= Size(answered)
	switch i, listed := searchRequest(r.listed, answered.ID); {
	case !listed:
		i, _ = searchRequest(r.unlisted, answered.ID)
		r.removeUnlisted(i)
	case i == 0:
		r.listed = r.listed[1:] // the usual case, which needs no copy
	default:
		r.listed = slices.Concat(r.listed[:i], r.listed[i+1:])
	}
	r.fillListed()
}

// removeUnlisted removes the i-th unlisted request. It moves the shorter side of the list.
func (r *Requests) removeUnlisted(i int) {
	if i > len(r.unlisted)/2 {
		r.unlisted = slices.Delete(r.unlisted, i, i+1)
		return
	}
	copy(r.unlisted[1:], r.unlisted[:i])
	r.unlisted[0] = nil
	r.unlisted = r.unlisted[1:]
}

// fillListed moves the oldest unlisted requests to listed, as long as that has room.
func (r *Requests) fillListed() {
	for len(r.listed) < r.maxListed && len(r.unlisted) > 0 {
		r.listed = append(r.listed, r.unlisted[0])
		r.removeUnlisted(0)
	}
}

// RemoveAll removes the requests for which lost returns true, and returns them, oldest first.
func (r *Requests) RemoveAll(lost func(*view.Request) bool) (removed []*view.Request) {
	for one := range r.All() {
		if lost(one) {
			removed = append(removed, one)
			r.bytes[one.Node] -= Size(one)
		}
	}
	if len(removed) > 0 {
		r.listed, r.unlisted = slices.DeleteFunc(slices.Clone(r.listed), lost), slices.DeleteFunc(r.unlisted, lost)
		r.fillListed()
		if len(r.listed) == 0 {
			r.listed = nil // releases up to 1b4c0dad compare saved sessions with this form
		}
	}
	return removed
}
