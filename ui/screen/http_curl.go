package screen

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"raftviz/cluster/say"
	"raftviz/cluster/view"
	"raftviz/ui/frame"
	"raftviz/ui/internal/caption/subject"
	"raftviz/ui/internal/dialog"
	"raftviz/ui/internal/pane/offer"
	"raftviz/ui/paint"
	"raftviz/ui/screen/keyaction"
)

// This file shows users how to send requests with curl. It has the home screen's item, the command on the screen, and the help.

// curlWord asks for the help about curl, alone or after "help".
const curlWord = "curl"

// curlTarget has the values in the four requests of raftexample's README.
type curlTarget struct {
	// address is that of a node's REST API.
	address        string
	added, removed view.NodeID
}

// usualCurlTarget is the target in a new cluster at raftexample's ports.
var usualCurlTarget = curlTarget{address: "127.0.0.1:12380", added: 4, removed: 3}

// curlRequest is a command line for a shell, and what it does.
type curlRequest struct {
	does say.Sayer
	line string
}

func (t curlTarget) formatURL(path any) string {
	url := fmt.Sprintf("http://%s/%v", t.address, path)
	if isIPv6 := strings.Contains(url, "["); isIPv6 { // curl and zsh take brackets for a pattern
		return `-g "` + url + `"`
	}
	return url
}

func (t curlTarget) formatPut() string { return "curl -L " + t.formatURL("my-key") + " -XPUT -d hello" }

func (t curlTarget) requests() []curlRequest {
	return []curlRequest{
		{say.Word("PUT writes a key:"), t.formatPut()},
		{say.Word("GET reads it, once the node has applied it:"), "curl -L " + t.formatURL("my-key")},
		{say.New("POST adds the member %v:", t.added), "curl -L " + t.formatURL(uint64(t.added)) + " -XPOST -d " + usualPeerURL(t.added)},
		{say.New("DELETE removes the member %v:", t.removed), "curl -L " + t.formatURL(uint64(t.removed)) + " -XDELETE"},
	}
}

// curlTarget returns the target for the newest step, at which requests arrive. If no node has a REST API, it returns
// the usual target, and false.
func (m *Model) curlTarget() (t curlTarget, ok bool) {
	if m.apiAddress == nil || m.Viewer.Len() == 0 {
		return usualCurlTarget, false
	}
	v := &m.Viewer.Step(m.Viewer.Newest()).View
	id := chooseServingNode(v, m.apiAddress)
	if id == 0 {
		return usualCurlTarget, false
	}
	t = curlTarget{address: dialAddress(m.apiAddress(id)), added: 1}
	for t.added < view.MaxNodes && v.Node(t.added) != nil {
		t.added++
	}
	t.removed = t.added
	for _, voter := range v.Node(id).Config.Voters {
		if voter != id {
			t.removed = voter
		}
	}
	return t, true
}

// chooseServingNode returns the first node with a port that can pass a request to the leader. Without one, it returns the
// first node with a port, whose answer then says what to do. It returns 0 if no node has a port.
func chooseServingNode(v *view.View, address func(view.NodeID) string) (id view.NodeID) {
	for _, n := range v.Nodes {
		if address(n.ID) == "" {
			continue
		}
		if n.Up && !n.Removed && !isCutFromLeader(v, n.ID) {
			return n.ID
		}
		id = cmp.Or(id, n.ID)
	}
	return id
}

func isCutFromLeader(v *view.View, id view.NodeID) bool {
	leader := v.Leader()
	return leader != 0 && leader != id && (v.Links.Between(id, leader) != nil || v.Links.Between(leader, id) != nil)
}

// dialAddress returns the address at which this machine reaches a port. Windows cannot connect to an unspecified host.
func dialAddress(listening string) string {
	for _, anyHost := range []string{"[::]:", "0.0.0.0:"} {
		if port, ok := strings.CutPrefix(listening, anyHost); ok {
			return "127.0.0.1:" + port
		}
	}
	return listening
}

// curlLine returns the line of curl on the screen, "" for none.
func (m *Model) curlLine() string {
	if t, ok := m.curlTarget(); ok {
		return t.formatPut()
	}
	return ""
}

// mayListen reports whether the user may open ports on this machine.
func mayListen(m *Model) bool { return !inPage && m.role.Rights().Files }

const curlTitle say.Word = "Put a key with curl"

// curlItems returns the item of the home screen that leads to a lab with a REST API, or none.
func curlItems(m *Model) []Item {
	if !mayListen(m) {
		return nil
	}
	it := Item{Does: m.Say(curlTitle), Line: m.T("raftexample's REST API, from another terminal"), Act: openLabForCurl}
	if served := findScreen(m, (*Model).servesAPI); served != nil {
		it.Act = returnTo(served)
	} else if coversAPI(m) {
		it.Line = m.T("a new cluster; your old one keeps its ports")
	}
	return []Item{it}
}

func (m *Model) servesAPI() bool { return m.apiAddress != nil }

// coversAPI reports whether a screen below m has a REST API.
func coversAPI(m *Model) bool {
	return m.below != nil && (m.below.servesAPI() || coversAPI(m.below))
}

func openLabForCurl(m *Model) {
	m.Open(Options{HTTP: cmp.Or(m.usualHTTP, "127.0.0.1:0"), avoidsBusyPorts: true, electsFirst: true})
}

// inviteCurl says how to send the first request. It returns "" without a REST API.
func inviteCurl(m *Model) string {
	switch {
	case m.curlLine() == "":
		return ""
	case m.Layout().Curl.Empty():
		return m.T("Type :help curl for the requests that another terminal can send.")
	}
	return m.T("Run the curl line below in another terminal. :help curl has three more.")
}

// adviseFirstRequest is inviteCurl for a paused lab that would accept a put, and has not had one.
func adviseFirstRequest(m *Model) string {
	if isPausedAtNewest := !m.Viewer.Playing() && !m.Viewer.Past(); !m.servesAPI() || !isPausedAtNewest {
		return ""
	}
	if hasHadRequest := len(m.Viewer.Summary().OperationsUpTo(m.Viewer.At())) > 0; hasHadRequest || offer.Put(m.Viewer.View()).Exists() {
		return ""
	}
	return inviteCurl(m)
}

// welcomeClient returns the first caption of a new cluster with a REST API, "" without one.
func welcomeClient(m *Model) string {
	if m.curlLine() == "" {
		return ""
	}
	return subject.Sentences(m.F("A put needs a leader, so press %s and wait for the election.", m.Keys.Of(keyaction.Play)), inviteCurl(m))
}

// addCurl adds the four requests, and says how to use them.
func (h *helpPage) addCurl(m *Model) {
	t, isServed := m.curlTarget()
	switch {
	case isServed && m.mode.Traits().realTime:
		h.text(m.T("Run these in another terminal. After a POST, start the new member with raftviz live --join."))
	case isServed:
		h.text(m.F("Run these in another terminal. After each one, %s follows it, Ready by Ready.", m.Keys.Of(keyaction.NextReady)))
	case m.Viewer.RunsProgram():
		h.text(m.T("raftviz debug --http serves these requests, and records them. A replay lacks a request that you send to a process directly."))
	case mayListen(m):
		h.text(m.F("This cluster has no REST API. For one that has, press %s and choose “%s”, or start raftviz --http.", m.Keys.Of(keyaction.HomeScreen), m.Say(curlTitle)))
	default:
		h.text(m.T("These need raftviz --http on your own machine. Here, type :http PUT /my-key hello, or :http GET /my-key."))
	}
	for _, r := range t.requests() {
		h.lines = append(h.lines, nil)
		h.text(m.Say(r.does))
		h.lines = append(h.lines, frame.Words(paint.Command, r.line))
	}
}

// curlPager is the help about curl. It has no frame, so that the user can select whole lines. A request closes it.
type curlPager struct{ *pager }

// explainCurl opens the help about curl. It returns false if the line does not ask for it.
func (s shell) explainCurl(line string) bool {
	words := strings.Fields(strings.ToLower(line))
	if slices.Index(words, curlWord) != 0 && strings.Join(words, " ") != helpWord+curlWord {
		return false
	}
	m := s.m
	t, _ := m.curlTarget()
	lines := func(width int) []frame.Line {
		h := &helpPage{width: width}
		if isRequest := words[0] == curlWord && len(words) > 1; isRequest {
			h.text(m.T("This prompt has not run your line of curl."))
		}
		h.addCurl(m)
		return h.lines
	}
	m.overlay = curlPager{&pager{Pager: dialog.Pager{Title: curlWord, Lines: lines, Text: t.formatPut(), Bare: !inPage}}}
	return true
}

// curlInScript returns the output of "help curl" without a screen.
func curlInScript() say.Sayer {
	var text say.Lines
	text.Paragraph(say.Word("Start raftviz --http or raftviz live. Then run these in another terminal."))
	for _, r := range usualCurlTarget.requests() {
		text.Paragraph(r.does)
		text.Linef("%s", r.line)
	}
	return &text
}
