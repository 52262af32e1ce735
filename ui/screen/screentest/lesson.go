package screentest

import (
	"cmp"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"raftviz/ui/internal/link"
)

// SmallLesson is the text of a lesson. Its steps have all parts that a step can have.
const SmallLesson = `+++
title = "Small"
lang = "en"
minutes = 1
cluster = "nodes=3 seed=1"
+++

## Who leads

The one whose *timeout* is shortest.

` + "```question\nWho wins?\n- n1 :: leader == 1\n  Its timeout is longer.\n- n3 :: leader == 3\n> It was the first.\n```" + `

` + "```raft view=ready node=3\nsettle\nuntil leader != 0\nshow messages\n```" + `

It leads term 2.

## In between

Nothing runs here.

## A put

` + "```raft view=logs zoom\nput x 1\nsettle\n```" + `

A *quorum* has it.

## A vote that is forgotten

` + "```raft\ncluster nodes=3 seed=2\nsettle\n```\n"

// TaskLesson is the text of a lesson whose first step has a task.
var TaskLesson = strings.ReplaceAll(`+++
title = "Tasks"
lang = "en"
minutes = 1
cluster = "nodes=3 seed=1"
+++
## Another leader
n1 leads.
'''raft
settle
campaign 1
settle
'''
'''task
Make n2 the leader.
student faults=1 without=snapshot
expect leader == 2
always node(3).up
hint: An election helps.
hint: Who must begin it?
solution:
campaign 2
settle
'''
A higher term wins.
## Afterwards
'''raft
expect leader == 2 && node(1).up
'''
`, "'''", "```")

// OwnLesson returns a teacher's lesson whose second step has a command.
func OwnLesson(command string) string {
	return "+++\ntitle = \"Our lesson\"\nlang = \"en\"\nminutes = 1\n+++\n## Hello\n\nA text \x1b[2J.\n\n## Then\n\n```raft\n" + command + "\n```\n"
}

// LessonLink returns the fragment of a link with the text of a lesson.
func LessonLink(text string) string { return link.Link{Markdown: text, Step: link.NoStep}.String() }

// WriteFiles writes texts into files, by their paths.
func WriteFiles(t *testing.T, files map[string]string) {
	t.Helper()
	for name, text := range files {
		if err := cmp.Or(os.MkdirAll(filepath.Dir(name), 0o700), os.WriteFile(name, []byte(text), 0o600)); err != nil {
			t.Fatal(err)
		}
	}
}
