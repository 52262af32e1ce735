package progress

import (
	"testing"

	"raftviz/ui/frame"
	"raftviz/ui/frametest"
)

func TestProgressInChinese(t *testing.T) {
	for name, f := range map[string]*frame.Frame{
		"healthy":  frametest.Of(t, frame.ProgressPage, frametest.Replicating()...),
		"divided":  frametest.Of(t, frame.ProgressPage, frametest.Divided()...),
		"snapshot": frametest.Of(t, frame.ProgressPage, frametest.SendingSnapshot()...),
		"joint":    jointConfiguration(t),
		"pending":  frametest.Of(t, frame.ProgressPage, "cluster nodes=3 seed=7", "settle", "campaign 1", "settle", "add 4", "ready 1"),
		"figure8":  frametest.Of(t, frame.ProgressPage, frametest.Figure8(t)...),
		"noLeader": frametest.Of(t, frame.ProgressPage, "cluster nodes=3 seed=1", "settle", "campaign 2", "ready 2"),
		"down": frametest.Of(t, frame.ProgressPage, "cluster nodes=3 seed=1", "settle", "campaign 1", "settle", "crash 3", "run 30",
			"put x 1", "settle"),
	} {
		t.Run(name, func(t *testing.T) {
			// The English words are raft's reason for refusing a change, values of the puts, and names of
			// raft's states.
			frametest.ChinesePanes(t, f, draw, "must", "transition", "out", "joint", "config", "first", "match", "next", "probe", "replicate", "auto-leave", "lost", "blue", "red", "learner")
		})
	}
}
