// Package rescued keeps the sessions that ended before their user could save them. It never removes one.
package rescued

import (
	"encoding/json"
	"errors"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"raftviz/cluster/disk"
	"raftviz/cluster/say"
	"raftviz/ui/config"
)

// Dir returns the folder of the sessions, "" if the user has no home directory.
func Dir() string { return config.StateFile("unsaved") }

// File is the name of a session in Dir. It begins with its time.
type File string

const (
	timeFormat    = "20060102-150405"
	labSuffix     = ".raft"
	programSuffix = "-debug.raft"
)

// Path returns the absolute path of the file.
func (f File) Path() string { return filepath.Join(Dir(), string(f)) }

// NeedsProgram reports whether the session is one of "raftviz debug".
func (f File) NeedsProgram() bool { return strings.HasSuffix(string(f), programSuffix) }

// Label returns the local time of the rescue, or the file's name if the user has changed that.
func (f File) Label() string {
	at, err := time.Parse(timeFormat, string(f[:min(len(f), len(timeFormat))]))
	if err != nil {
		return string(f)
	}
	return at.Local().Format("2006-01-02 15:04")
}

// Write writes a session to a new file in Dir, and returns its path. If that fails, it tries the working folder.
func Write(text string, needsProgram bool) (path string, err error) {
	suffix := labSuffix
	if needsProgram {
		suffix = programSuffix
	}
	pattern := time.Now().UTC().Format(timeFormat) + "-*" + suffix
	if path, err = writeIn(Dir(), pattern, text); err == nil {
		return path, nil
	}
	if working, unknown := os.Getwd(); unknown == nil { // raftviz removes its temporary folder at exit
		return writeIn(working, "raftviz-unsaved-"+pattern, text)
	}
	return "", err
}

func writeIn(dir, pattern, text string) (path string, err error) {
	if dir == "" {
		return "", say.Errorf("there is no home directory")
	}
	if err := os.MkdirAll(dir, 0o700); err != nil {
		return "", err
	}
	f, err := os.CreateTemp(dir, pattern)
	if err != nil {
		return "", err
	}
	_, err = f.WriteString(text)
	return f.Name(), errors.Join(err, f.Close())
}

// List returns the sessions, the newest first.
func List() (files []File) {
	entries, _ := os.ReadDir(Dir()) // the folder need not exist
	for _, e := range slices.Backward(entries) {
		if e.Type().IsRegular() && strings.HasSuffix(e.Name(), labSuffix) {
			files = append(files, File(e.Name()))
		}
	}
	return files
}

// maxOffers is the number of starts that mention a session. A single one is easy to miss.
const maxOffers = 3

// Offer counts a start of the program, and returns the number of sessions that it should mention.
func Offer() int { return addOffers(List(), 1) }

// EndOffers notes that the user knows of some sessions.
func EndOffers(files ...File) { addOffers(files, maxOffers) }

// addOffers raises the stored count of each session that is still offered, and returns the number of these sessions. If the
// counts cannot be read or written, the sessions are only offered more often.
func addOffers(files []File, offers int) (changed int) {
	path := config.StateFile("unsaved-offers.json")
	var counts map[File]int
	if text, _ := os.ReadFile(path); json.Unmarshal(text, &counts) != nil || counts == nil {
		counts = map[File]int{}
	}
	for _, f := range files {
		if counts[f] < maxOffers {
			counts[f] += offers
			changed++
		}
	}
	if changed > 0 {
		text, _ := json.Marshal(counts)
		_ = disk.WriteOutput(path, text)
	}
	return changed
}
