package ringview

import (
	"slices"
	"strings"

	"raftviz/cluster/say"
	"raftviz/cluster/view"
	"raftviz/ui/frame"
	"raftviz/ui/grid"
	"raftviz/ui/internal/pane/memo"
	"raftviz/ui/internal/pane/traffic"
	"raftviz/ui/paint"
)

// This file draws the clients: in the list, and beside their nodes if there is room.

// shownClients returns the clients that a lesson marks. Without such marks, it returns the most recent one, and one for each
// further node at which clients wait.
func (p *picture) shownClients() (all []traffic.Client) {
	if marked := traffic.MarkedClients(p.Frame); marked != nil {
		return marked
	}
	recent := traffic.ClientAt(p.Frame)
	isOfSetup := p.isStillPage() && !showsResult(p.Lesson) && recent.State == traffic.Answered
	if recent.Request != nil && !isOfSetup {
		all = append(all, recent)
	}
	for _, q := range traffic.Queues(p.Frame) {
		waitsThere := func(c traffic.Client) bool { return c.Node == q.Node && c.State == traffic.Waits }
		if !slices.ContainsFunc(all, waitsThere) {
			all = append(all, traffic.Client{Request: p.View().Requests[q.Oldest]})
		}
	}
	return all
}

func showsResult(l *frame.Lesson) bool { return l.Ran && l.Step != nil && l.Step.HasResult() }

// tagClients draws the first client of each node beside it.
func (p *picture) tagClients(clients []traffic.Client) {
	for i, client := range clients {
		isFirst := slices.IndexFunc(clients, func(c traffic.Client) bool { return c.Node == client.Node }) == i
		if node := p.indexOf(client.Node); isFirst && node >= 0 {
			p.drawTag(node, p.styleOfTag(client), p.clientTags(client))
		}
	}
}

// isLost reports whether the picture says that a put is lost. While a log still has the put, a lesson leaves that to its text.
func (p *picture) isLost(r *view.Request) bool {
	if p.isStillPage() {
		return traffic.IsGone(p.Frame, r)
	}
	return traffic.Loss(p.Frame, r) != nil
}

func (p *picture) styleOfTag(c traffic.Client) grid.Style {
	if c.State == traffic.Waits && p.isLost(c.Request) {
		return paint.Bad
	}
	return c.Style()
}

// clientTags returns the state of a client in few columns, the longest text first.
func (p *picture) clientTags(c traffic.Client) []string {
	name := p.T("client")
	switch {
	case c.State == traffic.Abandoned, c.State == traffic.Waits && p.isLost(c.Request):
		return []string{name + " ✗"}
	case c.State == traffic.AnsweredAtOnce:
		return []string{p.T("client got 204")}
	case c.State == traffic.Waits:
		type key *view.Request
		return memo.Get(p.Memo, key(c.Request), func() []string {
			return []string{p.T("client waits"), p.F("%s waits", formatRequest(c.Request))}
		})
	}
	sign, _, _ := strings.Cut(c.Reply(p.Frame), " ")
	return []string{name + " " + sign}
}

// drawClient draws a row of the list, whose second column begins at x. others is the number of clients without a row.
func (p *picture) drawClient(c grid.Canvas, x int, client traffic.Client, others int) {
	end := c.W()
	if others > 0 {
		end = c.Right(end, 0, paint.Dim, " "+p.Plural(others, "1 more client", "%d more clients"))
	}
	x = max(x, c.Text(1, 0, paint.Text, p.F("client at %v", client.Node))+1)
	style, forms := p.formatClient(client)
	end = c.Text(x, 0, style, grid.Fit(end-x, forms...))
	p.Locate(c, grid.Rect{W: end, H: 1}, frame.Item{Kind: frame.Operation, Number: client.ID, Step: client.Step})
}

// formatClient returns the texts for the request of a client and its state, the longest first.
func (p *picture) formatClient(c traffic.Client) (style grid.Style, forms []string) {
	subject := c.Subject(p.Frame)
	switch c.State {
	case traffic.Waits:
		return p.formatUnanswered(c)
	case traffic.Answered:
		return c.Style(), []string{p.F("has its answer: %s", subject), subject}
	}
	words := c.Words(p.Frame)
	for _, state := range words[:len(words)-1] { // the last one is only the word "client"
		forms = append(forms, subject+" · "+strings.TrimSpace(strings.TrimPrefix(state, p.T("client"))))
	}
	if c.State == traffic.Abandoned {
		subject = "✗ " + subject
	}
	return c.Style(), append(forms, subject)
}

// maxSorted is the most requests that a frame sorts into waiting and lost ones. It limits the time for that frame.
const maxSorted = 256

// formatUnanswered tells the requests that wait at the node of a client from those that are lost, and counts both. A marked
// client has only its own.
func (p *picture) formatUnanswered(c traffic.Client) (style grid.Style, forms []string) {
	open := p.View().Requests
	switch {
	case p.MarksKind(frame.Operation):
		open = []*view.Request{c.Request}
	case len(open) > maxSorted:
		count := traffic.CountWaiting(p.Frame, c.Node)
		return c.Style(), []string{p.F("no answer yet for %s", p.formatAmong(c.Request, count))}
	}
	waiting, lost := p.sortRequests(open, c)
	switch {
	case lost == nil:
		return c.Style(), p.formatWaiting(waiting)
	case waiting == nil:
		return paint.Bad, p.formatLost(lost)
	}
	waits, losses := p.formatWaiting(waiting), p.formatLost(lost)
	fewest, count := waits[len(waits)-1], p.F("%d lost", len(lost))
	return c.Style(), []string{
		waits[0] + "; " + losses[0], fewest + "; " + losses[len(losses)-2], fewest + "; " + count, p.F("%d waiting", len(waiting)) + "; " + count,
	}
}

// sortRequests returns the requests at the node of a client that can still get an answer, and those that cannot.
func (p *picture) sortRequests(open []*view.Request, c traffic.Client) (waiting, lost []*view.Request) {
	for _, r := range open {
		switch {
		case r.Node != c.Node || traffic.Has204(p.Frame, r):
		case p.isLost(r):
			lost = append(lost, r)
		default:
			waiting = append(waiting, r)
		}
	}
	if waiting == nil && lost == nil { // the shown step has made the request, and has also ended it
		waiting = []*view.Request{c.Request}
	}
	return waiting, lost
}

// formatWaiting returns the texts for requests that wait, the longest first. The short one names the newest.
func (p *picture) formatWaiting(rs []*view.Request) (forms []string) {
	const mostNamed = 4
	if len(rs) > 1 && len(rs) <= mostNamed {
		forms = append(forms, p.F("waits for %s", strings.Join(say.Each(rs, formatRequest), p.T(", "))))
	}
	return append(forms, p.F("waits for %s", p.formatAmong(rs[len(rs)-1], len(rs))))
}

// formatLost returns the texts for lost puts, the longest first.
func (p *picture) formatLost(rs []*view.Request) []string {
	count := p.F("%d lost", len(rs))
	if len(rs) > 1 {
		const mostNamed = 8
		var forms []string
		for named := min(len(rs), mostNamed); named > 0; named-- {
			text := count + ": " + strings.Join(say.Each(rs[:named], formatRequest), p.T(", "))
			if named < len(rs) {
				text += " …"
			}
			forms = append(forms, text)
		}
		return append(forms, count)
	}
	name := formatRequest(rs[0])
	return []string{name + " " + p.Say(traffic.Loss(p.Frame, rs[0])), count + ": " + name, count}
}

// formatAmong names one of count requests, and counts the others.
func (p *picture) formatAmong(r *view.Request, count int) string {
	if count <= 1 {
		return formatRequest(r)
	}
	return p.F("%s and %d more", formatRequest(r), count-1)
}

func formatRequest(r *view.Request) string { return strings.TrimPrefix(r.Brief().Asks(), "put ") }
