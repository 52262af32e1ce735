package class

import (
	"cmp"
	"maps"
	"os"
	"slices"
	"time"

	"raftviz/cluster/say"
	"raftviz/internal/class/classfile"
	"raftviz/internal/class/handin"
	"raftviz/ui/lessons"
	"raftviz/ui/lessons/journal"
	"raftviz/ui/lessons/lessonstate"
	"raftviz/walkthrough"
)

// This file tells the teacher what a saved class has, before they decide to resume it. It changes no file.

// foundClass is the content of a folder. It is zero for none.
type foundClass struct {
	folder  classfile.Folder
	changed time.Time
	// stored is zero if unread says why the file of the class cannot be used.
	stored storedClass
	unread error
	places []foundPlace
	// journal is nil only for the zero value. unreadLines has the numbers of the lines that its file has lost.
	journal     *journal.Class
	unreadLines []int
}

// foundPlace is a saved place without its screens. unread says why its file cannot be used.
type foundPlace struct {
	file    classfile.File
	changed time.Time
	number  int
	// isRenumbered is set if the file has no number, or that of another place.
	isRenumbered bool
	student      handin.Saved
	// votes are those of a release up to 0.18.0, and outlines has the lessons in which they count.
	votes    []storedVote
	outlines outlines
	unread   error
}

func readClass(folder classfile.Folder, ofTeacher []*walkthrough.Lesson) (foundClass, error) {
	found, guessed := foundClass{folder: folder, changed: folder.Changed()}, outlines{}
	for _, file := range folder.Places() {
		var p placeFile
		unread := file.Read(&p)
		found.places = append(found.places, foundPlace{file, file.Changed(), p.Number, false, p.Student, p.Votes, p.Outlines, unread})
		guessOutlines(p, ofTeacher, guessed)
	}
	numberPlaces(found.places)
	if found.unread = folder.Class().Read(&found.stored); found.unread != nil {
		found.stored = storedClass{}
	} else if len(found.places) > 0 && !folder.Class().Exists() {
		found.unread = say.Errorf("it is missing")
	}
	if found.stored.Outlines == nil {
		found.stored.Outlines, found.stored.Guessed = guessed, guessed
	}
	return found, found.readJournal(ofTeacher)
}

// readJournal fails if the journal exists and cannot be read, because a class that went on would lose its votes.
func (c *foundClass) readJournal(ofTeacher []*walkthrough.Lesson) error {
	events, unread, err := journal.Read(journalIn(c.folder))
	if err != nil && classfile.File(journalIn(c.folder)).Exists() {
		return say.Errorf("the journal of the saved class cannot be read: %w", err)
	}
	c.unreadLines = unread
	if classes := journal.Replay(events); classes != nil {
		c.journal = classes[0]
	} else {
		c.journal = migrateVotes(c, ofTeacher)
	}
	return nil
}

// guessOutlines adds what the screens of a place of 0.13.0 say about edited lessons.
func guessOutlines(p placeFile, ofTeacher []*walkthrough.Lesson, guessed outlines) {
	for _, from := range slices.Concat(p.Open, p.Closed) {
		if from.Lesson == nil || from.Lesson.Outline.OrReleased(from.Lesson.Key) != nil {
			continue
		}
		key := from.Lesson.Key
		if now := lessons.Find(key, "en", ofTeacher); now != nil {
			guessed[key] = guessed[key].WithGuess(from.Lesson.FindOutline(now))
		}
	}
}

// numberPlaces sorts the places by their numbers. It first gives a new number to each that has none of its own.
func numberPlaces(places []foundPlace) {
	highest, isTaken := 0, map[int]bool{0: true}
	for _, p := range places {
		highest = max(highest, p.number)
	}
	for i := range places {
		if isTaken[places[i].number] {
			highest++
			places[i].number, places[i].isRenumbered = highest, true
		}
		isTaken[places[i].number] = true
	}
	slices.SortFunc(places, func(a, b foundPlace) int { return cmp.Compare(a.number, b.number) })
}

func (c foundClass) summarize() SavedClass {
	saved := SavedClass{Time: c.changed, Places: len(c.places), Folder: string(c.folder), Aside: c.folder.Previous(), IsDamaged: c.unread != nil}
	if c.stored.Position.Lesson != "" {
		saved.Step = c.stored.Position.Step + 1
	}
	return saved
}

// DescribeSaved returns a line for each saved place, and for each damaged file or changed lesson. Only the function that
// Keep calls may call it.
func (h *Hall) DescribeSaved() (lines []*say.Text) {
	var warnings []*say.Text
	for _, p := range h.found.places {
		if p.unread != nil {
			warnings = append(warnings, say.New("warning: %s cannot be used: %s; that student's saved work does not come back",
				say.Printable(string(p.file)), say.OfError(p.unread)))
			continue
		}
		name := say.New("no name yet")
		if p.student.Name != "" {
			name = say.New("%s", say.Printable(p.student.Name))
		}
		solved, waiting := p.student.Count()
		line := say.New("student %d · %s · saved at %s · tasks solved: %d", p.number, name, p.changed.Format("2006-01-02 15:04"), solved)
		if waiting > 0 && h.folder.Accepts() {
			line = say.New("%s · not yet handed in: %d", line, waiting)
		}
		lines = append(lines, say.New("  %s", line))
	}
	if h.found.unread != nil {
		warnings = append(warnings, say.New("warning: %s cannot be used: %s; the students keep their work, but the code is new and the lesson begins again",
			say.Printable(string(h.found.folder.Class())), say.OfError(h.found.unread)))
	}
	if unread := h.found.unreadLines; unread != nil {
		warnings = append(warnings, say.New("warning: these lines of %s are damaged, and do not count: %s", say.Printable(journalIn(h.found.folder)), say.Join(unread, ", ")))
	}
	return slices.Concat(lines, warnings, h.describeEdits(), h.describeDroppedVotes())
}

// describeEdits returns a warning for each lesson of the class that has changed.
func (h *Hall) describeEdits() (warnings []*say.Text) {
	saved := h.found.stored.listOutlines()
	for _, key := range slices.Sorted(maps.Keys(saved)) {
		lesson := lessons.Find(key, "en", h.lessons)
		switch {
		case lesson == nil:
			warnings = append(warnings, say.New("warning: the class no longer has the lesson %s; work on it comes back as a plain lab", say.Printable(key)))
		case saved[key] == nil && isNewer(lesson.File, h.found.changed):
			warnings = append(warnings, say.New("warning: the lesson may have changed: %s is newer than the class; check your step and the votes", say.Printable(key)))
		case lessonstate.Compare(saved[key], lessonstate.OutlineOf(lesson)).Exists():
			warnings = append(warnings, describeEdit(key, lessonstate.Compare(saved[key], lessonstate.OutlineOf(lesson)))...)
		}
	}
	return warnings
}

func describeEdit(key string, e lessonstate.Edit) []*say.Text {
	lines := []*say.Text{say.New("warning: the lesson has changed: %s", say.Printable(key))}
	for _, title := range e.LostTasks() {
		lines = append(lines, say.New("  %s", say.New("the task of %q has changed, so earlier moves do not count for it", say.Printable(title))))
	}
	return lines
}

// describeDroppedVotes returns a line for each question whose saved votes do not fit today's lesson.
func (h *Hall) describeDroppedVotes() (lines []*say.Text) {
	saved := h.found.journal
	for _, edited := range journal.Replay(saved.Events) { // a copy
		for _, key := range edited.ListLessons() {
			if l := lessons.Find(key, "en", h.lessons); l != nil {
				edited.Append(versionOf(key, l, h.lessons, lessonstate.OutlineOf(l)))
			}
		}
		isOld := func(a journal.DroppedAnswer) bool { return a.Number <= saved.Events[len(saved.Events)-1].Number }
		titles := say.Each(slices.DeleteFunc(edited.ListDropped(), isOld), func(a journal.DroppedAnswer) string { return a.Title })
		for _, title := range slices.Compact(titles) {
			lines = append(lines, say.New("  %s", say.New("the question of %q has changed, so its votes are dropped", say.Printable(title))))
		}
	}
	return lines
}

func isNewer(path string, than time.Time) bool {
	info, err := os.Stat(path)
	return err == nil && info.ModTime().After(than)
}
