package commandtests

import (
	"strings"
	"testing"

	"raftviz/cluster/command"
	"raftviz/cluster/record"
	"raftviz/cluster/rule"
	"raftviz/cluster/say"
	"raftviz/cluster/session"
	"raftviz/ui/frametest"
	"raftviz/ui/lang"
)

// inChinese runs lines in a session and returns their output, errors and events in Chinese. It omits the
// messages of raft's logger.
func inChinese(t *testing.T, lines ...string) string {
	t.Helper()
	s := session.New("")
	defer func() { _ = s.Close() }()
	var all strings.Builder
	for _, line := range lines {
		output, err := s.Do(line)
		all.WriteString(lang.Chinese.Say(output))
		if err != nil {
			all.WriteString(lang.Chinese.Say(err) + "\n")
		}
	}
	lab := s.Lab()
	for i := range lab.Len() {
		for _, e := range lab.Step(i).Events {
			if text := lang.Chinese.Say(e); !strings.HasPrefix(text, "raft：") {
				all.WriteString(text + "\n")
			}
		}
	}
	return all.String()
}

// onlyTerms checks that the only English words in the text are commands, names of fields, and terms of raft
// and etcd.
func onlyTerms(t *testing.T, text string) {
	t.Helper()
	terms := frametest.CommandLines()
	for _, f := range append(record.Fields(record.WholeNode{}), record.Fields(record.Progress{})...) {
		terms = append(terms, strings.Split(f.Name, ".")...)
	}
	frametest.OnlyTerms(t, text, append(terms, "break", "empty", "kill", "match", "next", "probe", "replicate", "restore", "storage",
		"doc", "majority", "out", "panic", "range", "request", "state")...)
}

func TestHelpIsTranslatedToChinese(t *testing.T) {
	lines := []string{"settle", "help", "rules"}
	for _, s := range command.Specs() {
		lines = append(lines, "help "+s.Name)
	}
	for _, name := range rule.Every.Names() {
		lines = append(lines, "rules "+name)
	}
	onlyTerms(t, strings.ReplaceAll(inChinese(t, lines...), "--json", "")) // a flag has no translation
}

func TestEveryCommandAndSettingHasItsTranslations(t *testing.T) {
	for _, s := range command.Specs() {
		texts := say.Each(s.Params, func(p command.Param) string { return string(p.Doc) })
		for _, text := range append(texts, string(s.Summary), string(s.Help)) {
			if text != "" && lang.Chinese.T(text) == text {
				t.Errorf("%s: ui/lang/zh_CN.po has no translation of %q", s.Name, text)
			}
		}
	}
}

func TestOutputIsTranslatedToChinese(t *testing.T) {
	onlyTerms(t, inChinese(t,
		"cluster nodes=5 seed=3", "settle", "campaign 1", "settle", "put x 1", "settle", "get x", "read x via 2", "settle",
		"violate skip-advance on 3", "obey skip-advance on 3", "violate no-fsync", "put x 2", "stage 1 2", "crash 2 power", "restart 2",
		"isolate 1", "put x 3", "tick all 20", "settle", "cut 2->3", "why 1 5", "why 2 9", "trace x", "show cluster", "show node 1", "show log",
		"show kv", "show disk 1", "show messages", "partition 1,2 | 3", "link 1->2 delay=2..5 loss=10%", "link all delay=3", "heal",
		"run 20", "snapshot 1", "add 6", "settle", "transfer 2", "settle", "remove 3", "settle", "timeout 1 12", "crash 4 at save-wal",
		"fail-disk 5 at save-wal", "run 20", "put x 4", "check", "diff 3 20", "fork", "branches", "breakpoint leader == 9", "breakpoints",
		"back 3", "forward 99", "goto 99999", "clear 7", "branch no"))
}

func TestErrorsAreTranslatedToChinese(t *testing.T) {
	onlyTerms(t, inChinese(t, "settle", "tick", "tick 12", "tick zz", "put x", "settle 1,1", "cut 1", "link 1->2 delay=9..2", "link 1->2 loss=200%",
		"drop MsgApp", "drop #x", "partition 1 | 1", "partition |", "change 4", "change +4 +4", "crash 1 at send at send", "restart 1", "why 1", "goto x",
		"show node", "show xx", "fork 12", "expect", "expect leader ==", "expect leader == 9", "until leader == 9 within 3",
		"first", "first 3", "first 3 help", "violate x", "violated x", "help x", "note", "cluster nodes=99", "put x 'a", "zz"))
}
