package lang

import (
	"os"
	"path/filepath"
	"regexp"
	"testing"

	"raftviz/cluster/say"
	"raftviz/cluster/view"
)

func TestChineseHasOneWordForQuorum(t *testing.T) {
	others := regexp.MustCompile(`多数节点|多数成员|法定|仲裁|\p{Han} quorum[^/]|\bquorum \p{Han}`)
	lessons, _ := filepath.Glob("../../walkthrough/course/zh/*.md")
	if len(lessons) == 0 {
		t.Fatal("the course was not found")
	}
	for _, file := range append(lessons, "zh_CN.po") {
		text, err := os.ReadFile(file)
		if found := others.FindAll(text, -1); err != nil || found != nil {
			t.Errorf("%s has %q, want 多数派 (%v)", file, found, err)
		}
	}
}

func TestChineseHasNoBlankAfterAFullWidthBracket(t *testing.T) {
	request := Chinese.F("%s (request %d)", "put x=1", 1)
	if got := Chinese.F("%s is final", request); got != "put x=1（请求 1）已确定" {
		t.Errorf("got %q", got)
	}
}

func TestChineseSpacingFollowsTheArguments(t *testing.T) {
	entry, names := say.New("entry %d", 5), say.Join([]view.NodeID{2, 3}, ", ")
	for want, text := range map[string]say.Sayer{
		"把 HardState 和 5 个条目装入 MemoryStorage": say.New("filled MemoryStorage with the HardState and %s", view.Entries(5)),
		"一条 MsgApp，带有条目 5":                    say.New("a MsgApp with %s", entry),
		"一条 MsgApp，带有 键":                      say.New("a MsgApp with %s", "键"),
		"n1 向 n2、n3 发送了 MsgApp":               say.New("%v sent %s", view.NodeID(1), say.New("%v to %s", "MsgApp", names)),
		"条目 5，条目 5":                           say.Join([]*say.Text{entry, entry}, ", "),
		"n1 已崩溃：条目 5":                         say.New("%v %s: %s", view.NodeID(1), say.Word("crashed"), entry),
	} {
		if got := Chinese.Say(text); got != want {
			t.Errorf("got %q, want %q", got, want)
		}
	}
}
