package plainwords

import (
	"os"
	"slices"
	"testing"

	"raftviz/cluster/labtest"
	"raftviz/ui/frame"
	"raftviz/ui/frametest"
	"raftviz/ui/internal/pane/ringlayout"
)

func TestMain(m *testing.M) { os.Exit(labtest.MainInMemory(m)) }

func TestTheMessagesOfAnElectionAndAPutInPlainWords(t *testing.T) {
	f := frametest.Of(t, frame.ClusterPage, "settle", "campaign 1", "settle", "put x 1", "settle", "run 1 settled")
	for level, want := range map[ringlayout.Level][]string{
		ringlayout.WithoutNumbers: {"vote for me?", "✓ yes", "save no-op", "✓ ok", "no-op is final", "save x=1", "x=1 is final", "I lead"},
		ringlayout.WithNumbers:    {"MsgVote", "MsgVoteResp", "MsgApp", "MsgAppResp", "MsgHeartbeat", "MsgHeartbeatResp"},
	} {
		var names []string
		for f.Level, f.At = level, 0; f.At <= f.Newest; f.At++ {
			for _, m := range f.View().Messages {
				name := NotationAt(f, f.View()).Name(m.Message)
				if level == ringlayout.WithoutNumbers {
					name = NotationAt(f, f.View()).NamedLabels(m.Message)[0]
				}
				if !slices.Contains(names, name) {
					names = append(names, name)
				}
			}
		}
		if !slices.Equal(names, want) {
			t.Errorf("got %q, want %q", names, want)
		}
	}
}
