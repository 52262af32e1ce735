package session

import (
	"encoding/json"
	"slices"
	"strings"
	"testing"

	"raftviz/cluster"
	"raftviz/cluster/command"
	"raftviz/cluster/disk"
	"raftviz/cluster/record"
	"raftviz/cluster/say"
	"raftviz/cluster/setting"
	"raftviz/cluster/view"
)

// realMembers returns a session with a cluster whose IDs and names are those of a real one. gamma
// leads.
func realMembers(t *testing.T) *Session {
	t.Helper()
	d, err := disk.Open("", disk.Contents{})
	if err != nil {
		t.Fatal(err)
	}
	lab, err := cluster.NewWithIDs(setting.Defaults(), d, view.Names{
		0x4fa144323b14869d: "gamma", 0x8e9e05c52164694d: "alpha", 0xf05ee5a8bd3d4d2e: "beta",
	})
	if err != nil {
		t.Fatal(err)
	}
	s := With(lab)
	t.Cleanup(func() { s.Close() })
	for _, line := range []string{"settle", "campaign gamma", "settle", "put x 1", "settle"} {
		if _, err := s.Do(line); err != nil {
			t.Fatalf("%s: %v", line, err)
		}
	}
	return s
}

func TestCommandsAcceptEveryWordForAMember(t *testing.T) {
	s := realMembers(t)
	p := command.Parser{View: s.View()}
	for line, want := range map[string]string{
		"crash alpha":                 "crash 8e9e05c52164694d",
		"crash 2":                     "crash 8e9e05c52164694d",
		"crash 8e9e":                  "crash 8e9e05c52164694d",
		"crash 8e9e05c52164694d":      "crash 8e9e05c52164694d",
		"settle 1,beta":               "settle 4fa144323b14869d,f05ee5a8bd3d4d2e",
		"cut 1->4fa1":                 "",
		"cut gamma->f05":              "cut 4fa144323b14869d->f05ee5a8bd3d4d2e",
		"deliver #41":                 "deliver #41",
		"deliver 1->2 MsgApp":         "deliver 4fa144323b14869d->8e9e05c52164694d MsgApp",
		"partition alpha beta | 4fa1": "partition 8e9e05c52164694d,f05ee5a8bd3d4d2e | 4fa144323b14869d",
		"change +4 -alpha":            "change +4 -8e9e05c52164694d",
		"add 4":                       "add 4",
		"put 1 2 via 2":               "put 1 2 via 8e9e05c52164694d",
		"first 3 crash beta":          "first 3 crash f05ee5a8bd3d4d2e",
		"why leader":                  "why leader",
		"crash delta":                 "",
	} {
		c, err := p.Parse(line)
		if want == "" {
			if err == nil {
				t.Errorf("%s is read as %s, want an error", line, c)
			}
			continue
		}
		if err != nil || c.String() != want {
			t.Errorf("%s is read as %s with the error %v, want %s", line, c, err, want)
			continue
		}
		if again, err := command.Parse(want); err != nil || again.String() != want {
			t.Errorf("a script with %s is read as %s with the error %v", want, again, err)
		}
	}
	for line, want := range map[string][]string{
		"crash ":     {"gamma", "alpha", "beta"},
		"crash a":    {"alpha"},
		"cut gamma-": {"gamma->alpha", "gamma->beta"},
		"change -":   {"-gamma", "-alpha", "-beta"},
		"add ":       {"4", "5", "6", "7", "8", "9"},
	} {
		if got := command.Complete(line, s.View()); !slices.Equal(got, want) {
			t.Errorf("%q is completed to %q, want %q", line, got, want)
		}
	}
}

func TestConditionsUseTheNumbersOfMembers(t *testing.T) {
	s := realMembers(t)
	for _, line := range []string{
		`expect leader == 1 && node("gamma").role == "leader" && node(leader).term == 2`,
		`expect leader == node("4fa1").id && leaders == [1] && node("alpha").lead == 1 && node(2).vote == leader`,
		`expect node("gamma").progress[2].match == node(2).last && node("beta").voters == [1, 2, 3]`,
		`expect entry("beta", 5).data == "put x=1" && entry(3, 5).term == 2`,
	} {
		if _, err := s.Do(line); err != nil {
			t.Errorf("%s: %v", line, err)
		}
	}
	if _, err := s.Do(`expect node("delta").up`); err == nil || !strings.Contains(err.Error(), `no node is called "delta"`) {
		t.Errorf("the error for an unknown name is %v", err)
	}
}

func TestAnswersNameMembers(t *testing.T) {
	s := realMembers(t)
	in := say.Printer{NodeName: func(id uint64) string { return s.View().Names[view.NodeID(id)] }}
	for _, tt := range []struct{ line, want string }{
		{"crash alpha", ""},
		{"why 2", "alpha is down"},
		{"put y 2", ""},
		{"why gamma 6", "alpha  lacks it"},
		{"restart alpha", ""},
		{"run 3", ""},
		{"trace y", "  alpha  "},
		{"show log", "gamma"},
		{"diff 3", "beta"},
		{"show node beta", "beta: follower"},
	} {
		out, err := s.Do(tt.line)
		if err != nil {
			t.Fatalf("%s: %v", tt.line, err)
		}
		if text := in.Say(out); !strings.Contains(text, tt.want) {
			t.Errorf("%s prints\n%s\nwithout %q", tt.line, text, tt.want)
		}
	}
}

func TestJSONHasExactIDs(t *testing.T) {
	text, err := json.Marshal(record.Of(realMembers(t).View()))
	if err != nil {
		t.Fatal(err)
	}
	for _, want := range []string{
		`"leader":5737942382776977053`, `"id":17320533729805684014,"member":"f05ee5a8bd3d4d2e"`, `"10276657743932975437":"alpha"`,
		`"voters":[5737942382776977053,10276657743932975437,17320533729805684014]`,
	} {
		if !strings.Contains(string(text), want) {
			t.Errorf("the view has no %s:\n%.2000s", want, text)
		}
	}
}
