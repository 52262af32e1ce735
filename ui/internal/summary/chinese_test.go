package summary

import (
	"testing"

	"raftviz/ui/lang"
)

func TestStaleGetInChinese(t *testing.T) {
	lab := run(t, "cluster seed=1", "settle", "campaign 1", "settle", "put x 1", "settle", "isolate 3", "put x 2", "settle", "get x via 3").Lab()
	var s Summary
	s.Grow(lab, lab.Len())
	last := s.Operations[len(s.Operations)-1]
	if want := "当时 n1 上是 x=2"; lang.Chinese.Say(last.Stale) != want {
		t.Errorf("the value that the get missed is described as %q, want %q", lang.Chinese.Say(last.Stale), want)
	}
}
