package command

import (
	"strings"
	"testing"
)

func TestARefusalAboutTheFilesOfAProgramHasItsOwnReason(t *testing.T) {
	t.Parallel()
	const onlyReads, skipsFsyncs = "raftviz only reads the files of a program", "the fsyncs of a program do not run"
	for line, want := range map[string]string{
		"wipe 2":                  onlyReads,
		"restore 2 backup":        onlyReads,
		"restart 2 alone":         onlyReads,
		"restart 4 index=5":       onlyReads,
		"given 1 log=1,1":         onlyReads,
		"crash 2 power":           skipsFsyncs,
		"slow-disk 2 5":           skipsFsyncs,
		"fail-disk 2 at save-wal": "raftviz cannot make a write of a program fail",
	} {
		c, err := Parse(line)
		if err != nil {
			t.Fatal(err)
		}
		if err := c.CheckProgram(); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%s: the error is %v, want %q", line, err, want)
		}
	}
}
