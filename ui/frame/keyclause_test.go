package frame

import "testing"

func TestAKeyThatIsADotEndsNoSentence(t *testing.T) {
	f := &Frame{}
	got := f.F("no Ready: raft has nothing to do. %s runs a tick, %s proposes a put", ".", f.KeyIf(false, "put", "p"))
	if want := "no Ready: raft has nothing to do"; got != want {
		t.Errorf("the text is %q, want %q", got, want)
	}
}
