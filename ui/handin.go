package ui

import (
	"cmp"
	"errors"
	"io/fs"
	"path/filepath"
	"regexp"
	"strings"
	"sync"
	"unicode/utf8"

	"raftviz/cluster/disk"
	"raftviz/cluster/grade"
	"raftviz/cluster/say"
	"raftviz/cluster/script"
)

// The numbers of files that one guest and a whole class can hand in.
const (
	maxGuestFiles = 5
	maxClassFiles = 2000
)

// inbox is the teacher's folder for the sessions that guests hand in.
type inbox struct {
	dir string

	mu sync.Mutex
	// owners has the number of the guest who has written each file, by the file's name in lower case.
	owners map[string]int
}

// AcceptHandIns lets guests hand in their sessions into a folder, which must exist. Call it before NewSeat.
func (h *Hall) AcceptHandIns(dir string) { h.inbox = &inbox{dir: dir, owners: map[string]int{}} }

// studentName matches the names that are safe as the name of a file on every system.
var studentName = regexp.MustCompile(`^[\pL\pN][\pL\pM\pN_-]*$`)

// put writes a session to NAME.raft. Only the guest who has created that file can replace it. Errors do not name the
// folder.
func (b *inbox) put(guest int, name, session string) error {
	b.mu.Lock()
	defer b.mu.Unlock()
	key, own := strings.ToLower(name), 0
	for _, owner := range b.owners {
		if owner == guest {
			own++
		}
	}
	path := filepath.Join(b.dir, key+".raft")
	var err error
	switch owner, known := b.owners[key]; {
	case !studentName.MatchString(name) || utf8.RuneCountInString(name) > 40 || !filepath.IsLocal(name): // Windows has names such as NUL
		return say.Errorf("give your name; allowed are up to 40 letters, digits, - and _")
	case len(session) > grade.MaxBytes:
		return say.Errorf("the session has %d bytes; at most %d are allowed", len(session), grade.MaxBytes)
	case known && owner == guest:
		err = disk.WriteOutput(path, []byte(session))
	case known:
		err = fs.ErrExist
	case own >= maxGuestFiles || len(b.owners) >= maxClassFiles:
		return say.Errorf("no further file is allowed; use a name that you have used before")
	default:
		err = disk.CreateOutput(path, []byte(session))
	}
	switch {
	case errors.Is(err, fs.ErrExist):
		return say.Errorf("the name %s is taken; add a number, for example", name)
	case err != nil:
		return say.Errorf("the teacher's folder cannot be written: %w", script.Cause(err))
	}
	b.owners[key] = guest
	return nil
}

func (g *guest) words() []word {
	if g.hall.inbox == nil {
		return nil
	}
	return []word{{name: "hand-in", usage: "NAME", about: "give your session to the teacher, under your name", run: g.handIn}}
}

// handIn hands in the session of a guest under a name, which can have several words.
func (g *guest) handIn(m *Model, words []string) {
	if m.refuse(cmp.Or(whyFixed(m), whyBusy(m))) {
		return
	}
	m.play.Pause()
	name := strings.Join(words, "-")
	session, err := m.engine.Saved()
	if err == nil {
		err = g.hall.inbox.put(g.number, name, session)
	}
	if err != nil {
		m.showError(m.F("%s: %v", "hand-in", err))
		return
	}
	m.unsaved = false
	m.showNote(m.F("%d steps are handed in as %s", m.trace.newest(), name))
}
