package api

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"net/http"
	"slices"
	"strconv"
	"strings"

	"go.etcd.io/etcd/raft/v3/raftpb"

	"raftviz/cluster/act"
	"raftviz/cluster/endpoint"
	"raftviz/cluster/view"
	"raftviz/internal/live"
)

// This file changes and lists the members.

// changeTicks is how long a client waits for the commit of a change, as it does for that of a put.
const changeTicks = 50

var (
	errLastVoter = errors.New("the last voter cannot be removed")
	errOtherURL  = errors.New("this ID is a member with another URL; a new member needs a new ID")
)

// change is a request to add or to remove a member.
type change struct {
	member view.NodeID
	adds   bool
}

// changeMember serves POST /ID, which adds a member at url, and DELETE /ID, which removes one.
func (h *handler) changeMember(w http.ResponseWriter, r *http.Request, url string) error {
	path, commit := act.CutParameter(r.RequestURI, act.WaitForCommit)
	// Base 0 accepts numbers like 0x4, as raftexample does.
	id, err := strconv.ParseUint(strings.TrimPrefix(path, "/"), 0, 64)
	c := change{view.NodeID(id), r.Method == http.MethodPost}
	switch {
	case err != nil:
		return &endpoint.Invalid{Reason: "Failed on " + r.Method}
	case id < 1 || id > view.MaxNodes:
		return &endpoint.Invalid{Reason: "member " + strconv.FormatUint(id, 10) + " is out of range; members are 1-" + strconv.Itoa(view.MaxNodes)}
	case c.adds && h.hasOtherURL(c.member, url):
		return errOtherURL
	case c.adds:
		err = h.Add(r.Context(), c.member, url)
	case c.member == h.ID() && isOnlyVoter(h.node()):
		return errLastVoter // each node would skip the entry
	default:
		err = h.Remove(r.Context(), c.member)
	}
	if err == nil && commit {
		err = h.awaitChange(r.Context(), c)
	}
	if err == nil {
		w.WriteHeader(http.StatusNoContent)
	}
	return err
}

// hasOtherURL reports whether an ID is a member at another valid URL. Its addition would not move it on all nodes.
func (h *handler) hasOtherURL(id view.NodeID, url string) bool {
	n, known := h.node(), h.peerURL(id)
	isMember := n != nil && n.Up && n.Config.Has(id)
	return isMember && known != "" && known != url && live.CheckURL(url) == nil
}

func isOnlyVoter(n *view.Node) bool {
	return n != nil && n.Up && slices.Equal(n.Config.Voters, []view.NodeID{n.ID})
}

// awaitChange waits until the node has applied a change that is in the leader's log. It reads the steps, so it works for
// each kind of Member.
func (h *handler) awaitChange(ctx context.Context, c change) error {
	ctx, cancel := context.WithTimeout(ctx, answerTime) // the ticks of a paused cluster do not pass
	defer cancel()
	lastTick := h.Record().View().Tick + changeTicks
	for range endpoint.Every(ctx, leaderPoll) {
		v := h.Record().View()
		if n := v.Node(h.ID()); c.isAppliedBy(n) || n == nil || !n.Up || v.Tick >= lastTick {
			break
		}
	}
	if c.isAppliedBy(h.node()) { // also after ctx has ended: a process stops when its last node is removed
		return nil
	}
	return fmt.Errorf("%v has not applied the change in time; it may still commit", h.ID())
}

// isAppliedBy reports whether a node has the configuration that the change asks for, and would accept the next change.
func (c change) isAppliedBy(n *view.Node) bool {
	switch {
	case n == nil:
		return false
	case c.member == n.ID && !c.adds && n.Removed:
		return true
	case !n.Up || hasUnfinishedChange(n):
		return false
	case c.adds:
		return n.Config.IsVoter(c.member)
	}
	return !n.Config.Has(c.member)
}

// hasUnfinishedChange reports whether a node's log has a change that its raft does not count as applied. raft does so
// only in Advance.
func hasUnfinishedChange(n *view.Node) bool {
	isChange := func(e raftpb.Entry) bool { return e.Type != raftpb.EntryNormal }
	awaitsAdvance := n.Ready != nil && slices.ContainsFunc(n.Ready.CommittedEntries, isChange)
	return awaitsAdvance || n.Log.NextConfChange(n.Applied+1) != 0
}

// listedMember is an element of the answer to GET /_raftviz/members. The small node has the same fields.
type listedMember struct {
	ID view.NodeID `json:"id"`
	// URL is the URL of the peer port. It is "" if it is unknown, and in a lab.
	URL     string `json:"url"`
	Learner bool   `json:"learner"`
}

// members serves GET /_raftviz/members with the configuration that the node has applied.
func (h *handler) members(w http.ResponseWriter, r *http.Request) {
	if _, confirmed := act.CutParameter(r.RequestURI, act.Linearizable); confirmed {
		if _, _, err := h.Get(r.Context(), r.URL.Path, true); err != nil { // the node catches up for the read of any key
			h.refuse(w, r, err)
			return
		}
	}
	n := h.node()
	if n == nil || !n.Up {
		h.refuse(w, r, fmt.Errorf("%v is down", h.ID()))
		return
	}
	list := []listedMember{}
	for id := view.NodeID(1); id <= view.MaxNodes; id++ {
		if n.Config.Has(id) {
			list = append(list, listedMember{id, h.peerURL(id), !n.Config.IsVoter(id)})
		}
	}
	w.Header().Set("Content-Type", "application/json")
	_ = json.NewEncoder(w).Encode(list) // an error means that the client has gone
}

// peerURL returns the URL of a member's peer port. Only a live cluster has such ports.
func (h *handler) peerURL(id view.NodeID) string {
	if m, isLive := h.Member.(*liveMember); isLive {
		return m.cluster.Address(id)
	}
	return ""
}
