package command

import (
	"slices"
	"strings"
	"testing"
)

func TestAGuessIsAnsweredByItsMeaning(t *testing.T) {
	const none = `"help" lists the commands`
	for line, want := range map[string]string{
		"set x 1": "mean put?", "KILL 1": "mean crash?", "new": "mean cluster?", "elect 1": "mean campaign?", "logs": "mean show log?",
		"etcdctl member add 4": "mean add?", "member list": "mean show cluster?", "AddServer 4": "mean add?", "kill-node 1": "mean crash?",
		"move_leader 2": "mean transfer?", "start 2": "mean run or restart?", "leader": "mean why leader?", "b=2": "mean put?",
		"del x": "no delete", "delete node 3": "mean remove?", "txn": "no transactions", "help kill": "mean crash?",
		"trigger election": "mean campaign?", "writes": "mean put?", "us": none, "n1": none, "hello": none, "sudo": none, "42": none, "call": none,
	} {
		if _, err := Parse(line); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%s: the error is %v, want %s", line, err, want)
		}
	}
}

func TestEachGuessedWordLeadsToItsRow(t *testing.T) {
	for _, s := range specs {
		for entry := range strings.FieldsSeq(s.guessed) {
			word, argument, _ := strings.Cut(entry, "=")
			if Find(word) != nil || !slices.Contains(Meant(word), strings.TrimSpace(s.Name+" "+argument)) {
				t.Errorf("%s: %s is a command, or leads to %q", s.Name, word, Meant(word))
			}
			if argument != "" && !slices.Contains(Complete(s.Name+" ", nil), argument) {
				t.Errorf("%s has no argument %s", s.Name, argument)
			}
		}
	}
	for _, a := range absences {
		for word := range strings.FieldsSeq(a.guessed) {
			if suggestion(word) != a.answer {
				t.Errorf("%s leads to %v", word, suggestion(word))
			}
		}
	}
}

func TestOtherNotationsWorkAndReleasedLinesKeepTheirMeaning(t *testing.T) {
	for line, want := range map[string]string{
		"put x=1": "put x 1", "put x = 1": "put x 1", "put x=a=b via 2 nowait": "put x a=b via 2 nowait", "PUT X=Y VIA N2": "put X Y via 2",
		"add learner n4": "add 4 learner", "add learner": "", "TICK ALL": "tick all", "Cluster Nodes=5": "cluster nodes=5",
		"put x=1 2": "put x=1 2", "put x=1 nowait": "put x=1 nowait", "put x = via 2": "put x = via 2", "http PUT /x VIA": "http PUT /x VIA",
		"put =1": "", "put x": "", "put": "",
	} {
		if c, err := Parse(line); c.String() != want {
			t.Errorf("%s is %q, want %q; error: %v", line, c, want, err)
		}
	}
	if _, err := Parse("put a=b c via 12"); err == nil || !strings.Contains(err.Error(), "out of range") {
		t.Errorf("the error is %v", err)
	}
	for _, s := range specs {
		line := strings.ToUpper(s.Name) + strings.TrimPrefix(s.Examples[0], s.Name)
		if c, err := Parse(line); c.Spec != s || SpecOf(line) != s {
			t.Errorf("%s is not %s: %v", line, s.Name, err)
		}
	}
}
