package command

import (
	"testing"
)

func TestAFaultOfTheNetworkSaysWhatItLeaves(t *testing.T) {
	const one, two = "1 message in flight still arrives\n", "2 messages in flight still arrive\n"
	l := lab(t)
	for _, line := range []string{"settle", "put x 2", "ready 1"} { // n1 has sent to n2 and n4
		do(t, l, line)
	}
	for _, c := range [][2]string{
		{"cut 1->2", one}, {"cut 2->1", ""}, {"first 1 cut 1->2", one},
		{"isolate 1", two}, {"isolate 4", one}, {"isolate 3", ""},
		{"partition 1", two}, {"partition 1,2 | 3,4", one}, {"partition 1,2,4", ""},
		{"partition 1,2 3,4", "this separates no nodes; write | between the groups\n"},
		{"link all loss=100%", two}, {"link 1->4 loss=50%", one}, {"link all loss=0%", ""}, {"link all delay=1", ""},
		{"crash 4", ""}, {"cut 1->4", ""},
	} {
		if got := do(t, l, c[0]); got != c[1] {
			t.Errorf("%s prints %q, want %q", c[0], got, c[1])
		}
	}
	do(t, l, "settle")
	do(t, l, "expect node(2).last == node(1).last")
}

func TestRestartAloneSaysWhereEtcdWouldPanic(t *testing.T) {
	for end, want := range map[string]string{
		"stop 2": "", "remove 2": "etcd would panic (removed all voters): it does not add the removed n2 again\n",
	} {
		l := lab(t)
		for _, line := range []string{"restart 3", "run 2", end, "run 2"} {
			do(t, l, line)
		}
		if got := do(t, l, "restart 2 alone"); got != want {
			t.Errorf("after %s, it prints %q, want %q", end, got, want)
		}
	}
}
