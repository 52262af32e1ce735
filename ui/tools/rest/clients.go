//go:build !js

package rest

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"log"
	"net"
	"net/http"
	"net/url"
	"slices"
	"strconv"
	"strings"
	"time"

	tea "github.com/charmbracelet/bubbletea"

	"raftviz/cluster"
	"raftviz/cluster/command"
	"raftviz/cluster/endpoint"
	"raftviz/cluster/realtime"
	"raftviz/cluster/say"
	"raftviz/cluster/setting"
	"raftviz/cluster/view"
	"raftviz/ui/frame"
	"raftviz/ui/internal/caption/subject"
	"raftviz/ui/internal/pane/offer"
	"raftviz/ui/screen"
	"raftviz/ui/screen/cmdrunner"
	"raftviz/ui/screen/keyaction"
	"raftviz/ui/screen/status"
)

// This file serves the nodes of the lab over HTTP. The requests of clients are command lines, as
// if the user had typed them.

// Tool is the REST API of one screen.
type Tool struct {
	screen.NoHooks
	// ports take the requests of clients, nil for none.
	ports endpoint.Ports
	// usualHTTP is the address that a lab from the home screen prefers.
	usualHTTP string
}

// Equip opens the ports for o.Nodes nodes. Node 1 has the port in
// o.HTTP. The other nodes have the ports of raftexample, on the same host. If the port in o.HTTP
// is 0, the operating system chooses all ports. Without o.HTTP, it opens none.
func (t *Tool) Equip(m *screen.Model, o screen.Options) error {
	if t.usualHTTP = o.UsualHTTP; o.HTTP == "" {
		return nil
	}
	if o.Features.Listen == nil {
		return say.Errorf("http: this screen has no REST API")
	}
	host, text, err := net.SplitHostPort(o.HTTP)
	first, bad := strconv.Atoi(text)
	if err != nil || bad != nil || first < 0 || first > 65535 {
		return say.Errorf("http: %q is not an address; write HOST:PORT, like %s", o.HTTP, o.UsualHTTP)
	}
	if o.AvoidsBusyPorts && !isFree(net.Listen, host, first) {
		first = 0
	}
	ids := setting.Settings{Nodes: o.Nodes}.NodeIDs()
	ports, err := o.Features.Listen(host, func(id view.NodeID) int {
		switch {
		case id == 1 || first == 0:
			return first
		case o.AvoidsBusyPorts && !isFree(net.Listen, host, endpoint.DefaultAPIPort(id)):
			return 0
		}
		return endpoint.DefaultAPIPort(id)
	}, ids...)
	if err != nil {
		return fmt.Errorf("http: %w", err)
	}
	t.ports, m.APIAddress = ports, ports.Address
	return nil
}

// isFree reports whether no program answers at a port, and this process could listen there. The second test is not enough:
// macOS lets a process listen on loopback while another one listens on all interfaces.
func isFree(listen func(network, address string) (net.Listener, error), host string, port int) bool {
	const dialTimeout = 250 * time.Millisecond
	address := net.JoinHostPort(host, strconv.Itoa(port))
	if c, err := net.DialTimeout("tcp", address, dialTimeout); err == nil {
		_ = c.Close()
		return false
	}
	l, err := listen("tcp", address)
	return err == nil && l.Close() == nil
}

// usualPeerURL returns the URL at which a member of raftexample listens for its peers.
func usualPeerURL(id view.NodeID) string { return endpoint.DefaultPeer(id) }

// Start serves the nodes of the lab until the screen closes.
func (t *Tool) Start(m *screen.Model, send func(tea.Msg)) {
	if t.ports == nil {
		return
	}
	// The ports are locked while they log, and a frame reads their addresses. So the log must not wait for the screen.
	errorLog := serverLog(func(line string) { go send(func() { m.Status.ShowError(line) }) })
	t.ports.Serve(labMembers(m, send), log.New(errorLog, "", 0))
}

// Close ends the requests of clients.
func (t *Tool) Close() error {
	if t.ports == nil {
		return nil
	}
	return t.ports.Close()
}

// serverLog is called with the first line of each text that is written to it.
type serverLog func(line string)

func (l serverLog) Write(text []byte) (int, error) {
	l(firstLine(string(text)))
	return len(text), nil
}

func firstLine(text string) string {
	first, _, _ := strings.Cut(strings.TrimSpace(text), "\n")
	return first
}

const (
	// clientTimeout is how long a client waits for a command, and then for its answer.
	clientTimeout = time.Minute
	// clientPoll is the interval at which new steps are searched for an answer.
	clientPoll = 20 * time.Millisecond
)

// labMember is a node of the lab for its HTTP clients. A lab makes steps only when the user asks
// for them. So Put returns as soon as the entry is proposed, unless the client waits for
// its commit.
type labMember struct {
	id     view.NodeID
	engine *cmdrunner.Engine
	crash  *cmdrunner.Crash
	// screen shows the lab. Only the messages that send gives to Bubble Tea may use it.
	screen *screen.Model
	send   func(tea.Msg)
}

// labMembers returns the function that lists the nodes, for api.Ports.Serve. It leaves out those whose HTTP
// server has not started.
func labMembers(m *screen.Model, send func(tea.Msg)) func() []endpoint.Member {
	e, c := m.Engine, m.Crash
	return func() []endpoint.Member {
		last := e.Last()
		if last == nil {
			return nil
		}
		var members []endpoint.Member
		for _, n := range last.Lab.Step(last.Steps - 1).Nodes {
			if !n.WaitsForNil {
				members = append(members, &labMember{n.ID, e, c, m, send})
			}
		}
		return members
	}
}

func (m *labMember) ID() view.NodeID { return m.id }

// Record returns the steps of the commands that have ended.
func (m *labMember) Record() endpoint.Record {
	last := m.engine.Last()
	return endpoint.Record{Lab: last.Lab, Len: last.Steps, Command: last.State.Command}
}

// commandKey returns the key of the command for a request's URI. For a program, "put x" means PUT /x.
func (m *labMember) commandKey(uri string) string {
	if m.engine.Last().Lab.Program() == nil {
		return uri
	}
	key := strings.TrimPrefix(uri, "/")
	if plain, err := url.PathUnescape(key); err == nil {
		return plain
	}
	return key
}

func (m *labMember) Put(ctx context.Context, key, value string, commit bool) error {
	_, err := m.request(ctx, "put", command.Args{"KEY": m.commandKey(key), "VALUE": value, "via": m.id, "nowait": !commit}, commit, "; the put may still commit")
	return err
}

func (m *labMember) Get(ctx context.Context, key string, linearizable bool) (value string, found bool, err error) {
	name := "get"
	if linearizable {
		name = "read"
	}
	r, err := m.request(ctx, name, command.Args{"KEY": m.commandKey(key), "via": m.id}, linearizable, "")
	if err != nil {
		return "", false, err
	}
	return r.Value, r.Found, nil
}

// Add ignores the URL, because the messages of a lab are not sent over a real network. It returns
// an *endpoint.Invalid if node id was removed, because such a node cannot be added again.
func (m *labMember) Add(ctx context.Context, id view.NodeID, _ string) error {
	out, err := m.run(ctx, "add", command.Args{"N": id, "learner": false, "again": false})
	if out.Lab != nil && err != nil {
		if n := out.Lab.Step(out.First).View.Node(id); n != nil && n.Removed {
			return &endpoint.Invalid{Reason: err.Error()}
		}
	}
	return err
}

func (m *labMember) Remove(ctx context.Context, id view.NodeID) error {
	_, err := m.run(ctx, "remove", command.Args{"N": id})
	return err
}

// Advise asks the screen what its user can do, so that a refused request succeeds.
func (m *labMember) Advise(ctx context.Context, method string, refusal error) string {
	advice := make(chan string, 1)
	m.send(screen.Action(func(visible *screen.Model) { advice <- adviseClient(m.screen, visible, m.id, method, refusal) }))
	select {
	case text := <-advice:
		return text
	case <-ctx.Done():
		return ""
	}
}

// methodOf has the HTTP method of each command that a request runs.
var methodOf = map[string]string{"put": "PUT", "get": "GET", "read": "GET", "add": "POST", "remove": "DELETE"}

// request runs the command for a client's request, and returns the request. If wait is set, it
// first waits for the answer, which the returned request includes. If no answer comes, unanswered
// is appended to the text of the error.
func (m *labMember) request(ctx context.Context, name string, args command.Args, wait bool, unanswered string) (*view.Request, error) {
	out, err := m.run(ctx, name, args)
	if err != nil {
		return nil, err
	}
	for _, e := range out.Lab.Step(out.First).Events {
		if r := e.Request(); r != nil && slices.Contains(takesRequest, e.Kind) {
			if wait {
				return m.await(ctx, out, r.ID, unanswered)
			}
			return r, nil
		}
	}
	if out.Lab.Program() != nil {
		return nil, errors.New("the request is recorded, but the process has not answered it yet" + unanswered)
	}
	return nil, fmt.Errorf("step %d has no request", out.First)
}

// takesRequest has the events with which a node accepts a request. A program can answer before it proposes.
var takesRequest = []view.EventKind{view.Proposed, view.Got, view.Answered}

// commandError is the error of a command that has made no step, such as the removal of an unknown node.
type commandError string

func (e commandError) Error() string { return string(e) }

// run runs a command, and shows its outcome on the screen. It returns an error if the command
// fails without a step, or if its first step has a refusal. After a refusal, the outcome is also
// returned.
func (m *labMember) run(ctx context.Context, name string, args command.Args) (cmdrunner.Outcome, error) {
	line := command.Read(command.Command{Spec: command.Find(name), Args: args}.String())
	if _, err := line.Command(); err != nil {
		return cmdrunner.Outcome{}, &endpoint.Invalid{Reason: "the lab runs a request as a command: " + err.Error()}
	}
	ctx, cancel := context.WithTimeout(ctx, clientTimeout)
	defer cancel()
	defer m.crash.Guard()
	out, err := m.engine.RunAtNewest(ctx, line)
	if errors.Is(err, cmdrunner.ErrBusy) {
		err = noAnswer(ctx, err.Error())
	}
	if err != nil {
		return cmdrunner.Outcome{}, err
	}
	m.send(screen.Action(func(visible *screen.Model) { clientRan(m.screen, visible, methodOf[name], out) }))
	if out.Err != nil && out.Made() == 0 {
		return cmdrunner.Outcome{}, commandError(firstLine(out.Err.Error()))
	}
	refused := out.Lab.Step(out.First).Refusal()
	switch {
	case refused == nil:
		return out, nil
	case refused.ReplacedChange():
		return out, realtime.ErrPending
	}
	return out, errors.New(refused.Reason.String())
}

// await waits for the end of a request, and returns it with its answer.
func (m *labMember) await(ctx context.Context, out cmdrunner.Outcome, id uint64, unanswered string) (*view.Request, error) {
	ctx, cancel := context.WithTimeout(ctx, clientTimeout)
	defer cancel()
	seen := out.First
	for range endpoint.Every(ctx, clientPoll) {
		steps := out.Lab.Len()
		if r, err := findAnswer(out.Lab, seen, id); r != nil || err != nil {
			return r, err
		}
		seen = steps
		if m.engine.Last().Lab != out.Lab {
			return nil, errors.New("the screen shows another branch now" + unanswered)
		}
	}
	return nil, noAnswer(ctx, "the lab makes steps only when its user runs them"+unanswered)
}

// findAnswer searches the steps from number `from` on for the answer to a request. It returns the
// request with the answer, an error if there will be no answer, or nil and nil if it is still
// open.
func findAnswer(lab *cluster.Lab, from int, id uint64) (answer *view.Request, err error) {
	lab.Kept().Walk(from, func(_ int, events []view.Event) bool {
		for _, e := range events {
			r := e.Request()
			switch {
			case r == nil || r.ID != id:
			case e.Kind == view.Acknowledged:
				answer = r
			case e.Kind == view.Abandoned:
				err = errors.New(e.Reason.String())
			}
		}
		return answer == nil && err == nil
	})
	return answer, err
}

// noAnswer returns the error of a request whose ctx has ended. After a timeout, the error includes
// the text why.
func noAnswer(ctx context.Context, why string) error {
	if errors.Is(ctx.Err(), context.DeadlineExceeded) {
		return fmt.Errorf("there is no answer after %v: %s", clientTimeout, why)
	}
	return ctx.Err()
}

// clientRan shows the outcome of a client's request. visible is the screen that the user sees. While another command runs
// it does nothing, because the outcome of that command includes the new steps.
func clientRan(m *screen.Model, visible *screen.Model, method string, out cmdrunner.Outcome) {
	if !m.CatchUp(out.Made() > 0) {
		return
	}
	if _, hasCopied := m.Overlay.(CurlPager); hasCopied {
		m.Overlay = nil
	}
	m.Status.SetEcho(out.Text) // the client has typed it
	m.Status.DropNotice()
	m.Status.Offer("")
	if out.Err != nil && out.Made() == 0 { // the client gets the whole error
		m.Status.Show(frame.Status{Line: out.Text, Note: status.OneLine(firstLine(m.Say(out.Err))), Error: true})
	} else {
		m.Report(screen.Outcome{Outcome: out}, 0)
		announceRequest(m, method, screen.Outcome{Outcome: out})
	}
	if m.Home != nil {
		m.Home.Status = m.Status.Current()
		m.Status.Clear()
	}
	if isCovered(m, visible) {
		visible.Status.ShowNotice(m.F("A %s has reached your cluster with the REST API, which this screen covers.", method))
	}
}

func isCovered(m *screen.Model, visible *screen.Model) bool { return m != visible || m.Home != nil }

// announceRequest adds to the status that a client has sent its command, and how to follow it. A refusal stays as it is.
func announceRequest(m *screen.Model, method string, out screen.Outcome) {
	if m.Status.Current().Error {
		return
	}
	text := m.F("A %s has arrived over HTTP.", method)
	switch value := out.ReadValue(&m.State); {
	case value != "":
		text = m.F("A %s has arrived over HTTP: %s.", method, value)
	case !m.Viewer.Playing():
		text = subject.Sentences(text, m.F("Press %s to follow it, Ready by Ready.", m.Keys.Of(keyaction.NextReady)))
	}
	m.Status.Explain(text)
	m.HoldResult()
}

// adviseClient says what lets a failed request to a node succeed. It says so if only another request can.
func adviseClient(m *screen.Model, visible *screen.Model, id view.NodeID, method string, refusal error) string {
	advice := findRemedyForClient(m, id, method, refusal)
	if advice == "" {
		return m.T("A retry cannot help; change the request.")
	}
	if isCovered(m, visible) {
		advice = m.Status.Join(m.T("return to this cluster"), advice)
	} else if m.Viewer.Past() { // no command has run, so the status has nothing about the request
		m.Status.ShowError(m.Status.Join(m.T("an HTTP request was refused, because this is an older step"), advice))
	}
	return m.F("In raftviz, %s.", advice)
}

func findRemedyForClient(m *screen.Model, id view.NodeID, method string, refusal error) string {
	v := m.Viewer.View()
	switch n := v.Node(id); {
	case m.Busy():
		return m.F("%s stops the running command", m.Keys.Of(keyaction.Leave))
	case m.Viewer.Past():
		return m.F("%s goes to the newest step", m.Keys.Of(keyaction.Newest))
	case n == nil || n.Removed:
		return m.T(":help curl has the address of another node")
	case n.Starting():
		return m.F(":ready %d finishes its start", uint64(id))
	case n.Down():
		return m.F(":restart %d starts it again", uint64(id))
	case isStalled(v, id, method):
		return m.T("let the cluster run on")
	case errors.As(refusal, new(commandError)):
		return ""
	case isCutFromLeader(v, id):
		return m.F("%s and then %s heals the network", m.Keys.Of(keyaction.Faults), m.Keys.OfHeal())
	}
	return cmp.Or(m.Remedy(findObstacle(v, id, method)), m.HowToGoOn(offer.Wait), m.T("let the cluster run on"))
}

// isStalled reports whether a stall holds up a request to a node. The lab gives a membership change to the leader.
func isStalled(v *view.View, id view.NodeID, method string) bool {
	if method == http.MethodPost || method == http.MethodDelete {
		id = v.ClientNode()
	}
	return v.Node(id) != nil && v.Node(id).StalledTicks > 0
}

func findObstacle(v *view.View, id view.NodeID, method string) offer.Obstacle {
	switch method {
	case http.MethodPut:
		return offer.Put(v)
	case http.MethodGet:
		return offer.Read(v, id)
	}
	return offer.Change(v)
}
