package main

import (
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"raftviz/cluster/labtest"
)

// Each file in the folder examples is the example_test.go of a package in 0.16.0. The examples run in another module, as
// a user's program does, so they cannot import an internal package.
func TestReleasedGoExamplesRunInAnotherModule(t *testing.T) {
	labtest.OnlyLong(t)
	t.Parallel()
	const examples = "testdata/released/90e240a9/examples"
	root, _ := filepath.Abs("../..")
	module := t.TempDir()
	write := func(name, text string) {
		path := filepath.Join(module, name)
		if err := os.MkdirAll(filepath.Dir(path), 0o700); err != nil {
			t.Fatal(err)
		}
		if err := os.WriteFile(path, []byte(text), 0o600); err != nil {
			t.Fatal(err)
		}
	}
	run := func(args ...string) string {
		c := exec.CommandContext(t.Context(), "go", args...)
		c.Dir, c.Env = module, append(os.Environ(), "GOPROXY=off", "GOWORK=off")
		output, err := c.CombinedOutput()
		if err != nil {
			t.Fatalf("go %v: %v\n%s", args, err, output)
		}
		return string(output)
	}

	// With the requirements of raftviz, Go finds each module in its cache.
	write("go.mod", releasedText(t, root, "go.mod"))
	write("go.sum", releasedText(t, root, "go.sum"))
	run("mod", "edit", "-module", "example.org/user", "-require", "raftviz@v0.0.0", "-replace", "raftviz="+root)
	want := 0
	for _, name := range []string{"cluster", "session", "record"} {
		source := releasedText(t, examples, name+".txt")
		write(filepath.Join(name, "example_test.go"), source)
		want += strings.Count(source, "\nfunc Example")
	}

	if output := run("test", "-v", "./..."); strings.Count(output, "--- PASS: Example") != want {
		t.Errorf("%d examples must pass, but the output is:\n%s", want, output)
	}
}
