package upstream

import (
	"encoding/json"
	"errors"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"syscall"
	"testing"

	_ "raftviz/cluster/recorder/raft" // buildRecorded needs it in go.mod
)

// raftexample keeps the Ready contract through a killed leader, a snapshot, and a member that joins and leaves.
func TestRecordedRaftexampleRaisesNoAlarm(t *testing.T) {
	t.Parallel()
	s, dir := &scenario{T: t}, t.TempDir()
	var err error
	s.Cluster, err = NewCluster(Programs{Upstream: s.buildRecorded()}, dir, SharedSession, Upstream, Upstream, Upstream)
	s.must(err)
	t.Cleanup(func() { _ = s.Stop(syscall.SIGKILL) })
	s.must(s.Start())
	s.putThroughEachNode()
	s.makeLeader(Upstream)
	s.restart(s.leader, syscall.SIGKILL)
	s.makeLeader(Upstream)
	s.catchUpBySnapshot()
	s.joinAndLeave(Upstream)
	s.must(s.Stop(syscall.SIGTERM))

	raftviz := *builtRaftviz
	if raftviz == "" {
		raftviz, err = BuildRaftviz(t.TempDir())
		s.must(err)
	}
	files, _ := filepath.Glob(filepath.Join(dir, "*", "*.raftrec"))
	out, err := exec.Command(raftviz, append([]string{"open", "--json", "--fail"}, files...)...).Output()
	var report struct {
		Recording struct {
			Readies int
			Checked []string
		}
	}
	if err != nil || json.Unmarshal(out, &report) != nil || len(files) != 4 || report.Recording.Readies < 100 ||
		!slices.Contains(report.Recording.Checked, "save-before-send") {
		t.Errorf("%d recordings: %v\n%s", len(files), err, out)
	}
}

// buildRecorded builds a copy of raftexample with the recorder. The nodes with odd IDs make the optional calls.
func (s *scenario) buildRecorded() string {
	dir := s.TempDir()
	program, err := BuildUpstream(dir)
	if errors.Is(err, ErrNoModules) {
		s.Skip("raftexample cannot be built: ", err)
	}
	s.must(err)
	sources, err := exec.Command("go", "list", "-f", "{{range .GoFiles}}{{$.Dir}}/{{.}}\n{{end}}", "go.etcd.io/etcd/v3/contrib/raftexample").Output()
	s.must(err)
	args := []string{"build", "-o", program}
	for path := range strings.SplitSeq(strings.TrimSpace(string(sources)), "\n") {
		data, err := os.ReadFile(path)
		s.must(err)
		text := string(data)
		if filepath.Base(path) == "raft.go" {
			for before, line := range map[string]string{
				`"go.etcd.io/raft/v3/raftpb"`: `record "raftviz/cluster/recorder/raft"`,
				"rc.transport = ":             `rc.node = record.Node(rc.node, fmt.Sprint("n", rc.id, ".raftrec"))`,
				"rc.transport.Send(":          "if rc.id%2 == 1 { record.Saved(rc.node, rd) }",
				"applyDoneC, ok := ":          "if rc.id%2 == 1 { record.Sent(rc.node, rd.Messages...) }",
				"rc.node.Advance()":           "if rc.id%2 == 1 { record.Applied(rc.node, rd.CommittedEntries...) }",
			} {
				if strings.Count(text, before) != 1 {
					s.Fatalf("raft.go does not have %q once", before)
				}
				text = strings.Replace(text, before, line+"\n"+before, 1)
			}
		}
		args = append(args, filepath.Join(dir, filepath.Base(path)))
		s.must(os.WriteFile(args[len(args)-1], []byte(text), 0o600))
	}
	s.must(goTool(".", args...))
	return program
}
