package menus

import (
	"strings"
	"testing"

	"raftviz/cluster/setting"
)

func TestTheMenuOfTimeoutsSpansRaftsRange(t *testing.T) {
	for election, want := range map[int]string{2: "2 3", 10: "10 11 12 13 14 15 16 17 18 19", 100: "100 111 122 133 144 155 166 177 188 199"} {
		if got := strings.Join(timeouts(setting.Settings{Election: election}), " "); got != want {
			t.Errorf("election=%d: %s, want %s", election, got, want)
		}
	}
}
