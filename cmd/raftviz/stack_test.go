package main

import (
	"bytes"
	"os"
	"regexp"
	"testing"
)

func TestTheProgramHasTheFunctionsAtWhichDelveStops(t *testing.T) {
	commands, err := os.ReadFile("raft.dlv")
	if err != nil {
		t.Fatal(err)
	}
	for breakpoint, file := range map[string]string{"replay": "stack.go", "raft": "../../cluster/node/internal/raw/callbacks.go"} {
		name := regexp.MustCompile(`(?m)^break ` + breakpoint + ` .*\.(\w+)$`).FindSubmatch(commands)[1]
		if source, err := os.ReadFile(file); err != nil || !bytes.Contains(source, []byte(" "+string(name)+"(")) {
			t.Errorf("%s has no function %s: %v", file, name, err)
		}
	}
}
