package main

import "testing"

func TestASwitchHasNoValueInTheHelp(t *testing.T) {
	const flags = "      --ascii[=true|false]   only ASCII\n  -s, --seed N               the seed\n"
	if got, want := plainSwitches(flags), "      --ascii    only ASCII\n  -s, --seed N   the seed\n"; got != want {
		t.Errorf("got\n%swant\n%s", got, want)
	}
}
