package diagnose

import (
	"time"

	"raftviz/internal/open/facts"
)

// These thresholds are shared by several rules. Those that follow from raft's timers are in package facts.
const (
	// aftermath is the time by which a symptom can be logged earlier or later than its cause: etcd's timeout of a request.
	aftermath = 7 * facts.Second
	// maxQuiet is the longest pause between the lines about one fault. A request can fail at each end of it.
	maxQuiet = 2 * aftermath
	// settling is the time in which the members of a healthy cluster follow a planned change.
	settling = 3 * facts.Second
	// longQuiet is the time without a line after which a log says nothing about a process, or about a symptom that repeats.
	longQuiet = int64(time.Minute)
)

// readRetries is the longest pause between the lines about one waiting read. etcd repeats its request twice a second.
const readRetries = 3 * facts.Second

// twoElections is the time within which the members of a healthy cluster have a leader, even after a split vote.
func (h *history) twoElections() int64 { return 4 * h.Noticeable() }
