//go:build unix

package main

import (
	"fmt"
	"io"
	"math/rand/v2"
	"net"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"syscall"
	"testing"
	"time"

	"github.com/creack/pty"
	"golang.org/x/crypto/ssh"

	"raftviz/cluster/labtest"
)

// chooseAddress returns an address at which several servers can listen one after the other.
func chooseAddress(t *testing.T) string {
	listener, err := net.Listen("tcp", "127.0.0.1:0")
	stopAt(t, err)
	defer listener.Close()
	return listener.Addr().String()
}

// startWithoutTerminal starts raftviz serve, and returns the code of its class.
func startWithoutTerminal(t *testing.T, dir string, args ...string) (server *exec.Cmd, code string) {
	server = classCommand(dir, append([]string{"serve", "--code"}, args...)...)
	output, err := server.StdoutPipe()
	stopAt(t, err)
	stopAt(t, server.Start())
	t.Cleanup(func() { endServer(server, os.Kill) })
	return server, newClassTerminal(t, io.Discard, output).press("", `code (\w+)\n`)[1]
}

func endServer(server *exec.Cmd, with os.Signal) {
	_ = server.Process.Signal(with)
	_ = server.Wait()
}

// logIn connects a student without a key. place is the name that brings them back.
func logIn(t *testing.T, address, user, code string) (student *classTerminal, place string) {
	place = user
	answer := func(string, string, []string, []bool) ([]string, error) { return []string{code}, nil }
	client, err := ssh.Dial("tcp", address, &ssh.ClientConfig{
		User: user, Auth: []ssh.AuthMethod{ssh.KeyboardInteractive(answer)}, HostKeyCallback: ssh.InsecureIgnoreHostKey(),
		BannerCallback: func(text string) error {
			if found := regexp.MustCompile(`(\w+)@`).FindStringSubmatch(text); found != nil {
				place = found[1]
			}
			return nil
		},
	})
	stopAt(t, err)
	return openTerminal(t, client), place
}

func TestServeResumesWithoutATerminalAlsoAfterAYear(t *testing.T) {
	dir, address := t.TempDir(), chooseAddress(t)
	server, code := startWithoutTerminal(t, dir, "--listen", address)
	anna, place := logIn(t, address, "anna", code)
	anna.press("", "Explore a cluster")
	anna.press(":run 7\r:print tick + 4000\r", "4007")
	endServer(server, syscall.SIGTERM)
	anna.press("", `(?s)The server has ended.*back to your place:\s+ssh .*`+place+"@")

	files, _ := filepath.Glob(filepath.Join(dir, "raftviz", "classes", "*", "*"))
	for _, file := range files {
		stopAt(t, os.Chtimes(file, time.Time{}, time.Now().AddDate(-1, 0, 0)))
	}
	other, _ := startWithoutTerminal(t, dir, "--listen", "127.0.0.1:0")
	endServer(other, syscall.SIGTERM)

	server, resumed := startWithoutTerminal(t, dir, "--listen", address)
	if resumed != code || len(files) != 3 { // the class, its journal and the place
		t.Fatalf("the code was %s, and is %s; the files were %v", code, resumed, files)
	}
	anna, _ = logIn(t, address, place, "")
	anna.press("", "your work is restored")
	endServer(server, os.Interrupt) // nobody can be asked

	if _, fresh := startWithoutTerminal(t, dir, "--listen", address, "--resume=false"); fresh == code {
		t.Errorf("the code is still %s with --resume=false", code)
	}
}

func TestServeKeepsTheCodeOfAClassThatNobodyHasJoinedYet(t *testing.T) {
	dir, address := t.TempDir(), chooseAddress(t)
	server, code := startWithoutTerminal(t, dir, "--listen", address)
	endServer(server, os.Kill)
	if _, resumed := startWithoutTerminal(t, dir, "--listen", address); resumed != code {
		t.Errorf("the code was %s, and is %s", code, resumed)
	}
}

func TestServeAsksInATerminalBeforeItEndsAndBeforeItResumes(t *testing.T) {
	dir, address := t.TempDir(), chooseAddress(t)
	teacher, kill := startServer(t, dir, "--code", "--listen", address)
	code := teacher.press("", `code (\w+)\r`)[1]
	anna, _ := logIn(t, address, "anna", code)
	anna.press("", "Explore a cluster")
	teacher.press("\x03", "students connected: 1")
	anna.press(":print 4000 + 7\r", "4007")
	teacher.press("\x03", "")
	anna.press("", "The server has ended.")
	kill()

	teacher, _ = startServer(t, dir, "--code", "--listen", address)
	teacher.press("", `(?s)places of students: 1.*Resume it\?`)
	teacher.press("what\r", `Resume it\?`)
	teacher.press("\r", "code "+code)
}

func TestServeKeepsAClassThatGetsAFolderForHandInsAndNamesAnyOther(t *testing.T) {
	dir, address := t.TempDir(), chooseAddress(t)
	lesson, handIns := filepath.Join(dir, "course", "week.md"), filepath.Join(dir, "homework")
	stopAt(t, os.Mkdir(filepath.Dir(lesson), 0o700))
	stopAt(t, os.WriteFile(lesson, []byte("+++\ntitle = 'W'\nlang = 'en'\nminutes = 1\n+++\n## Elect\n"+
		"```raft\nsettle\n```\n```task\nElect n2.\nstudent\nexpect leader == 2\nsolution:\ncampaign 2\nsettle\n```\n"), 0o600))
	server, code := startWithoutTerminal(t, dir, "--listen", address, lesson)
	anna, place := logIn(t, address, "anna", code)
	anna.press("", "Explore a cluster")
	anna.press(":walk week\r", "Elect n2")
	anna.press(":campaign 2; settle\r", "Solved in")
	endServer(server, syscall.SIGTERM)

	server, resumed := startWithoutTerminal(t, dir, "--listen", address, "--hand-in", handIns, lesson)
	if resumed != code {
		t.Fatalf("with --hand-in, the code %s is %s", code, resumed)
	}
	anna, _ = logIn(t, address, place, "")
	anna.press("", "type :hand-in and your name")
	anna.press(":hand-in Anna\r", "handed in as Anna")
	endServer(server, syscall.SIGTERM)

	stopAt(t, os.Rename(filepath.Dir(lesson), filepath.Join(dir, "moved")))
	for _, name := range []string{"week.md", "renamed.md"} {
		moved := filepath.Join(dir, "moved", name)
		stopAt(t, os.Rename(filepath.Join(dir, "moved", "week.md"), moved))
		teacher, kill := startServer(t, dir, "--homework", "--listen", address, "--hand-in", handIns, moved)
		command := fmt.Sprintf("raftviz serve --homework --listen %s --hand-in %s %s", address, handIns, lesson)
		teacher.press("", `(?s)another class of this lesson.*students: 1.*`+regexp.QuoteMeta(command)+".*Press enter")
		kill()
	}
}

func TestServeWaitsInATerminalIfThereIsNothingToResume(t *testing.T) {
	teacher, _ := startServer(t, t.TempDir(), "--code", "--listen", chooseAddress(t), "--resume")
	teacher.press("", `(?s)no class is saved.*Press enter`)
	teacher.press("\r", `code \w+`)
}

// worker is a student of a generated class. Their lab counts their commands as ticks.
type worker struct {
	*classTerminal
	name, place string
	// sent is the tick after the last command, and seenAt says when the screen has shown each tick.
	sent   int
	seenAt map[int]time.Time
	// handedIn is the tick of the last hand-in that was confirmed. It is 0 for none.
	handedIn int
	// questions makes each answer of readTick differ from those before.
	questions int
}

func (w *worker) readTick(after string) int {
	w.questions++
	line := fmt.Sprintf(":print tick + 7000000 + %d\r", 1000*w.questions)
	answer := w.press(after+line, fmt.Sprintf(`%d(\d{3})`, 7000+w.questions))
	tick, _ := strconv.Atoi(answer[1])
	return tick
}

// act runs a command, and sometimes hands in. If it does not wait, the server can be killed in the middle of either.
func (w *worker) act(random *rand.Rand, waits bool) {
	handIn := ""
	if random.IntN(3) == 0 {
		handIn = strings.Repeat(":hand-in "+w.name+"\r", 2) // the first one asks if the file has more than the lab
	}
	w.sent++
	if !waits {
		w.press(":run 1\r"+handIn, "")
		return
	}
	w.seenAt[w.readTick(":run 1\r")] = time.Now()
	if handIn != "" {
		w.handedIn = w.readTick(handIn)
	}
}

// checkFiles checks that the student has one file, which has at least their last confirmed hand-in.
func (w *worker) checkFiles(folder string) {
	files, _ := filepath.Glob(filepath.Join(folder, w.name+".*"))
	if len(files) > 1 || len(files) == 0 && w.handedIn > 0 {
		w.t.Fatalf("%s has handed in tick %d, and has the files %v", w.name, w.handedIn, files)
	}
	for _, file := range files {
		if text, _ := os.ReadFile(file); strings.Count(string(text), "\nrun 1") < w.handedIn {
			w.t.Errorf("%s has handed in tick %d, and the file is\n%s", w.name, w.handedIn, text)
		}
	}
}

// comeBack logs in again, and checks that the lab has each command that is old enough.
func (w *worker) comeBack(address string, keptUntil time.Time) {
	w.classTerminal, _ = logIn(w.t, address, w.place, "")
	w.press("", "your work is restored")
	tick := w.readTick("")
	for seen, at := range w.seenAt {
		if seen > tick && at.Before(keptUntil) {
			w.t.Errorf("%s is back at tick %d, but had tick %d for %v longer than allowed", w.name, tick, seen, keptUntil.Sub(at))
		}
	}
	if tick > w.sent {
		w.t.Errorf("%s is back at tick %d, and has run only %d", w.name, tick, w.sent)
	}
	w.t.Logf("%s has lost %d of %d commands", w.name, w.sent-tick, w.sent)
	w.sent, w.seenAt = tick, map[int]time.Time{tick: {}}
	w.handedIn = min(w.handedIn, tick) // the next hand-in can replace a longer one
}

func TestServeLosesNoHandInAndAtMostFiveSecondsWhenItIsKilled(t *testing.T) {
	labtest.OnlyLong(t)
	const lossTime, pauseMillis = 5 * time.Second, 150
	dir, address, random := t.TempDir(), chooseAddress(t), rand.New(rand.NewPCG(1, 45))
	folder := filepath.Join(dir, "in")
	args := []string{"--listen", address, "--hand-in", folder, "--resume"}
	server, code := startWithoutTerminal(t, dir, args...)
	var class []*worker
	for _, name := range []string{"anna", "ben", "chen", "dara"} {
		w := &worker{name: name, seenAt: map[int]time.Time{}}
		w.classTerminal, w.place = logIn(t, address, name, code)
		w.press("", "Explore a cluster")
		w.act(random, true)
		class = append(class, w)
	}
	for round := range 6 {
		length := time.Duration(random.Int64N(int64(2 * time.Second)))
		if round%3 == 0 { // some commands must be too old to be lost
			length += lossTime
		}
		for begin := time.Now(); time.Since(begin) < length; time.Sleep(time.Duration(random.IntN(pauseMillis)) * time.Millisecond) {
			class[random.IntN(len(class))].act(random, true)
		}
		for _, w := range class {
			w.act(random, false)
		}
		time.Sleep(time.Duration(random.IntN(20_000)) * time.Microsecond)
		keptUntil := time.Now().Add(-lossTime)
		endServer(server, os.Kill)
		server, _ = startWithoutTerminal(t, dir, args...)
		for _, w := range class {
			w.checkFiles(folder)
			w.comeBack(address, keptUntil)
		}
	}
}

// runToEnd starts a server without a terminal, calls during, and ends it with SIGTERM. It returns the standard error.
func runToEnd(t *testing.T, dir string, during func(code string), args ...string) (lines []string, status int) {
	server := classCommand(dir, append([]string{"serve", "--code"}, args...)...)
	var said strings.Builder
	server.Stderr = &said
	output, err := server.StdoutPipe()
	stopAt(t, err)
	stopAt(t, server.Start())
	t.Cleanup(func() { endServer(server, os.Kill) })
	during(newClassTerminal(t, io.Discard, output).press("", `code (\w+)\n`)[1])
	endServer(server, syscall.SIGTERM)
	return strings.Split(strings.TrimSpace(said.String()), "\n"), server.ProcessState.ExitCode()
}

func TestServeSaysInItsLastLineWhetherTheClassIsSaved(t *testing.T) {
	dir, address := t.TempDir(), chooseAddress(t)
	visit := func(code string) *classTerminal {
		anna, _ := logIn(t, address, "anna", code)
		anna.press("", "Explore a cluster")
		return anna
	}
	lines, status := runToEnd(t, dir, func(code string) { visit(code) }, "--listen", address)
	if last := lines[len(lines)-1]; last != "the class is saved; the same command resumes it" || status != 0 {
		t.Errorf("the status is %d after %q", status, lines)
	}

	folders, _ := filepath.Glob(filepath.Join(dir, "raftviz", "classes", "*"))
	lines, status = runToEnd(t, dir, func(code string) {
		anna := visit(code)
		stopAt(t, os.Rename(folders[0], folders[0]+".moved"))
		stopAt(t, os.WriteFile(folders[0], nil, 0o600))
		anna.press(":run 7\r:print tick + 4000\r", "4007")
	}, "--listen", address, "--resume=false")
	if last := lines[len(lines)-1]; !regexp.MustCompile(`not saved since \d\d:\d\d: `).MatchString(last) || status == 0 {
		t.Errorf("the status is %d after %q", status, lines)
	}
	said := strings.Join(lines, "\n") + "\n"
	for _, want := range []string{"student 1 · no name yet", "kept as " + folders[0] + ".previous\n", "in place of " + folders[0] + "\n"} {
		if !strings.Contains(said, want) {
			t.Errorf("serve does not say %q:\n%s", want, said)
		}
	}
}

func TestServeRemovesTheTemporaryFolderOfAKilledServerOnly(t *testing.T) {
	dir := t.TempDir()
	list := func() []string {
		folders, _ := filepath.Glob(filepath.Join(dir, "raftviz-*"))
		return folders
	}
	killed, _ := startWithoutTerminal(t, dir, "--listen", "127.0.0.1:0")
	abandoned := list()
	startWithoutTerminal(t, dir, "--listen", "127.0.0.1:0")
	stopAt(t, os.Mkdir(filepath.Join(dir, "raftviz-1"), 0o700)) // as that of another command
	endServer(killed, os.Kill)
	startWithoutTerminal(t, dir, "--listen", "127.0.0.1:0")
	if left := list(); len(left) != 3 || slices.Contains(left, abandoned[0]) {
		t.Errorf("the killed server had %v, and %v are left", abandoned, left)
	}
}

func TestServeGivesAPlaceBackWithoutAPresenter(t *testing.T) {
	dir, address := t.TempDir(), chooseAddress(t)
	server, code := startWithoutTerminal(t, dir, "--listen", address)
	anna, place := logIn(t, address, "anna", code)
	anna.press("", place+"@")
	anna.press(":run 7\r:print tick + 4000\r", "4007")
	endServer(server, syscall.SIGTERM)

	teacher, _ := startServer(t, dir, "--code", "--listen", address, "--resume")
	teacher.press("", "to give a student their place back")
	anna, _ = logIn(t, address, "anna", code)
	anna.press("", "(?s)This class was resumed.*student 2")
	teacher.press("\r", "(?s)student 1 · no name yet.*type the number")
	teacher.press("1 3\r", "student 3 is not connected")
	teacher.press("1 2\r", "student 2 now has the place of student 1")
	anna.press("", "given you your earlier place")
	anna.press("q:print tick + 4000\r", "4007")
	teacher.press("9 2\r", "(?s)student 2 already has a restored place.*the same numbers again")
	teacher.press("9 2\r", "no place of student 9 is saved")
}

func TestServeReadsItsTerminalAgainInTheForeground(t *testing.T) {
	shell := classCommand(t.TempDir())
	shell.Path, shell.Args = "/bin/sh", []string{"sh", "-c", `set -m
		raftviz serve --listen 127.0.0.1:0 & echo "pid $!;"; read line; fg
		bg; echo "in the $line"; read line; fg`}
	tty, err := pty.Start(shell)
	stopAt(t, err)
	teacher := newClassTerminal(t, tty, tty)
	pid, _ := strconv.Atoi(teacher.press("", `(?s)pid (\d+);`)[1])
	t.Cleanup(func() {
		_ = syscall.Kill(pid, syscall.SIGKILL)
		endServer(shell, os.Kill)
		_ = tty.Close()
	})
	teacher.press("", "ssh -p")
	teacher.press("background\r", "to give a student their place back")
	teacher.press("\x04\r", "each saved place has its student") // ctrl-d ends a read too
	teacher.press("\x1a", "in the background")
	teacher.press("\r1 2\r", "student 2 is not connected")
}

func TestServeNamesTheAddressThatResumesAClassOfPortZero(t *testing.T) {
	dir, codes := t.TempDir(), []string{}
	noteCode := func(code string) { codes = append(codes, code) }
	lines, _ := runToEnd(t, dir, noteCode, "--listen", "127.0.0.1:0")
	flags := regexp.MustCompile(`--listen \S+ --resume`).FindString(lines[len(lines)-1])
	if flags == "" || !strings.HasSuffix(lines[0], flags) {
		t.Fatalf("serve says %q", lines)
	}
	runToEnd(t, dir, noteCode, append([]string{"--listen", "127.0.0.1:0"}, strings.Fields(flags)...)...)
	if codes[0] != codes[1] {
		t.Errorf("the codes are %q", codes)
	}
}

func TestServeHandsInTheWaitingWorkOfAKeyAtItsStart(t *testing.T) {
	labtest.OnlyLong(t)
	dir, address := t.TempDir(), chooseAddress(t)
	key, folder := writeClassKeys(t, dir, "Anna Li")[0], filepath.Join(dir, "homework")
	args := []string{"--listen", address, "--keys", filepath.Join(dir, "class.pub"), "--hand-in", folder, "--resume", classLesson}
	teacher, _ := startServer(t, dir, args...)
	teacher.press("", "Press enter")
	teacher.press("\r", "Five logs")
	teacher.press("L\x1b[B\r", "I hint")
	anna := joinClass(t, address, key)
	stopAt(t, os.Remove(folder))
	stopAt(t, os.WriteFile(folder, nil, 0o600))
	anna.solve(":campaign 3\r:settle\r", "not handed in")
	teacher.press("qy", "the class is saved; the same command resumes it")

	stopAt(t, os.Remove(folder))
	teacher, _ = startServer(t, dir, args...)
	teacher.press("", "(?s)Anna Li.*not yet handed in: 1.*I hint")
	_, err := os.Stat(filepath.Join(folder, "anna-li+week5-task1.raft"))
	stopAt(t, err)
}

func TestServeRefusesAClassThatItCannotSave(t *testing.T) {
	server := classCommand(t.TempDir(), "serve", "--listen", "127.0.0.1:0")
	server.Env = append(server.Env, "HOME=", "XDG_STATE_HOME=") // as in a system unit of systemd
	tty, err := pty.Start(server)
	stopAt(t, err)
	defer tty.Close()
	defer endServer(server, os.Kill)
	if said := newClassTerminal(t, tty, tty).press("", `ssh -p|set HOME or XDG_STATE_HOME`)[0]; said == "ssh -p" {
		t.Error("the class has begun")
	}
}

func TestTheEndOfAClassRescuesThePresentersOwnCommands(t *testing.T) {
	dir, address := t.TempDir(), chooseAddress(t)
	teacher, _ := startServer(t, dir, "--code", "--listen", address, "election")
	anna, _ := logIn(t, address, "anna", teacher.press("", `code (\w+)`)[1])
	anna.press("", "What you will see")
	teacher.press(":crash 1\r:print 4000 + 7\r", "4007")
	teacher.press("q", "students connected: 1")
	if said := teacher.press("y", "unsaved session back|the class is saved")[0]; said != "unsaved session back" {
		t.Error("the commands are lost")
	}
}
