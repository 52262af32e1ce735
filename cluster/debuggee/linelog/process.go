package linelog

import (
	"cmp"
	"slices"
	"strconv"
	"strings"
	"sync/atomic"

	"github.com/tidwall/btree"

	"raftviz/cluster/debuggee/wire"
	"raftviz/cluster/say"
)

// process reads the notes of one process.
type process struct {
	*Recorder
	node      *node
	firstStep int
	// base is the number of the node's runs before this process.
	base int
	// calls has the last run of each call that has not returned. One that is not listed has no Goroutine.
	calls map[int]*Line
	// states has the last one of each site.
	states map[*Site]*state
	memory Memory
}

// returned is the site of a run at which a call ends.
var returned = &Site{code: &wire.Site{}}

func (p *process) addRun(run wire.Run, step int) {
	p.node.runs++
	l := &Line{Site: returned, Step: step, Call: p.base + run.Call, number: p.node.runs}
	if run.Site != wire.Returned {
		l.Site = p.table.sites[run.Site]
	}
	last, lastingBefore := p.calls[run.Call], p.memory.lasting
	p.setLasting(run.Lasting, step)
	l.state = p.stateOf(l, run.Values, last)
	if last != nil {
		p.compare(last, l, run, lastingBefore)
	}
	if p.calls[run.Call] = l; run.Site == wire.Returned {
		delete(p.calls, run.Call)
	}
	if run.IsListed {
		l.Goroutine, l.Depth, l.LeftOut = run.Goroutine, run.Depth, run.LeftOut
		l.Nth, l.IsFatal = run.Nth, run.Halts
		p.node.log.Lines = append(p.node.log.Lines, l)
		p.prepareSend(l, run.Offer)
	}
	for _, receipt := range run.Received {
		p.noteReceipt(receipt, last, l)
	}
}

func (l *Line) isListed() bool { return l != nil && l.Goroutine != 0 }

// stateOf shares what it can with the last run of the call, and with that of the site. An unreadable variable keeps its last
// known text behind its mark, so that a later line finds its change.
func (p *process) stateOf(l *Line, texts []string, last *Line) *state {
	now := &state{make([]string, len(texts)), p.memory.lasting}
	earlier := []*state{cmp.Or(p.states[l.Site], &state{})}
	if last != nil {
		earlier = append(earlier, last.state)
	}
	for i, text := range texts {
		if text == wire.Unreadable && i < l.code.Locals {
			text = markUnreadable(last.textOfLocal(l.code.Variables[i]))
		}
		now.values[i] = p.decode(text)
		for _, s := range append(earlier, now) {
			if k := slices.Index(s.values, now.values[i]); k >= 0 {
				now.values[i] = s.values[k]
			}
		}
	}
	for _, s := range earlier {
		if slices.Equal(s.values, now.values) {
			now.values = s.values
		}
	}
	if i := slices.IndexFunc(earlier, now.equals); i >= 0 {
		now = earlier[i]
	}
	p.states[l.Site] = now
	return now
}

func (s *state) equals(other *state) bool {
	return slices.Equal(s.values, other.values) && slices.Equal(s.lasting, other.lasting)
}

func markUnreadable(text string) string {
	return wire.Unreadable + strings.TrimPrefix(text, wire.Unreadable)
}

// compare finds what has changed between two runs of a call. lastingBefore is from the last run of any call.
func (p *process) compare(last, l *Line, run wire.Run, lastingBefore []*lasting) {
	var changes []Variable
	for i, text := range run.After {
		if v, isChanged := changeOf(last.code.Operands[i].Text, last.values[last.code.Locals+i], p.decode(text)); isChanged {
			changes = append(changes, v)
		}
	}
	changes = add(changes, localChanges(last, l)...)
	if last.Step == l.Step {
		changes = add(changes, changesSince(last.lasting, l.lasting)...)
	} else { // the changes of earlier steps are no news
		changes = add(changes, changesSince(lastingBefore, l.lasting)...)
	}
	ofOthers := lastingChanges(last.lasting, lastingBefore)
	if run.LeftOut > 0 { // a line that is not recorded can have made any change
		isWritten := func(v Variable) bool { return slices.Contains(last.code.Writes, lastName(v.Name)) }
		ofOthers = append(ofOthers, slices.DeleteFunc(lastingChanges(lastingBefore, l.lasting), isWritten)...)
	}
	for i, v := range changes {
		changes[i].isOfOtherLine = slices.ContainsFunc(ofOthers, func(other Variable) bool { return isSame(other, v) })
	}
	if last.code.IsHeld {
		changes = add(changes, listOf(last.news)...)
	}
	if changes != nil {
		l.news = new(slices.Clone(changes))
	}
	if last.isListed() && last.Step == l.Step {
		last.changes = l.news
	}
}

// changesSince leaves out the variables that were unreadable, because an earlier line can have changed them.
func changesSince(before, now []*lasting) []Variable {
	return slices.DeleteFunc(lastingChanges(before, now), func(v Variable) bool { return v.Before == unknownBefore })
}

// setLasting gets wire.Run.Lasting.
func (p *process) setLasting(all *[]wire.Variable, step int) {
	if all == nil {
		return
	}
	p.memory.lasting = say.Each(*all, func(v wire.Variable) *lasting {
		old := findLasting(p.memory.lasting, v)
		if v.Text = p.decode(v.Text); old == nil {
			return &lasting{v, !p.table.assigned[lastName(v.Name)]}
		}
		if v.Text == wire.Unreadable {
			v.Text = markUnreadable(old.Text)
		}
		if v.Text == old.Text {
			return old
		}
		_, isChanged := changeOf(v.Name, old.Text, v.Text)
		return &lasting{v, old.isConstant && (step == p.firstStep || !isChanged)}
	})
}

// lineOf returns nil if a run is not listed, or no longer kept.
func (p *process) lineOf(run int) *Line {
	if i := indexOf(p.node.log.Lines, p.base+run); i >= 0 && run != 0 {
		return p.node.log.Lines[i]
	}
	return nil
}

// prepareSend gives a line that sends the place for its receiver. offer is wire.Run.Offer.
func (p *process) prepareSend(l *Line, offer int) {
	isSendingCase := l.code.Chosen != nil && l.code.Chosen.IsSend
	if ofSelect := p.lineOf(offer); isSendingCase && ofSelect != nil {
		l.sent = ofSelect.sent
	} else if isSendingCase || slices.ContainsFunc(l.code.Channels, isSend) {
		l.sent = new(atomic.Pointer[Send])
	}
}

// noteReceipt notes that a call has received a value between two of its runs.
func (p *process) noteReceipt(r wire.Receipt, last, l *Line) {
	sender := p.lineOf(r.Sender)
	if sender == nil {
		return
	}
	s := sender.unreceived(sender.code.Channels[r.Sent])
	into := p.table.sites[r.At].code.Channels[r.Into]
	got := l.valueOf(into.Value)
	if got != "" && s.Value != "" && got != s.Value { // a receive that the agent does not see has taken it
		return
	}
	s.Value = cmp.Or(got, s.Value)
	switch callee := p.entryAfter(last, into.Callee); {
	case callee != nil:
		s.Receiver = callee
	case l.isListed():
		s.Receiver = l
	case last.isListed():
		s.Receiver = last
	}
	sender.sent.Store(s)
}

// entryAfter returns the head of a function that a line has called, nil for none. The line must be the last one of its call.
func (p *process) entryAfter(caller *Line, function string) *Line {
	if function == "" || !caller.isListed() {
		return nil
	}
	for _, l := range p.node.log.Lines[indexOf(p.node.log.Lines, caller.number)+1:] {
		isCallee := l.IsEntry && l.Goroutine == caller.Goroutine && l.Depth == caller.Depth+1
		if isCallee && lastName(l.Function) == function {
			return l
		}
	}
	return nil
}

func (p *process) addRest(r *wire.Rest, step int) {
	p.setLasting(r.Lasting, step)
	m := &p.memory
	m.Goroutines, m.CallsLeftOut = shared(m.Goroutines, say.Each(r.Waits, p.goroutineOf)), r.CallsLeftOut
	maps := say.Each(r.Maps, p.mapOf)
	slices.SortStableFunc(maps, func(a, b *Map) int { return b.Len - a.Len })
	m.Maps, m.held = shared(m.Maps, maps), nil
	for _, l := range p.calls {
		if l.code.IsHeld {
			m.held = l
		}
	}
}

// shared returns the old list if the new one is the same.
func shared[T any](old, now []*T) []*T {
	if slices.Equal(old, now) {
		return old
	}
	return now
}

func (p *process) goroutineOf(w wire.Waiter) *Goroutine {
	stack := say.Each(w.Sites, func(number int) *Site { return p.table.sites[number] })
	for _, old := range p.memory.Goroutines {
		if old.Number == w.Goroutine && slices.Equal(old.Stack, stack) {
			return old
		}
	}
	return &Goroutine{Number: w.Goroutine, Stack: stack, IsHeld: stack[len(stack)-1].code.IsHeld}
}

// mapDegree is small, because a change copies one node on each level.
const mapDegree = 4

func (p *process) mapOf(change wire.Map) *Map {
	old := &Map{Name: change.Name, items: btree.NewMap[string, string](mapDegree)}
	if i := slices.IndexFunc(p.memory.Maps, func(m *Map) bool { return m.Name == change.Name }); i >= 0 {
		old = p.memory.Maps[i]
	}
	m := *old
	if m.IsOld = change.IsUnreadable; !m.IsOld {
		m.Len = change.Len
	}
	if len(change.Set)+len(change.Deleted) > 0 {
		m.items = itemsOf(old).Copy()
	}
	for quoted, text := range change.Set {
		key, _ := strconv.Unquote(quoted) // the agent has quoted it
		itemsOf(&m).Set(key, short(p.decode(text)))
	}
	for _, quoted := range change.Deleted {
		key, _ := strconv.Unquote(quoted)
		itemsOf(&m).Delete(key)
	}
	if m == *old {
		return old
	}
	return &m
}
