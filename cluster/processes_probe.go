package cluster

import (
	"cmp"
	"fmt"
	"slices"
	"strconv"

	"raftviz/cluster/say"
	"raftviz/cluster/view"
)

// The check of linearizability assumes that a put replaces the value of its key, and changes no other key. A program can give a
// put any meaning, such as "add 1", and the meaning can depend on the value. So a violation counts only if a probe shows this
// for the same puts. The probe has a cluster of its own, without faults, and runs only when there is a violation.

const (
	// maxProbedPuts limits the time of a probe. It repeats so many puts of the key before the wrong answer, and so many of
	// other keys.
	maxProbedPuts = 32
	// probeTicks is the number of ticks that a probe waits for a leader, or for an answer.
	probeTicks = 100
)

// judge returns the violations that a probe confirms. unjudged says why the first other one does not count, nil for none.
func (l *processes) judge(at int) (confirmed []*view.Violation, unjudged *say.Text) {
	for _, wrong := range l.recorder.safety.WrongReads(at) {
		puts := lastPuts(l.recorder.safety.Puts(wrong.Violation.Steps[1]), wrong.Key)
		if doubt := l.probeOnce(wrong.Key, puts); doubt != nil {
			unjudged = cmp.Or(unjudged, say.New("the values of %s cannot be judged, because %s", wrong.Key, doubt))
			continue
		}
		v := wrong.Violation
		v.Text = say.New("%s; this assumes that a put replaces the value, as these puts did in a probe", v.Text)
		confirmed = append(confirmed, v)
	}
	return confirmed, unjudged
}

// probedPut is a put that a probe repeats.
type probedPut struct{ key, value string }

// lastPuts returns the puts that a probe of a key repeats, in their order.
func lastPuts(all []*view.Request, key string) (last []probedPut) {
	taken := map[bool]int{}
	for _, r := range slices.Backward(all) {
		if isOwn := r.Key == key; taken[isOwn] < maxProbedPuts {
			taken[isOwn]++
			last = append(last, probedPut{r.Key, r.Value})
		}
	}
	slices.Reverse(last)
	return last
}

// probeOnce returns nil if a key has the value of its last put after each of some puts, and else the reason for doubt.
func (l *processes) probeOnce(key string, puts []probedPut) *say.Text {
	name := fmt.Sprintf("%q %q", key, puts)
	doubt, isKnown := l.probed[name]
	if !isKnown {
		doubt = l.probe(key, puts)
		l.probed[name] = doubt
	}
	return doubt
}

func (l *processes) probe(key string, puts []probedPut) *say.Text {
	s := Defaults()
	s.Nodes = l.asked.Nodes
	lab, err := NewOfProgram(s, l.Program())
	if err != nil {
		return sayFailedProbe(err)
	}
	defer lab.Close()
	if err := lab.processes.elect(); err != nil {
		return sayFailedProbe(err)
	}
	return lab.processes.tryPuts(key, puts)
}

// elect lets the first node campaign, and waits for a leader.
func (l *processes) elect() error {
	if err := l.Settle(); err != nil {
		return err
	}
	if err := l.Campaign(l.first[0]); err != nil {
		return err
	}
	return l.await(func(v *view.View) bool { return v.Leader() != 0 })
}

func sayFailedProbe(err error) *say.Text { return say.New("a probe has failed: %s", say.OfError(err)) }

// tryPuts reads a key before the first put, and after each one. It repeats the last put, as the network can.
func (l *processes) tryPuts(key string, puts []probedPut) *say.Text {
	switch first, err := l.answerTo(func() error { return l.Read(key, 0) }); {
	case err != nil:
		return sayFailedProbe(err)
	case first.Found:
		return say.New("a probe has read %s before any put", sayRead(first))
	}
	var want view.Request
	for _, p := range slices.Concat(puts, puts[max(len(puts)-1, 0):]) {
		put, err := l.answerTo(func() error { return l.Put(p.key, p.value, 0) })
		if err != nil {
			return sayFailedProbe(err)
		}
		if p.key == key {
			want.Found, want.Value = true, p.value
		}
		switch read, err := l.answerTo(func() error { return l.Read(key, 0) }); {
		case err != nil:
			return sayFailedProbe(err)
		case read.Found != want.Found || read.Found && read.Value != want.Value:
			return say.New("a probe has read %s after %v", sayRead(read), put.Brief().Asks())
		}
	}
	return nil
}

// sayRead returns the answer of a read, with escapes for a line end and other invisible characters.
func sayRead(read *view.Request) *say.Text {
	shown := *read
	quoted := strconv.Quote(read.Value)
	shown.Value = quoted[1 : len(quoted)-1]
	return shown.Answer()
}

// answerTo makes a request, and runs the cluster until it is answered. It returns the request with its answer.
func (l *processes) answerTo(ask func() error) (*view.Request, error) {
	began := l.Len()
	if err := ask(); err != nil {
		return nil, err
	}
	if err := l.await(func(v *view.View) bool { return len(v.Requests) == 0 }); err != nil {
		return nil, err
	}
	for step := began; step < l.Len(); step++ {
		for _, e := range l.Step(step).Events {
			switch e.Kind {
			case view.Acknowledged:
				return e.Subject.(*view.Request), nil
			case view.Abandoned:
				return nil, say.Errorf("%s", e.Reason)
			}
		}
	}
	return nil, say.Errorf("a request has got no answer")
}

// await runs the cluster until a condition holds, and then until it is at rest.
func (l *processes) await(holds func(*view.View) bool) error {
	if err := l.Until(func(v *view.View) (bool, error) { return holds(v), nil }, probeTicks); err != nil {
		return err
	}
	return l.Settle()
}
