package processes

import (
	"cmp"
	"fmt"
	"slices"
	"strconv"

	"raftviz/cluster/act"
	"raftviz/cluster/debuggee/wire"
	"raftviz/cluster/internal/agreement"
	"raftviz/cluster/internal/pin"
	"raftviz/cluster/say"
	"raftviz/cluster/setting"
	"raftviz/cluster/view"
)

// The check of linearizability and the comparison with the log assume that a put replaces the value of its key, and that
// nothing else changes it. A program can give a put any meaning, such as "add 1", and the meaning can depend on the value. So a
// violation counts only if a probe shows this for the same writes. The probe has a cluster of its own, without faults, and runs
// only when there is a violation.

const (
	// maxProbedPuts limits the time of a probe. It repeats so many puts of the key before the wrong answer, and so many of
	// other keys.
	maxProbedPuts = 32
	// probeTicks is the number of ticks that a probe waits for a leader, or for an answer.
	probeTicks = 100
)

func (g runner) CheckLinearizable(at int) []*view.Violation {
	confirmed, _ := g.judge(at)
	return confirmed
}

func (g runner) Unjudged(at int) *say.Text {
	_, unjudged := g.judge(at)
	return unjudged
}

// judge returns the violations that a probe confirms. unjudged says why the first other one does not count, nil for none.
func (g *Group) judge(at int) (confirmed []*view.Violation, unjudged *say.Text) {
	for _, wrong := range g.sim.Log.Safety.WrongReads(at) {
		if doubt := g.doubtAboutRead(wrong.Key, wrong.Violation.Steps[1]); doubt != nil {
			unjudged = cmp.Or(unjudged, say.New("the values of %s cannot be judged, because %s", wrong.Key, doubt))
			continue
		}
		v := wrong.Violation
		v.Text = say.New("%s; this assumes that a put replaces the value, as these puts did in a probe", v.Text)
		confirmed = append(confirmed, v)
	}
	return confirmed, unjudged
}

// logDecides reports whether a get must return the value of the last put of its key. That also holds for a program that keeps
// nothing, because no meaning of a put explains that. A later entry without a label can be the retry of any put.
func (g *Group) logDecides(last *view.Request) bool {
	if g.Debuggee.HasFurtherEntry(last.Step, g.sim.Log.Len()) || g.changeByItself(last.Step, g.sim.Log.Len()) != nil {
		return false
	}
	if g.doubtAbout(last.Key, view.GetRequest, g.sim.Log.Len()) == nil {
		return true
	}
	return g.Debuggee.Forms.GetShowsPut() && g.probePlainPut(last.Key).keepsNothing
}

// changeByItself returns why a value can have changed without a request between two steps, as by its expiry. Otherwise it is nil.
func (g *Group) changeByItself(from, to int) *say.Text {
	switch {
	case g.Debuggee.HasUnaskedEntry(from, to):
		return say.New("the program has committed an entry of its own, which may have changed it")
	case slices.ContainsFunc(g.clockMoves, func(step int) bool { return from <= step && step <= to }):
		return say.New("it may have expired when the clock moved")
	}
	return nil
}

// doubtAboutRead is doubtAbout for a read that was answered in a step.
func (g *Group) doubtAboutRead(key string, at int) *say.Text {
	firstPut := at
	for _, put := range g.sim.Log.Safety.Puts(at) {
		if put.Key == key {
			firstPut = min(firstPut, put.Step)
		}
	}
	if doubt := g.changeByItself(firstPut, at); doubt != nil {
		return doubt
	}
	return g.doubtAbout(key, view.ReadRequest, at)
}

// showsPlainValues reports whether a get returns only the value, without a time or the name of the node.
func (g *Group) showsPlainValues(key string) bool { return g.probePlainPut(key).doubt == nil }

// differsFromStart reports whether the nodes answer a get differently before any write, as a page that names its node does.
func (g *Group) differsFromStart(key string) bool { return g.probePlainPut(key).differsByNode }

func (g *Group) probePlainPut(key string) probeResult {
	return g.probeOnce(probe{key, view.GetRequest, []probedWrite{{key: key, value: "1"}}})
}

// doubtAbout returns nil if a key has had the value of its last put up to a step, and else the reason for doubt. kind is the
// request that asks for the value.
func (g *Group) doubtAbout(key string, kind view.RequestKind, at int) *say.Text {
	var writes []timedWrite
	for _, r := range g.sim.Log.Safety.Puts(at) {
		writes = append(writes, timedWrite{r.Step, probedWrite{key: r.Key, value: r.Value}})
	}
	for _, r := range g.ofUser {
		if r.step > at || !r.MayWrite() {
			continue
		}
		if g.Debuggee.Forms.Get.KeyIn(r.Target) == key || agreement.Names(r.Target+" "+r.Body, key) {
			return say.New("%s may have changed it", say.Printable(r.String()))
		}
		writes = append(writes, timedWrite{r.step, probedWrite{http: r.Request}})
	}
	slices.SortStableFunc(writes, func(a, b timedWrite) int { return cmp.Compare(a.step, b.step) })
	return g.probeOnce(probe{key, kind, lastWrites(writes, key)}).doubt
}

// probe asks for a key before some writes, and after each one.
type probe struct {
	key    string
	kind   view.RequestKind
	writes []probedWrite
}

// probedWrite is a put, or else a request of the command "http".
type probedWrite struct {
	key, value string
	http       wire.Request
}

type timedWrite struct {
	step int
	probedWrite
}

// probeResult is what a probe has shown.
type probeResult struct {
	// doubt is nil if the key has had the value of its last put after each write.
	doubt *say.Text
	// keepsNothing is set if it has had no value after its first put.
	keepsNothing bool
	// differsByNode is set if two nodes have had different values before any write.
	differsByNode bool
}

// lastWrites returns the writes that a probe of a key repeats, in their order.
func lastWrites(all []timedWrite, key string) (last []probedWrite) {
	taken := map[bool]int{}
	for _, w := range slices.Backward(all) {
		if isOwn := w.key == key; taken[isOwn] < maxProbedPuts {
			taken[isOwn]++
			last = append(last, w.probedWrite)
		}
	}
	slices.Reverse(last)
	return last
}

// probeOnce runs a probe, unless it has its result already.
func (g *Group) probeOnce(p probe) probeResult {
	name := fmt.Sprintf("%#v", p)
	result, isKnown := g.probed[name]
	if !isKnown {
		result = g.runProbe(p)
		g.probed[name] = result
	}
	return result
}

func (g *Group) runProbe(p probe) probeResult {
	s := setting.Defaults()
	s.Nodes = g.asked.Nodes
	c, err := Start(s, g.Program())
	if err != nil {
		return failedProbe(err)
	}
	defer c.Starter.Close()
	if err := Of(c).elect(); err != nil {
		return failedProbe(err)
	}
	return Of(c).tryWrites(p)
}

// elect lets the first node campaign, and waits for a leader.
func (g *Group) elect() error {
	if err := act.Settle(g.sim); err != nil {
		return err
	}
	if err := act.Campaign(g.sim, g.sim.Starter.First[0]); err != nil {
		return err
	}
	return g.await(func(v *view.View) bool { return v.Leader() != 0 })
}

func failedProbe(err error) probeResult {
	return probeResult{doubt: say.New("a probe has failed: %s", say.OfError(err))}
}

// tryWrites runs a probe on this cluster. It repeats the last write, as the network can. It also repeats the user's requests
// at the end, because a later put can overtake them.
func (g *Group) tryWrites(p probe) probeResult {
	began := g.sim.Log.Tick
	switch first, err := g.valueOf(p); {
	case err != nil:
		return failedProbe(err)
	case p.kind == view.GetRequest && g.sim.Log.Tick > began:
		return probeResult{doubt: say.New("a get needs ticks, and a comparison makes none")}
	case first.Found:
		get := g.Debuggee.Forms.Get.Fill(p.key, "")                                                                           // a get would start a probe of its own
		other, _ := g.answerTo(act.HTTP(g.sim, get.Method, get.Target, get.Body, slices.Max(g.sim.Starter.First), pin.Pin{})) // an error leaves it without a value
		differs := other.HasValue() && other.Body != first.Value
		return probeResult{doubt: say.New("a probe has read %s before any put", sayRead(first)), differsByNode: differs}
	}
	var want view.Request
	ofUser := slices.DeleteFunc(slices.Clone(p.writes), func(w probedWrite) bool { return w.key != "" })
	for i, w := range slices.Concat(p.writes, p.writes[max(len(p.writes)-1, 0):], ofUser) {
		written, err := g.write(w)
		if err != nil {
			return failedProbe(err)
		}
		if w.key == p.key {
			want.Found, want.Value = true, w.value
		}
		switch read, err := g.valueOf(p); {
		case err != nil:
			return failedProbe(err)
		case read.Found != want.Found || read.Value != want.Value:
			return probeResult{doubt: say.New("a probe has read %s after %v", sayRead(read), written), keepsNothing: i == 0 && !read.Found}
		}
	}
	return probeResult{}
}

// write makes a write of a probe, and returns its name. A put must succeed.
func (g *Group) write(w probedWrite) (name string, err error) {
	if w.key == "" {
		_, err = g.answerTo(act.HTTP(g.sim, w.http.Method, w.http.Target, w.http.Body, 0, pin.Pin{}))
		return say.Printable(w.http.String()), err
	}
	answer, err := g.answerTo(act.Put(g.sim, w.key, w.value, 0, false))
	if err == nil && !answer.HasValue() {
		err = say.Errorf("%s", g.newest.Say())
	}
	put := view.Request{Kind: view.PutRequest, Key: w.key, Value: w.value}
	return put.Brief().Asks(), err
}

// valueOf asks for the key of a probe. A get that fails finds no value.
func (g *Group) valueOf(p probe) (*view.Request, error) {
	var failure error
	if p.kind == view.ReadRequest {
		failure = act.Read(g.sim, p.key, 0, pin.Pin{})
	} else {
		failure = act.Get(g.sim, p.key, 0)
	}
	answer, err := g.answerTo(failure)
	if err == nil && p.kind == view.ReadRequest && !answer.ShowsStore() {
		err = say.Errorf("%s", g.newest.Say())
	}
	if !answer.HasValue() {
		return &view.Request{Key: p.key}, err
	}
	return &view.Request{Key: p.key, Value: answer.Body, Found: true}, err
}

// sayRead returns the answer of a read, with escapes for a line end and other invisible characters.
func sayRead(read *view.Request) *say.Text {
	shown := *read
	quoted := strconv.Quote(read.Value)
	shown.Value = quoted[1 : len(quoted)-1]
	return shown.Answer()
}

// answerTo runs the cluster until the last request has ended, and returns its answer. failure is the error of its command.
func (g *Group) answerTo(failure error) (view.Answer, error) {
	if failure != nil {
		return view.Answer{}, failure
	}
	err := g.await(func(v *view.View) bool { return len(v.Requests) == 0 && v.Timing.Answer != view.Answer{} })
	return g.sim.Log.View().Timing.Answer, err
}

// await runs the cluster until a condition holds, and then until it is at rest.
func (g *Group) await(holds func(*view.View) bool) error {
	if err := act.Until(g.sim, func(v *view.View) (bool, error) { return holds(v), nil }, probeTicks); err != nil {
		return err
	}
	return act.Settle(g.sim)
}
