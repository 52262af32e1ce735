package command

import (
	"strings"
	"testing"
)

func TestEachExampleAlsoWorksWithFullWidthPunctuation(t *testing.T) {
	widen := strings.NewReplacer(",", "，", "|", "｜", ":", "：", "(", "（", ")", "）", "!=", "！=", ">", "》", "[", "【", "]", "】")
	lines := []string{"expect all(1..3, # > 0) # why", "can leader == 1 only=put,crash", "cluster raft=3.5,3.7,3.5 names=a,b,c"}
	for _, s := range specs {
		if !s.Does(AddsNote) {
			lines = append(lines, s.Examples...)
		}
	}
	for _, line := range lines {
		want, _ := Parse(line)
		if got, err := Parse(widen.Replace(line)); err != nil || got.String() != want.String() {
			t.Errorf("%s: got %q (%v), want %q", widen.Replace(line), got, err, want)
		}
	}
}

func TestAUsersOwnTextKeepsItsPunctuation(t *testing.T) {
	for _, line := range []string{
		"put 甲：乙 一，二｜三", "first 1 put ， ：", "get 甲：乙", "note 你好，世界", "save 一，二.raft", "loop 1 一，二.go", "restore 1 一，二",
		`expect node(1).kv["甲：乙"] == '一，二'`,
	} {
		if c, err := Parse(line); err != nil || c.String() != line {
			t.Errorf("%s: got %q (%v)", line, c, err)
		}
	}
}

func TestOtherPunctuationWorksOrIsExplained(t *testing.T) {
	for line, want := range map[string]string{
		"partition 1、2｜3":                 "partition 1,2 | 3",
		"put a 1、2;settle":                "1、2;settle",
		"campaign 2; settle; put x 1":     "several commands",
		"given\u00a01\u3000log=1,2":       "given 1 log=1,2",
		"put a\u3000b":                    "put a b",
		"put a\u3000b c\u00a0":            "put a\u3000b c\u00a0",
		"settle; settel":                  "several commands",
		"settle；run 3":                    "several commands",
		"expect node(1).role == “leader”": "this quote is curly",
	} {
		c, err := Parse(line)
		if err != nil && !strings.Contains(err.Error(), want) || err == nil && !strings.Contains(c.String(), want) {
			t.Errorf("%s gives %v (%v), want %q", line, c, err, want)
		}
	}
}
