package truth

import (
	"maps"
	"path"
	"slices"
	"strings"
	"testing"

	"raftviz/ui/internal/truth/texts"
)

// This file makes sure that no text escapes the judge.

// exempt has the packages whose texts no speaker lists, by the reason. A final "/..." includes the packages below.
var exempt = map[string][]string{
	"real etcd is the judge: see docs/open-reference.md": {"internal/open/...", "cluster/repair", "cluster/fromcopies"},
	"generated loops and programs are the judge": {
		"internal/debug/...", "cluster/userloop/...", "cluster/processes", "cluster/debuggee", "cluster/debuggee/linelog", "cluster/internal/agreement", "cluster/internal/linetext", "cluster/explore/programsearch",
		"cluster/explain/harmstory", "ui/internal/code/differences", "ui/internal/views/walkpane",
	},
	"the texts report the verdict of a check or a search, which has its own tests": {
		"cluster/safety", "cluster/internal/contract", "cluster/internal/proof", "cluster/internal/givenlogs", "cluster/explore",
		"cluster/internal/stoppoint", "cluster/explore/internal/engine", "cluster/script", "cluster/grade/...", "cluster/explain/seeds",
	},
	"the texts are about live clusters":           {"cluster/realtime", "internal/live", "internal/live/watch", "cluster/explain/flood"},
	"the texts explain raft, and not one cluster": {"cluster/record", "cluster/rule", "ui/internal/glossary", "ui/internal/pane/signs", "ui/internal/code/raftexample"},
	"the texts are about commands, settings and files": {
		"cmd/...", "cluster", "cluster/condition", "cluster/disk", "cluster/setting", "cluster/breakpoint", "cluster/internal/pin", "cluster/userfile", "cluster/internal/steplog",
		"internal/draft", "internal/loopcheck", "internal/gradebook/...", "ui/config", "ui/internal/filter", "ui/screen/cmdrunner", "ui/internal/dialog", "ui/internal/link", "ui/screen/rescued", "ui/pictures",
	},
	"the texts are about lessons and classes": {
		"internal/class/sshserver", "walkthrough", "ui/lessons/lessonview", "internal/class", "internal/class/classfile", "internal/class/handin", "ui/lessons", "ui/internal/speakernotes", "ui/lessons/lessonstate",
	},
	"the texts are names of panes, roles and states, which the speakers of the panes print": {"ui/frame", "ui/paint"},
	"readytable_test.go reads the whole table of each run":                                  {"cluster/explain/readylist", "ui/internal/views/readytable"},
	"busy_test.go and the ring's judge read its texts from the cells of the screen":         {"cluster/explain/notation"},
	"the laws of the screen try its keys and menus":                                         {"ui/screen", "ui/screen/status", "ui/screen/viewer", "ui/screen/exit", "ui/screen/seek", "ui/screen/examples", "ui/screen/recording", "ui/tools/..."},
}

func readTexts(t *testing.T) map[string]*texts.Text {
	t.Helper()
	all, err := texts.Read("../../..")
	if err != nil {
		t.Fatal(err)
	}
	return all
}

// isListed reports whether a file is one of some sources, or lies below one.
func isListed(file string, sources ...string) bool {
	return slices.ContainsFunc(sources, func(source string) bool { return strings.HasPrefix(file, source) })
}

// isExemptBy reports whether an entry of exempt covers a file.
func isExemptBy(file, entry string) bool {
	tree, isTree := strings.CutSuffix(entry, "...")
	return path.Dir(file) == entry || isTree && strings.HasPrefix(file, tree)
}

func TestEachTextHasACheck(t *testing.T) {
	all, files := readTexts(t), map[string]bool{}
	for _, text := range all {
		for _, file := range text.Files {
			files[file] = true
		}
	}
	for _, sp := range chosenSpeakers() {
		for _, format := range sortedKeys(all) {
			isOwn := slices.ContainsFunc(all[format].Files, func(file string) bool { return isListed(file, sp.source...) })
			if _, ok := sp.checks[format]; !ok && isOwn {
				t.Errorf("%s: %q has no check", sp.name, format)
			}
		}
		for _, format := range sortedKeys(sp.checks) {
			if all[format] == nil {
				t.Errorf("%s: the source does not have %q", sp.name, format)
			}
		}
	}
	checkSources(t, sortedKeys(files))
}

// checkSources compares the sources of the speakers and the exempt packages with the files that have texts.
func checkSources(t *testing.T, files []string) {
	covered := map[string]bool{} // by package
	cover := func(name string, covers func(file string) bool) {
		own := slices.DeleteFunc(slices.Clone(files), func(file string) bool { return !covers(file) })
		if len(own) == 0 {
			t.Errorf("%s is listed, but has no texts", name)
		}
		for _, file := range own {
			covered[path.Dir(file)] = true
		}
	}
	for _, sp := range speakers {
		for _, source := range sp.source {
			cover(source, func(file string) bool { return isListed(file, source) })
		}
	}
	for _, entry := range slices.Concat(slices.Collect(maps.Values(exempt))...) {
		cover(entry, func(file string) bool { return isExemptBy(file, entry) })
	}
	for _, file := range files {
		if dir := path.Dir(file); !covered[dir] {
			covered[dir] = true
			t.Errorf("%s has texts, but no speaker lists it, and it is not exempt", dir)
		}
	}
}
