package transcript

import (
	"bytes"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"raftviz/cluster/rule"
	"raftviz/cluster/view"
)

func algorithmScript(t *testing.T, r rule.Rule) string {
	t.Helper()
	text, err := os.ReadFile(filepath.Join("../testdata/algorithm", r.String()+".raft"))
	if err != nil {
		t.Fatal(err)
	}
	return string(text)
}

// onEachVersion runs a test with the path of a copy of a script for each version of raft.
func onEachVersion(t *testing.T, name, text string, test func(t *testing.T, path string)) {
	for _, version := range view.AllVersions() {
		t.Run(name+"/"+version.String(), func(t *testing.T) {
			path := filepath.Join(t.TempDir(), "script.raft")
			text := strings.Replace("\n"+text, "\ncluster", "\ncluster raft="+version.String(), 1)
			if err := os.WriteFile(path, []byte(text), 0o600); err != nil {
				t.Fatal(err)
			}
			test(t, path)
		})
	}
}

func TestEachRuleOfTheAlgorithmPreventsTheHarmOfItsScript(t *testing.T) {
	for _, r := range rule.Algorithm.Rules() {
		text := algorithmScript(t, r)
		if !strings.Contains(text, strings.TrimSpace("cluster "+r.Settings())+"\n") {
			t.Errorf("%v: the script does not have the settings %q", r, r.Settings())
		}
		onEachVersion(t, r.String(), text, func(t *testing.T, path string) {
			effect, _, _ := strings.Cut(string(r.Effect()), ", or ")
			want, out := propertiesOfEffect(effect), output(t, path, JSON)
			if got := violatedProperties(t, path); !slices.Equal(got, want) {
				t.Errorf("the script violates %v, want %v", got, want)
			}
			if want != nil && !bytes.Contains(out, []byte("Cause: "+r.String()+" in step ")) {
				t.Error("no violation names the deviation")
			}
			if bytes.Contains(out, []byte("breached")) {
				t.Error("the Ready loop is blamed")
			}
			if got := violatedProperties(t, obeying(t, path)); got != nil {
				t.Errorf("with the rule in place, the script violates %v", got)
			}
		})
	}
}

func TestDeviationsAndReasonsFollowTheOutcome(t *testing.T) {
	const elect = "\nsettle\ncampaign 1\nsettle\n"
	const staleN3 = elect + "isolate 3\nput x 1\nsettle\nheal\n"
	harmless := rule.Algorithm.Without(rule.MinorityElect).Names()
	truncates := strings.NewReplacer("isolate 3\n", "", "settle 2\n", "settle 2,3\n", "violated durability\n", "drop all\nrun 3\n")
	for _, tt := range []struct{ name, text, has, lacks string }{
		{"healthy", "cluster\nviolate " + strings.Join(harmless, "\nviolate ") + elect + "put x 1\nrun 30", "acknowledged", "deviated"},
		{"lease", "cluster checkquorum=true\nviolate vote-for-any-log" + staleN3 + "campaign 3\nsettle", "vote-ignored", "deviated"},
		{"second vote", "cluster\nviolate vote-twice" + staleN3 + "campaign 2\ncampaign 3\nsettle", "n2 rejected the MsgVote of n3: its log ends at 2/5", "of n3: it has voted"},
		{"shorter log", "cluster\nviolate longest-log-wins" + staleN3 + "campaign 3\nsettle", "its log ends at index 5", "deviated"},
		{"two of five", "cluster nodes=5 prevote=true\nviolate minority-elect\npartition 1,2" + elect, "won term 2 with 2 of 5", "MsgVoteResp from 3"},
		{"one of five", "cluster nodes=5\nviolate minority-elect\nisolate 1" + elect, "candidate", "deviated"},
		{"panic", truncates.Replace(algorithmScript(t, rule.AlwaysTruncate)), "; earlier, in step ", "is violated:"},
		{"cut WAL", algorithmScript(t, rule.AlwaysTruncate) + "crash 2\nrestart 2\nexpect node(2).last == 5", "cut its log", "stopped"},
		{"obey", "cluster\nviolate vote-for-any-log\nobey vote-for-any-log" + staleN3 + "campaign 3\nsettle\nwhy leader", "a rule of the algorithm was switched off", "deviated"},
	} {
		onEachVersion(t, tt.name, tt.text, func(t *testing.T, path string) {
			out := string(output(t, path, JSON)) + string(output(t, path, plain))
			if !strings.Contains(out, tt.has) {
				t.Errorf("the output lacks %q", tt.has)
			}
			if strings.Contains(out, tt.lacks) {
				t.Errorf("the output has %q", tt.lacks)
			}
		})
	}
}
