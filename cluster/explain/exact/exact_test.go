package exact_test

import (
	"fmt"
	"maps"
	"math/rand/v2"
	"os"
	"reflect"
	"slices"
	"strconv"
	"strings"
	"sync"
	"testing"

	"go.etcd.io/etcd/raft/v3"
	etcdraft "go.etcd.io/raft/v3"

	"raftviz/cluster"
	"raftviz/cluster/explain/exact"
	"raftviz/cluster/internal/testhook"
	"raftviz/cluster/labtest"
	"raftviz/cluster/session"
	"raftviz/cluster/view"
)

func TestMain(m *testing.M) { os.Exit(labtest.MainInMemory(m)) }

// values has the fields of a Ready that are not zero, by their paths: "Messages[0].Term".
type values map[string]string

// flatten reads a Ready of any version by reflection.
func flatten(rd any) values {
	all := values{}
	all.add(reflect.ValueOf(rd), "")
	return all
}

func (all values) add(v reflect.Value, path string) {
	switch {
	case v.IsZero():
	case v.Kind() == reflect.Pointer:
		all.add(v.Elem(), path)
	case v.Kind() == reflect.Struct:
		for field, value := range v.Fields() {
			if field.IsExported() {
				all.add(value, strings.TrimPrefix(path+"."+field.Name, "."))
			}
		}
	case v.Kind() != reflect.Slice:
		all[path] = fmt.Sprint(v.Interface())
	case v.Len() == 0:
	case v.Type().Elem().Kind() == reflect.Uint8:
		all[path] = strconv.QuoteToASCII(string(v.Bytes()))
	case v.Type().Elem().Kind() == reflect.Uint64:
		all[path] = fmt.Sprint(v.Interface())
	default:
		for i := range v.Len() {
			all.add(v.Index(i), fmt.Sprintf("%s[%d]", path, i))
		}
	}
}

// returned has the Readies that raft has returned to each node, oldest first.
type returned struct {
	sync.Mutex
	byNode map[view.NodeID][]values
}

// watchRaft collects the Readies until the end of the test, which must not be parallel.
func watchRaft(t *testing.T) *returned {
	r := &returned{byNode: map[view.NodeID][]values{}}
	testhook.SeeReady.Store(new(func(id view.NodeID, rd any) {
		r.Lock()
		defer r.Unlock()
		r.byNode[id] = append(r.byNode[id], flatten(rd))
	}))
	t.Cleanup(func() { testhook.SeeReady.Store(nil) })
	return r
}

// eachReady calls f with each Ready of a lab, and with raft's own.
func (r *returned) eachReady(l *cluster.Lab, f func(step *view.Step, rd *exact.Ready, want values)) {
	r.Lock()
	byNode := maps.Clone(r.byNode)
	r.Unlock()
	for at := range l.Len() {
		if s := l.Step(at); len(s.Events) > 0 && s.Events[0].Kind == view.Took {
			f(s, l.ExactReadies().Taken(at, s.View.Node(s.Node), s.Events[0].Ready()), byNode[s.Node][0])
			byNode[s.Node] = byNode[s.Node][1:]
		}
	}
}

// readRows returns the values that the rows show.
func readRows(rows exact.Rows) values {
	all := values{}
	for _, r := range rows {
		base := r.Path
		if isOwnRow := r.Depth == 0 || strings.HasSuffix(base, "]") || r.Fields == nil; !isOwnRow {
			base = base[:strings.LastIndex(base, ".")]
		}
		for _, f := range r.Fields {
			if decodes := r.Entry != nil && base != r.Path && f.Name != "Data"; !decodes {
				all.addField(base, f)
			}
		}
	}
	return all
}

var inSnapshot = map[string]string{"Data": "", "Index": "Metadata.", "Term": "Metadata."}

func (all values) addField(base string, f exact.Field) {
	path := strings.TrimSuffix(base+"."+f.Name, ".")
	if strings.HasSuffix(base, "Snapshot") {
		inside, isKnown := inSnapshot[f.Name]
		if !isKnown {
			inside = "Metadata.ConfState."
		}
		path = base + "." + inside + f.Name
	}
	switch same, isSame := strings.CutPrefix(f.Value, "rd."); {
	case f.IsZero || strings.HasPrefix(f.Value, "len ") || f.Value == "StateFollower":
	case isSame:
		for other, value := range maps.Clone(all) {
			if rest, ok := strings.CutPrefix(other, same); ok {
				all[path+rest] = value
			}
		}
	case f.Bytes != nil:
		all[path] = f.Quote(len(f.Bytes))
	case f.Value == "LocalAppendThread":
		all[path] = fmt.Sprint(etcdraft.LocalAppendThread)
	case f.Value == "LocalApplyThread":
		all[path] = fmt.Sprint(etcdraft.LocalApplyThread)
	default:
		all[path] = f.Value
	}
}

func compare(t *testing.T, what string, got, want values) {
	t.Helper()
	both := maps.Clone(got)
	maps.Copy(both, want)
	for _, path := range slices.Sorted(maps.Keys(both)) {
		if got[path] != want[path] {
			t.Fatalf("%s: %s is %q, but raft has %q", what, path, got[path], want[path])
		}
	}
}

// compareAll compares each Ready of a lab with raft's: taken, as rows, and while it waited. It returns the kinds of values that it has seen.
func (r *returned) compareAll(t *testing.T, l *cluster.Lab, seen map[string]bool) {
	t.Helper()
	r.eachReady(l, func(s *view.Step, rd *exact.Ready, want values) {
		name := fmt.Sprintf("step %d", s.Step)
		compare(t, name, flatten(exact.Values(rd)), want)
		compare(t, name+", as rows", readRows(exact.AllRows(rd)), want)
		compare(t, name+", waiting", flatten(exact.Values(l.ExactReadies().Waiting(s.Step-1, l.Step(s.Step-1).View.Node(s.Node)))), want)
		for path, value := range want {
			seen[path[strings.LastIndex(path, ".")+1:]], seen[value] = true, true
		}
	})
}

var clusters = []string{"cluster", "cluster raft=3.7 prevote=true", "cluster raft=3.7 async=true"}

// tour leads to each kind of value.
const tour = "settle; campaign 1; settle; put x 1; settle; put y 2 via 2; settle; read x via 3; settle; read x via 1; settle; " +
	"crash 3; put a 1; settle; put a 2; put a 3; settle; change +4 +5 explicit; settle; put a 4; settle; put a 5; put a 6; put a 7; put a 8; settle; " +
	"restart 3; run 8; leave-joint; run 4; isolate 1; put z 1 via 1; run 45; heal; run 25; transfer 3; run 5; transfer 2; run 5"

// generate returns random commands. Some of them fail, such as the restart of a node that runs.
func generate(seed uint64, count int) (lines []string) {
	random := rand.New(rand.NewPCG(seed, 1))
	commands := []string{
		"step 3", "step 7", "step 20", "run 2", "run 12", "tick N", "tick all", "deliver all", "drop all", "put k N via N", "put k \"\\x1b\" via N", "read k via N",
		"campaign N", "crash N", "restart N", "restart N", "isolate N", "heal", "heal", "stall N 3", "snapshot N", "transfer N", "add 4", "remove N",
		"fill 30", "stage N", "ready N", "change +4 -N",
	}
	for range count {
		lines = append(lines, strings.ReplaceAll(commands[random.IntN(len(commands))], "N", fmt.Sprint(1+random.IntN(4))))
	}
	return lines
}

func run(t testing.TB, lines ...string) *session.Session {
	t.Helper()
	s := session.New("")
	t.Cleanup(func() { _ = s.Close() })
	for _, line := range lines {
		for command := range strings.SplitSeq(line, "; ") {
			if _, err := s.Do(command); err != nil {
				t.Fatalf("%s: %v", command, err)
			}
		}
	}
	return s
}

func TestEachValueIsTheOneThatRaftHasReturned(t *testing.T) {
	seen := map[string]bool{}
	for _, start := range clusters {
		for seed := range uint64(labtest.Size(3, 150)) {
			t.Run(fmt.Sprint(start, " ", seed), func(t *testing.T) {
				readies := watchRaft(t)
				s := run(t, fmt.Sprintf("%s seed=%d snapshot=4 catchup=1", start, 1+seed))
				lines := strings.Split(tour, "; ")
				if seed > 0 {
					lines = generate(seed, 120)
				}
				for _, line := range lines {
					_, _ = s.Do(line)
				}
				readies.compareAll(t, s.Lab(), seen)
			})
		}
	}
	for want := range strings.FieldsSeq("RequestCtx Context RejectHint VotersOutgoing Vote MsgSnap MsgProp MsgReadIndexResp MsgTimeoutNow MsgPreVote MsgStorageApplyResp") {
		if !seen[want] {
			t.Errorf("no Ready has had %s", want)
		}
	}
}

// A Ready that waits at the newest step has raft's own queues. Later, its values come from the step that takes it, or from a
// copy if the node has crashed.
func TestAReadyThatWaitedKeepsItsValues(t *testing.T) {
	for _, start := range clusters {
		for seed := range uint64(labtest.Size(2, 60)) {
			s := run(t, fmt.Sprintf("%s seed=%d snapshot=4 catchup=1", start, 1+seed))
			type place struct {
				step int
				id   view.NodeID
			}
			l, first := s.Lab(), map[place]string{}
			literalAt := func(p place) string {
				return l.ExactReadies().Waiting(p.step, l.Step(p.step).View.Node(p.id)).Literal()
			}
			s.Watch(func(step int) error {
				for _, id := range l.Step(step).View.Where(func(n *view.Node) bool { return n.Waiting != nil }) {
					first[place{step, id}] = literalAt(place{step, id})
				}
				return nil
			})
			for _, line := range generate(seed, 120) {
				_, _ = s.Do(line)
			}
			for p, want := range first {
				if got := literalAt(p); got != want || strings.Contains(got, "unknown") {
					t.Fatalf("%s, seed %d: at step %d it was\n%s\nbut now it is\n%s", start, seed, p.step, want, got)
				}
			}
			if len(first) == 0 {
				t.Errorf("%s, seed %d: no Ready has waited", start, seed)
			}
		}
	}
}

func TestAReadyThatWaitsForLongKeepsItsValues(t *testing.T) {
	s := run(t, "cluster; settle; campaign 1; settle; put x 1; stall 1 300")
	at := s.Lab().Len() - 1
	if _, err := s.Do("run 310"); err != nil {
		t.Fatal(err)
	}
	if got := s.Lab().ExactReadies().Waiting(at, s.Lab().Step(at).View.Node(1)).Literal(); !strings.Contains(got, "LogTerm: 2, Index: 4") {
		t.Errorf("the Ready is\n%s", got)
	}
}

// fieldNames adds the names of the exported fields of a type, and of the types inside it.
func fieldNames(t reflect.Type, names map[string]bool, visited map[reflect.Type]bool) {
	for t.Kind() == reflect.Pointer || t.Kind() == reflect.Slice {
		t = t.Elem()
	}
	if t.Kind() != reflect.Struct || visited[t] {
		return
	}
	visited[t] = true
	for field := range t.Fields() {
		if field.IsExported() {
			names[strings.ToLower(t.Name())+"."+field.Name] = true
			fieldNames(field.Type, names, visited)
		}
	}
}

// A new field of raft fails this test even if it is always zero.
func TestTheExactReadyHasEachFieldOfRaft(t *testing.T) {
	own, ofRaft := map[string]bool{}, map[string]bool{}
	fieldNames(reflect.TypeOf(exact.Values(new(exact.Ready))), own, map[reflect.Type]bool{})
	fieldNames(reflect.TypeFor[raft.Ready](), ofRaft, map[reflect.Type]bool{})
	fieldNames(reflect.TypeFor[etcdraft.Ready](), ofRaft, map[reflect.Type]bool{})
	if !maps.Equal(own, ofRaft) {
		t.Errorf("the exact Ready has\n%v, but raft has\n%v", slices.Sorted(maps.Keys(own)), slices.Sorted(maps.Keys(ofRaft)))
	}
}
