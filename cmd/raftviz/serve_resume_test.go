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
	"strconv"
	"strings"
	"syscall"
	"testing"
	"time"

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

func TestServeResumesWithoutATerminalOnlyWithTheFlag(t *testing.T) {
	dir, address := t.TempDir(), chooseAddress(t)
	server, code := startWithoutTerminal(t, dir, "--listen", address)
	anna, place := logIn(t, address, "anna", code)
	anna.press("", "Explore a cluster")
	anna.press(":run 7\r:print tick + 4000\r", "4007")
	endServer(server, syscall.SIGTERM)
	anna.press("", `(?s)The server has ended.*back to your place:\s+ssh .*`+place+"@")

	server, resumed := startWithoutTerminal(t, dir, "--listen", address, "--resume")
	anna, _ = logIn(t, address, place, "")
	anna.press("", "your work is restored")
	endServer(server, os.Interrupt) // nobody can be asked

	if _, fresh := startWithoutTerminal(t, dir, "--listen", address); resumed != code || fresh == code {
		t.Errorf("the codes are %s, %s with --resume, and %s without it", code, resumed, fresh)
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
