package live

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net/http"
	"slices"
	"strconv"
	"strings"
	"sync"
	"time"

	"raftviz/cluster/say"
	"raftviz/cluster/view"
)

// membersPath is the path on the peer port at which raftviz returns the URLs of all members, as JSON.
// membersPath/N returns what this process knows about member N. raftexample has no such paths.
const membersPath = "/_raftviz/members"

// askTime is the maximum time to wait for the answer of another member.
const askTime = time.Second

// maxMembersBytes is the maximum size of such an answer.
const maxMembersBytes = 16 << 10

// aboutMember is the answer at membersPath/N.
type aboutMember struct {
	known
	// Unlisted is set if the process was started with a list of members that ends before this one.
	Unlisted bool `json:"unlisted,omitempty"`
	// Added is set if the process knows that the member was added to the running cluster.
	Added bool `json:"added,omitempty"`
}

// serve answers a request below membersPath.
func (m *members) serve(w http.ResponseWriter, r *http.Request) {
	if r.Method != http.MethodGet {
		w.Header().Set("Allow", http.MethodGet)
		http.Error(w, "Method not allowed", http.StatusMethodNotAllowed)
		return
	}
	var answer any
	if r.URL.Path == removedPath {
		answer = m.allRemoved()
	} else if one, ok := strings.CutPrefix(r.URL.Path, membersPath+"/"); ok {
		id, err := strconv.Atoi(one)
		if err != nil || id < 1 || id > view.MaxNodes {
			http.NotFound(w, r)
			return
		}
		one := m.get(view.NodeID(id))
		answer = aboutMember{one.known, id > m.listed, one.wasAdded}
	} else {
		urls := map[view.NodeID]string{}
		for _, id := range m.reachable() {
			urls[id] = m.url(id)
		}
		answer = urls
	}
	w.Header().Set("Content-Type", "application/json")
	_ = json.NewEncoder(w).Encode(answer)
}

// Forgotten is the error of Start for a member that has voted or acknowledged entries before, but has
// lost its files.
type Forgotten struct{ error }

// checkNew asks all other members whether member id, whose files are empty, has voted or acknowledged
// entries before: see known.Promised. If so, the member must not start, and checkNew returns a
// *Forgotten. checkNew ignores members that do not answer within askTime. If a member answers, but
// does not know this path, like raftexample, checkNew sets the warning. It also warns of a forgotten Join, and of different lists.
func (c *Cluster) checkNew(id view.NodeID) error {
	peers := slices.DeleteFunc(c.members.reachable(), func(peer view.NodeID) bool { return peer == id })
	said := make([]aboutMember, len(peers))
	unable := make([]bool, len(peers))
	var asked sync.WaitGroup
	for i, peer := range peers {
		asked.Go(func() {
			answered, err := c.members.fetch(c.ended, peer, fmt.Sprintf("%s/%d", membersPath, id), &said[i])
			unable[i] = answered && err != nil
		})
	}
	asked.Wait()
	if i := slices.IndexFunc(said, func(k aboutMember) bool { return k.Promised }); i >= 0 {
		return &Forgotten{say.Errorf("%[1]v has no files, but %[2]v knows that %[1]v has acknowledged entries or voted before; remove %[1]v, and add a new member with an unused ID and an empty directory", id, peers[i])}
	}
	if i := slices.Index(unable, true); i >= 0 {
		c.Warning = say.New("%[1]v cannot say whether %[2]v has acknowledged entries before; if %[2]v has lost its files, acknowledged writes can be lost", peers[i], id)
	}
	added := slices.IndexFunc(said, func(k aboutMember) bool { return k.Added })
	unlisted := slices.IndexFunc(said, func(k aboutMember) bool { return k.Unlisted })
	switch {
	case c.config.Join:
	case added >= 0:
		c.Warning = say.New("--join is missing: %[1]v knows that %[2]v was added to the running cluster, but %[2]v begins a log of its own; remove %[2]v, and start a member with an unused ID and --join", peers[added], id)
	case unlisted >= 0: // either list can be the wrong one, and the logs can still agree
		c.Warning = say.New("the lists in --cluster differ: %v was started without %v; all first members need the same list, and a later member needs --join", peers[unlisted], id)
	}
	return nil
}

// ask asks a member for all URLs, and stores those that are unknown here. It ignores errors.
func (m *members) ask(ctx context.Context, of view.NodeID) {
	urls := map[view.NodeID]string{}
	if _, err := m.fetch(ctx, of, membersPath, &urls); err != nil {
		return
	}
	for id, url := range urls {
		if id >= 1 && id <= view.MaxNodes && m.url(id) == "" && CheckURL(url) == nil {
			m.setURL(id, url)
		}
	}
}

// fetch reads JSON from a path of a member's peer port. answered reports whether the member has
// answered at all, even if the answer is an error or no JSON.
func (m *members) fetch(ctx context.Context, of view.NodeID, path string, into any) (answered bool, err error) {
	client := http.Client{Timeout: askTime, Transport: &http.Transport{DisableKeepAlives: true}}
	r, err := http.NewRequestWithContext(ctx, http.MethodGet, m.url(of)+path, nil)
	if err != nil {
		return false, err
	}
	answer, err := client.Do(r)
	if err != nil {
		return false, err
	}
	defer answer.Body.Close()
	if answer.StatusCode != http.StatusOK {
		return true, errors.New(answer.Status)
	}
	return true, json.NewDecoder(io.LimitReader(answer.Body, maxMembersBytes)).Decode(into)
}
