package walkthrough

import (
	"errors"
	"os"
	"sync"
	"syscall"

	"raftviz/cluster/say"
)

// Presentation saves in a file which step of a lesson this process presents. Another process reads the file to
// show the speaker's notes. A Presentation is safe for concurrent use. The methods of a nil Presentation do
// nothing.
type Presentation struct {
	path    string
	mu      sync.Mutex
	current Presented
	// ended is set by End. Save writes nothing then.
	ended bool
}

// Presented is the state of a presentation.
type Presented struct {
	// Lesson is the lesson's Key. Own is set for a lesson of the program's own course.
	Own      bool   `toml:"own"`
	Lesson   string `toml:"lesson"`
	Language string `toml:"language"`
	// Step counts from 0. At the end of the lesson it is the number of steps.
	Step int `toml:"step"`
	// Ran is set after the commands of the step have run.
	Ran bool `toml:"ran"`
	// Process is the ID of the process that presents.
	Process int `toml:"process"`
}

// Present returns a presentation that writes to the file at path.
func Present(path string) *Presentation { return &Presentation{path: path} }

// Set changes the state in memory. Save writes it to the file.
func (p *Presentation) Set(current Presented) {
	if p == nil {
		return
	}
	p.mu.Lock()
	defer p.mu.Unlock()
	p.current = current
	p.current.Process = os.Getpid()
}

// Save writes the newest state to the file. After End, it does nothing.
func (p *Presentation) Save() error {
	if p == nil {
		return nil
	}
	p.mu.Lock()
	defer p.mu.Unlock()
	if p.ended {
		return nil
	}
	if err := writeState(p.path, p.current); err != nil {
		return say.Errorf("the speaker's notes cannot follow the lesson: %w", err)
	}
	return nil
}

// End ends the presentation and removes the file. It keeps a file that another process has written since.
func (p *Presentation) End() error {
	if p == nil {
		return nil
	}
	p.mu.Lock()
	defer p.mu.Unlock()
	p.ended = true
	if current, ok, err := ReadPresented(p.path); err != nil || !ok || current.Process != os.Getpid() {
		return err
	}
	return os.Remove(p.path)
}

// ReadPresented reads the state of a presentation from the file at path. ok is false if there is no
// file, or if the process that wrote it does not run any more.
func ReadPresented(path string) (current Presented, ok bool, err error) {
	if ok, err = readState(path, &current); err != nil || !ok {
		return current, false, err
	}
	current.Step = max(current.Step, 0)
	return current, runs(current.Process), nil
}

// runs reports whether a process exists.
func runs(process int) bool {
	p, err := os.FindProcess(process)
	if process <= 0 || err != nil {
		return false
	}
	defer func() { _ = p.Release() }()
	return !errors.Is(p.Signal(syscall.Signal(0)), os.ErrProcessDone)
}

// Open reads the lesson that a presenter shows now.
func (p Presented) Open() (*Lesson, error) {
	if !p.Own {
		return Open(p.Lesson, nil)
	}
	if l := OwnLesson(p.Language, p.Lesson); l != nil {
		return l, nil
	}
	return nil, say.Errorf("the program has no lesson %s", p.Lesson)
}

// Presented returns the state of a presentation that begins with the first step of the lesson.
func (l *Lesson) Presented() Presented {
	return Presented{Own: l.own, Lesson: l.Key(), Language: l.Language}
}
