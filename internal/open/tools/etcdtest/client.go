//go:build linux

package etcdtest

import (
	"bytes"
	"encoding/json"
	"fmt"
	"io"
	"net/http"
	"time"
)

// Object is a request in JSON. Keys and values must be []byte, which becomes base64.
type Object = map[string]any

// Status is what a member says about itself.
type Status struct {
	Header struct {
		Cluster uint64 `json:"cluster_id,string"`
		Member  uint64 `json:"member_id,string"`
	}
	Leader, RaftTerm uint64 `json:",string"`
	IsLearner        bool
	// Errors has the active alarms, such as "memberID:1 alarm:NOSPACE".
	Errors []string
}

var client = &http.Client{Timeout: 2 * time.Second, Transport: &http.Transport{MaxIdleConnsPerHost: 32}}

// Call sends a request to a route such as "kv/put", and waits up to 2 s. response can be nil.
func (m *Member) Call(route string, request Object, response any) error {
	if m.PID() == 0 && !m.RunsElsewhere {
		return fmt.Errorf("%s does not run", m.Name)
	}
	body, err := json.Marshal(request)
	m.cluster.check(err)
	post, err := http.NewRequest(http.MethodPost, m.ClientURL()+"/v3/"+route, bytes.NewReader(body))
	m.cluster.check(err)
	if token := m.cluster.token.Load(); token != nil {
		post.Header.Set("Authorization", *token)
	}
	answer, err := client.Do(post)
	if err != nil {
		return err
	}
	defer answer.Body.Close()
	body, err = io.ReadAll(answer.Body)
	if answer.StatusCode != http.StatusOK {
		return fmt.Errorf("%s on %s: %s", route, m.Name, body)
	}
	if err != nil || response == nil {
		return err
	}
	return json.Unmarshal(body, response)
}

// Put writes a key.
func (m *Member) Put(key, value string) error {
	return m.Call("kv/put", Object{"key": []byte(key), "value": []byte(value)}, nil)
}

// Status asks for the status. After a start, a member may not answer until it has reached a quorum.
func (m *Member) Status() (s Status, err error) {
	err = m.Call("maintenance/status", Object{}, &s)
	return s, err
}

// Add asks m to add another member, and returns the new ID. etcd refuses this for 5 s after a peer has connected.
func (m *Member) Add(other *Member, learner bool) (uint64, error) {
	var response struct {
		Member struct {
			ID uint64 `json:",string"`
		}
	}
	err := m.Call("cluster/member/add", Object{"peerURLs": []string{other.PeerURL()}, "isLearner": learner}, &response)
	return response.Member.ID, err
}

// MovePeerURL asks m to store the present peer URL of another member, which has the given ID.
func (m *Member) MovePeerURL(other *Member, id uint64) error {
	return m.Call("cluster/member/update", Object{"ID": id, "peerURLs": []string{other.PeerURL()}}, nil)
}
