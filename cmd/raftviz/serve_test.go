//go:build unix

package main

import (
	"crypto/ed25519"
	"fmt"
	"io"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"testing"
	"time"

	"github.com/charmbracelet/x/ansi"
	"github.com/creack/pty"
	"golang.org/x/crypto/ssh"

	"raftviz/cluster/labtest"
	"raftviz/cluster/say"
	"raftviz/internal/class"
	"raftviz/walkthrough"
)

const classLesson = "../../internal/class/testdata/week5.md"

func TestMarksOfThreeStudentsSurviveAKilledServer(t *testing.T) {
	labtest.OnlyLong(t)
	t.Parallel()
	dir := t.TempDir()
	keys := writeClassKeys(t, dir, "Anna Li", "=1+1", "李明")
	_, address, kill := startClass(t, dir)
	anna, formula, ming := joinClass(t, address, keys[0]), joinClass(t, address, keys[1]), joinClass(t, address, keys[2])
	anna.solve(":tick 1\r:campaign 3\r:settle\r", "task 1 is handed in as Anna Li")
	formula.solve("I", "Who would vote")
	ming.solve(":campaign 3\r:settle\r", "task 1 is handed in as 李明")
	kill()

	teacher, address, _ := startClass(t, dir, "another class of this lesson")
	teacher.press("An", `(?s)=1\+1 · not connected.*task 1 · hints: 1.*Anna Li.*3 moves.*李明.*2 moves`)
	teacher.press("q", "A 0 students")
	anna, formula, ming = joinClass(t, address, keys[0]), joinClass(t, address, keys[1]), joinClass(t, address, keys[2])
	teacher.press("", "2 of 3 have solved it")
	anna.solve(":campaign 3\r:settle\r", "replaces your earlier file")
	ming.solve(":campaign 1\r:hand-in Anna Li\r", "has a better solution")
	teacher.press("Y", "solution:")
	formula.press("", "solution:")
	teacher.press("X", "Task B")
	anna.press("q", "Task B")
	formula.press("", "Task B")
	for _, student := range []*classTerminal{anna, formula} {
		student.solve(":timeout 4 10\r:run 15\r", "task 2 is handed in")
	}
	teacher.press("An", "task 1 · hints: 1 · saw the solution")

	table, _ := classCommand(dir, "grade", classLesson, filepath.Join(dir, "homework"), "--csv", "--keys", filepath.Join(dir, "class.pub")).Output()
	want := "\ufeffstudent,week5 1: Task A: a short log wins,week5 2: Task B: keep the entry of term 4,total,saw the solution\n" +
		"'=1+1,0,1,1,week5 1\nAnna Li,1,1,2,\n李明,1,,1,\n"
	if string(table) != want {
		t.Errorf("the table is\n%s\nwant\n%s", table, want)
	}
}

func TestGradeReadsTheTimesAndTheReplacedFilesOfServe(t *testing.T) {
	labtest.OnlyLong(t)
	t.Parallel()
	dir := t.TempDir()
	keys := writeClassKeys(t, dir, "Anna Li")
	_, address, _ := startClass(t, dir)
	anna := joinClass(t, address, keys[0])
	anna.solve(":tick 1\r:campaign 3\r:settle\r", "task 1 is handed in")
	anna.press("q", "solve it on your own cluster")
	anna.solve(":campaign 3\r:settle\r", "replaces your earlier file")
	marks, _ := classCommand(dir, "grade", classLesson, filepath.Join(dir, "homework"), "--json", "--due", "2000-01-01").Output()
	if strings.Count(string(marks), `"late":true,"latePoints":1`) != 2 {
		t.Errorf("want two late solutions:\n%s", marks)
	}
}

func TestServeWarnsOfTwoKeysWithOneName(t *testing.T) {
	t.Parallel()
	for _, mode := range labtest.Sample([]string{"--homework=true", "--homework=false"}, 2) {
		dir := t.TempDir()
		writeClassKeys(t, dir, "student@ubuntu", "Ben", "Student@Ubuntu")
		teacher, _ := startServer(t, dir, mode, "--keys", filepath.Join(dir, "class.pub"), "tour")
		teacher.press("", "several keys have one name: student@ubuntu;")
	}
}

// writeWrongLesson writes a lesson whose solution misses its goal, and returns the path.
func writeWrongLesson(t *testing.T, dir string) string {
	const source = "+++\ntitle = 'A'\nlang = 'en'\nminutes = 1\n+++\n## A\n~~~task\nElect n2.\nstudent\nexpect leader == 2\nsolution:\nsettle\n~~~\n"
	path := filepath.Join(dir, "wrong.md")
	stopAt(t, os.WriteFile(path, []byte(source), 0o600))
	return path
}

func TestServeWarnsOfAWrongTask(t *testing.T) {
	t.Parallel()
	for _, givesFolder := range labtest.Sample([]bool{false, true}, 2) {
		dir := t.TempDir()
		name := writeWrongLesson(t, dir)
		if givesFolder { // the class begins with another lesson
			stopAt(t, walkthrough.WriteTemplate(filepath.Join(dir, "first.md")))
			name = dir
		}
		teacher, _ := startServer(t, dir, name)
		teacher.press("", `a task is wrong; run "raftviz walk check `)
	}
}

func TestOnlyAWrongTaskGivesAWarning(t *testing.T) {
	t.Parallel()
	lesson, err := walkthrough.Open(classLesson, nil)
	stopAt(t, err)
	hall := class.NewHall(1)
	warnOfTasks(t.Context(), hall, []*walkthrough.Lesson{lesson})
	if hall.HasWarning() {
		t.Error("a correct lesson has a warning")
	}
}

func TestAWrongTaskHidesNoProblemOfTheServer(t *testing.T) {
	t.Parallel()
	lesson, err := walkthrough.Open(writeWrongLesson(t, t.TempDir()), nil)
	stopAt(t, err)
	hall, problem := class.NewHall(1), say.New("the disk is full")
	hall.Warn(problem)
	warnOfTasks(t.Context(), hall, []*walkthrough.Lesson{lesson})
	for shown := range hall.Warnings(t.Context()) {
		if shown != problem {
			t.Errorf("the warning is %q", shown)
		}
		break
	}
}

// classTerminal is the terminal of the teacher or of a student.
type classTerminal struct {
	t      *testing.T
	keys   io.Writer
	output chan string
	// seen is the output since the last key.
	seen string
}

func newClassTerminal(t *testing.T, keys io.Writer, screen io.Reader) *classTerminal {
	c := &classTerminal{t: t, keys: keys, output: make(chan string, 1<<16)}
	go func() {
		piece := make([]byte, 64<<10)
		for n, err := screen.Read(piece); err == nil; n, err = screen.Read(piece) {
			c.output <- string(piece[:n])
		}
	}()
	return c
}

// press sends keys, waits for output that matches a pattern, and returns the match.
func (c *classTerminal) press(keys, pattern string) []string {
	c.t.Helper()
	if keys != "" {
		c.seen = ""
		_, err := io.WriteString(c.keys, keys)
		stopAt(c.t, err)
	}
	want, late := regexp.MustCompile(pattern), time.After(time.Minute)
	for {
		if match := want.FindStringSubmatch(ansi.Strip(c.seen)); match != nil {
			return match
		}
		select {
		case piece := <-c.output:
			c.seen += piece
		case <-late:
			c.t.Fatalf("after %q, the screen does not show %q:\n%s", keys, pattern, ansi.Strip(c.seen))
		}
	}
}

// solve opens the task of the class, and then is like press.
func (c *classTerminal) solve(keys, pattern string) {
	c.t.Helper()
	c.press("a", "(?s)I hint.*next Ready") // the footer offers moves when the setup has run
	c.press(keys, pattern)
}

func stopAt(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

func writeClassKeys(t *testing.T, dir string, names ...string) (keys []ssh.Signer) {
	var lines []byte
	for _, name := range names {
		_, private, err := ed25519.GenerateKey(nil)
		stopAt(t, err)
		key, err := ssh.NewSignerFromKey(private)
		stopAt(t, err)
		keys = append(keys, key)
		lines = fmt.Appendln(lines, strings.TrimSpace(string(ssh.MarshalAuthorizedKey(key.PublicKey()))), name)
	}
	stopAt(t, os.WriteFile(filepath.Join(dir, "class.pub"), lines, 0o600))
	return keys
}

func classCommand(dir string, args ...string) *exec.Cmd {
	c := exec.Command("raftviz", args...)
	c.Env = append(os.Environ(), "TERM=tmux-256color", "LC_ALL=C.UTF-8", "HOME="+dir, "XDG_STATE_HOME="+dir, "XDG_CONFIG_HOME="+dir, "TMPDIR="+dir)
	return c
}

// startServer starts raftviz serve in a terminal.
func startServer(t *testing.T, dir string, args ...string) (teacher *classTerminal, kill func()) {
	server := classCommand(dir, append([]string{"serve", "--listen", "127.0.0.1:0"}, args...)...)
	tty, err := pty.StartWithSize(server, &pty.Winsize{Rows: 40, Cols: 160})
	stopAt(t, err)
	kill = func() {
		_ = server.Process.Kill()
		_ = server.Wait()
		_ = tty.Close()
	}
	t.Cleanup(kill)
	return newClassTerminal(t, tty, tty), kill
}

// startClass starts raftviz serve, and goes to the first task.
func startClass(t *testing.T, dir string, notices ...string) (teacher *classTerminal, address string, kill func()) {
	teacher, kill = startServer(t, dir, "--keys", filepath.Join(dir, "class.pub"), "--hand-in", filepath.Join(dir, "homework"), classLesson)
	for _, notice := range notices {
		teacher.press("", "(?s)"+notice+".*Press enter")
		teacher.press("\r", "")
	}
	port := teacher.press("", `ssh -p (\d+) `)[1]
	teacher.press("", "space run")
	teacher.press("L", "Summary")
	teacher.press("\x1b[B\r", "I hint")
	return teacher, "127.0.0.1:" + port, kill
}

func joinClass(t *testing.T, address string, key ssh.Signer) *classTerminal {
	client, err := ssh.Dial("tcp", address, &ssh.ClientConfig{
		User: "student", Auth: []ssh.AuthMethod{ssh.PublicKeys(key)}, HostKeyCallback: ssh.InsecureIgnoreHostKey(),
	})
	stopAt(t, err)
	student := openTerminal(t, client)
	student.press("", "solve it on your own cluster")
	return student
}

func openTerminal(t *testing.T, client *ssh.Client) *classTerminal {
	t.Cleanup(func() { _ = client.Close() })
	session, err := client.NewSession()
	stopAt(t, err)
	keys, err := session.StdinPipe()
	stopAt(t, err)
	screen, err := session.StdoutPipe()
	stopAt(t, err)
	stopAt(t, session.RequestPty("xterm-256color", 40, 160, nil))
	stopAt(t, session.Shell())
	return newClassTerminal(t, keys, screen)
}

func TestServeOffersHomeworkWithoutATerminalOrOnRequest(t *testing.T) {
	t.Parallel()
	dir := t.TempDir()
	lesson := writeWrongLesson(t, dir)
	const want = `(?s)students find this in :walk: wrong.*no solution is collected.*ssh -p \d+ .*a task is wrong`
	teacher, _ := startServer(t, dir, "--homework", dir)
	teacher.press("", want)

	server := classCommand(dir, "serve", "--listen", "127.0.0.1:0", lesson)
	output, err := server.StdoutPipe()
	stopAt(t, err)
	server.Stderr = server.Stdout
	stopAt(t, server.Start())
	t.Cleanup(func() {
		_ = server.Process.Kill()
		_ = server.Wait()
	})
	newClassTerminal(t, io.Discard, output).press("", want)
}
