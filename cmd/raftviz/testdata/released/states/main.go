// States prints the states of the scripts in cluster/session/testdata/released/scripts.txtar. The script record builds
// it in the source of a release, and runs it in the folder cluster/session.
//
// Each script gets one line: its name, the checksum of the fields, and STEP:CHECKSUM for the state after each command
// that made a step. The checksums are those that the command save writes. A state with other fields than the last one
// is STEP:CHECKSUM:FIELDS.
//
// The file that the argument names gets the saved sessions of the scripts with a loop in Go, raft 3.7, given, next, or
// a rule of the algorithm.
package main

import (
	"fmt"
	"log"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"

	"github.com/rogpeppe/go-internal/txtar"

	"raftviz/cluster/session"
)

var endLine = regexp.MustCompile(`# end: (\d+) steps, commands \w+, fields (\w+), state (\w+)`)

var keptWhole = regexp.MustCompile(`\.go\b|raft=|async=|(?m)^(given|next)\b`)

func main() {
	scripts, err := txtar.ParseFile("testdata/released/scripts.txtar")
	check(err)
	var sessions txtar.Archive
	for _, script := range scripts.Files {
		if err := load(script.Data); err != nil {
			log.Printf("%s is left out: %v", script.Name, err)
			continue
		}
		fields, states, saved := run(string(script.Data))
		fmt.Println(script.Name, fields, strings.Join(states, " "))
		if keptWhole.Match(script.Data) || strings.HasPrefix(script.Name, "algorithm-") {
			sessions.Files = append(sessions.Files, txtar.File{Name: script.Name, Data: []byte(saved)})
		}
	}
	check(os.WriteFile(os.Args[1], txtar.Format(&sessions), 0o644))
}

// load returns an error if the release cannot run a script.
func load(script []byte) error {
	dir, err := os.MkdirTemp("", "states")
	check(err)
	defer os.RemoveAll(dir)
	path := filepath.Join(dir, "script.raft")
	check(os.WriteFile(path, script, 0o644))
	s := session.New("")
	defer s.Close()
	_, err = s.Do("load " + path)
	return err
}

func run(script string) (fields string, states []string, saved string) {
	s := session.New("")
	defer s.Close()
	for line := range strings.Lines(script) {
		_, _ = s.Do(strings.TrimSpace(line)) // load has run the script, so an error is a violation
		var err error
		saved, err = s.Saved()
		check(err)
		end := endLine.FindStringSubmatch(saved)
		fields, states = end[2], append(states, end[1]+":"+end[3]+":"+end[2])
	}
	for i, state := range states {
		states[i] = strings.TrimSuffix(state, ":"+fields)
	}
	return fields, slices.Compact(states), saved
}

func check(err error) {
	if err != nil {
		log.Fatal(err)
	}
}
