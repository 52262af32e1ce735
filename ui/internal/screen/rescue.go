package screen

import (
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"time"

	"raftviz/cluster/command"
	"raftviz/cluster/say"
	"raftviz/cluster/session"
	"raftviz/ui/config"
)

// This file saves the user's work if the program ends without asking them: after ctrl-c or a signal.

// keptRescues is the number of such files that stay. The older ones are removed.
const keptRescues = 20

// rescue saves the shown branch of each screen with unsaved work, and writes a line about each to out. The program must
// have ended.
func (s *Screens) rescue(out io.Writer) {
	for _, m := range s.open {
		if inPage || !m.hasWork() && !m.HasUnsavedMoves() {
			continue
		}
		switch file, err := m.rescue(); {
		case err != nil:
			fmt.Fprintln(out, m.F("this cannot be saved: %v", err))
		case m.runsProgram():
			fmt.Fprintln(out, m.F("to get your unsaved session back, add --script %s to raftviz debug", command.Quote(file)))
		default:
			fmt.Fprintln(out, m.F("to get your unsaved session back, run raftviz --script %s", command.Quote(file)))
		}
	}
}

// rescue writes the session to a new file, and returns its path.
func (m *Model) rescue() (path string, err error) {
	text, err := m.Saved()
	if err != nil {
		return "", err
	}
	if header := m.mode.Header(m); header != nil {
		text = session.WithHeader(text, header.String())
	}
	dir := config.StateFile("unsaved")
	if dir == "" {
		return "", say.Errorf("there is no home directory")
	}
	if err := os.MkdirAll(dir, 0o700); err != nil {
		return "", err
	}
	older, _ := filepath.Glob(filepath.Join(dir, "*.raft")) // in the order of their times
	for _, file := range older[:max(len(older)+1-keptRescues, 0)] {
		_ = os.Remove(file) // the next call tries again
	}
	f, err := os.CreateTemp(dir, time.Now().UTC().Format("20060102-150405")+"-*.raft")
	if err != nil {
		return "", err
	}
	_, err = f.WriteString(text)
	return f.Name(), errors.Join(err, f.Close())
}
