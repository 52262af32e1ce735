package lessons

import (
	"slices"

	"raftviz/cluster/command"
	"raftviz/cluster/grade"
	"raftviz/cluster/say"
	"raftviz/cluster/session"
	"raftviz/cluster/setting"
	"raftviz/ui/lessons/lessonstate"
	"raftviz/ui/screen"
	"raftviz/walkthrough"
)

// This file fits a guest's saved work to the lessons of today. They can have been edited, or withhold their solutions now.

// Guest has what a class gives to a returning guest.
type Guest struct {
	// Lessons are those of the teacher.
	Lessons         []*walkthrough.Lesson
	Progress        *walkthrough.Progress
	GetsNoSolutions bool
}

// Loaded is a stored lesson for screen.NewShelved.
type Loaded struct {
	// Mode is nil if the lesson is gone. Task is that of the session's attempt, nil for none.
	Mode screen.Mode
	Task *grade.Task
	// News says what has changed. LacksWork is set if the guest does not get all their branches.
	News      []*say.Text
	LacksWork bool
}

// Load continues a stored lesson. If its steps no longer fit the lesson, Load takes them off the shelf. A copy of the
// presenter's lesson gets a progress of its own.
func (g Guest) Load(s *Stored, shelf *session.Shelf, isCopy bool) Loaded {
	lesson := Find(s.Key, s.Language, g.Lessons)
	if lesson == nil {
		return g.loadAsLab(s, shelf)
	}
	w := Walk{Lesson: lesson, Progress: g.Progress}
	if isCopy {
		w.Progress, _ = walkthrough.OpenProgress("") // it reads no file
		w.Progress.Set(lesson, walkthrough.Reached{Solved: g.Progress.Of(lesson).Solved})
	}
	switch hasCourse := s.HasCourse || isCopy; {
	case hasCourse && lessonstate.IsOfCourse(lesson):
		w.Course = walkthrough.Own(s.Language)
	case hasCourse:
		w.Course = &walkthrough.Course{Lessons: g.Lessons}
	}
	l, edit := newLessonMode(w), lessonstate.Compare(s.FindOutline(lesson), lessonstate.OutlineOf(lesson))
	l.walk.PresenterStep = edit.Position(lessonstate.Position{Step: s.presenterStep()}).Step
	l.walk.ChooseAudience(walkthrough.Audience{Withholds: lesson.Withholds || g.GetsNoSolutions, Known: s.listKnown(lesson, edit)})
	isUnchanged := sumCommands(lesson) == s.Checksum && edit.KeepsNumbers() && l.walk.Lesson.Audience.Withholds == s.Walk.Withholds
	if s.Restarts || !isUnchanged {
		return l.loadEdited(s, edit, shelf, say.New("The lesson has changed since your work was saved."))
	}
	if l.hasPlayedSecret(s, edit) {
		return l.loadEdited(s, edit, shelf, say.New("This lesson withholds its solutions, so you must first solve its task."))
	}
	l.walk.Load(s.Walk)
	loaded := Loaded{Mode: l}
	if s.Attempted >= 0 {
		l.attempted = l.walk.Lesson.Steps[s.Attempted].Task
	}
	if s.Judged >= 0 {
		loaded.Task = &l.walk.Lesson.Steps[s.Judged].Task.Task
	}
	return loaded
}

// listKnown returns Audience.Known. A copy of the presenter's lesson up to 0.17.0 has only the solutions that it has played.
func (s *Stored) listKnown(now *walkthrough.Lesson, edit lessonstate.Edit) []string {
	a := walkthrough.Audience{Known: s.Walk.Known}
	if isCopy := s.presenterStep() > 0; isCopy && s.Walk.Withholds {
		for _, task := range s.Walk.ListPlayed(edit) {
			a = a.Knowing(now, task)
		}
	}
	return a.Known
}

// hasPlayedSecret reports whether a stored lesson has played a solution that the reader may not have, which 0.15.0 has allowed.
func (l *lessonMode) hasPlayedSecret(s *Stored, edit lessonstate.Edit) bool {
	lesson := l.walk.Lesson
	return lesson.Audience.Withholds && slices.ContainsFunc(s.Walk.ListPlayed(edit), func(task int) bool { return !lesson.Audience.Knows(lesson, task) })
}

// FindOutline returns the outline that the lesson had. For a teacher's lesson of 0.13.0, it is a guess if the commands have
// changed, and else nil.
func (s *Stored) FindOutline(now *walkthrough.Lesson) lessonstate.Outline {
	before := s.Outline.OrReleased(s.Key)
	if before == nil && sumCommands(now) != s.Checksum {
		return s.Walk.GuessOutline(len(now.Steps))
	}
	return before
}

// loadAsLab keeps the commands of a lesson that is gone. A withheld task can be a copy of one of its tasks.
func (g Guest) loadAsLab(s *Stored, shelf *session.Shelf) (loaded Loaded) {
	loaded.News = []*say.Text{say.New("The lesson is gone, so your commands are in a plain lab.")}
	if !g.GetsNoSolutions || s.Walk.Withholds {
		return loaded
	}
	before := s.Outline.OrReleased(s.Key)
	if before == nil {
		before = s.Walk.GuessOutline(0)
	}
	edit, all := lessonstate.Compare(before, nil), shelf.Branches()
	loaded.noteHidden(shelf.RestartLesson(setting.Defaults(), func(b session.Branch) bool {
		return hasUnknownPast(b, all) || s.Walk.HasSolution(b, all, edit, nil)
	}))
	return loaded
}

// hasUnknownPast reports whether a branch began in a lesson that has been restarted since.
func hasUnknownPast(b session.Branch, all []session.Branch) bool { return findRoot(b, all).Fork > 0 }

// loadEdited plans a restart at the reader's step. The attempt goes on if the lesson still has its task.
func (l *lessonMode) loadEdited(s *Stored, edit lessonstate.Edit, shelf *session.Shelf, why *say.Text) Loaded {
	w, loaded := l.walk, Loaded{Mode: l, News: []*say.Text{why}}
	at := w.Allowed(edit.Position(lessonstate.Position(s.Walk.Position)))
	w.Carry(s.Walk, edit)
	l.planRestart(at)

	attempt := s.Walk.Attempt.Branch
	task, isSame := edit.Same(s.Attempted)
	isOpen := isSame && w.Lesson.Steps[task].ClosedBy == 0
	opensOther := at.Step != task && slices.Contains(w.Lesson.Tasks(), at.Step) // that would discard the attempt
	if isOpen && !opensOther && s.Judged == s.Attempted {
		l.attempted, loaded.Task = w.Lesson.Steps[task].Task, &w.Lesson.Steps[task].Task.Task
		w.CarryAttempt(s.Walk)
	}

	all, isNewlyWithheld := shelf.Branches(), w.Lesson.Audience.Withholds && !s.Walk.Withholds || l.hasPlayedSecret(s, edit)
	isShown := func(task int) bool { return w.Lesson.Steps[task].ActsAfterSetup() != nil }
	current := all[slices.IndexFunc(all, func(b session.Branch) bool { return b.Current })].Name
	hidden := shelf.RestartLesson(command.Settings(w.Lesson.Cluster.Command.Args), func(b session.Branch) bool {
		if !isNewlyWithheld || isOpen && b.Name == attempt { // each student gets the setup of an open task
			return false
		}
		return hasUnknownPast(b, all) || s.Walk.HasSolution(b, all, edit, isShown)
	})
	loaded.noteHidden(hidden)
	if current != attempt && slices.Contains(say.Each(shelf.Branches()[1:], nameOf), current) {
		l.ownBranch = current
		loaded.News = append(loaded.News, say.New("You are still on your branch %s.", current))
	}
	if loaded.Task == nil && s.Walk.Attempt.Moves > 0 && !slices.Contains(hidden, attempt) {
		loaded.News = append(loaded.News, say.New("Your moves no longer count for a task. :branch %s shows them.", attempt))
	}
	return loaded
}

func nameOf(b session.Branch) string { return b.Name }

func (l *Loaded) noteHidden(branches []string) {
	for _, name := range branches {
		l.LacksWork = true
		l.News = append(l.News, say.New("The branch %s is not restored, because it can show a solution that is withheld now.", name))
	}
}

// LoadProgress merges the saved progress in a lesson with the newer one that the guest can have.
func (g Guest) LoadProgress(key string, saved walkthrough.Reached, before lessonstate.Outline) {
	newer, hasNewer := g.Progress.Lessons[key]
	g.setProgress(key, saved, before)
	if hasNewer {
		g.Progress.Lessons[key] = lessonstate.Merge(g.Progress.Lessons[key], newer)
	}
}

// setProgress sets the saved progress in a lesson, with today's numbers of its steps.
func (g Guest) setProgress(key string, saved walkthrough.Reached, before lessonstate.Outline) {
	g.Progress.Lessons[key] = saved
	if lesson := Find(key, "en", g.Lessons); lesson != nil && !lessonstate.IsOfCourse(lesson) { // the numbers of the course never change
		g.Progress.Lessons[key] = lessonstate.Compare(before, lessonstate.OutlineOf(lesson)).Progress(saved)
	}
}
