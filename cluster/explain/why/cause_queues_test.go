package why_test

import (
	"fmt"
	"math/rand/v2"
	"reflect"
	"slices"
	"strings"
	"testing"

	"go.etcd.io/etcd/raft/v3/raftpb"

	"raftviz/cluster"
	"raftviz/cluster/explain/readycause"
	"raftviz/cluster/internal/raftcalls"
	"raftviz/cluster/labtest"
	"raftviz/cluster/session"
	"raftviz/cluster/view"
)

var versions = []string{"raft=3.5", "raft=3.7", "raft=3.7 async=true"}

// moves are the commands of the seeded runs. N stands for a node.
var moves = []string{
	"put x 1", "put x 1 via N;put y 2 via N", "read x via N", "step 3", "step 11", "step 40", "settle", "run 2", "run 15",
	"deliver all", "stage N;deliver all;tick N 2", "campaign N", "transfer N", "duplicate all", "drop all", "isolate N", "heal",
	"crash N", "restart N", "crash 2;restart 2 slowly", "add 4", "change +5 ~N", "snapshot N", "stall N 3", "stall N 5 lane=append",
	"isolate N;put x 1;put x 2;settle;snapshot 1;snapshot 2;heal", "violate skip-advance on N;put x 1;step 30;obey skip-advance",
	"isolate 1;put z 1 via 1;put z 2 via 1;stage 1;campaign 2;settle 2,3;heal;tick 2 1;ready 2;deliver all",
}

func TestEachMessageAndEntryHasTheCallThatQueuedIt(t *testing.T) {
	for _, version := range versions {
		t.Run(version, func(t *testing.T) {
			t.Parallel()
			for seed := range labtest.Size(1, 150) {
				runSeed(t, version, seed)
			}
		})
	}
}

func runSeed(t *testing.T, version string, seed int) {
	s := session.New("")
	defer s.Close()
	q := queues{t: t, seed: seed, added: map[item]int{}}
	s.Watch(func(step int) error {
		q.compare(s.Lab(), step)
		q.read(s.Lab(), step)
		return nil
	})
	playSeed(t, s, version, seed)
	if q.compared == 0 {
		t.Errorf("seed %d has compared nothing", seed)
	}
}

// playSeed starts a cluster, and makes random moves.
func playSeed(t *testing.T, s *session.Session, version string, seed int) {
	random := rand.New(rand.NewPCG(uint64(seed), 0))
	settings := []string{"", "prevote=true checkquorum=true", "msgsize=1", "nodes=1", "nodes=5 catchup=0"}
	do(t, s, fmt.Sprintf("cluster seed=%d %s %s", seed, version, settings[seed%len(settings)]), "until leader != 0")
	for range 40 {
		for _, line := range labtest.Lines(moves[random.IntN(len(moves))]) {
			_, _ = s.Do(strings.ReplaceAll(line, "N", fmt.Sprint(1+random.IntN(3)))) // not each move is possible
		}
	}
}

// item is a message or an unstable entry in the queues of a node. Equal envelopes are numbered from 1.
type item struct {
	node view.NodeID
	raftcalls.Envelope
	number      int
	term, index uint64
}

// queues reads raft's private queues after each step. It shares no code with package raw.
type queues struct {
	t              *testing.T
	seed, compared int
	// added has the step since which an item is in its queue.
	added map[item]int
}

// dig follows fields through pointers and interfaces. It returns the zero Value for nil, or if a field does not exist.
func dig(v reflect.Value, path ...string) reflect.Value {
	for v.Kind() == reflect.Pointer || v.Kind() == reflect.Interface {
		v = v.Elem()
	}
	if len(path) == 0 || !v.IsValid() {
		return v
	}
	return dig(v.FieldByName(path[0]), path[1:]...)
}

func elements(list reflect.Value) (all []reflect.Value) {
	for i := 0; list.IsValid() && i < list.Len(); i++ {
		all = append(all, list.Index(i))
	}
	return all
}

func (q *queues) read(l *cluster.Lab, step int) {
	now := map[item]int{}
	note := func(i item) {
		now[i] = step
		if since, ok := q.added[i]; ok {
			now[i] = since
		}
	}
	for _, member := range elements(reflect.ValueOf(l.Sim.Members.All)) {
		for _, process := range []string{"Node", "starting"} {
			id, r := view.NodeID(dig(member, "ID").Uint()), dig(member, process, "raw", "rn", "raft")
			counts := map[raftcalls.Envelope]int{}
			for _, m := range slices.Concat(elements(dig(r, "msgs")), elements(dig(r, "msgsAfterAppend"))) {
				e := raftcalls.Envelope{Type: raftpb.MessageType(dig(m, "Type").Int()), To: view.NodeID(dig(m, "To").Uint())}
				counts[e]++
				note(item{node: id, Envelope: e, number: counts[e]})
			}
			for _, e := range elements(dig(r, "raftLog", "unstable", "entries")) {
				note(item{node: id, term: dig(e, "Term").Uint(), index: dig(e, "Index").Uint()})
			}
		}
	}
	q.added = now
}

// compare compares the causes of the Ready that a step has taken with the queues before that step.
func (q *queues) compare(l *cluster.Lab, step int) {
	s := l.Step(step)
	if s.Kind != view.KindTake || s.Events[0].Kind != view.Took {
		return
	}
	f := readycause.OfReady(l.Kept(), step, s.Node, 0)
	messages, entries, committed := len(f.Ready.Messages)+len(f.Ready.PeerResponses())+len(f.Ready.OwnResponses()), len(f.Ready.Entries), len(f.Ready.CommittedEntries)
	counts := map[raftcalls.Envelope]int{}
	for _, p := range f.Parts {
		messages, entries, committed = messages-len(p.Messages), entries-p.Entries.Len(), committed-p.Committed.Len()
		for _, m := range p.Messages {
			e := raftcalls.Envelope{Type: m.Type, To: m.To}
			counts[e]++
			q.expect(item{node: s.Node, Envelope: e, number: counts[e]}, p.Step)
			if c := readycause.OfMessage(l.Kept(), step, m.ID); c.Origin == readycause.Unknown || c.Links[0].Step != p.Step {
				q.t.Errorf("seed %d: message #%d of step %d has the chain %+v", q.seed, m.ID, p.Step, c)
			}
		}
		for i := range p.Entries.Len() {
			e := p.Entries.At(i)
			q.expect(item{node: s.Node, term: e.Term, index: e.Index}, p.Step)
		}
	}
	if messages != 0 || entries != 0 || committed != 0 || f.Incomplete || len(f.Parts) == 0 {
		q.t.Errorf("seed %d, step %d: %d messages, %d entries and %d committed ones have no call: %+v", q.seed, step, messages, entries, committed, f)
	}
}

func (q *queues) expect(i item, step int) {
	q.compared++
	if since, ok := q.added[i]; !ok || since != step {
		q.t.Errorf("seed %d: %+v has its cause in step %d, but is queued since step %d (%t)", q.seed, i, step, since, ok)
	}
}
