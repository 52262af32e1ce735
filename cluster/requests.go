package cluster

import (
	"cmp"
	"iter"
	"slices"

	"raftviz/cluster/view"
)

// requests has the clients' requests that have no answer yet.
type requests struct {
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

// maxListedLive is the value of maxListed in a live cluster. There, thousands of requests can wait
// for an answer, if clients do not wait for a commit.
const maxListedLive = 64

// newRequests returns an empty list. Views get at most maxListed of its requests.
func newRequests(maxListed int) requests {
	return requests{maxListed: maxListed, bytes: map[view.NodeID]int{}}
}

// nextID returns the ID of a new request.
func (r *requests) nextID() uint64 {
	r.lastID++
	return r.lastID
}

// add adds the newest requests.
func (r *requests) add(asked ...*view.Request) {
	for _, one := range asked {
		r.bytes[one.Node] += requestBytes(one)
	}
	room := min(len(asked), r.maxListed-len(r.listed))
	r.listed, r.unlisted = append(r.listed, asked[:room]...), append(r.unlisted, asked[room:]...)
}

func requestBytes(r *view.Request) int { return len(r.Key) + len(r.Value) }

// all returns the requests, oldest first.
func (r *requests) all() iter.Seq[*view.Request] {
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

// find returns the request with this ID, nil if it does not wait for an answer.
func (r *requests) find(id uint64) *view.Request {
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

// remove removes a request that has its answer now.
func (r *requests) remove(answered *view.Request) {
	r.bytes[answered.Node] -= requestBytes(answered)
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
func (r *requests) removeUnlisted(i int) {
	if i > len(r.unlisted)/2 {
		r.unlisted = slices.Delete(r.unlisted, i, i+1)
		return
	}
	copy(r.unlisted[1:], r.unlisted[:i])
	r.unlisted[0] = nil
	r.unlisted = r.unlisted[1:]
}

// fillListed moves the oldest unlisted requests to listed, as long as that has room.
func (r *requests) fillListed() {
	for len(r.listed) < r.maxListed && len(r.unlisted) > 0 {
		r.listed = append(r.listed, r.unlisted[0])
		r.removeUnlisted(0)
	}
}

// removeAll removes the requests for which lost returns true, and returns them, oldest first.
func (r *requests) removeAll(lost func(*view.Request) bool) (removed []*view.Request) {
	for one := range r.all() {
		if lost(one) {
			removed = append(removed, one)
			r.bytes[one.Node] -= requestBytes(one)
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
