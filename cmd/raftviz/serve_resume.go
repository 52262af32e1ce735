package main

import (
	"bufio"
	"errors"
	"fmt"
	"net"
	"os"
	"path/filepath"
	"strings"
	"time"

	"raftviz/cluster/say"
	"raftviz/internal/class"
	"raftviz/internal/class/sshserver"
	"raftviz/ui/config"
	"raftviz/ui/screen/exit"
)

// This file has what raftviz serve asks and says about a saved class: at its start, at ctrl-c, and at its end.

// classesDir returns the folder with the saved classes, "" if the user has no home directory.
func classesDir() string { return config.StateFile("classes") }

// keep makes the server save its class, and resumes a saved one if the teacher wants that.
func (s *serve) keep(server *sshserver.Server, name string) error {
	isSaved, hasStudents := false, false
	err := server.Keep(classesDir(), name, func(saved class.SavedClass) (bool, error) {
		isSaved, hasStudents = true, saved.Places > 0
		return s.decideToResume(saved, server.Hall.DescribeSaved())
	})
	if err != nil {
		return err
	}
	if s.chosenAddress != "" { // a crash prints no last line
		fmt.Fprintln(os.Stderr, s.F("each start chooses another port; to resume this class, give --listen %s --resume", s.chosenAddress))
	}
	others := server.Hall.DescribeOthers()
	for _, line := range others {
		fmt.Fprintln(os.Stderr, s.Say(line))
	}
	mayMeanOther := others != nil && !hasStudents && !s.hasResumeFlag
	if mayMeanOther || s.resume && !isSaved {
		return s.warnOfNewClass()
	}
	return nil
}

// fillPort returns an address with the port of the listener, "" if it has a port of its own. A class is saved under that port.
func fillPort(address string, listener net.Addr) string {
	host, port, _ := net.SplitHostPort(address) // the server listens there
	if number, _ := net.LookupPort("tcp", port); number != 0 {
		return ""
	}
	_, port, _ = net.SplitHostPort(listener.String())
	return net.JoinHostPort(host, port)
}

// warnOfNewClass says that no class with students is resumed. It waits for an answer, because the presenter's screen would cover it.
func (s *serve) warnOfNewClass() error {
	fmt.Fprintln(os.Stderr, s.T("no class is saved with this lesson, --listen, --keys and --hand-in; a new one begins"))
	if !canAsk() {
		return nil
	}
	fmt.Fprint(os.Stderr, s.T("Press enter to go on, or ctrl-c to correct the command. A relative path must lead to the same folder."), " ")
	if !bufio.NewScanner(os.Stdin).Scan() {
		return say.Errorf("serve: there is no answer; leave out --resume for a new class")
	}
	return nil
}

// name returns the name under which a class with these lessons is saved. It is the same from each working folder.
func (c classLessons) name() string {
	switch {
	case c.first == nil:
		return ""
	case c.course.IsFolder():
		return filepath.Dir(c.first.Key())
	}
	return c.first.Key()
}

func (s *serve) decideToResume(saved class.SavedClass, details []*say.Text) (resumes bool, err error) {
	about := s.F("this class was saved at %s; places of students: %d", saved.Time.Format("2006-01-02 15:04"), saved.Places)
	if saved.Step > 0 {
		about += "; " + s.F("step %d", saved.Step)
	}
	hasBegun := saved.Places > 0 || saved.Step > 1 || saved.IsDamaged
	if !hasBegun && !s.resume {
		return !s.hasResumeFlag, nil // the students may have its access code already
	}
	fmt.Fprintln(os.Stderr, about)
	for _, line := range details {
		fmt.Fprintln(os.Stderr, s.Say(line))
	}
	resumes = s.resume || !s.hasResumeFlag
	if !s.hasResumeFlag && canAsk() {
		if resumes, err = s.askToResume(); err != nil {
			return false, err
		}
	}
	switch {
	case resumes:
		fmt.Fprintln(os.Stderr, s.T("the class is resumed"))
	case saved.Places > 0:
		s.setAside = saved
		fmt.Fprintln(os.Stderr, s.T("a new class begins"))
		s.printSetAside()
	}
	return resumes, nil
}

func (s *serve) printSetAside() {
	fmt.Fprintln(os.Stderr, s.F("the earlier class is kept as %s", say.Printable(s.setAside.Aside)))
	fmt.Fprintln(os.Stderr, s.F("to get it back while no server runs, move that folder in place of %s", say.Printable(s.setAside.Folder)))
}

// reportEnd prints whether the class is saved. failure is the error of the server, nil for none.
func (s *serve) reportEnd(hall *class.Hall, failure error) error {
	if s.setAside.Aside != "" && hall.Presented() { // the presenter's screen has covered it
		s.printSetAside()
	}
	if err := hall.CheckSaved(); err != nil {
		return errors.Join(failure, say.Errorf("serve: %w", err))
	}
	if s.chosenAddress != "" {
		fmt.Fprintln(os.Stderr, s.F("the class is saved; the same command with --listen %s --resume resumes it", s.chosenAddress))
	} else if s.resume || !s.hasResumeFlag {
		fmt.Fprintln(os.Stderr, s.T("the class is saved; the same command resumes it"))
	} else {
		fmt.Fprintln(os.Stderr, s.T("the class is saved; the same command with --resume resumes it"))
	}
	return failure
}

// askToResume asks until it understands the answer. Enter alone resumes, because that loses nothing.
func (s *serve) askToResume() (bool, error) {
	for answers := bufio.NewScanner(os.Stdin); ; {
		fmt.Fprint(os.Stderr, s.T("Resume it? With n, a new class begins. [Y/n]"), " ")
		if !answers.Scan() {
			return false, say.Errorf("serve: there is no answer; give --resume, or --resume=false for a new class")
		}
		switch strings.ToLower(strings.TrimSpace(say.Narrow(answers.Text()))) {
		case "", "y", "yes":
			return true, nil
		case "n", "no":
			return false, nil
		}
	}
}

// canAsk reports whether somebody can read a question and type the answer.
func canAsk() bool { return exit.CheckTerminal(exit.InsteadOfServe) == nil && isInForeground() }

// confirmEnd returns the function that decides whether a ctrl-c ends a server without a presenter.
func (s *serve) confirmEnd(hall *class.Hall) func() bool {
	const answerTime = 10 * time.Second
	var askedAt time.Time
	return func() bool {
		students, unsaved := hall.Students(), hall.CheckSaved()
		losesNothing := students == 0 && unsaved == nil
		if losesNothing || !canAsk() || time.Since(askedAt) < answerTime {
			return true
		}
		askedAt = time.Now()
		fmt.Fprintln(os.Stderr)
		if unsaved != nil {
			fmt.Fprintln(os.Stderr, s.Say(unsaved))
		}
		fmt.Fprintf(os.Stderr, "%s\n%s\n", s.F("end the class? students connected: %d", students), s.T("to end it, press ctrl-c again within ten seconds"))
		return false
	}
}
