package watch

import (
	"net/http"
	"time"

	"raftviz/cluster"
	"raftviz/cluster/endpoint"
)

// Path is the path of the API at which Handler must be served. Follow reads from there.
const Path = "/_raftviz/steps"

// contentType is the content type of the stream. The stream begins with the version of its format.
const contentType = "application/vnd.raftviz.steps"

const (
	// pollTime is the time between two checks for new steps.
	pollTime = 20 * time.Millisecond
	// idleTime is the time between two empty frames. They keep the connection alive while there are
	// no steps.
	idleTime = time.Second
)

// Handler streams the steps of a live Lab's local nodes until the client disconnects. It begins
// with the newest step. The caller must limit the number of clients and the time of a write, as
// package api does.
func Handler(lab *cluster.Lab) http.Handler {
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		w.Header().Set("Content-Type", contentType)
		w.Header().Set("Cache-Control", "no-store")
		s := &sender{lab: lab, to: w}
		lastIdle := time.Now()
		for range endpoint.Every(r.Context(), pollTime) {
			if s.writeNew() != nil {
				return
			}
			if time.Since(lastIdle) > idleTime {
				if s.encoder.Idle() != nil {
					return
				}
				lastIdle = time.Now()
			}
			if http.NewResponseController(w).Flush() != nil {
				return
			}
		}
	})
}
