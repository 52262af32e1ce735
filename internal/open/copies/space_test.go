package copies

import (
	"maps"
	"regexp"
	"slices"
	"strings"
	"testing"

	"raftviz/cluster/labtest"
)

func TestThePlanForNoSpaceCoversEachMember(t *testing.T) {
	const onLearner = `on dogwood \S+ `
	cases := map[string]string{
		"run 20; disarm; run 20":                                `compact .*` + onLearner + `stop etcd.*` + onLearner + `.* defrag --data-dir.*` + onLearner + `start etcd.*alarm disarm`,
		"stop dogwood; run 20; disarm; restart dogwood; run 20": `dogwood does not run, so its database stays full`,
		"stop ash; run 40; disarm; restart ash; run 20":         `ash does not run, so its database stays full`,
	}
	for _, commands := range labtest.Sample(slices.Sorted(maps.Keys(cases)), 3) {
		want := cases[commands]
		s, _ := lab(t, "../testdata/directories/nospace-learner.tar.xz")
		if text := strings.ReplaceAll(plan(t, s, commands), "\n#", ""); !regexp.MustCompile("(?s)" + want).MatchString(text) {
			t.Errorf("after %s, the plan lacks %q:\n%s", commands, want, text)
		}
	}
}
