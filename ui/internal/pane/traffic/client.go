package traffic

import (
	"slices"
	"strings"

	"raftviz/cluster/explain/trace"
	"raftviz/cluster/say"
	"raftviz/cluster/view"
	"raftviz/ui/frame"
	"raftviz/ui/grid"
	"raftviz/ui/paint"
)

// Client is the client that the picture shows. Its Request is nil if there is none.
type Client struct {
	*view.Request
	State ClientState
	// why is the reason of a refusal, or of a missing answer.
	why *say.Text
	// gotError is set if a user's program has answered with an error, in the state Abandoned.
	gotError bool
	// Moves is set if the shown step has brought the client into its state.
	Moves bool
	// fate is that of the put, in the state AnsweredAtOnce.
	fate trace.Fate
}

// ClientState says what has become of a request, as far as its client knows.
type ClientState uint8

// The states.
const (
	Waits ClientState = iota
	Answered
	Refused
	Abandoned
	AnsweredStale
	AnsweredDisputed // see summary.Summary.DisputedBy
	AnsweredAtOnce   // see view.Request.NoWait
)

var clientStyles = [...]grid.Style{Waits: paint.Warn, Answered: paint.Good, Refused: paint.Bad, Abandoned: paint.Bad, AnsweredStale: paint.Warn,
	AnsweredDisputed: paint.Bad, AnsweredAtOnce: paint.Good}

// Style returns the style of the client's state. A request that ended in an earlier step is dim.
func (c Client) Style() grid.Style {
	switch {
	case c.fate.IsLost():
		return paint.Bad
	case c.State == AnsweredAtOnce && c.fate != trace.Committed:
		return paint.Warn
	case c.State != Waits && !c.Moves:
		return paint.Dim
	}
	return clientStyles[c.State]
}

// ClientAt returns the client that the picture shows. One that has not waited keeps its answer, however its request ends.
func ClientAt(f *frame.Frame) Client {
	return recentClient(f).withEarlyAnswer(f)
}

// Has204 reports whether the client of a put has got its answer before the commit, up to the shown step.
func Has204(f *frame.Frame, r *view.Request) bool { return r.NoWait || f.Summary.HasLate204(r, f.At) }

func (c Client) withEarlyAnswer(f *frame.Frame) Client {
	if c.Request == nil || !Has204(f, c.Request) || c.State == Refused {
		return c
	}
	return Client{Request: c.Request, State: AnsweredAtOnce, Moves: c.Step == f.At, fate: f.Summary.FateOfPut(f.View(), c.Request)}
}

// recentClient returns the client whose request the shown step has made or ended. If there is none, it returns one that
// waits, or else the last one of the recent steps. So an answer can still be read when the cluster has settled.
func recentClient(f *frame.Frame) Client {
	if c := clientIn(f, f.Step(f.At), anyRequest); c.Request != nil && !isBeforePage(f, f.At) {
		c.Moves = true
		return c
	}
	if rs := f.View().Requests; len(rs) > 0 {
		return Client{Request: newestWaiting(f, rs)}
	}
	for i := f.At; i >= f.Oldest && i > f.At-frame.RecentSteps && !endsAnswer(f, f.Step(i)); i-- {
		// A node that serves no clients refuses without recording a request. Show no client then: the answer to an older
		// request would look like the answer to this one.
		if c := clientIn(f, f.Step(i), anyRequest); c.State != Waits {
			return c
		}
	}
	return Client{}
}

// endsAnswer reports whether the answers up to a step are no longer worth showing: the user has turned to something else, or
// the clock has moved on. The text of a lesson can still be about them, but its ring has only those of the page.
func endsAnswer(f *frame.Frame, s *view.Step) bool {
	const shownTicks = 2
	isOld := f.View().Tick-s.Tick > shownTicks && !f.Live || f.Tick != nil && s.Step <= f.Tick.Before.Step
	isOtherAction := slices.Contains([]view.Kind{view.KindMember, view.KindControl, view.KindNetwork, view.KindStart}, s.Kind)
	if f.Lesson != nil {
		return isBeforePage(f, s.Step)
	}
	return isOtherAction || isOld
}

// newestWaiting returns the newest of the open requests whose client can still get an answer, or else the oldest one.
func newestWaiting(f *frame.Frame, open []*view.Request) *view.Request {
	const searched = 16 // thousands can be open
	for _, r := range slices.Backward(open[max(len(open)-searched, 0):]) {
		if !Has204(f, r) && Loss(f, r) == nil {
			return r
		}
	}
	return open[0]
}

const anyRequest = 0

// clientIn returns the last client whose request with this ID a step has made or ended.
func clientIn(f *frame.Frame, s *view.Step, id uint64) (c Client) {
	for i := range s.Events {
		e := &s.Events[i]
		r := e.Request()
		if id != anyRequest && r != nil && r.ID != id {
			continue
		}
		switch e.Kind {
		case view.Proposed:
			c = Client{Request: r}
		case view.Acknowledged, view.Got:
			c = Client{Request: r, State: Answered}
			if f.Summary.IsStale(e) {
				c.State = AnsweredStale
			}
			if f.Summary.IsDisputed(e, f.At) {
				c.State = AnsweredDisputed
			}
		case view.Abandoned:
			c = Client{Request: r, State: Abandoned, why: e.Reason, gotError: e.HTTPStatus() != 0}
		case view.Refused: // the client does not learn that a leader has refused its forwarded put
			if s.Kind == view.KindRequest {
				c.State, c.why = Refused, e.Reason
			}
		}
	}
	return c
}

// Subject returns the request of a client, or the answer if there is one.
func (c Client) Subject(f *frame.Frame) string {
	if c.IsUnanswered() {
		return c.Brief().Asks()
	}
	return c.Reply(f)
}

// Reply returns the label of the arrow that returns to a client.
func (c Client) Reply(f *frame.Frame) string {
	switch {
	case c.State == Refused:
		return "✗ " + c.Brief().Asks()
	case c.State == AnsweredAtOnce:
		return "204" + strings.TrimPrefix(c.Brief().Asks(), "put")
	case c.State == AnsweredStale, c.State == AnsweredDisputed:
		return "≠ " + f.Say(c.Answer())
	case c.State == Answered && c.Kind != view.PutRequest:
		return "✓ " + f.Say(c.Answer())
	}
	return "✓ " + c.Brief().Asks()
}

// shortFates has the words beside the arrow with a 204, if there is little room.
var shortFates = [...]say.Word{
	trace.Open: "not committed", trace.Committed: "committed", trace.Impossible: "but lost", trace.Gone: "but lost", trace.Unknown: "client",
}

// Words returns the texts for the state of a client, the longest first.
func (c Client) Words(f *frame.Frame) []string {
	name := f.T("client")
	atNode := CountWaiting(f, c.Node)
	switch {
	case c.State == AnsweredAtOnce:
		return []string{f.Say(c.fate.After204()), f.Say(shortFates[c.fate]), name}
	case c.State == AnsweredStale:
		return []string{f.T("client has a stale answer"), f.T("stale answer"), name}
	case c.State == Answered, c.State == AnsweredDisputed:
		return []string{f.T("client has its answer"), name}
	case c.State == Refused:
		return []string{f.F("client was refused: %s", c.why), f.T("client was refused"), name}
	case c.State == Abandoned && c.gotError:
		return []string{f.F("client gets an error: %s", c.why), f.T("client gets an error"), name}
	case c.State == Abandoned:
		return []string{f.F("client gets no answer: %s", c.why), f.T("client gets no answer"), name}
	case c.Moves:
		return []string{f.T("client asks"), name}
	case atNode > 1:
		return []string{f.F("%d clients wait", atNode), name}
	}
	if lost := Loss(f, c.Request); lost != nil {
		return []string{f.F("client waits; the put %s", lost), f.T("client waits"), name}
	}
	return []string{f.T("client waits"), name}
}

// Loss says how a put is lost, as the end of a sentence. It returns nil for any other request.
func Loss(f *frame.Frame, r *view.Request) *say.Text {
	switch fate := f.Summary.FateOfPut(f.View(), r); {
	case fate == trace.Gone:
		return say.New("is lost")
	case fate != trace.Impossible, f.HasOpenQuestion:
		return nil
	case isOverwritten(f, r):
		return say.New("is overwritten")
	}
	return say.New("can never be committed")
}

// IsGone reports whether a put is lost, and no log has it any more.
func IsGone(f *frame.Frame, r *view.Request) bool {
	fate := f.Summary.FateOfPut(f.View(), r)
	return fate == trace.Gone || fate == trace.Impossible && !f.HasOpenQuestion && isOverwritten(f, r)
}

// isOverwritten reports whether the node that has appended an impossible put for its own client has another entry there now,
// and no log has the put.
func isOverwritten(f *frame.Frame, r *view.Request) bool {
	if r.Step < f.Oldest {
		return false
	}
	i, _ := f.Summary.Find(r.Step, r.ID)
	index, then := f.Summary.Operations[i].AppendedAt(), f.Step(r.Step).View.Node(r.Node)
	holds := func(n *view.Node) bool { return n.Log.Term(index) == then.Term }
	return then.Role == view.Leader && f.View().Node(r.Node).Log.Entry(index) != nil && !slices.ContainsFunc(f.View().Nodes, holds)
}

// IsUnanswered reports whether nothing has come back to the client.
func (c Client) IsUnanswered() bool { return c.State == Waits || c.State == Abandoned }

// OtherClients says how many clients wait at other nodes than c's, "" if none does.
func (c Client) OtherClients(f *frame.Frame) string {
	if c.Request == nil {
		return ""
	}
	others := CountWaiting(f, 0) - CountWaiting(f, c.Node)
	if others == 0 {
		return ""
	}
	return f.Plural(others, "1 client waits at another node", "%d clients wait at other nodes")
}
