// States prints the states of the scripts in cluster/session/testdata/released/scripts.txtar. The script record builds
// it in the source of a release, and runs it in the folder cluster/session.
//
// Each script gets one line: its name, the checksum of the fields, and STEP:CHECKSUM for the state after each command
// that made a step. The checksums are those that the command save writes.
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

func main() {
	scripts, err := txtar.ParseFile("testdata/released/scripts.txtar")
	check(err)
	for _, script := range scripts.Files {
		if err := load(script.Data); err != nil {
			log.Printf("%s is left out: %v", script.Name, err)
			continue
		}
		fields, states := run(string(script.Data))
		fmt.Println(script.Name, fields, strings.Join(states, " "))
	}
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

func run(script string) (fields string, states []string) {
	s := session.New("")
	defer s.Close()
	for line := range strings.Lines(script) {
		_, _ = s.Do(strings.TrimSpace(line)) // load has run the script, so an error is a violation
		saved, err := s.Saved()
		check(err)
		end := endLine.FindStringSubmatch(saved)
		fields, states = end[2], append(states, end[1]+":"+end[3])
	}
	return fields, slices.Compact(states)
}

func check(err error) {
	if err != nil {
		log.Fatal(err)
	}
}
