package transcript

import (
	"os"
	"strings"
	"testing"
)

const loopThatSendsFirst = `package main

import (
	"go.etcd.io/etcd/raft/v3"
	pb "go.etcd.io/etcd/raft/v3/raftpb"
)

type Node interface {
	Ready() <-chan raft.Ready
	SaveWAL(pb.HardState, []pb.Entry)
	AppendStorage([]pb.Entry)
	Send([]pb.Message)
	Publish([]pb.Entry)
	Advance()
}

func readyLoop(n Node) {
	for rd := range n.Ready() {
		n.Send(rd.Messages)
		n.SaveWAL(rd.HardState, rd.Entries)
		n.AppendStorage(rd.Entries)
		n.Publish(rd.CommittedEntries)
		n.Advance()
	}
}
`

func TestOnlyAnUnexpectedBreachOfAUsersCodeFailsAScript(t *testing.T) {
	t.Chdir(t.TempDir())
	for name, source := range map[string]string{"loop.go": loopThatSendsFirst, "worse.go": strings.Replace(loopThatSendsFirst, "n.Publish(rd.CommittedEntries)", "", 1)} {
		if err := os.WriteFile(name, []byte(source), 0o600); err != nil {
			t.Fatal(err)
		}
	}
	const elect = "\nsettle\ncampaign 1\nsettle\n"
	for text, want := range map[string]string{
		"loop all loop.go" + elect + "put x 1":                           "a.raft:4: n2 breached save-before-send",
		"loop all loop.go" + elect + "breached save-before-send":         "",
		"loop all worse.go" + elect + "breached save-before-send":        `end the script with "breached apply-`,
		"loop all loop.go" + elect + "breached send-all":                 "no breach of send-all was seen",
		"violate send-before-save" + elect:                               "",
		"violate send-before-save" + elect + "breached save-before-send": "",
		"violate send-before-save" + elect + "contract":                  "contract: does not hold",
		elect + "breached save-before-send":                              "no breach of save-before-send was seen",
	} {
		for name, f := range formats {
			_, err := run(t, t.Context(), text, f)
			if want == "" && err != nil || want != "" && (ExitStatus(err) != ExitUnmet || !strings.Contains(err.Error(), want)) {
				t.Errorf("%q, %s: the error is %v, want %q", text, name, err, want)
			}
		}
	}
}
