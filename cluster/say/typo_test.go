package say

import "testing"

func TestIntendedCorrectsTyposButNoOtherWords(t *testing.T) {
	names := []string{"fill", "plan", "put", "tick", "restart", "restore", "campaign", "partition"}
	for word, want := range map[string]string{
		"tik": "tick", "TICKS": "tick", "itck": "tick", "pur": "put", "restert": "restart", "camp": "campaign", "partision": "partition",
		"campainge": "campaign", "kill": "", "play": "", "input": "", "stick": "", "rest": "", "pu": "", "par": "", "retort": "", "": "",
	} {
		if got := Intended(word, names); got != want {
			t.Errorf("%q gives %q, want %q", word, got, want)
		}
	}
}
