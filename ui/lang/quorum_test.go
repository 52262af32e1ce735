package lang

import (
	"os"
	"path/filepath"
	"regexp"
	"testing"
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
