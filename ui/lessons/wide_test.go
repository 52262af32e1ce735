package lessons

import (
	"strings"
	"testing"
)

func TestFullWidthPunctuationWorksAsKeysAndSeparators(t *testing.T) {
	t.Parallel()
	source := strings.NewReplacer("minutes = 1", `minutes = 1`+"\n"+`needs = ["a"，"b"]`, "without=snapshot", "without=snapshot，stop",
		"## Afterwards", "## Afterwards\n```question\nWho？\n- n1：：leader == 1\n- n2 ：： leader in 【2，3】\n```").Replace(withTask)
	s := openLesson(t, 80, 24, source)
	s.Press("：", "put a，b c：d", "enter", "：", "ready 1", "enter", "：", "partition 1，2｜3", "enter")
	s.Shows("1 message in flight still arrives")
	s.Press("：", "stop 1", "enter")
	s.Shows("stop: the goal does not allow")
	s.Press("S")
	s.Do(`expect node（1）.kv["a，b"] == "c：d"`)
	if s.Press("？"); s.M.Frame().Dialog == nil {
		t.Error("the help is not open")
	}
}
