package ringview

import (
	"slices"
	"strconv"
	"strings"

	"raftviz/cluster/view"
	"raftviz/ui/frame"
	"raftviz/ui/grid"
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
	for _, q := range traffic.Queues(p.View().Requests) {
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
			style, _ := p.formatClient(client)
			p.drawTag(node, style, p.clientTags(client))
		}
	}
}

// clientTags returns the state of a client in few columns, the longest text first.
func (p *picture) clientTags(c traffic.Client) []string {
	name := p.T("client")
	switch {
	case c.State == traffic.Abandoned, c.State == traffic.Waits && traffic.Loss(p.Frame, c.Request) != nil:
		return []string{name + " ✗"}
	case c.State == traffic.AnsweredAtOnce:
		return []string{p.T("client got 204"), name}
	case c.State == traffic.Waits:
		return []string{p.T("client waits"), name}
	}
	sign, _, _ := strings.Cut(c.Reply(p.Frame), " ")
	return []string{name + " " + sign}
}

// drawClient draws a row of the list, whose second column begins at x. others is the number of clients without a row.
func (p *picture) drawClient(c grid.Canvas, x int, client traffic.Client, others int) {
	end := c.W()
	if others > 0 {
		end = c.Right(end, 0, paint.Dim, " +"+strconv.Itoa(others)+" "+p.T("client"))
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
		if loss := traffic.Loss(p.Frame, c.Request); loss != nil && !p.isStillPage() {
			return paint.Bad, []string{subject + " " + p.Say(loss), formatRequest(c.Request) + " " + p.Say(loss)}
		}
		return c.Style(), p.formatWaiting(c)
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

// formatWaiting names the requests that wait at the node of a client. A marked client has only its own.
func (p *picture) formatWaiting(c traffic.Client) (forms []string) {
	const mostNamed = 4
	own, count := p.F("waits for %s", formatRequest(c.Request)), traffic.CountWaiting(p.View().Requests, c.Node)
	if count <= 1 || p.MarksKind(frame.Operation) {
		return []string{own}
	}
	if count <= mostNamed {
		var names []string
		for _, r := range p.View().Requests {
			if r.Node == c.Node && !r.NoWait {
				names = append(names, formatRequest(r))
			}
		}
		forms = append(forms, p.F("waits for %s", strings.Join(names, p.T(", "))))
	}
	return append(forms, own+" +"+strconv.Itoa(count-1))
}

func formatRequest(r *view.Request) string { return strings.TrimPrefix(r.Brief().Asks(), "put ") }
