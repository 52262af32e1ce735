package truth

import (
	"bytes"
	"encoding/gob"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"testing"
)

// A process has only one say.Printed, so it judges one run at a time. Further processes take a share of the seeds.

// resultVariable is the environment variable with the file into which a worker writes its verdicts.
const resultVariable = "RAFTVIZ_TRUTH_RESULT"

type worker struct {
	process *exec.Cmd
	output  bytes.Buffer
	result  string
}

func isWorker() bool { return os.Getenv(resultVariable) != "" }

// startWorkers starts the further processes. This process keeps the seeds from first to own.
func startWorkers(t *testing.T, first, last int) (workers []*worker, own int) {
	share := (last - first + 1) / *workersFlag
	for own = last; len(workers) < *workersFlag-1; own -= share {
		w := &worker{result: filepath.Join(t.TempDir(), "verdicts")}
		seeds := fmt.Sprintf("%d-%d", own-share+1, own)
		w.process = exec.CommandContext(t.Context(), os.Args[0], "-test.run", t.Name(), "-seeds", seeds, "-speaker", *speakerFlag, fmt.Sprint("-hunt=", *huntFlag),
			"-cluster", *clusterFlag, "-save", *saveFlag)
		w.process.Env = append(os.Environ(), resultVariable+"="+w.result)
		w.process.Stdout, w.process.Stderr = &w.output, os.Stderr
		if err := w.process.Start(); err != nil {
			t.Fatal(err)
		}
		workers = append(workers, w)
	}
	return workers, own
}

// work judges the seeds of a worker, and writes its verdicts.
func (j judge) work(t *testing.T, first, last int) {
	j.seeds(first, last)
	var data bytes.Buffer
	if err := gob.NewEncoder(&data).Encode(j); err != nil {
		t.Fatal(err)
	}
	if err := os.WriteFile(os.Getenv(resultVariable), data.Bytes(), 0o644); err != nil {
		t.Fatal(err)
	}
}

// wait returns the verdicts of a worker.
func (w *worker) wait(t *testing.T) (j judge) {
	if err := w.process.Wait(); err != nil {
		t.Fatalf("a worker has failed: %v\n%s", err, &w.output)
	}
	data, err := os.ReadFile(w.result)
	if err == nil {
		err = gob.NewDecoder(bytes.NewReader(data)).Decode(&j)
	}
	if err != nil {
		t.Fatal(err)
	}
	return j
}
