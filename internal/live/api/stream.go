package api

import (
	"context"
	"encoding/json"
	"fmt"
	"net/http"
	"strconv"
	"time"

	"raftviz/cluster/command"
	"raftviz/cluster/endpoint"
	"raftviz/cluster/record"
	"raftviz/cluster/say"
	"raftviz/cluster/view"
)

// pollTime is the time between two checks for new steps.
const pollTime = 20 * time.Millisecond

// stream writes steps to one client. Each step is a line of JSON. The stream has no buffer: it reads
// a step from memory when the client is ready for it. If the cluster has removed steps before a slow
// client could read them, the stream writes the number of the missing steps.
type stream struct {
	record endpoint.Record
	// next is the number of the next step.
	next int
	// before is the last step that was written. It is nil at the start and after missing steps. The
	// next line then has all nodes, not only those that have changed.
	before  *view.Step
	encoder *json.Encoder
}

// events serves GET /_raftviz/events.
func (h *handler) events(w http.ResponseWriter, r *http.Request) {
	s := &stream{record: h.Record(), encoder: json.NewEncoder(w)}
	s.encoder.SetEscapeHTML(false) // as in raftviz run --json
	var err error
	if s.next, err = firstStep(r, s.record.Len); err != nil {
		h.refuse(w, r, err)
		return
	}
	w.Header().Set("Content-Type", "application/x-ndjson")
	s.run(r.Context(), h.Record, http.NewResponseController(w).Flush)
}

// firstStep returns the number of the first step that a client wants. This is the value of the query
// parameter "from". Without this parameter, it is the next step, which has not happened yet. steps is
// the number of steps so far.
func firstStep(r *http.Request, steps int) (int, error) {
	query := r.URL.Query()
	if !query.Has("from") {
		return steps, nil
	}
	text := query.Get("from")
	from, err := strconv.Atoi(text)
	if err != nil || from < 0 || from > steps {
		const shownColumns = 30
		return 0, &endpoint.Invalid{Reason: fmt.Sprintf("from: %q is not a step; steps are 0-%d, and %d is the next", say.Cut(text, shownColumns), steps-1, steps)}
	}
	return from, nil
}

// run writes steps until the client disconnects or latest returns another cluster.
func (s *stream) run(ctx context.Context, latest func() endpoint.Record, flush func() error) {
	for range endpoint.Every(ctx, pollTime) {
		now := latest()
		if now.Lab != s.record.Lab {
			return
		}
		s.record = now
		for s.next < now.Len {
			if s.write() != nil || ctx.Err() != nil {
				return
			}
		}
		if flush() != nil {
			return
		}
	}
}

// write writes the next step that is still in memory.
func (s *stream) write() error {
	step := s.record.Lab.Step(s.next)
	if missing := step.View.Step - s.next; missing > 0 {
		if err := s.encoder.Encode(map[string]int{"skipped": missing}); err != nil {
			return err
		}
		s.before = nil
	}
	var before *view.View
	if s.before != nil {
		before = &s.before.View
	}
	line := record.StepOf(before, step, s.command(step))
	s.before, s.next = step, step.View.Step+1
	return s.encoder.Encode(line)
}

// command returns the text of the command that caused a step. It returns the text only for the first
// step of the command, and "" for the others.
func (s *stream) command(step *view.Step) string {
	number := step.View.Step
	if number == 0 {
		return command.Setup(s.record.Lab.Settings()).Full()
	}
	before := s.before
	if before == nil {
		before = s.record.Lab.Step(number - 1)
	}
	if before.Command == step.Command {
		return ""
	}
	return s.record.Command(int(step.Command))
}
