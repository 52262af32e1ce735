package act

import (
	"fmt"
	"strconv"

	"go.etcd.io/etcd/raft/v3/raftpb"

	"raftviz/cluster/debuggee/wire"
	"raftviz/cluster/disk"
	"raftviz/cluster/internal/agreement"
	"raftviz/cluster/internal/pin"
	"raftviz/cluster/internal/steplog"
	"raftviz/cluster/say"
	"raftviz/cluster/sim"
	"raftviz/cluster/view"
)

// ownService is the Service of raftviz's own nodes.
type ownService struct{ sim *sim.Cluster }

func (ownService) BeforeCrash(*sim.Member) {}
func (ownService) Unjudged(int) *say.Text  { return nil }

func (o ownService) CheckLinearizable(at int) []*view.Violation {
	return o.sim.Log.Safety.Linearizable(at)
}

func (o ownService) HasCodeFailed(n *view.Node) bool { return o.sim.Members.Get(n.ID).HasCodeFailed }

func (o ownService) TakeFiles(m *sim.Member, step int) (*disk.Taken, error) {
	return o.sim.Log.TakeFiles(m, step)
}

func (o ownService) Put(m *sim.Member, r *view.Request, noWait bool) error {
	r.NoWait = noWait
	o.sim.Log.Ask(r)
	dropped, failure := o.sim.Clients.Propose(m, r)
	return RecordRequests(o.sim, m, dropped, failure)
}

func (o ownService) Read(m *sim.Member, key string) error {
	r := o.sim.Clients.NewRequest(view.ReadRequest, m, key, "")
	o.sim.Log.Ask(r)
	if why := m.NotServing(); why != nil {
		return RecordRequests(o.sim, m, why, nil)
	}
	if m.Now.Lead == 0 {
		return RecordRequests(o.sim, m, fmt.Errorf("%v knows no leader at term %d", m.ID, m.Now.Term), nil)
	}
	// A cluster of one node confirms the read within this call and must find the request.
	o.sim.Requests.Add(r)
	failure := m.Node.ReadIndex(strconv.FormatUint(r.ID, 10))
	return o.sim.Host.Done(m, failure, view.Step{Kind: view.KindRequest})
}

func (o ownService) Get(m *sim.Member, key string) error {
	r := &view.Request{Kind: view.GetRequest, Node: m.ID, Key: key, Step: o.sim.Log.Len()}
	o.sim.Log.Ask(r)
	if why := m.NotServing(); why != nil {
		return RecordRequests(o.sim, m, why, nil)
	}
	r.Value, r.Found = m.Node.Store().Lookup(key)
	o.sim.Log.Emit(view.Event{Kind: view.Got, Node: m.ID}.About(r))
	return o.sim.Log.Record(view.Step{Kind: view.KindRequest, Node: m.ID})
}

func (o ownService) HTTP(m *sim.Member, r wire.Request, p pin.Pin) error {
	parameter := Linearizable
	if r.Method == "PUT" {
		parameter = WaitForCommit
	}
	uri, waits := CutParameter(r.Target, parameter)
	switch key := keyOf(o.sim, uri, p.Release); {
	case key == "":
	case r.Method == "PUT" && p.Release == pin.Release09:
		return putAnyKey(o.sim, key, r.Body, m.ID, !waits)
	case r.Method == "PUT":
		return Put(o.sim, key, r.Body, m.ID, !waits)
	case r.Method == "GET" && waits:
		return Read(o.sim, key, m.ID, p)
	case r.Method == "GET":
		return Get(o.sim, key, m.ID)
	}
	return say.Errorf("http: raftviz's own nodes take PUT /KEY, also with ?%s, and GET /KEY, also with ?%s", WaitForCommit, Linearizable)
}

func (ownService) Fill(m *sim.Member, count int) (dropped, failure error) {
	return m.Node.ProposeAll(make([]raftpb.Entry, count))
}

func (ownService) ProposeChange(m *sim.Member, cc raftpb.ConfChangeI) (dropped, failure error) {
	return m.Node.ProposeConfChange(cc)
}

// Compare reads the stores, so each node answers.
func (o ownService) Compare(pin.Release) (*Comparison, error) {
	if !o.sim.Mode.RunsByItself() {
		if err := Settle(o.sim); err != nil {
			return nil, err
		}
	}
	c := NewComparison(o.sim, func(*sim.Member) bool { return true })
	past := agreement.Read(o.sim.Log.History.Kept().Walk)
	for _, key := range past.KeysAnd(say.Each(c.Nodes, o.sim.Members.Node)) {
		row := view.ComparedRow{Request: "GET /" + key, Key: key}
		for _, id := range c.Nodes {
			get := view.Request{Kind: view.GetRequest}
			get.Value, get.Found = o.sim.Members.Node(id).KV.Get(key)
			row.Answers = append(row.Answers, steplog.SuccessOf(&get))
		}
		var put *view.Request
		var values []string
		if o.sim.Mode.IsVirtual() { // there, the steps lack the puts of other processes
			put, values = past.Allowed(key, c.Applied)
		}
		c.Asked, c.Answered = c.Asked+1, c.Answered+1
		if JudgeRow(&row, agreement.Question{Nodes: c.Nodes, Answers: row.Answers, Logged: values}, put); row.Wrong != nil {
			c.Rows = []view.ComparedRow{row}
			break
		}
	}
	return c, nil
}
