//go:build unix

package debug_test

import (
	"errors"
	"maps"
	"slices"
	"strings"
	"testing"

	"raftviz/cluster"
	"raftviz/cluster/labtest"
	"raftviz/cluster/script"
	"raftviz/cluster/transcript"
	"raftviz/cluster/view"
)

// These are statements of the small node's store.
const (
	setValue = "s.values[c.Key] = c.Val"
	applyOne = "outcome := store.apply(c)\n\twaiting.finish(c.ID, outcome)"
)

// withOperations gives the values incr and del of a put a meaning.
var withOperations = []string{setValue, `switch c.Val {
	case "incr":
		count, _ := strconv.Atoi(s.values[c.Key])
		s.values[c.Key] = strconv.Itoa(count + 1)
	case "del":
		delete(s.values, c.Key)
	default:
		` + setValue + `
	}`}

// These edits plant mistakes in the state machine.
var (
	keepsNothing  = []string{setValue, ""}
	appliesRandom = []string{setValue, setValue + `; if c.Val == "lock" { s.values[c.Key] = fmt.Sprint(rand.Uint64()) }`}
	restoreMerges = slices.Concat(withOperations, []string{"values := map[string]string{} //", "values := s.values //"})
	appliesTwice  = slices.Concat(withOperations, []string{
		applyOne, applyOne + `; data, _ := store.snapshot(); must(os.WriteFile("store.json", data, 0o600))`,
		"\t}\n\tloadStore(snapshot)", `}; loadStore(snapshot); if data, err := os.ReadFile("store.json"); err == nil { must(store.restore(data)) }`,
	})
	// appliesSlowly applies in a goroutine, for which the loop does not wait before a snapshot.
	appliesSlowly = []string{applyOne, "queue <- c", "func newStore() *kvStore {", `var queue = make(chan command, 100)
		func newStore() *kvStore {
			go func() {
				for c := range queue {
					time.Sleep(2 * time.Millisecond)
					waiting.finish(c.ID, (*self).apply(c))
				}
			}()`, "store   = newStore()", "store   = newStore(); self **kvStore", "\tflag.Parse()\n", "\tflag.Parse(); self = &store\n"}
)

// violates runs commands, and requires that the last one violates state-machine-safety with a text.
func (r run) violates(lines, last, want string) {
	r.t.Helper()
	r.do(lines)
	_, err := r.Do(last)
	if v, isViolated := errors.AsType[*cluster.Violated](err); !isViolated || v.Property != view.StateMachineSafety || !strings.Contains(v.Error(), want) {
		r.t.Errorf("%s: the error is %v, want a violation with %q", last, err, want)
	}
}

func TestCompareFindsWrongStores(t *testing.T) {
	labtest.OnlyLong(t)
	t.Parallel()
	t.Run("random values", func(t *testing.T) {
		p := smallNode(t, appliesRandom...)
		start(t, p).violates(elected+"put l lock", "compare", "the stores differ at index 5: GET /l gives")
		start(t, p).violates(elected+"http PUT /l lock", "compare", "the stores differ at index 5: GET /l gives")
		r := start(t, p)
		r.violates(elected+"put l lock; settle; get l via 1", "get l via 2", "the stores differ")
		r.do("get l via 3")
		if count := len(r.View().Violations); count != 1 {
			t.Errorf("three gets cause %d violations", count)
		}
	})
	t.Run("no store", func(t *testing.T) {
		const want = "GET /x gives 404 on n1, n2 and n3, although the last put up to index 5 is x=1"
		start(t, smallNode(t, keepsNothing...)).violates(elected+"put x 1", "compare", want)
	})
	t.Run("a slow goroutine", func(t *testing.T) {
		r := start(t, smallNode(t, appliesSlowly...))
		r.do(elected + "put x 1; settle; expect answer.status == 0; compare; expect answer.status == 204")
		r.findsNothing()
		r.violates("put y 1; fill 5; settle; crash 2; restart 2; until caughtUp", "compare", "GET /y gives 404 on n2")
	})
}

func TestCompareAccusesNoCorrectProgram(t *testing.T) {
	labtest.OnlyLong(t)
	t.Parallel()
	const namesNode = `fmt.Fprint(w, value)`
	cases := map[string]struct {
		edits  []string
		script string
	}{
		"values with a meaning": {withOperations, "put c incr; put c incr; put d 1; put d del; compare; put x 1; http PUT /x 2; compare; read x; settle"},
		"a request that changes other keys": {
			[]string{setValue, setValue + `; if c.Key == "/clear" { clear(s.values) }`}, "put x 1; settle; http PUT /clear 1; compare; read x; settle",
		},
		"applying on the real clock": {
			[]string{applyOne, "time.AfterFunc(time.Duration(*id)*30*time.Millisecond, func() { " + applyOne + " })"}, "put x 1; compare",
		},
		"an answer that names its node": {[]string{namesNode, `fmt.Fprint(w, value, *id)`}, "put x 1; settle; get x via 1; get x via 2"},
		"each GET is linearizable": {
			[]string{"if isLinearizable && catchUp", "if _ = isLinearizable; catchUp"}, "put x 1; compare; isolate 3; compare; heal; crash 1; compare",
		},
	}
	for _, name := range labtest.Sample(slices.Sorted(maps.Keys(cases)), 3) {
		tt := cases[name]
		t.Run(name, func(t *testing.T) {
			r := start(t, smallNode(t, tt.edits...))
			r.do(elected + tt.script)
			r.findsNothing()
		})
	}
}

func TestScriptsGetTheAnswersOfAProgram(t *testing.T) {
	labtest.OnlyLong(t)
	t.Parallel()
	const redirects = `if r.URL.Path == "/away" { http.Redirect(w, r, "/x", http.StatusFound); return }`
	r := start(t, smallNode(t, "body, isText := readText(w, r)", redirects+"\nbody, isText := readText(w, r)"))
	r.do(elected + `put x 1; expect answer.status == 0; settle; expect answer.status == 204; get x via 2; expect answer.body == "1";` +
		`http PATCH /x; expect answer.status == 400 && answer.body contains "use GET"; http GET /away; expect answer.status == 302;` +
		`read y; expect answer.status == 0; settle; expect answer.status == 404`)
	r.saw(view.Answered, "n1: PATCH /x gets 400: use GET")
	r.do("isolate 3; fill 1; fill 2; settle; put y 2; fill 1000; put y 3; settle; fill 9; settle; heal; until caughtUp; compare")
	r.do("expect all(1..3, node(#).commit == 1019); get y via 3; expect answer.body == '3'")
	r.saw(view.AppliedSnapshot, "n3 recovered")
	r.findsNothing()
}

func TestAnAnswerKeepsAllItsBytes(t *testing.T) {
	labtest.OnlyLong(t)
	t.Parallel()
	p := smallNode(t, "body, isText := readText(w, r)", `switch r.URL.Path {
		case "/o/binary": w.Write([]byte{byte(0x80 + *id)}); return
		case "/o/long": fmt.Fprintf(w, "%600000s%600000d", "", *id); return
		case "/lines": fmt.Fprint(w, "a\nb"); return
		}
		body, isText := readText(w, r)`)
	start(t, p).violates(elected+"http GET /o/binary", "compare", `"\x82" on n2`)
	start(t, p).violates(elected+"http GET /o/long", "compare", "in the part that is not shown")
	var out strings.Builder
	format := transcript.Commands(func(_ view.Weight, text string) string { return text })
	err := transcript.Run(t.Context(), must(script.Parse("lines", "http GET /lines via 1\nget lines via 1")), start(t, p).Session, &out, format)
	if err != nil || strings.Count(out.String(), `a\nb`) != 2 {
		t.Errorf("%v\n%s", err, &out)
	}
}

func TestAHandlerThatProposesAgainGetsOnlyAWarning(t *testing.T) {
	labtest.OnlyLong(t)
	t.Parallel()
	r := start(t, smallNode(t, "outcome, err := proposeAndWait(ctx, c)", `first, cancel := context.WithTimeout(ctx, 300*time.Millisecond)
		defer cancel()
		outcome, err := proposeAndWait(first, c)
		if err != nil { outcome, err = proposeAndWait(ctx, c) }`))
	if out := r.do(elected + "put x 1; settle; isolate 2; put x 2 via 2; settle; heal; run 4; compare; check"); strings.Contains(out, "twice") {
		t.Errorf("the first proposal was lost, but check says: %s", out)
	}
	if out := r.do("isolate 1; put x 3; tick 1 4; heal; until caughtUp; check"); !strings.Contains(out, "has committed its entry twice") {
		t.Errorf("check says: %s", out)
	}
	r.findsNothing()
}
