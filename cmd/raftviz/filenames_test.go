package main

import (
	"encoding/json"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"raftviz/cluster/labtest"
)

func TestResultsIdentifyFilesWhoseNamesAreNotUTF8(t *testing.T) {
	labtest.OnlyLong(t)
	t.Parallel()
	const zhang, wang = "\xd5\xc5\xc8\xfd", "\xcd\xf5\xce\xe5" // in GBK
	dir := t.TempDir()
	for name, text := range map[string]string{
		"goal":          "cluster nodes=1\nexpect step > 0",
		zhang + ".raft": "settle",
		wang + ".raft":  "settle",
		zhang + ".log":  `{"level":"warn","ts":"2026-01-01T00:00:00.000Z","caller":"wal/wal.go:805","msg":"slow fdatasync","took":"5s","expected-duration":"1s"}`,
		wang + ".log":   "no log",
	} {
		if err := os.WriteFile(filepath.Join(dir, name), []byte(text+"\n"), 0o600); err != nil {
			t.Skipf("the file system has only UTF-8 names: %v", err)
		}
	}
	run := func(args ...string) string {
		c := exec.Command("raftviz", args...)
		c.Dir = dir
		out, err := c.CombinedOutput()
		if err != nil {
			t.Fatalf("%q: %v: %s", args, err, out)
		}
		return string(out)
	}
	for line, want := range map[string][]string{
		"grade goal NAMES.raft":        {`"\xd5\xc5\xc8\xfd.raft"  ✓`, `"\xcd\xf5\xce\xe5.raft"  ✓`},
		"grade --json goal NAMES.raft": {`"file":"\\xd5\\xc5\\xc8\\xfd.raft"`, `"file":"\\xcd\\xf5\\xce\\xe5.raft"`},
		"open --report NAMES.log":      {`\xd5\xc5\xc8\xfd.log:1`, `\xcd\xf5\xce\xe5.log`},
		"open --json NAMES.log":        {`\\xd5\\xc5\\xc8\\xfd.log:1`, `\\xcd\\xf5\\xce\\xe5.log`},
	} {
		command, extension, _ := strings.Cut(line, "NAMES")
		out := run(append(strings.Fields(command), zhang+extension, wang+extension)...)
		if !strings.Contains(out, want[0]) || !strings.Contains(out, want[1]) {
			t.Errorf("%s prints\n%s\nwant %s", line, out, want)
		}
	}
	var result struct{ FileBytes []byte }
	if err := json.Unmarshal([]byte(run("grade", "--json", "goal", wang+".raft")), &result); err != nil || string(result.FileBytes) != wang+".raft" {
		t.Errorf("fileBytes is %q (error: %v)", result.FileBytes, err)
	}
}
