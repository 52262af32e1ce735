package class

import (
	"errors"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"raftviz/cluster/say"
	"raftviz/internal/class/classfile"
	"raftviz/ui/lessons/journal"
)

// This file keeps the journal on the disk: in the folder of the class, from which the server resumes, and as a copy in the
// folder of the hand-ins, where raftviz grade finds it.

// journalFiles has these two files. Each is nil if its folder does not exist. The lock of the ledger guards them.
type journalFiles struct {
	own, copied *journal.File
	// hasWork is set once a student has answered or handed in. Until then, the class leaves the teacher's folder alone.
	hasWork bool
	// synced is the number of events that survive a power loss.
	synced int
}

func isWork(e journal.Event) bool { return e.Kind == journal.Answered || e.Kind == journal.HandedIn }

// catchUp writes the events that the files lack, and returns the error of each.
func (f *journalFiles) catchUp(c *journal.Class) (own, copied error) {
	if len(c.Events) == 0 {
		return nil, nil
	}
	f.hasWork = f.hasWork || isWork(c.Events[len(c.Events)-1])
	if f.own != nil {
		own = f.own.CatchUp(c.Events)
	}
	if f.copied != nil && f.hasWork {
		copied = f.copied.CatchUp(c.Events)
	}
	return own, copied
}

func journalIn(folder classfile.Folder) string {
	return filepath.Join(string(folder), journal.FileName)
}

// openJournal makes the ledger go on with a saved class, which can be nil. ownExport is its file of answers, "" for none.
func (h *Hall) openJournal(saved *journal.Class, ownExport string) {
	l := h.votes
	l.mu.Lock()
	defer l.mu.Unlock()
	if saved != nil {
		l.class = saved
	}
	l.files = journalFiles{own: &journal.File{Path: journalIn(h.files)}, hasWork: slices.ContainsFunc(l.class.Events, isWork)}
	h.begun = max(h.begun, l.class.HighestPlace()) // the file of a place can be gone
	if dir := h.folder.Dir(); dir != "" {
		for _, name := range listEarlierExports(dir, ownExport) {
			l.record(journal.Event{Kind: journal.ExportFound, File: name})
		}
		l.files.copied = &journal.File{Path: filepath.Join(dir, journal.FileName)}
	}
	l.files.catchUp(l.class) // syncJournal reports an error
}

// listEarlierExports returns the files that can have answers of other classes, which a new journal in their folder would hide.
func listEarlierExports(dir, own string) (names []string) {
	if _, err := os.Lstat(filepath.Join(dir, journal.FileName)); !errors.Is(err, fs.ErrNotExist) {
		return nil
	}
	entries, _ := os.ReadDir(dir) // Probe reports a problem of the folder
	for _, entry := range entries {
		if strings.EqualFold(filepath.Ext(entry.Name()), ".csv") && entry.Name() != own {
			names = append(names, entry.Name())
		}
	}
	return names
}

var journalNotCopied = say.New("the journal cannot be written into the folder of the hand-ins")

// syncJournal repeats the writes that have failed, makes the events survive a power loss, and tells the teacher of a problem.
func (h *Hall) syncJournal() {
	l := h.votes
	l.mu.Lock()
	own, copied := l.files.catchUp(l.class)
	files, events := l.files, len(l.class.Events)
	l.mu.Unlock() // no vote waits for the disk
	if own == nil && files.synced < events {
		own = files.own.Sync()
	}
	isCopied := files.copied != nil && files.hasWork
	if isCopied && copied == nil && files.synced < events {
		copied = files.copied.Sync()
	}
	if own == nil && copied == nil {
		l.mu.Lock()
		l.files.synced = events
		l.mu.Unlock()
	}
	(&writer{hall: h, file: classfile.File(files.own.Path)}).report(own)
	h.warnWhile(copied != nil, journalNotCopied)
}

// warnWhile shows a warning while its problem lasts. It replaces no other warning.
func (h *Hall) warnWhile(lasts bool, warning *say.Text) {
	switch shown := h.warning.get(); {
	case lasts && shown == nil:
		h.Warn(warning)
	case !lasts && shown == warning:
		h.Warn(nil)
	}
}
