package captions

import (
	"strings"
	"testing"

	"raftviz/cluster/labtest"
	"raftviz/ui/screen"
	"raftviz/ui/screen/screentest"
)

// lastCaption returns the caption after some inputs. A single sign is a key, and all else is a command.
func lastCaption(t *testing.T, width int, script string) string {
	inputs := labtest.Lines(script)
	d := screentest.Open(t, width, 24, withTools(screen.Options{Commands: inputs[:1]}).Probe)
	for _, input := range inputs[1:] {
		if len(input) == 1 {
			d.Press(input)
		} else {
			d.Do(input)
		}
	}
	return d.M.Status.Current().Note
}

func TestACaptionNamesWhatIsUnusual(t *testing.T) {
	const (
		late     = "cluster delay=1 heartbeat=5; run 23 settled; put x 1; ready 3; link 1->3 delay=5; link 1->2 delay=5; campaign 1; ready 1;"
		lease    = "cluster checkquorum=true readonly=lease; run 20 settled;"
		ignored  = "n1 has ignored a MsgApp of n3 from the older term 2."
		unasked  = "n3 has confirmed a read: it trusts its lease (ReadOnlyLeaseBased), so it asks no other node."
		snapshot = `cluster snapshot=2 catchup=0; run 20 settled; isolate 1; put x 1; put x 2; put x 3; settle; heal; until any(messages, .type == "MsgSnap"); duplicate MsgSnap;`
		answer   = "cluster; run 20 settled; put x 1; ready 3; deliver 3->1; drop 3->2; crash 3; restart 3; ready 3; ready 1;"
		rejected = `cluster; run 20 settled; link 3->1 delay=1; put x 1; ready 3; drop 3->1; put x 2; until any(messages, .reject && .type == "MsgAppResp"); duplicate 1->3 MsgAppResp;`
	)
	for _, c := range []struct{ script, has, lacks string }{
		{late + ".", ignored, ""},
		{late + "); ); )", ignored, ""},
		{late + "deliver 3->1", "n1 ignored #", ignored},
		{late + "deliver 3->1; campaign 1; .", "n1 has started an election", "has ignored"},
		{lease + "read x", unasked, ""},
		{lease + "read x via 1; ); )", unasked, ""},
		{lease + "campaign 1; ready 1; deliver 1->2; .", "within a leader's lease.", "has ignored a MsgVote"},
		{"cluster checkquorum=true heartbeat=5; run 21 settled; campaign 1; ready 1; deliver 1->2", "n2 ignored MsgVote of n1", "has ignored"},
		{"cluster checkquorum=true prevote=true; run 21 settled; campaign 1; ); )", "has ignored a MsgPreVote of n1 within a leader's lease.", ""},
		{"cluster nodes=1; run 20 settled; read x", "n1 has confirmed a read: it is the only voter, so it asks no other node.", ""},
		{"cluster; run 20 settled; read x; ); ); ); )", "n3 may answer a read", "has confirmed a read"},
		{rejected + "deliver 1->3", "n3 has ignored a stale rejection of n1.", ""},
		{rejected + "deliver #47", "n3 goes back", "stale"},
		{snapshot + "deliver MsgSnap", "n1 has ignored the snapshot", "has ignored a MsgSnap"},
		{"cluster; run 20 settled; isolate 1; campaign 1; settle; heal; .", "ignored a heartbeat of the older term 2", "ignored a MsgHeartbeat"},
		{answer + ".", "n3 has ignored a MsgAppResp of n1: n3 does not lead term 2.", ""},
		{"cluster heartbeat=5; run 21 settled; put x 1; ready 3; deliver 3->1; drop 3->2; crash 3; restart 3; ready 3; timeout 3 10; tick 3 9; ready 1; .", "n3 has won the election", "does not lead"},
	} {
		if got := lastCaption(t, 80, c.script); !strings.Contains(got, c.has) {
			t.Errorf("%s:\n got %s\nwant %s", c.script, got, c.has)
		}
		if got := lastCaption(t, 200, c.script); c.lacks != "" && strings.Contains(got, c.lacks) { // each reason has room here
			t.Errorf("%s: %q has %q", c.script, got, c.lacks)
		}
	}
}
