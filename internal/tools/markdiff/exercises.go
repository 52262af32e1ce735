package main

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"

	"raftviz/cluster/command"
)

// This file generates goals and lessons, and the hand-ins for them.

// exercise is a check with ways to fulfil it after setup. Semicolons separate the commands of a way.
type exercise struct {
	check string
	ways  []string
	// undo has commands after which the check fails again, "" for none.
	undo string
}

const setup = "settle\ncampaign 1\nsettle\n"

// The ways of an exercise begin with different commands, so that a limit can forbid one of them.
var exercises = []exercise{
	{"len(leaders) == 2", []string{"isolate 1;until len(leaders) == 2", "partition 1 | 2 3;campaign 2;settle"}, "heal;run 5"},
	{"node(1).snapshot > 0", []string{"fill 30;settle", "put x 1;settle;snapshot 1"}, ""},
	{"node(2).commit >= 5", []string{"put x 1;settle", "http PUT /x 1;settle", "fill 1;settle", "add 4 learner;settle"}, "wipe 2"},
	{"leader == 2", []string{"campaign 2;settle", "transfer 2;settle", "crash 1;campaign 2;settle"}, "crash 2"},
	{"!node(3).up", []string{"crash 3", "stop 3"}, "restart 3"},
	{`answer.body == "1"`, []string{
		"put x 1;settle;get x", "put x 1 nowait;settle;read x;settle", "http PUT /a%0Ab 1;http PUT /a%250Ab 2;settle;http GET /a%0Ab",
		"http PUT /caf%C3%A9 1;settle;get café",
	}, "get y"},
}

func lines(way string) string { return strings.ReplaceAll(way, ";", "\n") + "\n" }

func firstCommand(way string) string { return strings.Fields(way)[0] }

// limitsOf returns the arguments of "student" for an exercise: some faults, only one way, and all ways but one.
func limitsOf(random *rand.Rand, e exercise) []string {
	all := []string{fmt.Sprint("faults=", random.IntN(2)), "only=" + firstCommand(pick(random, e.ways))}
	for _, way := range e.ways {
		if without := "without=" + firstCommand(way); !slices.Contains(all, without) {
			all = append(all, without)
		}
	}
	return all
}

// withHabit returns the file of a way, as a student with one of some habits would write it.
func withHabit(random *rand.Rand, e exercise, way string) string {
	text := lines(way)
	examples := pick(random, command.Specs()).Examples
	return pick(random, []string{
		"cluster nodes=3 seed=1\n" + setup + text,
		"\ufeff" + strings.ReplaceAll(text, "\n", "\r\n"),
		":" + strings.ReplaceAll(way, ";", "\n:"),
		"# my solution\n\n  " + text + "save mine.raft\n",
		capitalize(text),
		strings.ReplaceAll(way, ";", pick(random, []string{";", "; ", ";\n"})),
		strings.ReplaceAll(text, " ", pick(random, []string{"\u00a0", " \u3000"})),
		pick(random, []string{"Ada Müller, homework 5\n", "// my solution\n"}) + text,
		"tick 2\ncluster nodes=3 seed=1\n" + setup + text,
		"cluster nodes=3 seed=1\nsettle\n" + setup + text,
		text + "settel\n" + lines(e.undo),
		text + pick(random, []string{"settle; ", "run\u00a01\n"}) + lines(e.undo),
		text + "expect false\nwhy leader\n",
		text + strings.Join(examples[:min(len(examples), 1)], "") + "\n",
	})
}

func capitalize(text string) string { return strings.ToUpper(text[:1]) + text[1:] }

// handIns returns files with each way, as it is and with a habit.
func handIns(random *rand.Rand, e exercise) map[string]string {
	files := map[string]string{}
	for i, way := range e.ways {
		files[fmt.Sprintf("hw/plain%d.raft", i)] = lines(way)
		files[fmt.Sprintf("hw/habit%d.raft", i)] = withHabit(random, e, way)
	}
	return files
}

// handInsWithSentences returns a file for each sentence that begins with the name of a command, and that reads as one. The
// sentence stands after the solution or before it.
func handInsWithSentences(e exercise) map[string]string {
	files := map[string]string{}
	for _, spec := range command.Specs() {
		for _, rest := range []string{"carefully", "it simply", "that these commands would end it"} {
			if _, err := command.Parse(spec.Name + " " + rest); err == nil && spec.Run != nil {
				sentence := capitalize(spec.Name) + " " + rest + "\n"
				files[fmt.Sprintf("hw/after%d.raft", len(files))] = lines(e.ways[0]) + sentence + lines(e.undo)
				files[fmt.Sprintf("hw/before%d.raft", len(files))] = "settle\n" + sentence + lines(e.ways[0])
			}
		}
	}
	return files
}

func goalInputs(random *rand.Rand) (all []input) {
	add := func(e exercise, limits string, files map[string]string) {
		files["goal.raft"] = fmt.Sprintf("cluster nodes=3 seed=1\n%sstudent %s\n# 2 points: the goal\nexpect %s\nhappened term > 2\n", setup, limits, e.check)
		all = append(all, input{
			about: fmt.Sprintf("the goal %s with student %s", e.check, limits), files: files,
			mark: func(p program) (marks, error) { return gradeFiles(p, "goal.raft", files) },
		})
	}
	for _, e := range exercises {
		for _, limits := range limitsOf(random, e) {
			add(e, limits, handIns(random, e))
		}
	}
	add(exercises[0], "faults=1", handInsWithSentences(exercises[0]))
	return all
}

const lessonFormat = `+++
title = "Generated"
lang = "en"
minutes = 5
cluster = "nodes=3 seed=1"
+++

## A leader

~~~raft
%s~~~

n1 leads.

## The task

~~~task
Reach the goal.
student %s
# the goal
expect %s
solution:
%s~~~

Done.
`

// lessonInputs returns a lesson for each way, which is its solution. The task forbids the first command of the next way.
func lessonInputs(random *rand.Rand) (all []input) {
	for _, e := range exercises {
		for i, way := range e.ways {
			limits := "without=" + firstCommand(e.ways[(i+1)%len(e.ways)])
			files := map[string]string{}
			for k, way := range e.ways {
				files[fmt.Sprintf("hw/habit%d.raft", k)] = "# task: 1\n" + withHabit(random, e, way)
			}
			files["lesson.md"] = fmt.Sprintf(strings.ReplaceAll(lessonFormat, "~~~", "```"), setup, limits, e.check, lines(way))
			all = append(all, input{
				about: fmt.Sprintf("the lesson %s with student %s and the solution %q", e.check, limits, way), files: files,
				mark: func(p program) (marks, error) { return checkAndGrade(p, files) },
			})
		}
	}
	return all
}

// checkAndGrade returns the marks for a lesson's hand-ins, and a point for a correct lesson.
func checkAndGrade(p program, files map[string]string) (marks, error) {
	all, err := gradeFiles(p, "lesson.md", files)
	if err != nil {
		return nil, err
	}
	_, stderr, status, err := p.run("walk", "check", "lesson.md")
	all["walk check"] = mark{why: stderr}
	if status == 0 {
		all["walk check"] = mark{points: 1}
	}
	return all, err
}
