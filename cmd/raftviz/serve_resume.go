package main

import (
	"bufio"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"time"

	"raftviz/classroom"
	"raftviz/cluster/say"
	"raftviz/ui"
	"raftviz/ui/config"
)

// This file has the questions of raftviz serve: whether it resumes a class, and whether ctrl-c ends one.

// classesDir returns the folder with the saved classes, "" if the user has no home directory.
func classesDir() string { return config.StateFile("classes") }

// keep makes the server save its class, and resumes a saved one if the teacher wants that.
func (s *serve) keep(server *classroom.Server, name string) error {
	if classesDir() == "" {
		fmt.Fprintln(os.Stderr, s.F("the class is not saved: %s", s.T("there is no home directory")))
		return nil
	}
	isSaved := false
	err := server.Keep(classesDir(), name, func(saved ui.SavedClass) (bool, error) {
		isSaved = true
		return s.decideToResume(saved)
	})
	if err == nil && s.resume && !isSaved {
		return s.warnOfNewClass()
	}
	return err
}

// warnOfNewClass says that --resume has found nothing. It waits for an answer, because the presenter's screen would cover it.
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
	case c.isFolder():
		return filepath.Dir(c.first.Key())
	}
	return c.first.Key()
}

func (s *serve) decideToResume(saved ui.SavedClass) (resumes bool, err error) {
	about := s.F("this class was saved at %s; places of students: %d", saved.Time.Format("2006-01-02 15:04"), saved.Places)
	if saved.Step > 0 {
		about += "; " + s.F("step %d", saved.Step)
	}
	hasBegun := saved.Places > 0 || saved.Step > 1
	if !hasBegun && !s.resume {
		return false, nil
	}
	fmt.Fprintln(os.Stderr, about)
	if saved.Places > 0 && saved.Step > 0 {
		fmt.Fprintln(os.Stderr, s.T("a student's votes and solutions count again when that student is back"))
	}
	resumes = s.resume
	if !s.hasResumeFlag && canAsk() {
		if resumes, err = s.askToResume(); err != nil {
			return false, err
		}
	}
	switch {
	case resumes:
		fmt.Fprintln(os.Stderr, s.T("the class is resumed"))
	case saved.Places > 0:
		fmt.Fprintln(os.Stderr, s.F("a new class begins, because --resume was not chosen; the saved one is kept as NAME.previous in %s", say.Printable(classesDir())))
		fmt.Fprintln(os.Stderr, s.T("to get it back, end the server, and replace the folder NAME by NAME.previous"))
	}
	return resumes, nil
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
func canAsk() bool { return ui.CheckTerminal(ui.InsteadOfServe) == nil && isInForeground() }

// confirmEnd returns the function that decides whether a ctrl-c ends a server without a presenter.
func (s *serve) confirmEnd(hall *ui.Hall) func() bool {
	const answerTime = 10 * time.Second
	var askedAt time.Time
	return func() bool {
		students := hall.Students()
		if students == 0 || !canAsk() || time.Since(askedAt) < answerTime {
			return true
		}
		askedAt = time.Now()
		fmt.Fprintf(os.Stderr, "\n%s\n%s\n", s.F("end the class? students connected: %d", students), s.T("to end it, press ctrl-c again within ten seconds"))
		return false
	}
}
