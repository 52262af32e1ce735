package screentest

import (
	"fmt"
	"log"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"raftviz/cluster/labtest"
)

// asProgram is the environment variable with the name of the program that the test binary runs instead of its tests.
const asProgram = "RAFTVIZ_UI_TEST_PROGRAM"

// Run is the TestMain of a package with screens. Their labs have their files in memory, and they get no history and no
// progress of the user who runs the tests.
func Run(m *testing.M) {
	state, err := os.MkdirTemp("", "raftviz-state-")
	if err != nil {
		log.Fatal(err)
	}
	defer os.RemoveAll(state)
	os.Setenv("XDG_STATE_HOME", state)
	labtest.MainInMemory(m)
}

// Main is Run for a package whose tests call Program. status returns the exit status for the error of a program.
func Main(m *testing.M, programs map[string]func() error, status func(error) int) {
	run, ok := programs[os.Getenv(asProgram)]
	if !ok {
		Run(m)
		return
	}
	if err := run(); err != nil {
		if text := err.Error(); !strings.HasPrefix(text, "exit status") {
			fmt.Fprintln(os.Stderr, text)
		}
		os.Exit(status(err))
	}
}

// Program returns the command that starts the test binary as one of the programs of Main. The program does not ask the
// terminal for its colours, and saves no command history. It works in the folder of Run, where it rescues its sessions.
func Program(name string) *exec.Cmd {
	self, _ := filepath.Abs(os.Args[0]) // it fails only without a working folder
	cmd := exec.Command(self)
	cmd.Dir = os.Getenv("XDG_STATE_HOME")
	cmd.Env = append(os.Environ(), asProgram+"="+name, "TERM=tmux-256color", "NO_COLOR=1",
		"XDG_STATE_HOME=", "HOME=")
	return cmd
}
