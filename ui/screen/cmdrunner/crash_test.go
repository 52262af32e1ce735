package cmdrunner

import (
	"strings"
	"testing"
	"time"

	"raftviz/cluster/command"
)

// The file of a crash report has the steps that the running command has made up to then.
func TestACrashReportStopsTheRunningCommand(t *testing.T) {
	e := started(t)
	go e.Run(command.Read("run 100000"))
	for deadline := time.Now().Add(20 * time.Second); e.line.Load() == nil || e.RunningLab() == nil; time.Sleep(time.Millisecond) {
		if time.Now().After(deadline) {
			t.Fatal("the command has not made a step")
		}
	}
	about, file := e.describeSession()
	if !strings.Contains(about, "seed 1") || !strings.Contains(about, "running: run 100000") {
		t.Errorf("the description is %q, want the seed and the running command", about)
	}
	if !strings.Contains(file, "\nfirst ") || !strings.Contains(file, "\n# end: ") {
		t.Errorf("the file has no command \"first\" or no end:\n%.300s", file)
	}
}

func TestACrashReportHasOnlyTheCommandsIfSavingPanics(t *testing.T) {
	e := started(t, "tick all", "settle", "campaign 1")
	working := e.driver
	e.driver = nil
	about, file := e.describeSession()
	e.driver = working // the cleanup closes it
	if !strings.Contains(about, "only the commands: saving it panics") {
		t.Errorf("the description is %q, want the panic", about)
	}
	if !strings.HasPrefix(file, "cluster nodes=3 seed=1 ") || !strings.HasSuffix(file, "\ntick all\nsettle\ncampaign 1\n") {
		t.Errorf("the file does not have the commands of the session:\n%s", file)
	}
}
