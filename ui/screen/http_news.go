//go:build !js

package screen

import (
	"cmp"
	"errors"
	"net/http"

	"raftviz/cluster/view"
	"raftviz/ui/frame"
	"raftviz/ui/internal/caption/subject"
	"raftviz/ui/internal/pane/offer"
	"raftviz/ui/screen/cmdrunner"
	"raftviz/ui/screen/keyaction"
	"raftviz/ui/screen/status"
)

// This file tells the user about the requests of HTTP clients, and tells a client what the user can do for it.

// clientRan shows the outcome of a client's request. visible is the screen that the user sees. While another command runs
// it does nothing, because the outcome of that command includes the new steps.
func (m *Model) clientRan(visible *Model, method string, out cmdrunner.Outcome) {
	if m.running != nil || m.left {
		return
	}
	applied := m.applyOutcome(*m.engine.Last())
	if !m.choosesNode() { // the user is about to act on the selected node
		m.follow(applied)
	}
	if _, hasCopied := m.overlay.(curlPager); hasCopied {
		m.overlay = nil
	}
	m.unsaved = m.unsaved || out.Made() > 0
	m.Status.SetEcho(out.Text) // the client has typed it
	m.Status.DropNotice()
	m.Status.Offer("")
	if out.Err != nil && out.Made() == 0 { // the client gets the whole error
		m.Status.Show(frame.Status{Line: out.Text, Note: status.OneLine(firstLine(m.Say(out.Err))), Error: true})
	} else {
		m.report(Outcome{Outcome: out}, 0)
		m.announceRequest(method, Outcome{Outcome: out})
	}
	if m.home != nil {
		m.home.status = m.Status.Current()
		m.Status.Clear()
	}
	if m.isCovered(visible) {
		visible.Status.ShowNotice(m.F("A %s has reached your cluster with the REST API, which this screen covers.", method))
	}
}

func (m *Model) isCovered(visible *Model) bool { return m != visible || m.home != nil }

// announceRequest adds to the status that a client has sent its command, and how to follow it. A refusal stays as it is.
func (m *Model) announceRequest(method string, out Outcome) {
	if m.Status.Current().Error {
		return
	}
	text := m.F("A %s has arrived over HTTP.", method)
	switch value := m.readValue(out); {
	case value != "":
		text = m.F("A %s has arrived over HTTP: %s.", method, value)
	case !m.Viewer.Playing():
		text = subject.Sentences(text, m.F("Press %s to follow it, Ready by Ready.", m.Keys.Of(keyaction.NextReady)))
	}
	m.Status.Explain(text)
	m.holdResult()
}

// adviseClient says what lets a failed request to a node succeed. It says so if only another request can.
func (m *Model) adviseClient(visible *Model, id view.NodeID, method string, refusal error) string {
	advice := m.findRemedyForClient(id, method, refusal)
	if advice == "" {
		return m.T("A retry cannot help; change the request.")
	}
	if m.isCovered(visible) {
		advice = m.Status.Join(m.T("return to this cluster"), advice)
	} else if m.Viewer.Past() { // no command has run, so the status has nothing about the request
		m.Status.ShowError(m.Status.Join(m.T("an HTTP request was refused, because this is an older step"), advice))
	}
	return m.F("In raftviz, %s.", advice)
}

func (m *Model) findRemedyForClient(id view.NodeID, method string, refusal error) string {
	v := m.Viewer.View()
	switch n := v.Node(id); {
	case m.running != nil:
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
		return m.F("%s and then h heals the network", m.Keys.Of(keyaction.Faults))
	}
	return cmp.Or(m.remedy(findObstacle(v, id, method)), m.howToGoOn(offer.Wait), m.T("let the cluster run on"))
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
