package spacetime

import (
	"testing"

	"raftviz/ui/frame"
	"raftviz/ui/frametest"
	"raftviz/ui/grid"
	"raftviz/ui/lang"
)

// abbreviated has the short names of raft's messages, which are the same in every language.
var abbreviated = []string{
	"App", "AppResp", "HbResp", "Heartbeat", "HeartbeatResp", "Pre", "PreV", "PreVote", "PreVoteResp", "Prop", "Resp", "Snap",
	"TimeoutNow", "Vote", "VoteResp", "learner",
}

func TestSpaceTimeInChinese(t *testing.T) {
	frametest.Speak(t, lang.Chinese)
	faults := scene{"faults", []string{
		"cluster seed=42 heartbeat=3", "until leader != 0", "put x 1", "run 3", "crash 1 at send", "fail-disk 3 at save-wal", "timeout 3 15",
		"campaign 3", "run 1", "read x", "get x", "add 4 learner", "run 8", "crash 2 power", "restart 1", "restart 3", "run 30", "snapshot 1", "run 9", "run 3",
	}}
	for _, s := range append(scenes, faults) {
		t.Run(s.name, func(t *testing.T) {
			f := frametest.Of(t, frame.SpaceTimePage, s.lines...)
			f.Commands = nil // the diagram shows commands in English
			for _, size := range sizes {
				for at := f.Newest; at > 0; at -= 40 {
					f.At = at
					g := grid.New(size[0], size[1])
					Draw(f, g.Canvas())
					frametest.OnlyTerms(t, g.Render(grid.Plain()), abbreviated...)
				}
			}
		})
	}
}

// TestSelectedInChinese selects each visible message.
func TestSelectedInChinese(t *testing.T) {
	frametest.Speak(t, lang.Chinese)
	f := frametest.Of(t, frame.SpaceTimePage, lostMessage...)
	f.Commands = nil
	g := grid.New(120, 34)
	Draw(f, g.Canvas())
	for _, message := range frametest.Some(t, frametest.Items(f, frame.Message)) {
		f.HitAreas, f.Cursors[frame.SpaceTimePane] = nil, message
		g = grid.New(120, 34)
		Draw(f, g.Canvas())
		frametest.OnlyTerms(t, g.Render(grid.Plain()), abbreviated...)
	}
}

// TestFiveLanesInChinese draws so many lanes that there is no space for a panel beside them.
func TestFiveLanesInChinese(t *testing.T) {
	frametest.Speak(t, lang.Chinese)
	f := frametest.Of(t, frame.SpaceTimePage, "cluster nodes=5 seed=42 heartbeat=3", "until leader != 0", "run 4", "crash 3", "put y 2", "run 6", "restart 3", "run 6")
	frametest.EachSize(t, sizes[:2], func(t *testing.T, w, h int) { check(t, f, w, h) })
}
