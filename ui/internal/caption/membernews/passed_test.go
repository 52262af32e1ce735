package membernews

import (
	"strings"
	"testing"

	"raftviz/cluster/labtest"
	"raftviz/cluster/say"
	"raftviz/ui/frame"
	"raftviz/ui/frametest"
)

func TestOnlyStepsWithoutCaptionsTellTheCommitOfAChange(t *testing.T) {
	f := frametest.Of(t, frame.ClusterPage, labtest.Lines("settle; campaign 1; settle; remove 3; settle")...)
	between, all := say.English(say.Join(SinceReady(f.Step, 0, 0, f.At), " ")), say.English(say.Join(InSteps(f.Step, 0, 0, f.At), " "))
	const switched = "n1 n2 applied entry 2/5; the quorum there is now 2 of n1 n2."
	if !strings.HasPrefix(between, switched) || !strings.HasSuffix(between, "All members have switched.") {
		t.Errorf("SinceReady says %q", between)
	}
	if want := "n1 has committed the entry 2/5 (remove n3) with the old quorum: 2 of n1 n2 n3. " + between; all != want {
		t.Errorf("InSteps says %q, want %q", all, want)
	}
}

func TestTheFirstMembersAreNoNews(t *testing.T) {
	f := frametest.Of(t, frame.ClusterPage, labtest.Lines("settle; campaign 1; settle; put x 1; settle")...)
	if news := InSteps(f.Step, 0, 0, f.At); len(news) > 0 {
		t.Errorf("the news are %q", say.English(say.Join(news, " ")))
	}
}

func TestASwitchInTerm1IsNewsWithoutABootstrap(t *testing.T) {
	f := frametest.Of(t, frame.ClusterPage, labtest.Lines("cluster index=10; settle; campaign 1; settle; remove 3; settle")...)
	if news := say.English(say.Join(SinceReady(f.Step, 0, 0, f.At), " ")); !strings.HasPrefix(news, "n1 n2 applied entry 1/12; the quorum there is now 2 of n1 n2.") {
		t.Errorf("the news are %q", news)
	}
}
