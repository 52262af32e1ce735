package command

import "testing"

func TestEveryCommandDeclaresWhetherItIsAFault(t *testing.T) {
	for _, s := range Specs() {
		if s.harm != causesFault && s.harm != causesNoFault {
			t.Errorf("the row of %s needs traits with causesFault or causesNoFault", s.Name)
		}
		if s.Fault != (s.harm == causesFault) {
			t.Errorf("Fault is %v for %s, which differs from its field harm", s.Fault, s.Name)
		}
	}
}

func TestIsFaultCountsWhatHarmsANodeOrTheNetwork(t *testing.T) {
	faults := []string{
		"crash 3", "crash 3 power", "crash 3 at send", "stop 3", "stall 3 5", "wipe 3", "fail-disk 3 at save-wal", "restore 3 backup",
		"restart 3 alone", "add 3 again", "drop all", "duplicate all", "delay all 3", "link all loss=5%", "link 1->2 delay=3",
		"cut 1->2", "unreachable 1->2", "partition 1 | 2,3", "isolate 1", "first 1 stop 3", "first 1 restart 3 alone",
		"clock 1 50%", "slow-disk all 2", "crash leader",
	}
	others := []string{
		"", "restart 3", "restart 3 slowly", "add 4", "remove 3", "mend 1->2", "heal", "timeout 1 12", "campaign 1", "tick 1",
		"deliver all", "put x 1", "first 1 settle", "violate no-fsync", "loop all default", "expect true",
	}
	for want, lines := range map[bool][]string{true: faults, false: others} {
		for _, line := range lines {
			c, err := Parse(line)
			if err != nil {
				t.Fatal(err)
			}
			if got := c.IsFault(); got != want {
				t.Errorf("IsFault is %v for %q, want %v", got, line, want)
			}
		}
	}
}
