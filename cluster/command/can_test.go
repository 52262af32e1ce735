package command

import "testing"

func TestTheLimitsOfCanAreNoPartOfItsConditions(t *testing.T) {
	for _, tt := range []struct {
		wanted, rest string
		admitsCrash  bool
	}{
		{"leader == 1", " without=heal,crash", false},
		{"leader == 1", " before term > 2 faults=0  without=heal # why", false},
		{"leader == 1", " only=crash faults=1", true},
		{"leader == 1", " # without=crash", true},
		{`node(1).kv["a"] == "b without=crash"`, "", true},
		{"let faults=0; faults==0", "", true},
		{"true", " only=put", false},
	} {
		c, err := Parse("can " + tt.wanted + tt.rest)
		if err != nil {
			t.Fatal(err)
		}
		crash, _ := Parse("crash 1")
		wanted, _ := Question(c.Args)
		if admitted := Admit(c.Args, crash, 0) == nil; wanted.String() != tt.wanted || admitted != tt.admitsCrash {
			t.Errorf("%s%s is read as %s", tt.wanted, tt.rest, c)
		}
	}
}
