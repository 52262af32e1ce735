// This file reads the folders of the program that raftviz 0.7.0 wrote. A new project deletes it.

package main

import (
	"os"
	"path/filepath"
	"strconv"
	"strings"

	"go.etcd.io/etcd/raft/v3/raftpb"
)

func init() { upgradeFolder = readURLFiles }

// readURLFiles reads the records of the members from files such as url-4. They are part of the next snapshot.
func readURLFiles() {
	names, err := filepath.Glob("url-*")
	must(err)
	records := memberRecords{}
	for _, name := range names {
		member, err := strconv.ParseUint(strings.TrimPrefix(name, "url-"), 10, 64)
		if err != nil {
			continue // the node has not written this file
		}
		record, err := os.ReadFile(name)
		must(err)
		records[member] = string(record)
	}
	members.set(raftpb.ConfState{}, records)
}
