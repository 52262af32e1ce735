package copies

import (
	"regexp"
	"strings"
	"testing"
)

func TestThePlanForNoSpaceCoversEachMember(t *testing.T) {
	const onLearner = `on dogwood \S+ `
	for commands, want := range map[string]string{
		"run 20; disarm; run 20":                                `compact .*` + onLearner + `stop etcd.*` + onLearner + `.* defrag --data-dir.*` + onLearner + `start etcd.*alarm disarm`,
		"stop dogwood; run 20; disarm; restart dogwood; run 20": `dogwood does not run, so its database stays full`,
		"stop ash; run 40; disarm; restart ash; run 20":         `ash does not run, so its database stays full`,
	} {
		s, _ := lab(t, "../testdata/directories/nospace-learner.tar.xz")
		if text := strings.ReplaceAll(plan(t, s, commands), "\n#", ""); !regexp.MustCompile("(?s)" + want).MatchString(text) {
			t.Errorf("after %s, the plan lacks %q:\n%s", commands, want, text)
		}
	}
}
