package screen

import (
	"cmp"
	"fmt"
	"slices"

	tea "github.com/charmbracelet/bubbletea"

	"raftviz/cluster/say"
	"raftviz/cluster/view"
	"raftviz/ui/frame"
	"raftviz/ui/screen/keyaction"
	"raftviz/walkthrough"
)

// keyTable returns the bindings of all keys, in the order of the help. The help and the configuration list all keys on
// every screen, so the table also has those whose action a mode or a role supplies.
func keyTable() []binding {
	rows := slices.Concat(
		group("time", []binding{
			{id: keyaction.NextTick, key: ".", does: "tick", more: "one whole tick, with all that follows", line: "run 1 settled", synonyms: "clock timer",
				do: NextTick, why: []Reason{whyNoTicks, WhyNoNextTick}, offeredIf: canStep, hint: toBeginWith, taps: taps{ofCluster: 1},
				live:     help{does: "tick", more: "pause, then one whole tick", line: "goto tick …"},
				recorded: help{does: "tick", more: "look at the next tick", line: "goto tick …"}},
			{id: keyaction.PreviousTick, key: ",", does: "previous tick", more: "look at the previous tick", line: "goto tick …",
				do: queued(previousTick), why: []Reason{whyNoTicks, whyBusyWithOther, WhyNoOlder}, hint: asWayBack, caption: func(m *Model) string { return m.Keys.keyText("back") },
				taps: taps{ofView: 2}},
			{id: keyaction.NextReady, key: ")", does: "next Ready", more: "go on until a node takes the next Ready", line: "next",
				do: queued(nextReady), why: []Reason{whyNoReadies, whyBusyWithOther, whyNothingFollows}, offeredIf: canStep, hint: toBeginWith, taps: taps{ofCluster: 1}, button: "next Ready"},
			{id: keyaction.Step, key: "space", does: "step", more: "run the next step of the schedule", line: "step",
				do: step, why: []Reason{whyNoStep}, offeredIf: canStep, hint: first, button: "step",
				live:     help{does: "step", more: "pause, then run the next step", line: "pause, step"},
				recorded: help{does: "step", more: "look at the next step", line: "forward"}},
			{id: keyaction.Play, key: "P", does: "play", more: "run steps one after another, or pause", line: "step, repeated",
				do: TogglePlay, why: []Reason{WhyBusy}, offeredIf: canStep, hint: firstIfPaused, button: "play / pause", overlayButton: true,
				live:     help{does: "resume", more: "pause or resume the cluster", line: "pause, resume"},
				recorded: help{does: "play", more: "show steps one after another, or pause", line: "forward …"}},
			{id: keyaction.Faster, key: "+ =", label: "+", does: "faster", more: "play faster, up to 64×", synonyms: "speed",
				do: changeSpeed(1), why: []Reason{whyRealTime}, hint: whilePlaying},
			{id: keyaction.Slower, key: "-", does: "slower", more: "play slower, down to 0.25×", synonyms: "speed",
				do: changeSpeed(-1), why: []Reason{whyRealTime}, hint: whilePlaying},
			{id: keyaction.Stage, key: "s", does: "stage", more: "run the next stage of the node's Ready", line: "stage N",
				why: []Reason{whyNoChange, whyNoReady}, offeredIf: canRunStage, taps: taps{ofNode: 4},
				recorded: help{does: "stage", more: "look at the node's next stage", line: "goto STEP"},
				replay:   toNext(runsStage, "no later stage of %v was recorded", "stage N")},
			{id: keyaction.Ready, key: "r", does: "ready", more: "run all stages of the node's Ready", line: "ready N",
				why: []Reason{whyNoChange, whyNoReady}, offeredIf: canRunStage, taps: taps{ofNode: 5},
				recorded: help{does: "ready", more: "look at the end of the node's next Ready", line: "goto STEP"},
				replay:   toNext(endsReady, "no later Ready of %v was recorded", "ready N")},
			{id: keyaction.Tick, key: "t", does: "tick", more: "tick only the selected node; its Ready waits", line: "tick N",
				why: []Reason{whyNoChange, whyNotUp}, offeredIf: canTick, taps: taps{ofNode: 7},
				recorded: help{does: "tick", more: "look at the node's next tick", line: "goto STEP"},
				replay:   toNext(isTick, "no later tick of %v was recorded", "tick N")},
			{id: keyaction.TickAll, key: "T", does: "tick all", more: "tick every node once; the Readies wait", line: "tick all",
				do: tickAll, why: []Reason{whyNoChange}, offeredIf: canTickAll, taps: taps{ofCluster: 2}},
			{id: keyaction.Settle, key: "S", does: "settle", more: "run without ticks until nothing is pending", line: "settle",
				why: []Reason{whyNoChange}, hint: whenIdle, taps: taps{ofCluster: 1, ofNode: 6}},
			{id: keyaction.Until, key: "U", does: "until …", more: "run until a condition holds", line: "until COND",
				do: promptWith(untilLeader), why: []Reason{whyNoChange}},
		}),
		group("messages", []binding{
			{id: keyaction.Deliver, key: "d", does: "deliver", more: "deliver the selected message", line: "deliver #ID",
				why: []Reason{whyNoChange, whyNoMessage}, offeredIf: canDeliver, hint: onMessages, taps: taps{ofMessage: 1}},
			{id: keyaction.Drop, key: "x", does: "drop", more: "drop the selected message", line: "drop #ID",
				why: []Reason{whyNoChange, whyNoMessage}, hint: onMessages, taps: taps{ofMessage: 2}},
			{id: keyaction.Duplicate, key: "D", does: "duplicate", more: "duplicate the selected message", line: "duplicate #ID",
				why: []Reason{whyNoChange, whyNoMessage}, hint: onMessages, taps: taps{ofMessage: 3}},
		}),
		group("clients, members and faults", []binding{
			{id: keyaction.Put, key: "p", does: "put", more: "propose a new value for a key", line: "put KEY VALUE",
				do: openPut, why: []Reason{whyNoPut}, offeredIf: canPut, hint: always, taps: taps{ofCluster: 3, ofNode: 8}},
			{id: keyaction.Get, key: "g", does: "get …", more: "read a key on the selected node", line: "get KEY",
				do: openReads, why: []Reason{whyNoChange, whyNotUp}, taps: taps{ofNode: 9}},
			{id: keyaction.Campaign, key: "e", does: "campaign", more: "make the node start an election", line: "campaign N",
				why: []Reason{whyNoChange, whyNotUp}, offeredIf: canCampaign, taps: taps{ofNode: 3}},
			{id: keyaction.Members, key: "m", does: "members", more: "add, promote, remove, transfer …", line: "add N …",
				do: openNodeMenu("members", memberItems), why: []Reason{whyNoChange}, offeredIf: canChangeMembers, hint: always, taps: taps{ofNode: 12}},
			{id: keyaction.Snapshot, key: "Z", does: "snapshot", more: "take a snapshot, and compact the log", line: "snapshot N",
				why: []Reason{whyNoChange, whyNotUp}, offeredIf: canSnapshot, hint: extra, taps: taps{ofNode: 10}},
			{id: keyaction.Faults, key: "f", does: "faults", more: "partition, crash, have a snapshot sent …", line: "isolate N …", synonyms: "power",
				do: openNodeMenu("faults", faultItems), why: []Reason{whyNoChange}, hint: extra, taps: taps{ofNode: 11}},
			{id: keyaction.Crash, key: "c", does: "crash", more: "kill the node's process", line: "crash N", synonyms: "stop",
				why: []Reason{whyNoChange, whyNotRunning}, hint: always, taps: taps{ofNode: 1}},
			{id: keyaction.Restart, key: "R", does: "restart", more: "restart the node from its disk", line: "restart N",
				why: []Reason{whyNoChange, whyNoRestart}, hint: hint{rank: urgent, when: isMemberDown}, taps: taps{ofNode: 2}},
			{id: keyaction.ChangeLoop, key: "M", does: "change the loop", more: "move the calls of the Ready loop, or switch them off", line: "loop all …",
				do: func(m *Model) { m.Viewer.ShowTicks(false); m.ShowLoop() }, why: []Reason{whyNoChange, whyNoOwnLoop}, offeredIf: canChangeLoop, taps: taps{ofCluster: 6}},
		}),
		group("views", viewKeys()),
		group("views", []binding{
			{id: keyaction.View(frame.ReportPage), key: "9", does: "report", more: "what went wrong, and why",
				do: showReport, why: []Reason{whyNoReport}, hint: onOtherViews},
			{id: keyaction.Repair, key: "L", does: "lab", more: "try a repair: start copies of the members from their data directories",
				do: tryRepair, why: []Reason{whyNoRepair}, hint: whenPossible},
			{id: keyaction.NextView, key: ">", does: "next view", do: switchView(1)},
			{id: keyaction.PreviousView, key: "<", does: "previous view", do: switchView(-1)},
			{id: keyaction.Numbers, key: "#", does: "numbers", more: "show the ring with or without raft's numbers", synonyms: "detail simple",
				do: toggleNumbers, why: []Reason{whyLevelIsFixed}},
			{id: keyaction.Zoom, key: "z", does: "zoom", more: "show only the pane in focus, or all panes", synonyms: "maximize full",
				do: toggleZoom, taps: taps{ofView: 7}},
			{id: keyaction.Source, key: "V", does: "source", more: "open the function that the marked line of the Ready loop calls, or go back", synonyms: "code", do: toggleSource, taps: taps{ofView: 8}},
			{id: keyaction.Unfold, key: "O", does: "unfold", more: "unfold heartbeats and messages, or fold again", do: toggleFolds, taps: taps{ofView: 9}},
		}),
		group("selecting", []binding{
			{id: keyaction.NextPane, key: "w", does: "next pane", do: moveFocus(1)},
			{id: keyaction.PreviousPane, key: "W", does: "previous pane", do: moveFocus(-1)},
			{id: keyaction.Down, key: "down j", does: "move down in the pane in focus", do: move(1), hint: hint{urgent, isInTable}},
			{id: keyaction.Up, key: "up k", does: "move up", do: move(-1)},
			{id: keyaction.PageDown, key: "pgdown ctrl+d", does: "move down by 10", do: move(10)},
			{id: keyaction.PageUp, key: "pgup ctrl+u", does: "move up by 10", do: move(-10)},
			{id: keyaction.Last, key: "end G", does: "go to the last item; in the nodes, to the newest step", do: jump(1)},
			{id: keyaction.First, key: "home", does: "go to the first item; in the nodes, to the first step", do: jump(0)},
			{id: keyaction.NextPlace, key: ".", does: "next place", more: "on a log entry: the next commit, conflict …",
				do: jumpInLog(1), why: []Reason{whyNotInLogs}, hint: onLogs},
			{id: keyaction.PreviousPlace, key: ",", does: "previous place", more: "on a log entry: the previous one",
				do: jumpInLog(-1), why: []Reason{whyNotInLogs}, hint: onLogs},
			{id: keyaction.NextNode, key: "tab l", label: "tab", does: "next node", more: "select the next node; l does the same", do: moveNode(1), hint: always},
			{id: keyaction.PreviousNode, key: "shift+tab h", does: "previous node", do: moveNode(-1)},
			{id: keyaction.Inspect, key: "enter", does: "inspect", more: "show all details of the selected item",
				do: openSelected, hint: hint{front, func(m *Model) bool { return m.Viewer.HasSelected() || isInTable(m) }}, taps: taps{ofNode: 13}},
			{id: keyaction.ExactReady, key: "i", does: "exact Ready", more: "show or hide the Ready as raft returns it", synonyms: "rd struct fields",
				do: toggleExact, why: []Reason{whyNoReadies}, taps: taps{ofView: 12}},
			{id: keyaction.Copy, key: "y", does: "copy", more: "copy the item to the clipboard", do: copySelected},
			{id: keyaction.WholeCaption, key: `"`, does: "show the whole caption", do: openCaption},
			{id: keyaction.FollowNode, key: "0", does: "pin", more: "keep the node selected, or follow the node that acts again", synonyms: "unpin",
				do: togglePin, taps: taps{ofView: 11}},
		}),
		group("selecting", nodeKeys()),
		group("events", []binding{
			{id: keyaction.Filter, key: "/", does: "filter", more: "filter by words, node:2 kind:crash key:x …", synonyms: "search find", do: openFilter, hint: onEvents},
			{id: keyaction.NextMatch, key: "n", does: "next match", more: "go to the next step that matches", line: "goto STEP",
				do: toMatch(1), why: []Reason{WhyBusy, whyNoMatch(1)}, hint: onMatches},
			{id: keyaction.MatchBefore, key: "N", does: "previous match", more: "go to the previous step that matches", line: "goto STEP",
				do: toMatch(-1), why: []Reason{WhyBusy, whyNoMatch(-1)}, hint: onMatches},
			{id: keyaction.Follow, key: "F", does: "follow", more: "filter by the selected item, or show all", do: toggleFollow, hint: onEvents},
			{id: keyaction.RaftLog, key: "v", does: "show or hide raft's log messages", do: toggleRaftLog, taps: taps{ofView: 10}},
		}),
		group("going back", []binding{
			{id: keyaction.PreviousReady, key: "(", does: "previous Ready", more: "look at the previous Ready, or at the first news of a whole tick", line: "prev",
				do: queued(previousReady), why: []Reason{whyNoReadies, whyBusyWithOther, WhyNoOlder}, button: "previous Ready"},
			{id: keyaction.Back, key: "left", does: "back", more: "look at the previous step", line: "back", synonyms: "rewind",
				do: stepBack, why: []Reason{WhyBusy, WhyNoOlder}, hint: hint{urgent, offersStepBack}, taps: taps{ofView: 1}, button: "back"},
			{id: keyaction.Forward, key: "right", does: "forward", more: "look at the next step, or make a new one", line: "forward",
				do: Forward, why: []Reason{WhyBusy, whyNothingFollows}, hint: inLessonPast, taps: taps{ofView: 2}},
			{id: keyaction.Back10, key: "[", does: "10 back", more: "ten steps back", line: "back 10",
				do: look("back 10"), why: []Reason{WhyBusy, WhyNoOlder}, taps: taps{ofView: 3}},
			{id: keyaction.Forward10, key: "]", does: "10 forward", more: "ten steps forward", line: "forward 10",
				do: look("forward 10"), why: []Reason{WhyBusy, WhyNoNewer}},
			{id: keyaction.FirstStep, key: "{", does: "first", more: "look at the first step", line: "goto 0", synonyms: "rewind start beginning",
				do: lookAtOldest, why: []Reason{WhyBusy, WhyNoOlder}, hint: inLabPast, taps: taps{ofView: 4}},
			{id: keyaction.Newest, key: "}", does: "newest", more: "look at the newest step", line: "goto STEP",
				do: lookAtNewest, why: []Reason{WhyBusy, WhyNoNewer}, hint: whenPossible, taps: taps{ofView: 5}},
			{id: keyaction.GoThere, key: "o", does: "go there", more: "look at the step of the selected item", line: "goto STEP",
				do: lookAtSelected, why: []Reason{WhyBusy, whyNoSelectedStep}, hint: onSelected, overlayButton: true},
			{id: keyaction.BackOverAStage, key: "alt+s", does: "back over a stage", more: "look at the step before the last stage", line: "goto STEP",
				do: backOver(stages), why: []Reason{WhyBusy, whyNone(stages)}},
			{id: keyaction.BackOverAReady, key: "alt+r", does: "back over a Ready", more: "look at the step before the last Ready", line: "goto STEP",
				do: backOver(readies), why: []Reason{WhyBusy, whyNone(readies)}},
			{id: keyaction.BackOverAMessage, key: "alt+d", does: "back over a message", more: "look at the step before the last delivery", line: "goto STEP",
				do: backOver(deliveries), why: []Reason{WhyBusy, whyNone(deliveries)}},
			{id: keyaction.BackOverATick, key: "alt+t", does: "back over a tick", more: "look at the step before the last tick", line: "goto STEP",
				do: backOver(rounds), why: []Reason{WhyBusy, whyNone(rounds)}},
			{id: keyaction.Undo, key: "u", does: "undo", more: "take back the last command", line: "undo",
				do: undo, why: []Reason{whyFixed, WhyBusy}, offeredIf: canUndo, hint: whenPaused, taps: taps{ofCluster: 4},
				notInLive: "a live cluster cannot be undone, because its steps cannot be repeated"},
			{id: keyaction.Redo, key: "ctrl+r", does: "redo", more: "run the undone command again", line: "redo", do: redo, why: []Reason{whyFixed, WhyBusy},
				notInLive: "a live cluster cannot be undone, because its steps cannot be repeated"},
			{id: keyaction.Conflict, key: "!", does: "conflict", more: "switch between a violation's two steps", line: "goto STEP",
				do: lookAtConflict, why: []Reason{WhyBusy, whyNoViolation}, hint: whenPossible, taps: taps{ofView: 6}},
			{id: keyaction.Branches, key: "B", does: "branches", more: "go to another branch, rename or delete it", line: "branch NAME",
				do: openBranches, why: []Reason{whyFixed, WhyBusy}, notInLive: "a live cluster has no branches, because its steps cannot be repeated"},
			{id: keyaction.FreshCluster, key: "C", does: "settings …", more: "other settings, many seeds, new cluster", line: "cluster seed=S", synonyms: "reset rerun PreVote",
				do: openWhatIf, why: []Reason{whyFixed, WhyBusy}, notInLive: "a live session has only one cluster"},
			{id: keyaction.Breakpoint, key: "b", does: "breakpoints", more: "pause at a message, field, stage, line …", line: "breakpoint COND",
				do: openBreakpoints, why: []Reason{WhyBusy}, hint: onReadyView, caption: func(m *Model) string { return m.T("break here") }},
		}),
		group("the program", []binding{
			{id: keyaction.Try, key: "a", does: "try it", more: "start a cluster of your own from here",
				why: []Reason{whyNoPresenter}, hint: forStudents},
			{id: keyaction.Class, key: "A", does: "class", more: "look at the clusters of your students",
				why: []Reason{unsupplied("this key is for the teacher of a class; raftviz serve LESSON starts one")}, hint: last},
			{id: keyaction.Command, key: ":", does: "command", more: "type a command", do: promptWith(""), hint: always, taps: taps{ofCluster: 7}},
			{id: keyaction.HomeScreen, key: "H", does: "home screen", more: "what to do first: the course, examples …",
				do: openHome, why: []Reason{WhyBusy}, button: "home"},
			{id: keyaction.Help, key: "?", does: "help", more: "show this help", do: openHelp, hint: last},
			{id: keyaction.Leave, key: "esc", does: "back", more: "stop, or leave an old step, zoom, filter …", do: back, hint: whileRunning},
			{id: keyaction.Quit, key: "q", does: "quit", more: "leave this screen; on the first screen, quit raftviz", synonyms: "exit", do: quit, hint: last},
			{id: keyaction.Redraw, key: "ctrl+l", does: "draw the screen again", do: func(m *Model) { m.Async(tea.ClearScreen) }},
			{id: keyaction.QuitAnywhere, key: "ctrl+c", does: "quit, also from a dialog"},
			{id: keyaction.Suspend, key: "ctrl+z", does: "suspend raftviz"},
		}),
		walkKeys(),
		loopKeys(),
		lessonKeys(),
		overlayKeys(),
	)
	for i := range rows {
		rows[i].setDefaults()
	}
	return rows
}

// unsupplied returns the reason of a key that does nothing until a mode or a role supplies its action.
func unsupplied(why say.Word) Reason { return func(m *Model) string { return m.Say(why) } }

// whyNoPresenter also names the key for members, because people take "a" for "add".
func whyNoPresenter(m *Model) string {
	why := m.T("this key is for students in a class")
	if members := m.Keys.row(keyaction.Members); members.isInBottomLine(m) && m.Allows(keyaction.Members.Name()) {
		return m.Status.Join(why, m.F("%s adds a node", m.Keys.Of(keyaction.Members)))
	}
	return m.Status.Join(why, m.F("%s shows the keys", m.Keys.Of(keyaction.Help)))
}

// group sets the heading of rows in the help.
func group(heading say.Word, rows []binding) []binding {
	for i := range rows {
		rows[i].group = heading
	}
	return rows
}

// viewKeys returns a key for each view: 1, 2, 3 …
func viewKeys() (rows []binding) {
	for p := range frame.Pages {
		rows = append(rows, binding{id: keyaction.View(p), key: fmt.Sprint(int(p) + 1), does: p.String(), do: func(m *Model) { m.chooseView(p) }})
	}
	return rows
}

// nodeKeys returns a key for each node: alt+1, alt+2, alt+3 …
func nodeKeys() (rows []binding) {
	for number := 1; number <= view.MaxNodes; number++ {
		choose := func(m *Model) { m.chooseNode(cmp.Or(m.Viewer.View().Numbered(number), view.NodeID(number))) }
		rows = append(rows, binding{id: keyaction.Node(number), key: fmt.Sprint("alt+", number), label: "alt-1 … 9", does: "select the node with this number", do: choose})
	}
	return rows
}

// lessonKeys returns the keys of a lesson. While its action is impossible, a key does the same as without a lesson.
// The mode supplies the action. why is for a mode that does not.
func lessonKeys() []binding {
	whyNotPresented := unsupplied("the lesson is not being presented")
	rows := []binding{
		{id: keyaction.LessonNext, key: "space enter", does: "next", why: []Reason{whyFixed}, hint: always, button: "step"},
		{id: keyaction.LessonBack, key: "backspace", does: "back", why: []Reason{whyFixed}, hint: always, button: "back"},
		{id: keyaction.LessonPresentNext, key: "pgdown", does: "next, from a remote control", why: []Reason{whyNotPresented}},
		{id: keyaction.LessonPresentBack, key: "pgup", does: "back, from a remote control", why: []Reason{whyNotPresented}},
		{id: keyaction.LessonReplay, key: "@", does: "replay", why: []Reason{whyFixed}, hint: always, yields: true, taps: taps{ofCluster: 5}},
		{id: keyaction.LessonSteps, key: "L", does: "steps", hint: always, button: "lesson"},
		{id: keyaction.LessonText, key: "Q", does: "hide text", more: "hide the text, and keep the picture and the question", hint: always, yields: true},
		{id: keyaction.LessonChecks, key: "E", does: "show the step's commands and checks", yields: true, taps: taps{ofCluster: 6}, gesture: "tap to"},
		{id: keyaction.LessonReadOn, key: "J", does: "scroll the text down", yields: true, gesture: "swipe"},
		{id: keyaction.LessonReadBack, key: "K", does: "scroll the text up", yields: true, gesture: "swipe"},
		{id: keyaction.LessonHint, key: "I", does: "task: show the next hint", why: []Reason{whyFixed}, yields: true},
		{id: keyaction.LessonAgain, key: "C", does: "task: start again", why: []Reason{whyFixed}, yields: true},
		{id: keyaction.LessonSolution, key: "Y", does: "task: play the solution", why: []Reason{whyFixed}, yields: true},
		{id: keyaction.LessonSkip, key: "X", does: "task: skip it", why: []Reason{whyFixed}, yields: true, button: "skip"},
	}
	hint := always // there is one hint for all answers
	for i := 1; i <= walkthrough.MaxOptions; i++ {
		rows = append(rows, binding{id: keyaction.Answer(i), key: fmt.Sprint(i), label: "1 … 9", does: "answer", hint: hint})
		hint = never
	}
	for i := range rows {
		rows[i].place = onLesson
	}
	return rows
}

// overlayKeys returns the keys of the overlays. Each overlay does the actions itself.
func overlayKeys() []binding {
	return []binding{
		{id: keyaction.MenuChoose, place: inMenu, key: "enter", does: "choose", hint: always},
		{id: keyaction.MenuDown, place: inMenu, key: "down j tab", does: "down", hint: always},
		{id: keyaction.MenuUp, place: inMenu, key: "up k shift+tab", does: "up", hint: always},
		{id: keyaction.MenuClose, place: inMenu, key: "esc q", does: "close", hint: always, overlayButton: true},
		{id: keyaction.MenuNextNode, place: inMenu, key: "right", does: "next node"},
		{id: keyaction.MenuFirst, place: inMenu, key: "home", does: "go to the top"},
		{id: keyaction.MenuLast, place: inMenu, key: "end", does: "go to the end"},
		{id: keyaction.MenuPreviousNode, place: inMenu, key: "left", does: "previous node"},

		{id: keyaction.DialogClose, place: inPager, key: "esc q enter ?", does: "close", hint: always, overlayButton: true},
		{id: keyaction.DialogDown, place: inPager, key: "down j", does: "down", hint: always},
		{id: keyaction.DialogUp, place: inPager, key: "up k", does: "up"},
		{id: keyaction.DialogCopy, place: inPager, key: "y", does: "copy", hint: always, overlayButton: true},
		{id: keyaction.DialogSearch, place: inPager, key: "/", does: "search", hint: always},
		{id: keyaction.DialogPageDown, place: inPager, key: "space pgdown ctrl+d f", does: "page down", hint: always},
		{id: keyaction.DialogPageUp, place: inPager, key: "pgup ctrl+u b", does: "page up"},
		{id: keyaction.DialogNextPlace, place: inPager, key: "n", does: "next match"},
		{id: keyaction.DialogPlaceBefore, place: inPager, key: "N", does: "previous match"},
		{id: keyaction.DialogRight, place: inPager, key: "right l", does: "right"},
		{id: keyaction.DialogLeft, place: inPager, key: "left h", does: "left"},
		{id: keyaction.DialogToTheTop, place: inPager, key: "home g", does: "go to the top"},
		{id: keyaction.DialogToTheEnd, place: inPager, key: "end G", does: "go to the end"},

		{id: keyaction.SearchKeep, place: inSearch, key: "enter", does: "done", hint: always},
		{id: keyaction.SearchCancel, place: inSearch, key: "esc", does: "cancel", hint: always, overlayButton: true},

		{id: keyaction.FormEnter, place: inForm, key: "enter", does: "next field, then put", hint: always, overlayButton: true},
		{id: keyaction.FormNextField, place: inForm, key: "tab down", does: "next field", hint: always},
		{id: keyaction.FormPreviousField, place: inForm, key: "shift+tab up", does: "previous field"},
		{id: keyaction.FormClose, place: inForm, key: "esc", does: "close", hint: always, overlayButton: true},

		{id: keyaction.PromptRun, place: inPrompt, key: "enter", does: "run", hint: always, overlayButton: true},
		{id: keyaction.PromptComplete, place: inPrompt, key: "tab", does: "complete", hint: always},
		{id: keyaction.PromptCompleteBack, place: inPrompt, key: "shift+tab", does: "previous completion"},
		{id: keyaction.PromptOlderLine, place: inPrompt, key: "up", does: "older line", hint: always},
		{id: keyaction.PromptNewerLine, place: inPrompt, key: "down", does: "newer line", hint: always},
		{id: keyaction.PromptClose, place: inPrompt, key: "esc", does: "close", hint: always, overlayButton: true},

		{id: keyaction.FilterKeep, place: inFilter, key: "enter", does: "keep the filter", hint: always, overlayButton: true},
		{id: keyaction.FilterComplete, place: inFilter, key: "tab", does: "complete", hint: always},
		{id: keyaction.FilterCompleteBack, place: inFilter, key: "shift+tab", does: "previous completion"},
		{id: keyaction.FilterCancel, place: inFilter, key: "esc", does: "cancel", hint: always, overlayButton: true},
	}
}
