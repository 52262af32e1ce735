//go:build linux

package grade

import (
	"os"
	"path/filepath"
	"strings"
	"syscall"
	"testing"

	"raftviz/cluster/disk"
	"raftviz/cluster/labtest"
)

// These tests change the whole process, so they are not parallel.

func TestAMissingTemporaryDirectoryGivesNoResult(t *testing.T) {
	labtest.RealFiles(t)
	goal, file := open(t, lines("student allow=seed; expect true")), write(t, "cluster seed=2")
	t.Setenv("TMPDIR", filepath.Join(t.TempDir(), "missing"))
	if r, err := goal.Grade(file, 1000); !disk.IsMachineError(err) {
		t.Errorf("the result is %+v (%v)", r, err)
	}
}

func TestAFailedWriteOfTheMachineGivesNoResult(t *testing.T) {
	labtest.RealFiles(t)
	const maxFileBytes = 80_000
	elect, fill := "settle; campaign 1; settle; ", "put x "+strings.Repeat("1", 50_000)+"; settle; "
	more := strings.Replace(fill, "x", "y", 1) + "snapshot 1"
	inScript, inChecks := open(t, lines(elect+fill+"student; expect true")), open(t, lines("student; "+elect+fill+more+"; expect true"))
	tasks, large := lessonOf(t, elect+fill+" => student; expect false"), write(t, lines(more))
	var before syscall.Rlimit
	if err := syscall.Getrlimit(syscall.RLIMIT_FSIZE, &before); err != nil {
		t.Fatal(err)
	}
	if err := syscall.Setrlimit(syscall.RLIMIT_FSIZE, &syscall.Rlimit{Cur: maxFileBytes, Max: before.Max}); err != nil {
		t.Fatal(err)
	}
	_, ofScript := inScript.Grade(large, 1000)
	_, ofChecks := inChecks.Grade(os.DevNull, 1000)
	_, ofTask := tasks.Grade(large, 1000)
	if err := syscall.Setrlimit(syscall.RLIMIT_FSIZE, &before); err != nil {
		t.Fatal(err)
	}
	for when, err := range map[string]error{"the script": ofScript, "the checks": ofChecks, "a task": ofTask} {
		if !disk.IsMachineError(err) {
			t.Errorf("in %s, the error is %v", when, err)
		}
	}
}
