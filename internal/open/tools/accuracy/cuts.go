package accuracy

import (
	"bytes"
	"fmt"
	"maps"
	"math/rand/v2"
	"slices"
	"time"
)

// Cut returns a part of one log, as somebody pastes it. It begins and ends at random lines. Most parts are short.
func (r *Recording) Cut(random *rand.Rand) Case {
	members := slices.Sorted(maps.Keys(r.Logs))
	member := members[random.IntN(len(members))]
	lines := slices.Collect(bytes.Lines(r.Logs[member]))
	end := 1 + random.IntN(len(lines))
	begin := max(end-1-random.IntN([]int{10, 40, end}[random.IntN(3)]), 0)
	return Case{Group: "cut", Name: fmt.Sprintf("%s:%d-%d", member, begin+1, end), logs: map[string][]byte{member: bytes.Join(lines[begin:end], nil)}}
}

// WithLaterKill returns a case whose logs go on: a minute after the recording, each member starts without having stopped.
func (r *Recording) WithLaterKill(c Case) Case {
	const start = `{"level":"info","ts":%q,"msg":"starting an etcd server","name":%q}` + "\n"
	c.logs = maps.Clone(c.logs)
	for member, log := range c.logs {
		c.logs[member] = fmt.Appendf(bytes.Clone(log), start, r.End.Add(time.Minute).UTC().Format(time.RFC3339Nano), member)
	}
	return c
}
