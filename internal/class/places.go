package class

import (
	"cmp"
	"maps"
	"slices"
	"time"

	"raftviz/cluster/say"
	"raftviz/internal/class/classfile"
	"raftviz/internal/class/handin"
	"raftviz/ui/lessons/journal"
)

// This file knows the saved places of a class, also those without a seat. The teacher can give one to another seat.

// place is a saved place. The lock of the hall guards it.
type place struct {
	file   classfile.File
	number int
	// student has its name and its hand-ins. It is nil for a key that the class no longer has.
	student *handin.Student
	hasKey  bool
	// seat is nil until the guest returns, and after their seat has ended.
	seat *Seat
	// isAwaited is set from the restart of the server until the guest returns.
	isAwaited bool
	// isGiven is set if the teacher has given it to another seat. Its own secret then leads nowhere.
	isGiven bool
	// isRestored is set if its seat has got the work of a file, at a return or from the teacher.
	isRestored bool
	// isEmpty is set if its last save has had no name and no work.
	isEmpty bool
}

// ExpectKey tells the hall whose place has a secret name, so that Keep can hand in their work while they are away.
func (h *Hall) ExpectKey(owner string, key GuestKey) { h.keys[owner] = key }

// listPlaces makes the places of a resumed class known, and writes the hand-ins that were waiting.
func (h *Hall) listPlaces(found []foundPlace) {
	keys := map[classfile.File]GuestKey{}
	for owner, key := range h.keys {
		keys[h.files.Place(owner)] = key
	}
	var absent []handin.Absent
	var listed []*place
	for _, f := range found {
		p := &place{file: f.file, number: f.number, hasKey: f.student.Place == "", isAwaited: true}
		h.begun = max(h.begun, f.number)
		if f.unread != nil {
			continue
		}
		h.places[f.file] = p
		if key, isKnown := keys[f.file]; isKnown || !p.hasKey {
			absent = append(absent, handin.Absent{Saved: h.votes.withName(f.student, f.number), Number: f.number, Key: key.Fingerprint, NameOfKey: key.Name})
			listed, h.hasKeys = append(listed, p), h.hasKeys || isKnown
		}
	}
	for i, student := range h.folder.ResumeAbsent(absent) {
		listed[i].student = student
	}
}

// HasPlace reports whether the place of an owner is saved.
func (h *Hall) HasPlace(owner string) bool {
	if h.files == "" {
		return false
	}
	h.mu.Lock()
	defer h.mu.Unlock()
	p := h.places[h.files.Place(owner)]
	return h.files.Place(owner).Exists() && (p == nil || !p.isGiven)
}

// numberGuest returns the number of a guest's saved place, or else a new one. The caller holds h.mu.
func (h *Hall) numberGuest(g *guest) int {
	if p := h.places[h.files.Place(g.back.Place)]; p != nil {
		return p.number
	}
	h.begun++
	return h.begun
}

// notePlace notes that a seat saves its place.
func (h *Hall) notePlace(s *Seat, isRestored bool) {
	h.mu.Lock()
	defer h.mu.Unlock()
	g := s.guest
	h.places[s.writer.file] = &place{
		file: s.writer.file, number: g.number, student: g.student, hasKey: g.key.Fingerprint != "", seat: s, isRestored: isRestored,
	}
}

// noteContent notes whether a place is empty.
func (h *Hall) noteContent(file classfile.File, p placeCopy) {
	work := len(p.Progress) + len(h.votes.answersOf(p.Number)) + len(p.Solutions) + len(p.Open) + len(p.Closed)
	h.mu.Lock()
	defer h.mu.Unlock()
	h.places[file].isEmpty = work == 0 && p.Student.Name == ""
}

// selectPlaces returns copies of the places without a key for which wanted is true, by their numbers.
func (h *Hall) selectPlaces(wanted func(place) bool) (selected []place) {
	h.mu.Lock()
	defer h.mu.Unlock()
	for p := range maps.Values(h.places) {
		if !p.hasKey && !p.isGiven && wanted(*p) {
			selected = append(selected, *p)
		}
	}
	slices.SortFunc(selected, func(a, b place) int { return cmp.Compare(a.number, b.number) })
	return selected
}

func (p place) isConnected() bool { return p.seat != nil && p.seat.Connected() }

func (p place) isLeft() bool { return !p.isConnected() }

// AwaitsReturns reports whether a guest without a key has not come back since the class was resumed.
func (h *Hall) AwaitsReturns() bool {
	return len(h.selectPlaces(func(p place) bool { return p.isAwaited })) > 0
}

// describe names a place for the teacher. It has no secret.
func (p place) describe() *say.Text {
	if name := p.student.Save().Name; name != "" {
		return say.New("student %d · %s", p.number, say.Printable(name))
	}
	return say.New("student %d · %s", p.number, say.New("no name yet"))
}

// DescribePlaces returns a line for each place that GivePlace can give.
func (h *Hall) DescribePlaces() []*say.Text {
	return say.Each(h.selectPlaces(place.isLeft), place.describe)
}

// listReceivers returns the places that can get another one. The most likely receiver is the first: a newcomer who has done
// nothing yet.
func (h *Hall) listReceivers() []place {
	receivers := h.selectPlaces(place.isConnected)
	slices.Reverse(receivers)
	rank := func(p place) int {
		switch {
		case p.isRestored:
			return 2
		case p.isEmpty:
			return 0
		}
		return 1
	}
	slices.SortStableFunc(receivers, func(a, b place) int { return cmp.Compare(rank(a), rank(b)) })
	return receivers
}

// describeReceiver is describe, and says whether the place is restored or empty.
func (p place) describeReceiver() *say.Text {
	switch {
	case p.isRestored:
		return say.New("%s · restored", p.describe())
	case p.isEmpty:
		return say.New("%s · new and empty", p.describe())
	}
	return p.describe()
}

// IsRestored reports whether a connected student without a key has got a saved place already.
func (h *Hall) IsRestored(student int) bool {
	return slices.ContainsFunc(h.selectPlaces(place.isConnected), func(p place) bool { return p.number == student && p.isRestored })
}

// giveTime is how long GivePlace waits for the screens of a guest.
const giveTime = 10 * time.Second

// GivePlace gives the saved place of a student who is not connected to one who is. Both are numbers of students without a
// key. The places are merged, and their answers count as those of one place. The secret of the given place then leads nowhere.
func (h *Hall) GivePlace(from, to int) error {
	receivers := h.selectPlaces(func(p place) bool { return p.number == to && p.isConnected() })
	if len(receivers) == 0 {
		return say.Errorf("student %d is not connected", to)
	}
	given, err := h.claimPlace(from)
	if err != nil {
		return err
	}
	if given.seat != nil {
		given.seat.Close() // it saves its last state
	}
	if err = h.checkFile(given.file); err == nil {
		err = receivers[0].seat.adopt(given)
	}
	h.mu.Lock()
	defer h.mu.Unlock()
	if err != nil {
		h.places[given.file].isGiven = false
		return err
	}
	h.places[receivers[0].file].isRestored = true
	return nil
}

// claimPlace marks a place as given.
func (h *Hall) claimPlace(number int) (place, error) {
	h.mu.Lock()
	defer h.mu.Unlock()
	for _, p := range h.places {
		switch {
		case p.number != number || p.hasKey || p.isGiven:
		case p.isConnected():
			return place{}, say.Errorf("student %d is connected, and keeps their place", number)
		default:
			p.isGiven = true
			return *p, nil
		}
	}
	return place{}, say.Errorf("no place of student %d is saved", number)
}

// checkFile returns an error if a file lacks the last changes of its place.
func (h *Hall) checkFile(file classfile.File) error {
	h.mu.Lock()
	defer h.mu.Unlock()
	if failed, ok := h.failures[file]; ok {
		return say.Errorf("the class is not saved: %s", say.OfError(failed.cause))
	}
	return nil
}

// adopt adds a saved place to the guest's own. Their next save removes its file.
func (s *Seat) adopt(given place) error {
	var p placeFile
	file := given.file
	if err := file.Read(&p); err != nil {
		return err
	}
	g := s.guest
	result, gaveUp := make(chan error), make(chan struct{})
	defer close(gaveUp)
	go s.program.Send(func() {
		var err error
		if len(g.shelved) > 0 {
			err = say.Errorf("student %d must first restore their closed screens with :recover", g.number)
		}
		select {
		case <-gaveUp:
			return
		case result <- err:
		}
		if err == nil {
			g.tell(say.New("Your teacher has given you your earlier place. From now on, use the ssh command in the top row."))
			if len(p.Open) > 0 {
				g.tell(say.New("What you have done in the new place is on the screen below. To go on there, leave this screen, which gives up its moves."))
			}
			g.replaces = append(g.replaces, file)
			g.hall.votes.note(journal.Event{Kind: journal.Merged, Place: g.number, From: given.number})
			g.hall.changed()
			g.load(p, file)
			g.restoreAnswers(s.screens.All())
		}
	})
	select {
	case err := <-result:
		return err
	case <-s.ended:
	case <-time.After(giveTime):
	}
	return say.Errorf("student %d is not connected", g.number)
}
