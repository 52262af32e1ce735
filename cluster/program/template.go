package program

import (
	_ "embed"
	"strings"

	"raftviz/cluster/disk"
	"raftviz/cluster/view"
)

// template is a program with an empty loop. Its comments describe the methods of Node.
//
//go:embed template.txt
var template string

// WriteTemplate writes a program with an empty loop into a new file.
func WriteTemplate(file string) error { return WriteTemplateFor(file, view.Raft35) }

// WriteTemplateFor is WriteTemplate with the imports and types of a version of raft.
func WriteTemplateFor(file string, version view.RaftVersion) error {
	return disk.CreateOutput(file, []byte(templateFor(version)))
}

func templateFor(version view.RaftVersion) string {
	if version == view.Raft35 {
		return template
	}
	return strings.NewReplacer("go.etcd.io/etcd/raft/v3", "go.etcd.io/raft/v3", "raftpb.", "*raftpb.").Replace(template)
}
