package truth

import (
	"fmt"
	"strings"
	"testing"

	"raftviz/cluster/say"
	"raftviz/cluster/session"
)

// programScene is a script for three processes of the small node. A line "COMMAND => TEXT" wants a text in the answer or in
// the error, and "COMMAND != TEXT" forbids it. At a line "judge", all speakers are asked.
type programScene struct{ name, script string }

const electFirst = "settle\ncampaign 1\nsettle\n"

var programScenes = []programScene{
	{"requests", electFirst + `
		check => applying, the store, the program's calls of Tick
		check => holds for the entries that raft has returned
		check => n1 leads and reaches a quorum
		check != forecast
		why leader != can commit
		help != fail-disk
		diff 0 1 => are not compared
		show disk 1 != restart
		print node(1).applied => raftviz sees only the raft
		print broken => unknown for a program
		expect !node(1).readyWaiting && node(1).stalledTicks == 0 && node(1).raft == "3.5" && node(1).raftApplied == 4
		put x 1 via 2
		step 2
		show ready 2 => next line:
		trace x => on its way to a leader
		until node(1).commit == 5
		stage 1
		judge
		settle
		read x via 2
		until len(ready(2).readStates) > 0
		judge
		settle
		judge`},
	{"comparisons", electFirst + `
		judge
		compare
		judge
		put x 1
		fill 5
		step 3
		judge
		compare
		check => what "compare" has not asked for
		judge
		http GET /x via 2
		judge`},
	{"requests without a leader", `
		settle
		put x 1 via 1
		put y 1 via 2
		read z via 3
		trace x => no log or Ready has had it yet
		trace z => the client waits for n3
		judge
		campaign 1
		until leader == 1
		why ready 1 => MsgProp
		settle
		trace x => is committed
		judge`},
	{"a kill", electFirst + `
		put y 1 nowait
		put x 1
		crash 1
		check => put y=1 (request 1) has got its 204, and is lost
		trace x => n1 went down before it saved 2/6
		why 1 => its disk has the log up to index 4
		why leader => unknown: a program is not replayed
		judge
		restart 1
		judge
		crash 1
		crash 2
		crash 3
		check != all logs are unknown`},
	{"the only voter", electFirst + `
		remove 2
		settle
		remove 3
		settle
		put x 1 nowait
		trace x => answered 204, not committed
		crash 1
		trace x => the log of n2, n3 is not known
		judge`},
	{"a removal", electFirst + `
		remove 1
		why leader => n1 is being removed by 2/5 remove n1
		judge`},
	{"no Advance", electFirst + `
		put no-advance-2 1
		settle
		why 2 => n2 has not called Advance
		ready 2 => n2 has not called Advance
		next => n2 has not called Advance
		expect available
		put no-advance-1 1
		settle
		expect !available
		why leader => n1 has not called Advance
		judge`},
	{"no save", electFirst + `
		put no-save-2 1
		settle
		crash 2
		restart 2
		judge
		run 2
		judge`},
	{"two snapshots", electFirst + `
		put stray-snapshot-2 1
		settle
		judge
		crash 2
		judge
		restart 2
		why 2 => n2 has loaded snapshot 2/5
		judge`},
	{"a panic", electFirst + `
		put panic-2 1
		settle
		why 2 => planted
		why 2 => its disk has the log up to index 4, and term 2
		trace panic-2 => n2 went down before it saved 2/5
		judge
		restart 2
		judge`},
	{"an exit with status 0", electFirst + `
		put quit-2 1
		settle
		why 2 => exit status 0
		why 2 => only a restart shows what n2 has kept
		why 1 5 more => n2 is down, so its log is unknown
		judge
		restart 2
		trace quit-2 => n2 restarted without 2/5
		judge`},
}

func (scene programScene) play(t *testing.T, open func() *session.Session) {
	r := runOnProgram(t, scene.name, "cluster", open)
	var steps []int
	for line := range strings.Lines(scene.script) {
		line = strings.TrimSpace(line)
		asked, text, isWanted := strings.Cut(line, " => ")
		if !isWanted {
			asked, text, _ = strings.Cut(line, " != ")
		}
		switch line {
		case "":
		case "judge":
			steps = append(steps, r.lab.Len()-1)
		case asked:
			if err := r.do(line); err != nil {
				t.Errorf("%s: %v", line, err)
			}
		default:
			output, err := r.answer(asked)
			answer := strings.Join(strings.Fields(fmt.Sprint(say.English(output), err)), " ")
			if strings.Contains(answer, text) != isWanted || !isWanted && err != nil {
				t.Errorf("%s, but the answer is: %s", line, answer)
			}
		}
	}
	j := judge{}
	j.run(r, steps, func(*speaker) int { return len(steps) })
	j.report(t, 0, 1)
}
