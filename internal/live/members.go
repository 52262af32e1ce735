package live

import (
	"encoding/json"
	"errors"
	"io/fs"
	"maps"
	"net"
	"net/url"
	"os"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"sync"

	"go.etcd.io/etcd/raft/v3/raftpb"

	"raftviz/cluster/disk"
	"raftviz/cluster/endpoint"
	"raftviz/cluster/say"
	"raftviz/cluster/view"
)

// members knows the URLs of the members. It is safe for concurrent use.
//
// Only the ConfChange that adds a member has its URL. Snapshots and raft's configuration do
// not, so after compaction a restarted raftexample has voters that it cannot reach (its bug
// 19). Here a file in the data directory keeps the URLs.
type members struct {
	// listed is the number of Config.Peers.
	listed int
	mu     sync.Mutex
	// node is the only member that runs in this process. It is 0 if all members run here, except
	// for those that other processes have added.
	node view.NodeID
	byID map[view.NodeID]member
	// path is the path of the file, "" before load or if there is no file.
	path string
	// lacksRemovals is set if an older release has written the file. Only load changes it.
	lacksRemovals bool
}

// fileName is the name of the file in the data directory.
const fileName = "members.json"

// member is what this process knows about a member.
type member struct {
	known
	// refused is set while the member is removed from the configuration. Its requests are refused.
	refused bool
	// wasAdded is set once this process has applied a change that adds the member with its URL. The first entries have no URL.
	wasAdded bool
	// sought is set while a goroutine asks other members for the URL.
	sought bool
}

// known is the part of a member that the file keeps.
type known struct {
	// URL is the URL of the peer port, "" if it is unknown.
	URL string `json:"url"`
	// Elsewhere is set if the member runs in another process although the others run here.
	Elsewhere bool `json:"elsewhere,omitempty"`
	// Promised is set once the member, which runs in another process, has acknowledged
	// entries or voted. These are its promises, and only its own files have them. If it loses
	// the files, it must not start again.
	Promised bool `json:"promised,omitempty"`
	// Removed is set once the member has left the configuration. It stays set if the member is added again.
	Removed bool `json:"removed"`
}

// get returns a copy of what is known about a member.
func (m *members) get(id view.NodeID) member {
	m.mu.Lock()
	defer m.mu.Unlock()
	return m.byID[id]
}

// change calls f, which can change the member, and saves the file if necessary. If the file cannot
// be written, the cluster continues, but the next run does not know about the change.
func (m *members) change(id view.NodeID, f func(*member)) {
	m.mu.Lock()
	defer m.mu.Unlock()
	one := m.byID[id]
	before := one.known
	f(&one)
	m.byID[id] = one
	if one.known == before || m.path == "" {
		return
	}
	file := map[view.NodeID]known{}
	for id, one := range m.byID {
		if one.URL != "" {
			file[id] = one.known
		}
	}
	if data, err := json.MarshalIndent(file, "", "  "); err == nil {
		_ = disk.Replace(m.path, append(data, '\n'), 0o600)
	}
}

// reachable returns the members whose URLs are known, sorted by ID.
func (m *members) reachable() []view.NodeID {
	m.mu.Lock()
	defer m.mu.Unlock()
	return slices.DeleteFunc(slices.Sorted(maps.Keys(m.byID)), func(id view.NodeID) bool { return m.byID[id].URL == "" })
}

// newMembers returns the members that a cluster is started with. It returns an error if the Config is
// not valid.
func newMembers(c Config) (*members, error) {
	m := &members{listed: len(c.Peers), node: c.Node, byID: map[view.NodeID]member{}}
	switch {
	case len(c.Peers) == 0 || len(c.Peers) > view.MaxNodes:
		return nil, say.Errorf("cluster: %d members are named; 1-%d is allowed", len(c.Peers), view.MaxNodes)
	case int(c.Node) > len(c.Peers):
		return nil, say.Errorf("id: member %d is not in the cluster; 1-%d is allowed; a new member needs --join, and its URL at the end of --cluster", c.Node, len(c.Peers))
	case c.Join && c.Node == 0:
		return nil, say.Errorf("join: only one member can join; give its ID with --id")
	}
	for i, text := range c.Peers {
		if err := CheckURL(text); err != nil {
			return nil, say.Errorf("cluster: member %d: %w", i+1, err)
		}
		m.byID[view.NodeID(i+1)] = member{known: known{URL: text}}
	}
	if c.Node == 0 { // a single member checks this when it has read its files: see Cluster.up
		if err := checkDistinct(c.Peers); err != nil {
			return nil, err
		}
	}
	return m, nil
}

// checkDistinct returns an error if two members have the same URL. It is for the first members of a cluster. A later one can
// have the URL of a member that it replaces.
func checkDistinct(peers []string) error {
	for i, text := range peers {
		if j := slices.Index(peers, text); j < i && !anyPort(text) {
			return say.Errorf("cluster: members %d and %d are both at %s; give each member its own URL", j+1, i+1, text)
		}
	}
	return nil
}

// CheckURL returns an error of one line if text is not the URL of a peer port.
func CheckURL(text string) error {
	if u, err := url.Parse(text); err == nil {
		_, port, _ := net.SplitHostPort(u.Host) // the port is empty after an error
		_, err = strconv.ParseUint(port, 10, 16)
		if err == nil && u.Scheme == "http" && (u.Path == "" || u.Path == "/") && u.User == nil && u.RawQuery == "" {
			return nil
		}
	}
	const shownColumns = 60 // the text can be the body of a request
	return say.Errorf("%q is not a peer URL; it must be http://HOST:PORT, like http://127.0.0.1:12379", say.Cut(text, shownColumns))
}

// anyPort reports whether a URL has port 0, so that the operating system chooses a free port.
func anyPort(text string) bool {
	u, err := url.Parse(text)
	return err == nil && u.Port() == "0"
}

// load reads the file in the data directory dir. From then on, change saves it. If dir is "", there
// is no file.
func (m *members) load(dir string) error {
	if dir == "" {
		return nil
	}
	m.mu.Lock()
	defer m.mu.Unlock()
	m.path = filepath.Join(dir, fileName)
	data, err := os.ReadFile(m.path)
	if errors.Is(err, fs.ErrNotExist) {
		return nil
	}
	var file map[view.NodeID]struct {
		known
		Removed *bool `json:"removed"` // nil in the file of an older release
	}
	if err == nil {
		err = json.Unmarshal(data, &file)
	}
	if err != nil {
		return say.Errorf("data directory %q: %s cannot be read: %v; restore or remove the file", dir, fileName, err)
	}
	m.lacksRemovals = true
	for id, stored := range file {
		k := stored.known
		if stored.Removed != nil {
			k.Removed, m.lacksRemovals = *stored.Removed, false
		}
		if err := CheckURL(k.URL); err != nil || id < 1 || id > view.MaxNodes {
			return say.Errorf("data directory %q: %s is damaged: it has member %d with the URL %q; restore or remove the file", dir, fileName, id, k.URL)
		}
		if one, given := m.byID[id]; given {
			k = known{URL: one.URL, Promised: k.Promised, Removed: k.Removed} // the command line has the current URL
		}
		m.byID[id] = member{known: k}
	}
	return nil
}

// learn stores the URL of a member from the change that adds it.
//
// If all members run in this process, a new member gets its URL here before the change is proposed. So
// if the member has no URL yet, another process has added it, and the member runs in that process.
func (m *members) learn(cc raftpb.ConfChangeV2) {
	if len(cc.Changes) != 1 || cc.Changes[0].Type == raftpb.ConfChangeRemoveNode || CheckURL(string(cc.Context)) != nil {
		return
	}
	id := view.NodeID(cc.Changes[0].NodeID) // at most view.MaxNodes: see node.Admits
	if id == 0 {
		return // raft ignores such a change, which raftexample proposes after POST /0
	}
	elsewhere := m.node == 0 && m.url(id) == ""
	if elsewhere || !m.local(id) {
		m.change(id, func(one *member) {
			one.URL, one.Elsewhere, one.wasAdded = string(cc.Context), one.Elsewhere || elsewhere, true
		})
	}
}

// setURL sets the URL of a member.
func (m *members) setURL(id view.NodeID, url string) {
	m.change(id, func(one *member) { one.URL = url })
}

// notePromise sets Promised for the sender of a message if the message shows that the sender has
// voted or acknowledged entries. The file is saved before raft gets the message.
func (m *members) notePromise(msg *raftpb.Message) {
	switch msg.Type {
	case raftpb.MsgVote, raftpb.MsgApp, raftpb.MsgHeartbeat, raftpb.MsgSnap: // the sender has voted for itself
	case raftpb.MsgVoteResp:
		if msg.Reject {
			return
		}
	case raftpb.MsgAppResp:
		if msg.Reject || msg.Index == 0 {
			return
		}
	default:
		return
	}
	m.setPromised(msg.From)
}

// setPromised sets Promised for a member that runs in another process. It ignores all other IDs.
func (m *members) setPromised(id uint64) {
	peer := view.NodeID(id)
	if peer <= view.MaxNodes && !m.local(peer) && m.url(peer) != "" && !m.get(peer).Promised {
		m.change(peer, func(one *member) { one.Promised = true })
	}
}

// local reports whether a member runs in this process, or will run here when it starts.
func (m *members) local(id view.NodeID) bool {
	if m.node != 0 {
		return id == m.node
	}
	return !m.get(id).Elsewhere
}

// url returns the URL of a member's peer port, "" if it is unknown.
func (m *members) url(id view.NodeID) string { return m.get(id).URL }

// hasHost reports whether the URL of some member has this host name.
func (m *members) hasHost(name string) bool {
	return slices.ContainsFunc(m.reachable(), func(id view.NodeID) bool {
		u, err := url.Parse(m.url(id))
		return err == nil && strings.EqualFold(u.Hostname(), name)
	})
}

// host returns the host and port at which a local member listens. If the member has no URL yet, it
// gets the default one.
func (m *members) host(id view.NodeID) string {
	if m.url(id) == "" {
		m.setURL(id, endpoint.DefaultPeer(id))
	}
	u, err := url.Parse(m.url(id))
	if err != nil {
		return ""
	}
	return u.Host
}

// bound sets the port in the URL of a member if the operating system has chosen the port.
func (m *members) bound(id view.NodeID, port int) {
	if u, err := url.Parse(m.url(id)); err == nil && u.Port() == "0" {
		u.Host = net.JoinHostPort(u.Hostname(), strconv.Itoa(port))
		m.setURL(id, u.String())
	}
}
