package upstream

import (
	"fmt"
	"math"
	"slices"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/anishathalye/porcupine"
)

// clientHistory sends waiting puts and linearizable gets, and records them. It is safe for concurrent use.
type clientHistory struct {
	// clock orders the calls and the returns. It also gives each put its own value.
	clock atomic.Int64
	// puts and gets count the requests that have succeeded.
	puts, gets atomic.Int64

	mu    sync.Mutex
	byKey map[string][]porcupine.Operation
}

// access is the Input of an operation. The value of a missing key is "".
type access struct {
	isPut bool
	value string
}

// never is the Return of a put whose result is unknown. It can take effect at any later time.
const never = math.MaxInt64

// register is the model of one key.
var register = porcupine.Model{
	Init: func() any { return "" },
	Step: func(state, input, _ any) (bool, any) {
		a := input.(access)
		return a.isPut || a.value == state, a.value
	},
}

func (h *clientHistory) put(n *Node, key string, timeout time.Duration) {
	call := h.clock.Add(1)
	value := fmt.Sprint(call)
	op := porcupine.Operation{Input: access{isPut: true, value: value}, Call: call, Return: never}
	if n.Put(key+"?wait=commit", value, timeout) {
		op.Return = h.clock.Add(1)
		h.puts.Add(1)
	}
	h.record(key, op)
}

// get reports whether the node has answered the read.
func (h *clientHistory) get(n *Node, key string, timeout time.Duration) bool {
	call := h.clock.Add(1)
	status, value, err := n.Do("GET", key+"?consistency=linearizable", "", timeout)
	if status == 404 {
		value = ""
	} else if err != nil || status != 200 {
		return false
	}
	h.record(key, porcupine.Operation{Input: access{value: value}, Call: call, Return: h.clock.Add(1)})
	h.gets.Add(1)
	return true
}

func (h *clientHistory) record(key string, op porcupine.Operation) {
	h.mu.Lock()
	defer h.mu.Unlock()
	if h.byKey == nil {
		h.byKey = map[string][]porcupine.Operation{}
	}
	h.byKey[key] = append(h.byKey[key], op)
}

// check fails unless the history is linearizable. All requests must have ended.
func (h *clientHistory) check(t *testing.T) {
	t.Logf("%d puts and %d gets have succeeded", h.puts.Load(), h.gets.Load())
	for key, ops := range h.byKey {
		ops = withoutUnseenPuts(ops)
		if result := porcupine.CheckOperationsTimeout(register, ops, loadTimeout); result != porcupine.Ok {
			t.Fatalf("Porcupine says %s about the history of %s:\n%v", result, key, ops)
		}
	}
}

// withoutUnseenPuts leaves out the puts with an unknown result whose value nobody has read. They fit at the end of any
// history, but each of them doubles Porcupine's search.
func withoutUnseenPuts(ops []porcupine.Operation) []porcupine.Operation {
	wasRead := map[string]bool{}
	for _, op := range ops {
		if a := op.Input.(access); !a.isPut {
			wasRead[a.value] = true
		}
	}
	return slices.DeleteFunc(slices.Clone(ops), func(op porcupine.Operation) bool {
		return op.Return == never && !wasRead[op.Input.(access).value]
	})
}
