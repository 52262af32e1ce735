package logs

import (
	"cmp"
	"compress/gzip"
	"context"
	"io"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"go.etcd.io/etcd/raft/v3/raftpb"

	"raftviz/cluster/view"
	"raftviz/internal/open/evidence"
)

const (
	alpha = view.NodeID(0x64aee1ecd2cd09aa)
	beta  = view.NodeID(0xd040b8b9ac19669)
	gamma = view.NodeID(0x4fa144323b14869d)
)

// content returns a file of testdata. They are the logs of one incident in several formats: the leader
// gamma stood still for four seconds, and beta became leader.
func content(t testing.TB, name string) string {
	f, err := os.Open(filepath.Join("testdata", name+".log.gz"))
	if err != nil {
		t.Fatal(err)
	}
	defer f.Close()
	unpacked, err := gzip.NewReader(f)
	if err != nil {
		t.Fatal(err)
	}
	all, err := io.ReadAll(unpacked)
	if err != nil {
		t.Fatal(err)
	}
	return string(all)
}

// read reads a log with this content.
func read(t testing.TB, content string) *Log {
	path := filepath.Join(t.TempDir(), "member.log")
	if err := os.WriteFile(path, []byte(content), 0o600); err != nil {
		t.Fatal(err)
	}
	log, err := readAsOneLog(context.Background(), path)
	if err != nil {
		t.Fatal(err)
	}
	return log
}

// ofRaft returns what a format without other fields than the text has of raft's lines.
func ofRaft(lines []evidence.Line) (kept []evidence.Line) {
	for _, l := range lines {
		if l.What() <= evidence.MissedTick {
			l.Time, l.File, l.Number, l.Offset, l.Text = 0, 0, 0, 0, nil
			kept = append(kept, l)
		}
	}
	return kept
}

// checkElection checks the order in which the members elected beta in term 3.
func checkElection(t *testing.T, lines []evidence.Line) {
	t.Helper()
	type step struct {
		member view.NodeID
		kind   evidence.Kind
	}
	want := []step{
		{beta, evidence.SentVoteRequest}, {beta, evidence.SentVoteRequest},
		{alpha, evidence.GrantedVote}, {beta, evidence.ReceivedVote},
		{beta, evidence.BecameLeader}, {beta, evidence.ElectedLeader},
	}
	var got []step
	var informed []view.NodeID
	for _, l := range lines {
		if l.Term != 3 || l.Peer == l.Member && l.Kind == evidence.ReceivedVote || l.Message == raftpb.MsgPreVote {
			continue
		}
		switch l.Kind {
		case evidence.SentVoteRequest, evidence.GrantedVote, evidence.ReceivedVote, evidence.BecameLeader:
			got = append(got, step{l.Member, l.Kind})
		case evidence.ElectedLeader, evidence.ChangedLeader:
			if l.Member == beta {
				got = append(got, step{l.Member, l.Kind})
			} else if len(got) == 0 || !slices.Contains(got, step{beta, evidence.BecameLeader}) {
				t.Errorf("%x knows the leader before it is elected", l.Member)
			}
			informed = append(informed, l.Member)
		}
	}
	if !slices.Equal(got, want) {
		t.Errorf("order of the election: %v, want %v", got, want)
	}
	if len(informed) != 3 {
		t.Errorf("%v know the leader", informed)
	}
}

func TestAllFormatsHaveTheSameLinesOfRaft(t *testing.T) {
	t.Parallel()
	incident := func(format string) []evidence.Line {
		var logs []*Log
		for _, member := range []string{"alpha", "beta", "gamma"} {
			logs = append(logs, read(t, content(t, format+"-"+member)))
		}
		for i, id := range []view.NodeID{alpha, beta, gamma} {
			if logs[i].File.Member != id {
				t.Errorf("%s: the file %d is of member %x, want %x", format, i, logs[i].File.Member, id)
			}
		}
		lines, ahead := Order(logs)
		if len(ahead) > 0 {
			t.Errorf("%s: clocks differ: %v", format, ahead)
		}
		checkElection(t, lines)
		return ofRaft(lines)
	}
	want := incident("json")
	if len(want) != 115 {
		t.Errorf("there are %d lines of raft", len(want))
	}
	byMember := func(a, b evidence.Line) int { return cmp.Compare(a.Member, b.Member) }
	slices.SortStableFunc(want, byMember)
	for _, format := range []string{"capnslog", "compose", "cri", "journal", "journaljson", "raft"} {
		got := incident(format)
		slices.SortStableFunc(got, byMember)
		if !slices.Equal(got, want) {
			t.Errorf("%s: the lines of raft differ", format)
		}
	}
}

func TestOrderIgnoresWrongClocks(t *testing.T) {
	t.Parallel()
	for hour, want := range map[string]time.Duration{
		"T16:37": 0, "T16:36": -time.Minute, "T16:38": time.Minute, "T03:37": -13 * time.Hour, "T23:37": 7 * time.Hour,
	} {
		lines, ahead := Order([]*Log{
			read(t, content(t, "json-alpha")), read(t, content(t, "json-beta")),
			read(t, strings.ReplaceAll(content(t, "json-gamma"), "T16:37", hour)),
		})
		difference := time.Duration(ahead[gamma]) - want
		if len(ahead) > 1 || difference.Abs() > 10*time.Millisecond {
			t.Errorf("gamma's clock is ahead by %v: found %v", want, ahead)
		}
		checkElection(t, lines)
	}
}

// TestClockThatWasSet has a member whose clock was an hour ahead at first.
func TestClockThatWasSet(t *testing.T) {
	t.Parallel()
	lines, ahead := Order([]*Log{
		read(t, content(t, "json-alpha")), read(t, content(t, "json-beta")),
		read(t, strings.ReplaceAll(content(t, "json-gamma"), "T16:37:0", "T17:37:0")),
	})
	if len(ahead) > 0 {
		t.Errorf("the last messages agree with the clocks, but they are ahead by %v", ahead)
	}
	checkElection(t, lines)
}

// readAsOneLog reads a file without telling its hosts apart.
func readAsOneLog(ctx context.Context, path string) (*Log, error) {
	all, err := (&scanner{ctx: ctx}).scan(path)
	if err != nil {
		return nil, err
	}
	return all[0], nil
}
