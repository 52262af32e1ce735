package main

import "testing"

func TestEachDifferenceIsListedAndOnlyAWorseMarkIsABreak(t *testing.T) {
	const unknown = -1
	for name, c := range map[string]struct {
		was, now, deserved     int
		wantListed, wantsBreak bool
	}{
		"the same mark":                  {2, 2, unknown, false, false},
		"a lost point":                   {2, 1, unknown, true, true},
		"a gained point":                 {1, 2, unknown, true, false},
		"a right mark is lost":           {2, 0, 2, true, true},
		"a right mark is raised":         {2, 3, 2, true, true},
		"a wrong mark is corrected":      {3, 2, 2, true, false},
		"a wrong mark is left open":      {3, 0, 2, true, false},
		"another student's points count": {0, 3, 2, true, true},
	} {
		deserved := map[string]int{}
		if c.deserved != unknown {
			deserved["ada"] = c.deserved
		}
		got := compare(marks{"ada": {points: c.was}}, marks{"ada": {points: c.now}}, deserved)
		if (len(got) == 1) != c.wantListed || c.wantListed && got[0].isBreak != c.wantsBreak {
			t.Errorf("%s: the differences are %v", name, got)
		}
	}
}

func TestAMissingMarkIsABreak(t *testing.T) {
	if got := compare(marks{"ada": {points: 1}}, marks{}, nil); len(got) != 1 || !got[0].isBreak {
		t.Errorf("the differences are %v", got)
	}
}

func TestACorrectedMarkIsNoBreak(t *testing.T) {
	before := corrections
	defer func() { corrections = before }()
	corrections = []string{"wrongly"}
	for _, c := range [][2]string{{"given wrongly", ""}, {"", "was given wrongly"}} {
		if got := compare(marks{"ada": {2, c[0]}}, marks{"ada": {1, c[1]}}, nil); len(got) != 1 || got[0].isBreak {
			t.Errorf("%q: the differences are %v", c, got)
		}
	}
}
