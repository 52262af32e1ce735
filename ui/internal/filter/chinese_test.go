package filter

import (
	"testing"

	"raftviz/cluster/view"
	"raftviz/ui/lang"
)

func TestErrorsInChinese(t *testing.T) {
	for text, want := range map[string]string{
		"node:x": `node：未知的 "x"；节点为 1 到 9`,
		"term:x": `term：未知的 "x"；任期是一个数字`,
		"#x":     `#：未知的 "x"；消息是一个编号`,
		"kind:zz": `kind：未知的 "zz"；kind 可为 client, commit, crash, disk, election, fault, member, message, snapshot, violation、` +
			`事件名或消息类型`,
	} {
		if _, err := Parse(text); err == nil || lang.Chinese.Say(err) != want {
			t.Errorf("the error for %s is %s, want %s", text, lang.Chinese.Say(err), want)
		}
	}
}

func TestWordsMatchTheTextOnTheScreen(t *testing.T) {
	in := lang.Chinese.Naming(&view.View{Names: view.Names{1: "alpha"}})
	s := &view.Step{Events: []view.Event{view.Event{Kind: view.RoleChanged, Node: 1, Term: 2}.About(view.Leader)}}
	for text, want := range map[string]bool{"Alpha 任期": true, "became": false} {
		if f := parse(t, text); f.Match(s, 0, in) != want {
			t.Errorf("%q matches %q: %v, want %v", text, in.Say(s.Events[0]), !want, want)
		}
	}
}
