// Command scripts takes the place of the page's program in a test. It does what "raftviz run --json" does with each
// script in the browser's storage, and offers the output as a download.
package main

import (
	"bytes"
	"cmp"
	"context"
	"log"
	"path/filepath"
	"runtime/debug"

	"raftviz/cluster/disk"
	"raftviz/cluster/script"
	"raftviz/cluster/session"
	"raftviz/cluster/transcript"
)

func main() {
	debug.SetGCPercent(400) // the worker starts a program without the collector
	files, err := filepath.Glob("/.state/raftviz/*.raft")
	check(err)
	var output bytes.Buffer
	for _, file := range files {
		s, err := script.Open(file, nil)
		check(err)
		on := session.New("")
		check(cmp.Or(transcript.Run(context.Background(), s, on, &output, transcript.JSON), on.Close()))
	}
	check(disk.CreateOutput("steps.jsonl", output.Bytes()))
}

func check(err error) {
	if err != nil {
		log.Fatal(err)
	}
}
