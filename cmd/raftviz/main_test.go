package main

import (
	"bufio"
	"errors"
	"fmt"
	"io"
	"net/http"
	"os"
	"os/exec"
	"path/filepath"
	"strconv"
	"strings"
	"syscall"
	"testing"
	"time"

	"github.com/rogpeppe/go-internal/testscript"
	"golang.org/x/text/encoding/unicode"

	"raftviz/cluster/labtest"
	"raftviz/cluster/session"
)

func TestMain(m *testing.M) {
	testscript.Main(packageTests{m}, map[string]func(){"raftviz": main})
}

// packageTests runs the tests of this package with labtest's settings. The processes that they start
// have raftviz's own settings, except in TestScripts.
type packageTests struct{ *testing.M }

func (t packageTests) Run() int { return labtest.Main(t.M) }

func TestScripts(t *testing.T) {
	t.Parallel()
	params := scripts(t, "testdata/script")
	setup := params.Setup
	params.Setup = func(e *testscript.Env) error {
		e.Setenv("GOGC", "400") // a short process spends a quarter of its time on collecting garbage
		return setup(e)
	}
	testscript.Run(t, params)
}

func TestLongScripts(t *testing.T) {
	labtest.OnlyLong(t)
	t.Parallel()
	testscript.Run(t, scripts(t, "testdata/long"))
}

// TestWindows runs the scripts for the Windows build. `make windows` sets RAFTVIZ_WINDOWS to a
// directory with a program raftviz that starts this build under Wine.
func TestWindows(t *testing.T) {
	dir := os.Getenv("RAFTVIZ_WINDOWS")
	if dir == "" {
		t.Skip("make windows runs this test")
	}
	params := scripts(t, "testdata/windows")
	setup := params.Setup
	params.Setup = func(e *testscript.Env) error {
		e.Setenv("PATH", dir+string(filepath.ListSeparator)+e.Getenv("PATH"))
		return setup(e)
	}
	testscript.Run(t, params)
}

// scripts returns the parameters for the scripts in a directory. A script has free ports for two nodes: PEER and PEER2
// are URLs for peers, PORT and PORT2 are ports for clients. INCIDENTS is the folder with the recorded incidents of etcd.
func scripts(t *testing.T, dir string) testscript.Params {
	return testscript.Params{
		Dir: dir,
		Cmds: map[string]func(*testscript.TestScript, bool, []string){
			"exits": exits, "fill": fill, "damage": damage, "join": join, "oneline": oneLine, "puts": puts, "gets": gets,
			"disk": smallDisk, "ballast": ballast, "overfill": overfill, "resave": resave,
		},
		Condition: func(name string) (bool, error) {
			switch name {
			case "root":
				return os.Geteuid() == 0, nil
			case "disk":
				return canMount(t), nil
			}
			return false, fmt.Errorf("unknown condition %s", name)
		},
		Setup: func(e *testscript.Env) error {
			incidents, err := filepath.Abs("../../internal/open/testdata/incidents")
			if err != nil {
				return err
			}
			e.Setenv("INCIDENTS", incidents)
			for _, name := range []string{"PEER", "PEER2"} {
				e.Setenv(name, fmt.Sprintf("http://127.0.0.1:%d", labtest.FreePort()))
			}
			for _, name := range []string{"PORT", "PORT2"} {
				e.Setenv(name, fmt.Sprint(labtest.FreePort()))
			}
			return nil
		},
	}
}

// exits is the command exits STATUS COMMAND... It runs a command, which must exit with the status and leave no temporary
// directory.
func exits(ts *testscript.TestScript, neg bool, args []string) {
	if neg || len(args) < 2 {
		ts.Fatalf("usage: exits STATUS COMMAND...")
	}
	err := ts.Exec(args[1], args[2:]...)
	status := 0
	switch exit, hasStatus := errors.AsType[*exec.ExitError](err); {
	case hasStatus:
		status = exit.ExitCode()
	case err != nil:
		ts.Fatalf("%v", err)
	}
	if strconv.Itoa(status) != args[0] {
		ts.Fatalf("exit status %d, want %s", status, args[0])
	}
	left, err := filepath.Glob(filepath.Join(ts.Getenv("TMPDIR"), "raftviz-*"))
	if err != nil || len(left) > 0 {
		ts.Fatalf("the command left temporary files: %v (%v)", left, err)
	}
}

// fill is the command fill FILE LINE COUNT SIZE. It writes a line COUNT times to a file, and then zero bytes until the
// file has SIZE bytes.
func fill(ts *testscript.TestScript, _ bool, args []string) {
	count, err := strconv.Atoi(args[2])
	ts.Check(err)
	size, err := strconv.ParseInt(args[3], 10, 64)
	ts.Check(err)
	path := ts.MkAbs(args[0])
	ts.Check(os.WriteFile(path, []byte(strings.Repeat(args[1]+"\n", count)), 0o600))
	ts.Check(os.Truncate(path, size))
}

// resave is the command resave FILE... It saves files again as UTF-16, with a blank and a CR at the end of each line.
func resave(ts *testscript.TestScript, _ bool, args []string) {
	for _, file := range args {
		text, err := unicode.UTF16(unicode.LittleEndian, unicode.UseBOM).NewEncoder().String(strings.ReplaceAll(ts.ReadFile(file), "\n", " \r"))
		ts.Check(err)
		ts.Check(os.WriteFile(ts.MkAbs(file), []byte(text), 0o600))
	}
}

// join is the command join FILE. It joins all lines of a file into one.
func join(ts *testscript.TestScript, _ bool, args []string) {
	text := strings.ReplaceAll(ts.ReadFile(args[0]), "\n", " ")
	ts.Check(os.WriteFile(ts.MkAbs(args[0]), []byte(text), 0o600))
}

// oneLine is the command oneline. It fails unless the last command wrote one line to stderr.
func oneLine(ts *testscript.TestScript, _ bool, _ []string) {
	if text := ts.ReadFile("stderr"); strings.Count(text, "\n") != 1 {
		ts.Fatalf("stderr is not one line: %q", text)
	}
}

// puts is the command puts PORT KEY VALUE. It puts a value and waits until the put is applied. It repeats the request
// until the node answers.
func puts(ts *testscript.TestScript, _ bool, args []string) {
	await(ts, http.MethodPut, args[0], args[1]+"?wait=commit", args[2], http.StatusNoContent, "")
}

// gets is the command gets PORT KEY VALUE. It reads the key until the answer is the value.
func gets(ts *testscript.TestScript, _ bool, args []string) {
	await(ts, http.MethodGet, args[0], args[1]+"?consistency=linearizable", "", http.StatusOK, args[2])
}

// await sends a request until the answer has the status and the text want.
func await(ts *testscript.TestScript, method, port, path, body string, status int, want string) {
	last := "" // the last answer or error
	for deadline := time.Now().Add(time.Minute); time.Now().Before(deadline); time.Sleep(20 * time.Millisecond) {
		request, err := http.NewRequest(method, "http://127.0.0.1:"+port+"/"+path, strings.NewReader(body))
		ts.Check(err)
		response, err := http.DefaultClient.Do(request)
		if err != nil {
			last = err.Error()
			continue
		}
		data, err := io.ReadAll(response.Body)
		ts.Check(errors.Join(err, response.Body.Close()))
		if last = response.Status + " " + string(data); response.StatusCode == status && strings.TrimSpace(string(data)) == want {
			return
		}
	}
	ts.Fatalf("%s /%s on port %s: the last answer is %s, want status %d %s", method, path, port, last, status, want)
}

// mount mounts a file system in memory. In a container even root may not be allowed to do so.
func mount(dir, size string) error {
	return exec.Command("mount", "-t", "tmpfs", "-o", "size="+size, "tmpfs", dir).Run()
}

// canMount reports whether mount works.
func canMount(t *testing.T) bool {
	dir := t.TempDir()
	return mount(dir, "1m") == nil && exec.Command("umount", dir).Run() == nil
}

// smallDisk is the command disk DIR SIZE. It mounts a file system of that size until the script ends.
func smallDisk(ts *testscript.TestScript, _ bool, args []string) {
	dir := ts.MkAbs(args[0])
	ts.Check(os.MkdirAll(dir, 0o700))
	ts.Check(mount(dir, args[1]))
	ts.Defer(func() { _ = exec.Command("umount", "-l", dir).Run() })
}

// ballast is the command ballast FILE. It writes to a file until the disk is full.
func ballast(ts *testscript.TestScript, _ bool, args []string) {
	f, err := os.Create(ts.MkAbs(args[0]))
	ts.Check(err)
	defer f.Close()
	for err == nil {
		_, err = f.Write(make([]byte, 4096))
	}
	if !errors.Is(err, syscall.ENOSPC) {
		ts.Fatalf("the write failed with %v, want %v", err, syscall.ENOSPC)
	}
}

// overfill is the command overfill PORT. It puts large values until a put fails.
func overfill(ts *testscript.TestScript, _ bool, args []string) {
	for i := range 100 {
		url := fmt.Sprintf("http://127.0.0.1:%s/large%d?wait=commit", args[0], i)
		request, err := http.NewRequest(http.MethodPut, url, strings.NewReader(strings.Repeat("v", 500_000)))
		ts.Check(err)
		response, err := http.DefaultClient.Do(request)
		if err != nil {
			return // the process has ended
		}
		response.Body.Close()
		if response.StatusCode != http.StatusNoContent {
			return
		}
	}
	ts.Fatalf("the disk is not full after 50 MB")
}

// damage is the command damage PATTERN OFFSET. It inverts one byte of the file that matches the pattern.
func damage(ts *testscript.TestScript, _ bool, args []string) {
	paths, err := filepath.Glob(ts.MkAbs(args[0]))
	ts.Check(err)
	if len(paths) != 1 {
		ts.Fatalf("%d files match %s, want 1", len(paths), args[0])
	}
	offset, err := strconv.Atoi(args[1])
	ts.Check(err)
	data, err := os.ReadFile(paths[0])
	ts.Check(err)
	data[offset] ^= 0xff
	ts.Check(os.WriteFile(paths[0], data, 0o600))
}

// child is a raftviz process with its own directory for temporary files.
type child struct {
	*exec.Cmd
	tmp string
	// pipe is its stdout, and stdout reads from the pipe.
	pipe   io.ReadCloser
	stdout *bufio.Reader
	stderr strings.Builder
}

// startChild starts raftviz with arguments.
func startChild(t *testing.T, stdin string, args ...string) *child {
	t.Helper()
	c := &child{Cmd: exec.Command("raftviz", args...), tmp: t.TempDir()}
	c.Env = append(os.Environ(), "TMPDIR="+c.tmp)
	c.Stdin, c.Stderr = strings.NewReader(stdin), &c.stderr
	var err error
	if c.pipe, err = c.StdoutPipe(); err != nil {
		t.Fatal(err)
	}
	if err := c.Start(); err != nil {
		t.Fatal(err)
	}
	c.stdout = bufio.NewReader(c.pipe)
	return c
}

// line returns the next line of stdout.
func (c *child) line(t *testing.T) string {
	t.Helper()
	line, err := c.stdout.ReadString('\n')
	if err != nil {
		t.Fatal(err)
	}
	return line
}

// interrupt interrupts the process and returns the rest of its stdout. It checks the exit status,
// and that no temporary files are left.
func (c *child) interrupt(t *testing.T) string {
	t.Helper()
	if err := c.Process.Signal(os.Interrupt); err != nil {
		t.Fatal(err)
	}
	rest, err := io.ReadAll(c.stdout)
	if err != nil {
		t.Error(err)
	}
	ended := c.Wait()
	if exit, ok := errors.AsType[*exec.ExitError](ended); !ok || exit.ExitCode() != 130 {
		t.Errorf("the process ended with %v, want exit status 130", ended)
	}
	checkEmpty(t, c.tmp)
	return string(rest)
}

func TestInterruptedRunWritesCompleteLines(t *testing.T) {
	t.Parallel()
	c := startChild(t, "run 100000\nrun 100000\n", "run", "-")
	c.line(t)
	if rest := c.interrupt(t); !strings.HasSuffix(rest, "\n") {
		t.Errorf("the last line of the output is not complete (%d bytes)", len(rest))
	}
}

// TestInterruptedCheckPrintsEarlierErrors interrupts a check in the third lesson, after an error in the first one.
func TestInterruptedCheckPrintsEarlierErrors(t *testing.T) {
	t.Parallel()
	lessons := t.TempDir()
	for name, commands := range map[string]string{"1.md": "expect leader == 9", "2.md": "settle", "3.md": strings.Repeat("run 100000\n", 100) + "settle", "4.md": "settle"} {
		text := "+++\ntitle = \"A\"\nlang = \"en\"\nminutes = 1\ncluster = \"nodes=3 seed=1\"\n+++\n## A\n```raft\n" + commands + "\n```\n"
		if err := os.WriteFile(filepath.Join(lessons, name), []byte(text), 0o600); err != nil {
			t.Fatal(err)
		}
	}
	c := startChild(t, "", "walk", "check", lessons)
	if line := c.line(t); !strings.Contains(line, "2.md: correct") {
		t.Fatalf("the first line is %q", line)
	}
	if rest := c.interrupt(t); rest != "" {
		t.Errorf("the check continued after the interrupt: %q", rest)
	}
	if !strings.Contains(c.stderr.String(), "1.md:9: expect: does not hold: leader == 9") {
		t.Errorf("stderr is %q, want the error of 1.md", &c.stderr)
	}
}

func TestRunEndsWhenItsOutputIsClosed(t *testing.T) {
	c := startChild(t, strings.Repeat("run 100\n", 100), "run", "-")
	c.line(t)
	if err := c.pipe.Close(); err != nil {
		t.Fatal(err)
	}
	if err := c.Wait(); err == nil {
		t.Error("the exit status is 0")
	}
	if c.stderr.String() != "" {
		t.Errorf("stderr is %q, want nothing", &c.stderr)
	}
	checkEmpty(t, c.tmp)
}

// checkEmpty checks that a process has left no temporary files.
func checkEmpty(t *testing.T, dir string) {
	t.Helper()
	left, err := os.ReadDir(dir)
	if err != nil || len(left) > 0 {
		t.Errorf("the process left temporary files: %v (%v)", left, err)
	}
}

func TestRunRejectsADataDirThatIsInUse(t *testing.T) {
	dir := t.TempDir()
	on := session.New(dir)
	defer on.Close()
	if _, err := on.Do("settle"); err != nil {
		t.Fatal(err)
	}
	c := exec.Command("raftviz", "run", "--data-dir", dir, "-")
	c.Stdin = strings.NewReader("settle\n")
	out, err := c.CombinedOutput()
	want := fmt.Sprintf("stdin:1: data directory %q is in use by another run; end that run or use another directory\n", dir)
	if exit, ok := errors.AsType[*exec.ExitError](err); !ok || exit.ExitCode() != 2 || !strings.HasSuffix(string(out), want) {
		t.Errorf("the run ended with %v and the output %q, want exit status 2 and %q", err, out, want)
	}
}
