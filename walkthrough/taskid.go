package walkthrough

import (
	"cmp"
	"fmt"
	"hash/crc32"
	"slices"
	"strings"

	"raftviz/cluster/command"
	"raftviz/cluster/grade"
	"raftviz/cluster/script"
)

// TaskID returns the identity of the task of a step.
func (l *Lesson) TaskID(step int) grade.TaskID {
	l = l.Whole()
	var acts []string
	for _, line := range l.setupOf(step) {
		if c := line.Command; c.Spec.Run != nil || c.StartsCluster() || c.Spec.Does(command.GivesState) {
			acts = append(acts, c.String())
		}
	}
	return grade.TaskID{
		Lesson: cmp.Or(l.sharedAs, l.Name),
		Number: slices.Index(l.Tasks(), step) + 1,
		Title:  strings.Join(strings.Fields(l.Steps[step].Title), " "),
		Setup:  checksum(acts),
		Goal:   checksum(l.Steps[step].Task.Goal()),
	}
}

// TaskKey identifies a task by its setup and goal. So it survives the other edits of a lesson.
func TaskKey(id grade.TaskID) string { return id.Setup + "-" + id.Goal }

func checksum(lines []string) string {
	return fmt.Sprintf("%08x", crc32.ChecksumIEEE([]byte(strings.Join(lines, "\n"))))
}

// setupOf returns the commands that lead to the task of a step. The first one starts its cluster.
func (l *Lesson) setupOf(step int) []script.Line {
	lines := []script.Line{l.Cluster}
	for i := range step + 1 {
		next := l.Steps[i].Lines
		if i == step {
			next, _ = l.Steps[i].Begins()
		}
		if len(next) > 0 && next[0].Command.StartsCluster() {
			lines = nil
		}
		lines = append(lines, next...)
	}
	return lines
}

// Assignments returns the tasks of the lesson for raftviz grade.
func (l *Lesson) Assignments() (all grade.Assignments) {
	for _, step := range l.Tasks() {
		setup := &script.Script{Name: l.File, Lines: l.setupOf(step)}
		all = append(all, grade.Assignment{ID: l.TaskID(step), Task: &l.Steps[step].Task.Task, Setup: setup})
	}
	return all
}
