package glossary

import (
	"maps"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"
	"unicode"

	"go.etcd.io/etcd/raft/v3/raftpb"

	"raftviz/cluster/view"
	"raftviz/ui/frame"
	"raftviz/ui/frametest"
	"raftviz/ui/lang"
)

func TestTermsAreSentencesWithASource(t *testing.T) {
	seen := map[string]bool{}
	for _, term := range Terms {
		name := strings.ToLower(term.Name)
		if seen[name] {
			t.Errorf("there are two terms %q", term.Name)
		}
		seen[name] = true
		if !unicode.IsUpper(rune(term.Says[0])) || !strings.HasSuffix(string(term.Says), ".") || len(term.Says) > 200 {
			t.Errorf("%s: %q is not a sentence of at most 200 bytes", term.Name, term.Says)
		}
		if term.Source == "" {
			t.Errorf("%s has no source", term.Name)
		}
		if got, ok := Of(strings.ToUpper(term.Name)); !ok || got != term {
			t.Errorf("Of does not find %s", term.Name)
		}
	}
}

func TestEveryStageAndPropertyIsExplained(t *testing.T) {
	for _, s := range view.AllStages() {
		if _, ok := Of(s.String()); !ok {
			t.Errorf("the glossary does not explain stage %v", s)
		}
	}
	for _, p := range view.Properties() {
		if _, ok := Of(p.String()); !ok {
			t.Errorf("the glossary does not explain property %v", p)
		}
	}
}

// TestTermsAreExplainedInChinese looks for English words in the explanations.
// setting matches a command with a setting, which is the same in each language.
var setting = regexp.MustCompile(`"cluster [a-z]+=\d+"`)

func TestTermsAreExplainedInChinese(t *testing.T) {
	allowed := []string{"AppendEntries", "InstallSnapshot", "RequestVote", "CheckQuorum", "MsgApps", "HardStates", "probe", "replicate", "snapshot"}
	for _, term := range Terms {
		if unicode.IsUpper(rune(term.Name[0])) {
			allowed = append(allowed, strings.Fields(term.Name)...)
		}
	}
	for _, term := range Terms {
		says := lang.Chinese.Say(term.InFull())
		if !strings.HasSuffix(says, "。") || strings.ContainsAny(says, ",;") {
			t.Errorf("%s: %q is not a Chinese sentence", term.Name, says)
		}
		frametest.OnlyTerms(t, setting.ReplaceAllString(says, ""), allowed...)
	}
}

// Each script shows a rare case on real nodes. Its comments have the form "# TERM: the words that cover the case".
func TestTermsCoverWhatTheNodesDo(t *testing.T) {
	paths, _ := filepath.Glob("testdata/*.raft")
	if len(paths) == 0 {
		t.Fatal("the test finds no script")
	}
	for _, path := range paths {
		t.Run(filepath.Base(path), func(t *testing.T) {
			text, err := os.ReadFile(path)
			if err != nil {
				t.Fatal(err)
			}
			lines := strings.Split(strings.TrimSpace(string(text)), "\n")
			for ; strings.HasPrefix(lines[0], "# "); lines = lines[1:] {
				name, words, _ := strings.Cut(lines[0][2:], ": ")
				if term, _ := Of(name); !strings.Contains(lang.English.Say(term.InFull()), words) {
					t.Errorf("the term %s does not say %q", name, words)
				}
			}
			frametest.Of(t, frame.ClusterPage, lines...)
			if !strings.Contains(lines[0], "raft=") {
				lines[0] += " raft=3.7"
				frametest.Of(t, frame.ClusterPage, lines...)
			}
		})
	}
}

func TestEachSpecialCaseIsAPartOfItsTerm(t *testing.T) {
	for name, special := range specialCases {
		if term, _ := Of(name); lang.English.Say(term.InFull()) != string(term.Says+" "+special) {
			t.Errorf("the term %s does not end with %q", name, special)
		}
	}
}

func TestNamesOfRaftsSourceAreExplained(t *testing.T) {
	names := strings.Fields("raftLog unstable stableTo StateProbe Inflights readOnly ErrProposalDropped ErrStepPeerNotFound ErrStepLocalMsg " +
		"ErrStopped ErrCompacted ErrUnavailable ErrSnapOutOfDate ErrSnapshotTemporarilyUnavailable")
	names = slices.AppendSeq(names, maps.Values(raftpb.MessageType_name))
	for _, name := range slices.AppendSeq(names, maps.Keys(explainedBy)) {
		if _, ok := Of(name); !ok {
			t.Errorf("the glossary does not explain %s", name)
		}
	}
}

func TestEachOtherNameLeadsToATerm(t *testing.T) {
	for _, names := range []map[string]string{inChinese, explainedBy} {
		for name, want := range names {
			if term, _ := Of(name); term.Name != want {
				t.Errorf("%s leads to %q, want %s", name, term.Name, want)
			}
		}
	}
}
