package ui

import (
	"cmp"
	"fmt"
	"slices"

	tea "github.com/charmbracelet/bubbletea"

	"raftviz/cluster/say"
	"raftviz/cluster/view"
	"raftviz/ui/frame"
	"raftviz/walkthrough"
)

// keyTable returns the bindings of all keys, in the order of the help. A row has the hint, the keys,
// the words in the bottom line, the sentence in the help, the command line, the action, and the
// reasons why the key may do nothing. The help and the configuration list all keys on every screen, so the table also has
// those whose action a mode or a role supplies.
func keyTable() []binding {
	return slices.Concat(
		group("time",
			on(toBeginWith, ")", "next Ready", "go on until a node takes the next Ready", "next", nextReady, whyNoReadies, whyBusy, whyNoNextReady).
				offeredIf(canStep).captioned(nextReadyHint),
			on(first, "space", "step", "run the next step of the schedule", "step", step, whyNoStep).offeredIf(canStep).
				inLive("step", "pause, then run the next step", "pause, step").
				replaying("step", "look at the next step", "forward", nil),
			on(firstIfPaused, "P", "play", "run steps one after another, or pause", "step, repeated", togglePlay, whyBusy).offeredIf(canStep).
				inLive("resume", "pause or resume the cluster", "pause, resume").
				replaying("play", "show steps one after another, or pause", "forward …", nil),
			on(whilePlaying, "+ =", "faster", "play faster, up to 64×", "", changeSpeed(1), whyRealTime).shown("+").also("speed"),
			on(whilePlaying, "-", "slower", "play slower, down to 0.25×", "", changeSpeed(-1), whyRealTime).also("speed"),
			on(onOneNode, "s", "stage", "run the next stage of the node's Ready", "stage N", nil, whyNoChange, whyNoReady).offeredIf(canRunStage).
				replaying("stage", "look at the node's next stage", "goto STEP", toNext((*Model).readyNode, runsStage, "no later stage of %v was recorded")),
			on(onOneNode, "r", "ready", "run all stages of the node's Ready", "ready N", nil, whyNoChange, whyNoReady).offeredIf(canRunStage).
				replaying("ready", "look at the end of the node's next Ready", "goto STEP", toNext((*Model).readyNode, endsReady, "no later Ready of %v was recorded")),
			on(whenIdle, "t", "tick", "tick the selected node", "tick N", nil, whyNoChange, whyNotUp).offeredIf(canTick).
				replaying("tick", "look at the node's next tick", "goto STEP", toNext(func(m *Model) view.NodeID { return m.selected }, isTick, "no later tick of %v was recorded")),
			on(whenIdle, "T", "tick all", "tick every node once", "tick all", nil, whyNoChange).offeredIf(canTickAll),
			on(whenIdle, "S", "settle", "run without ticks until nothing is pending", "settle", nil, whyNoChange),
			on(never, "U", "until …", "run until a condition holds", "until COND", promptWith("until leader != 0"), whyNoChange),
		),
		group("messages",
			on(onMessages, "d", "deliver", "deliver the selected message", "deliver #ID", nil, whyNoChange, whyNoMessage).offeredIf(canDeliver),
			on(onMessages, "x", "drop", "drop the selected message", "drop #ID", nil, whyNoChange, whyNoMessage),
			on(onMessages, "D", "duplicate", "duplicate the selected message", "duplicate #ID", nil, whyNoChange, whyNoMessage),
		),
		group("clients, members and faults",
			on(always, "p", "put", "propose a new value for a key", "put KEY VALUE", openPut, whyNoChange).offeredIf(canPut),
			on(never, "g", "get …", "read a node's store; it can be stale", "get KEY", promptWith("get "), whyNoChange),
			on(never, "e", "campaign", "make the node start an election", "campaign N", nil, whyNoChange, whyNotUp).offeredIf(canCampaign),
			on(always, "m", "members", "add, promote, remove, transfer …", "add N …", openNodeMenu("members", memberItems), whyNoChange).offeredIf(canChangeMembers),
			on(always, "Z", "snapshot", "take a snapshot, and compact the log", "snapshot N", nil, whyNoChange, whyNotUp).offeredIf(canSnapshot).briefly(),
			on(extra, "f", "faults", "isolate, partition, crash, lose power …", "isolate N …", openNodeMenu("faults", faultItems), whyNoChange),
			on(always, "c", "crash", "kill the node's process", "crash N", nil, whyNoChange, whyNotRunning).also("stop"),
			on(whenDown, "R", "restart", "restart the node from its disk", "restart N", nil, whyNoChange, whyNoRestart),
		),
		group("views", viewKeys()...),
		group("views",
			on(onOtherViews, "9", "report", "what went wrong, and why", "", showReport, whyNoReport).as("view-report"),
			on(whenPossible, "L", "lab", "try a repair: start copies of the members from their data directories", "", tryRepair, whyNoRepair).as("repair"),
			on(never, ">", "next view", "", "", switchView(1)),
			on(never, "<", "previous view", "", "", switchView(-1)).as("previous-view"),
			on(never, "z", "zoom", "show only the pane in focus, or all panes", "", func(m *Model) { m.zoom = !m.zoom }).also("maximize full"),
			on(never, "V", "source", "show raftviz's source, or the Ready loop", "", toggleSource).also("code"),
			on(never, "O", "unfold", "in space-time: draw every message, or fold them", "", toggleFolds),
		),
		group("selecting",
			on(never, "w", "next pane", "", "", moveFocus(1)).as("next-pane"),
			on(never, "W", "previous pane", "", "", moveFocus(-1)).as("previous-pane"),
			on(never, "down j", "move down in the pane in focus", "", "", move(1)).as("down"),
			on(never, "up k", "move up", "", "", move(-1)).as("up"),
			on(never, "pgdown ctrl+d", "move down by 10", "", "", move(10)).as("page-down"),
			on(never, "pgup ctrl+u", "move up by 10", "", "", move(-10)).as("page-up"),
			on(never, "end G", "go to the last item; in the nodes, to the newest step", "", "", jump(1)).as("last"),
			on(never, "home", "go to the first item; in the nodes, to the first step", "", "", jump(0)).as("first"),
			on(onLogs, ".", "next place", "in the logs: the next commit, conflict …", "", jumpInLog(1), whyNotInLogs),
			on(onLogs, ",", "previous place", "in the logs: the previous one", "", jumpInLog(-1), whyNotInLogs).as("previous-place"),
			on(always, "tab l", "next node", "select the next node; l does the same", "", moveNode(1)).shown("tab"),
			on(never, "shift+tab h", "previous node", "", "", moveNode(-1)).as("previous-node"),
			on(onSelected, "enter", "inspect", "show all details of the selected item", "", openSelected),
			on(never, "y", "copy", "copy the item to the clipboard", "", copySelected),
			on(never, "0", "follow the node that acts", "", "", unpin).as("follow-node"),
		),
		group("selecting", nodeKeys()...),
		group("events",
			on(onEvents, "/", "filter", "filter by words, node:2 kind:crash key:x …", "", openFilter).also("search find"),
			on(onMatches, "n", "next match", "go to the next step that matches", "goto STEP", toMatch(1), whyBusy, whyNoMatch(1)),
			on(onMatches, "N", "previous match", "go to the previous step that matches", "goto STEP", toMatch(-1), whyBusy, whyNoMatch(-1)).as("match-before"),
			on(onEvents, "F", "follow", "filter by the selected item, or show all", "", toggleFollow),
			on(never, "v", "show or hide raft's log messages", "", "", toggleRaftLog).as("raft-log"),
		),
		group("going back",
			on(never, "(", "previous Ready", "look at the previous Ready", "prev", look("prev"), whyNoReadies, whyBusy, whyNoOlder),
			on(inThePast, "left", "back", "look at the previous step", "back", look("back"), whyBusy, whyNoOlder).also("rewind"),
			on(inLessonPast, "right", "forward", "look at the next step", "forward", look("forward"), whyBusy, whyNoNewer),
			on(never, "[", "10 back", "ten steps back", "back 10", look("back 10"), whyBusy, whyNoOlder).as("back-10"),
			on(never, "]", "10 forward", "ten steps forward", "forward 10", look("forward 10"), whyBusy, whyNoNewer).as("forward-10"),
			on(inLabPast, "{", "first", "look at the first step", "goto 0", lookAtOldest, whyBusy, whyNoOlder).as("first-step").also("rewind start beginning"),
			on(whenPossible, "}", "newest", "look at the newest step", "goto STEP", lookAtNewest, whyBusy, whyNoNewer),
			on(onSelected, "o", "go there", "look at the step of the selected item", "goto STEP", lookAtSelected, whyBusy, whyNoSelectedStep),
			on(never, "alt+s", "back over a stage", "look at the step before the last stage", "goto STEP", backOver(stages), whyBusy, whyNone(stages)),
			on(never, "alt+r", "back over a Ready", "look at the step before the last Ready", "goto STEP", backOver(readies), whyBusy, whyNone(readies)),
			on(never, "alt+d", "back over a message", "look at the step before the last delivery", "goto STEP", backOver(deliveries), whyBusy, whyNone(deliveries)),
			on(never, "alt+t", "back over a tick", "look at the step before the last tick", "goto STEP", backOver(rounds), whyBusy, whyNone(rounds)),
			on(whenPaused, "u", "undo", "take back the last command", "undo", undo, whyFixed, whyBusy).offeredIf(canUndo).
				notLive("a live cluster cannot be undone, because its steps cannot be repeated"),
			on(never, "ctrl+r", "redo", "run the undone command again", "redo", redo, whyFixed, whyBusy).
				notLive("a live cluster cannot be undone, because its steps cannot be repeated"),
			on(whenPossible, "!", "conflict", "switch between a violation's two steps", "goto STEP", lookAtConflict, whyBusy, whyNoViolation),
			on(never, "B", "branches", "go to another branch, rename or delete it", "branch NAME", openBranches, whyFixed, whyBusy).
				notLive("a live cluster has no branches, because its steps cannot be repeated"),
			on(never, "C", "new cluster …", "start a cluster: seed, nodes, PreVote …", "cluster seed=S", openMenu("new cluster", freshItems), whyFixed, whyBusy).as("fresh-cluster").also("reset").
				notLive("a live session has only one cluster"),
			on(never, "b", "breakpoints", "pause at elections, commits, answers …", "breakpoint COND", openMenu("breakpoints", breakpointItems), whyBusy).as("breakpoint"),
		),
		group("the program",
			on(whenPossible, "a", "try it", "start a cluster of your own from here", "", nil, unsupplied("you follow no presenter")).as("try"),
			on(last, "A", "class", "look at the clusters of your students", "", nil, unsupplied("no class is connected: raftviz serve LESSON")),
			on(always, ":", "command", "type a command", "", promptWith("")),
			on(never, "H", "home screen", "what to do first: the course, examples …", "", openHome, whyBusy),
			on(last, "?", "help", "show this help", "", openHelp),
			on(whileRunning, "esc", "back", "stop, or leave an old step, zoom, filter …", "", back).as("leave"),
			on(last, "q", "quit", "leave this screen; on the first screen, quit raftviz", "", quit).also("exit"),
			on(never, "ctrl+l", "draw the screen again", "", "", func(m *Model) { m.async(tea.ClearScreen) }).as("redraw"),
			on(never, "ctrl+c", "quit, also from a dialog", "", "", nil).as("quit-anywhere"),
			on(never, "ctrl+z", "suspend raftviz", "", "", nil).as("suspend"),
		),
		lessonKeys(),
		overlayKeys(),
	)
}

// unsupplied returns the reason of a key that does nothing until a mode or a role supplies its action.
func unsupplied(why say.Word) reason { return func(m *Model) string { return m.Say(why) } }

// group sets the heading of rows in the help.
func group(heading say.Word, rows ...binding) []binding {
	for i := range rows {
		rows[i].group = heading
	}
	return rows
}

// viewKeys returns a key for each view: 1, 2, 3 …
func viewKeys() (rows []binding) {
	for p := range frame.Pages {
		row := on(never, fmt.Sprint(int(p)+1), "", "", "", func(m *Model) { m.showView(p) }).as("view-" + p.String())
		row.does = p.String()
		rows = append(rows, row)
	}
	return rows
}

// nodeKeys returns a key for each node: alt+1, alt+2, alt+3 …
func nodeKeys() (rows []binding) {
	for number := 1; number <= view.MaxNodes; number++ {
		choose := func(m *Model) { m.chooseNode(cmp.Or(m.view().Numbered(number), view.NodeID(number))) }
		rows = append(rows, on(never, fmt.Sprintf("alt+%d", number), "select the node with this number", "", "", choose).
			as(nodeKey(number)).shown("alt-1 … 9"))
	}
	return rows
}

// nodeKey returns the name of the action that selects the node with a number.
func nodeKey(number int) string { return fmt.Sprintf("node-%d", number) }

func lessonKeys() []binding {
	whyNotPresented := unsupplied("the lesson is not being presented")
	rows := []binding{
		inLesson(always, "space enter", "next", whyFixed),
		inLesson(always, "backspace", "back", whyFixed),
		inLesson(never, "pgdown", "next, from a remote control", whyNotPresented).as("present-next"),
		inLesson(never, "pgup", "back, from a remote control", whyNotPresented).as("present-back"),
		inLesson(always, "i", "replay", whyFixed).yielding(),
		inLesson(always, "L", "steps"),
		inLesson(never, "E", "show the step's commands and checks").as("checks").yielding(),
		inLesson(never, "J", "scroll the text down").as("read-on").yielding(),
		inLesson(never, "K", "scroll the text up").as("read-back").yielding(),
		inLesson(never, "I", "task: show the next hint", whyFixed).as("hint").yielding(),
		inLesson(never, "C", "task: start again", whyFixed).as("again").yielding(),
		inLesson(never, "Y", "task: play the solution", whyFixed).as("solution").yielding(),
		inLesson(never, "X", "task: skip it", whyFixed).as("skip").yielding(),
	}
	hint := always // there is one hint for all answers
	for i := 1; i <= walkthrough.MaxOptions; i++ {
		rows = append(rows, inLesson(hint, fmt.Sprint(i), "answer").
			as(fmt.Sprintf("answer-%d", i)).shown("1 … 9"))
		hint = never
	}
	return rows
}

// overlayKeys returns the keys of the overlays. Each overlay does the actions itself.
func overlayKeys() []binding {
	return []binding{
		in(inMenu, always, "enter", "choose"),
		in(inMenu, always, "down j tab", "down"),
		in(inMenu, always, "up k shift+tab", "up"),
		in(inMenu, always, "esc q", "close"),
		in(inMenu, never, "right", "next node"),
		in(inMenu, never, "left", "previous node"),

		in(inPager, always, "esc q enter ?", "close"),
		in(inPager, always, "down j", "down"),
		in(inPager, never, "up k", "up"),
		in(inPager, always, "y", "copy"),
		in(inPager, always, "/", "search"),
		in(inPager, always, "space pgdown ctrl+d f", "page down"),
		in(inPager, never, "pgup ctrl+u b", "page up"),
		in(inPager, never, "n", "next match").as("next-place"),
		in(inPager, never, "N", "previous match").as("place-before"),
		in(inPager, never, "right l", "right"),
		in(inPager, never, "left h", "left"),
		in(inPager, never, "home g", "go to the top").as("to-the-top"),
		in(inPager, never, "end G", "go to the end").as("to-the-end"),

		in(inSearch, always, "enter", "done").as("keep"),
		in(inSearch, always, "esc", "cancel"),

		in(inForm, always, "enter", "next field, then put").as("enter"),
		in(inForm, always, "tab down", "next field"),
		in(inForm, never, "shift+tab up", "previous field"),
		in(inForm, always, "esc", "close"),

		in(inPrompt, always, "enter", "run"),
		in(inPrompt, always, "tab", "complete"),
		in(inPrompt, never, "shift+tab", "previous completion").as("complete-back"),
		in(inPrompt, always, "up", "older line"),
		in(inPrompt, always, "down", "newer line"),
		in(inPrompt, always, "esc", "close"),

		in(inFilter, always, "enter", "keep the filter").as("keep"),
		in(inFilter, always, "tab", "complete"),
		in(inFilter, never, "shift+tab", "previous completion").as("complete-back"),
		in(inFilter, always, "esc", "cancel"),
	}
}
