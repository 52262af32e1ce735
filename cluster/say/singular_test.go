package say_test

import (
	"testing"

	"raftviz/cluster/say"
)

func TestWordsAfterACountOfOneAreSingular(t *testing.T) {
	named := say.Printer{NodeName: func(uint64) string { return "alpha" }}
	for want, text := range map[string]*say.Text{
		"it asks again in 1 tick":               say.New("it asks again in %d ticks", 1),
		"it asks again in 11 ticks":             say.New("it asks again in %d ticks", 11),
		"0 ticks":                               say.New("%d ticks", 0),
		"1 entry, 2 bytes, 1 key":               say.New("%d entries, %d bytes, %d keys", uint64(1), 2, int32(1)),
		"at 1/1; 1 more entry waits for a node": say.New("at %d/%d; %d more entries wait for a node", 1, 1, 1),
		"1 step of main is in a.raft":           say.New("%d steps of %s are in %s", 1, "main", "a.raft"),
		"1 of 3 voters":                         say.New("%d of %d voters", 1, 3),
		"1 of 1 member has voted":               say.New("%d of %d members have voted", 1, 1),
		"1 byte; 5 are allowed":                 say.New("%d bytes; %d are allowed", 1, 5),
		"delay 0..1 ticks":                      say.New("delay %d..%d ticks", 0, 1),
		"term 1 begins":                         say.New("term %d begins", 1),
		"1%, 2 ticks":                           say.New("%d%%, %d ticks", 1, 2),
		"2 ticks, 1":                            say.New("%[2]d ticks, %[1]d", 1, 2),
		"the key 1 ticks has 1 byte":            say.New("the key %s has %d bytes", "1 ticks", 1),
	} {
		if plain, withNames := text.String(), text.In(named); plain != want || withNames != want {
			t.Errorf("%q, and with names %q; want %q", plain, withNames, want)
		}
	}
}
