package logs_test

import (
	"fmt"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"raftviz/internal/open/diagnose"
	"raftviz/internal/open/evidence"
	"raftviz/internal/open/load"
	"raftviz/internal/open/logs"
	"raftviz/internal/open/tools/logforms"
)

// routine has the kinds of lines that etcd writes in its normal work. Each other kind must appear in the report.
var routine = []evidence.Kind{
	evidence.Created, evidence.BecameFollower, evidence.BecamePreCandidate, evidence.BecameCandidate, evidence.BecameLeader,
	evidence.StartedElection, evidence.SentVoteRequest, evidence.GrantedVote, evidence.RejectedVote, evidence.IgnoredVote, evidence.CutVote,
	evidence.ReceivedVote, evidence.ReceivedNoVote, evidence.CountedVotes, evidence.HigherTerm, evidence.LowerTerm, evidence.ElectedLeader,
	evidence.ChangedLeader, evidence.LostLeader, evidence.TransferBegan, evidence.TransferAsked, evidence.SwitchedConfig, evidence.CutConfig,
	evidence.RestoredSnapshot, evidence.ReplacedEntries, evidence.PeerActive, evidence.StreamEstablished, evidence.Launched, evidence.Starting,
	evidence.Advertises, evidence.StartedMember, evidence.Restarted, evidence.SimpleTokens, evidence.Revision, evidence.StoredMember, evidence.Named,
	evidence.SavedSnapshot, evidence.Compacted, evidence.Defragmenting, evidence.Defragmented, evidence.AlarmDisarmed,
	evidence.RejectedEntries, evidence.Discarded, evidence.Replaying, evidence.SnapshotSent, evidence.SnapshotArrives, evidence.SnapshotArrived,
}

func TestNoKnownWarningDisappears(t *testing.T) {
	t.Parallel()
	for _, example := range logs.SampleLines() {
		if slices.Contains(routine, example.Kind) {
			continue
		}
		// Alone, a line is an excerpt that somebody has picked. Among others, a rule can take it for noise.
		for _, before := range []string{"a1 -90 compacts 5", "a1 -90 starts\n a1 -89 leads 2"} {
			dir, files := t.TempDir(), logforms.Sketch(before)
			number := strings.Count(string(files["a1.log"]), "\n") + 1
			files["a1.log"] = append(files["a1.log"], example.Line+"\n"...)
			if err := logforms.Save(dir, files); err != nil {
				t.Fatal(err)
			}
			e, err := load.Open(t.Context(), []string{filepath.Join(dir, "a1.log")}, load.Options{})
			if err != nil {
				t.Fatal(err)
			}
			if report := diagnose.Of(e).String(); !strings.Contains(report, fmt.Sprint("a1.log:", number)) {
				t.Errorf("the report does not cite %s:\n%s", example.Line, report)
			}
		}
	}
}
