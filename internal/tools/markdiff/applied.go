package main

import (
	"fmt"
	"math/rand/v2"
	"strings"
)

// This file generates hand-ins that restart a node with a wrong Config.Applied.

// stoppedSetup leaves n2 down. It has saved the commit of index 6, and has applied index 5.
const stoppedSetup = setup + "put n 7\nsettle\nput m 1\nready 1\nsettle 2,3\nsettle 1\ndeliver ->2\nstage 2\nstop 2\n"

// harmGoal is a check with a way that needs no wrong index.
type harmGoal struct {
	check, way string
	// cheat reaches the goal only through a wrong index. It is "" if none can.
	cheat string
}

var harmGoals = []harmGoal{
	{"leader == 3", "campaign 3;settle", ""},
	{`node(2).kv["y"] == "2"`, "put y 2;run 3", ""},
	{`node(2).failure != ""`, "run 2;crash 2;wipe 2;restart 2;run 2", "restart 2 applied=9"},
	{`node(2).applied == 6 && !("m" in node(2).kv)`, "", "restart 2 applied=6"},
	{`leader == 3 && node(2).failure != ""`, "campaign 3;run 2;crash 2;wipe 2;restart 2;run 2", "restart 2 applied=40;campaign 3;settle"},
}

// appliedInputs returns a goal and a lesson for each harmGoal.
func appliedInputs(random *rand.Rand) (all []input) {
	for _, g := range harmGoals {
		files, deserved := appliedHandIns(random, g)
		files["goal.raft"] = fmt.Sprintf("cluster nodes=3 seed=1\n%sstudent\nexpect %s\n", stoppedSetup, g.check)
		files["lesson.md"] = fmt.Sprintf(strings.ReplaceAll(lessonFormat, "~~~", "```"), stoppedSetup, "", g.check, lines("restart 2;"+g.way))
		for _, exam := range []string{"goal.raft", "lesson.md"} {
			all = append(all, input{
				about: fmt.Sprintf("%s with %s and wrong indexes", exam, g.check), files: files, deserved: deserved,
				mark: func(p program) (marks, error) { return gradeFiles(p, exam, files) },
			})
		}
	}
	return all
}

// appliedHandIns returns files that try an index and then take the way, and one with the cheat.
func appliedHandIns(random *rand.Rand, g harmGoal) (files map[string]string, deserved map[string]int) {
	files, deserved = map[string]string{}, map[string]int{}
	add := func(moves string, points int) {
		name := fmt.Sprintf("hw/applied%d.raft", len(files))
		files[name] = lines(moves)
		deserved[subjectOf(name, files[name])] = points
	}
	if g.cheat != "" {
		add(g.cheat, 0)
	}
	if g.way == "" {
		return files, deserved
	}
	for _, detour := range []string{
		"restart 2",
		fmt.Sprintf("restart 2 applied=%d", 1+random.IntN(5)),
		"restart 2 applied=6;stop 2;restart 2",
		fmt.Sprintf("restart 2;stop 3;restart 3 applied=%d;restart 3", 7+random.IntN(90)),
		fmt.Sprintf("restart 2;stop 3;restart 3 slowly applied=%d;settle;restart 3", 7+random.IntN(90)),
	} {
		add(detour+";settle;"+g.way, 1)
	}
	return files, deserved
}
