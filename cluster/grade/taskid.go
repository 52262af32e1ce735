package grade

// TaskID names a task in several ways, so that it can be found after its lesson was edited or translated. Each field
// can be zero in a file that a student has written.
type TaskID struct {
	Lesson string
	// Number counts the tasks of the lesson, from 1. Title is that of the task's step.
	Number int
	Title  string
	// Setup is a checksum of the commands before the task, and Goal one of its limits and checks. Both are hexadecimal.
	Setup, Goal string
}

// likeness says how well the identity from a file fits a task. The best task has the highest result, and 0 means that
// the file is for another task.
func (id TaskID) likeness(task TaskID) (likeness int) {
	sameName := id.Lesson == "" || foldedLesson(id.Lesson) == foldedLesson(task.Lesson)
	lesson := sameName || original(id.Lesson) == original(task.Lesson)
	number, title := id.Number == task.Number, id.Title == task.Title
	setup, goal := id.Setup == task.Setup, id.Goal == task.Goal

	unchanged := setup && goal // also if the lesson's file has another name now
	edited := goal || title || setup && number
	namedByHand := id.Goal == "" && (number || id.Number == 0)
	fitsInLesson := lesson && (edited || namedByHand)
	if fits := unchanged || fitsInLesson || id.isNumberedCopy(task); !fits {
		return 0
	}
	// Each sign outweighs all later ones.
	for _, sign := range []bool{unchanged, sameName, lesson, title && setup, goal, title, setup, number} {
		likeness *= 2
		if sign {
			likeness++
		}
	}
	return likeness
}

// fitsWeakly reports whether an identity that fits a task has only its setup and number. The task can have been translated
// and edited. But it can also have taken the number of a deleted task, so only a file that solves it counts for it.
func (id TaskID) fitsWeakly(task TaskID) bool {
	return id.Goal != "" && id.Goal != task.Goal && id.Title != task.Title
}

// isNumberedCopy reports whether one identity is from a copy of the other's lesson with a counter in its name, or
// from one whose name has lost its number. Such a name can also be that of another lesson, so the title and one checksum
// must be the same too.
func (id TaskID) isNumberedCopy(task TaskID) bool {
	sharesChecksum := id.Setup == task.Setup || id.Goal == task.Goal
	canBeCopy := differByCounter(id.Lesson, task.Lesson) || hasLostNumber(id.Lesson, task.Lesson) || hasLostNumber(task.Lesson, id.Lesson)
	return canBeCopy && id.Title == task.Title && sharesChecksum
}

// namesTask reports whether the identity says more than the lesson.
func (id TaskID) namesTask() bool { return id.Number > 0 || id.Goal != "" }
