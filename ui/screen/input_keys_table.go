package screen

import (
	"cmp"
	"fmt"
	"slices"

	tea "github.com/charmbracelet/bubbletea"

	"raftviz/cluster/say"
	"raftviz/cluster/view"
	"raftviz/ui/config"
	"raftviz/ui/frame"
	"raftviz/ui/lang"
	"raftviz/ui/screen/complete"
	"raftviz/ui/screen/keyaction"
	"raftviz/ui/screen/seek"
	"raftviz/walkthrough"
)

// keyTable returns the bindings of all keys, in the order of the help. The help and the configuration list all keys on
// every screen, so the table also has those whose action a mode or a role supplies.
func keyTable() []Binding {
	rows := slices.Concat(
		group("time", []Binding{
			{ID: keyaction.NextTick, key: ".", Does: "tick", more: "one whole tick, with all that follows", Line: "run 1 settled", Synonyms: "clock timer",
				Do: NextTick, why: []Reason{whyNoTicks, WhyNoNextTick}, offeredIf: canStep, hint: toBeginWith, Taps: Taps{OfCluster: 1},
				live:     KeyTexts{Does: "tick", More: "pause, then one whole tick", Line: "goto tick …"},
				recorded: KeyTexts{Does: "tick", More: "look at the next tick", Line: "goto tick …"}},
			{ID: keyaction.PreviousTick, key: ",", Does: "previous tick", more: "look at the previous tick", Line: "goto tick …",
				Do: Queued(previousTick), why: []Reason{whyNoTicks, whyBusyWithOther, WhyNoOlder}, hint: asWayBack, caption: func(m *State) string { return m.Keys.KeyText("back") },
				Taps: Taps{OfView: 2}},
			{ID: keyaction.NextReady, key: ")", Does: "next Ready", more: "go on until a node takes the next Ready", Line: "next",
				Do: Queued(nextReady), why: []Reason{whyNoReadies, whyBusyWithOther, whyNothingFollows}, offeredIf: canStep, hint: toBeginWith, Taps: Taps{OfCluster: 1}, button: "next Ready"},
			{ID: keyaction.Step, key: "space", Does: "step", more: "run the next step of the schedule", Line: "step",
				Do: step, why: []Reason{whyNoStep}, offeredIf: canStep, hint: first, button: "step",
				live:     KeyTexts{Does: "step", More: "pause, then run the next step", Line: "pause, step"},
				recorded: KeyTexts{Does: "step", More: "look at the next step", Line: "forward"}},
			{ID: keyaction.Play, key: "P", Does: "play", more: "run steps one after another, or pause", Line: "step, repeated",
				Do: TogglePlay, why: []Reason{WhyBusy}, offeredIf: canStep, hint: firstIfPaused, button: "play / pause", overlayButton: true,
				live:     KeyTexts{Does: "resume", More: "pause or resume the cluster", Line: "pause, resume"},
				recorded: KeyTexts{Does: "play", More: "show steps one after another, or pause", Line: "forward …"}},
			{ID: keyaction.Faster, key: "+ =", Label: "+", Does: "faster", more: "play faster, up to 64×", Synonyms: "speed",
				Do: changeSpeed(1), why: []Reason{whyRealTime}, hint: whilePlaying},
			{ID: keyaction.Slower, key: "-", Does: "slower", more: "play slower, down to 0.25×", Synonyms: "speed",
				Do: changeSpeed(-1), why: []Reason{whyRealTime}, hint: whilePlaying},
			{ID: keyaction.Stage, key: "s", Does: "stage", more: "run the next stage of the node's Ready", Line: "stage N",
				why: []Reason{WhyNoChange, whyNoReady}, offeredIf: canRunStage, Taps: Taps{OfNode: 4},
				recorded: KeyTexts{Does: "stage", More: "look at the node's next stage", Line: "goto STEP"},
				replay:   toNext(seek.RunsStage, "no later stage of %v was recorded", "stage N")},
			{ID: keyaction.Ready, key: "r", Does: "ready", more: "run all stages of the node's Ready", Line: "ready N",
				why: []Reason{WhyNoChange, whyNoReady}, offeredIf: canRunStage, Taps: Taps{OfNode: 5},
				recorded: KeyTexts{Does: "ready", More: "look at the end of the node's next Ready", Line: "goto STEP"},
				replay:   toNext(seek.EndsReady, "no later Ready of %v was recorded", "ready N")},
			{ID: keyaction.Tick, key: "t", Does: "tick", more: "tick only the selected node; its Ready waits", Line: "tick N",
				why: []Reason{WhyNoChange, whyNotUp}, offeredIf: canTick, Taps: Taps{OfNode: 7},
				recorded: KeyTexts{Does: "tick", More: "look at the node's next tick", Line: "goto STEP"},
				replay:   toNext(seek.IsTick, "no later tick of %v was recorded", "tick N")},
			{ID: keyaction.TickAll, key: "T", Does: "tick all", more: "tick every node once; the Readies wait", Line: "tick all",
				Do: tickAll, why: []Reason{WhyNoChange}, offeredIf: canTickAll, Taps: Taps{OfCluster: 2}},
			{ID: keyaction.Settle, key: "S", Does: "settle", more: "run without ticks until nothing is pending", Line: "settle",
				why: []Reason{WhyNoChange}, hint: whenIdle, Taps: Taps{OfCluster: 1, OfNode: 6}},
			{ID: keyaction.Until, key: "U", Does: "until …", more: "run until a condition holds", Line: "until COND",
				Do: PromptWith(complete.UntilLeader), why: []Reason{WhyNoChange}},
		}),
		group("messages", []Binding{
			{ID: keyaction.Deliver, key: "d", Does: "deliver", more: "deliver the selected message", Line: "deliver #ID",
				why: []Reason{WhyNoChange, WhyNoMessage}, offeredIf: canDeliver, hint: onMessages, Taps: Taps{OfMessage: 1}},
			{ID: keyaction.Drop, key: "x", Does: "drop", more: "drop the selected message", Line: "drop #ID",
				why: []Reason{WhyNoChange, WhyNoMessage}, hint: onMessages, Taps: Taps{OfMessage: 2}},
			{ID: keyaction.Duplicate, key: "D", Does: "duplicate", more: "duplicate the selected message", Line: "duplicate #ID",
				why: []Reason{WhyNoChange, WhyNoMessage}, hint: onMessages, Taps: Taps{OfMessage: 3}},
		}),
		group("clients, members and faults", []Binding{
			{ID: keyaction.Put, key: "p", Does: "put", more: "propose a new value for a key", Line: "put KEY VALUE",
				Do: needsTool, why: []Reason{whyNoPut}, offeredIf: canPut, hint: always, Taps: Taps{OfCluster: 3, OfNode: 8}},
			{ID: keyaction.Get, key: "g", Does: "get …", more: "read a key on the selected node", Line: "get KEY",
				Do: needsTool, why: []Reason{WhyNoChange, whyNotUp}, Taps: Taps{OfNode: 9}},
			{ID: keyaction.Campaign, key: "e", Does: "campaign", more: "make the node start an election", Line: "campaign N",
				why: []Reason{WhyNoChange, whyNotUp}, offeredIf: canCampaign, Taps: Taps{OfNode: 3}},
			{ID: keyaction.Members, key: "m", Does: "members", more: "add, promote, remove, transfer …", Line: "add N …",
				Do: needsTool, why: []Reason{WhyNoChange}, offeredIf: canChangeMembers, hint: always, Taps: Taps{OfNode: 12}},
			{ID: keyaction.Snapshot, key: "Z", Does: "snapshot", more: "take a snapshot, and compact the log", Line: "snapshot N",
				why: []Reason{WhyNoChange, whyNotUp}, offeredIf: canSnapshot, hint: extra, Taps: Taps{OfNode: 10}},
			{ID: keyaction.Faults, key: "f", Does: "faults", more: "partition, crash, have a snapshot sent …", Line: "isolate N …", Synonyms: "power",
				Do: needsTool, why: []Reason{WhyNoChange}, hint: extra, Taps: Taps{OfNode: 11}},
			{ID: keyaction.Crash, key: "c", Does: "crash", more: "kill the node's process", Line: "crash N", Synonyms: "stop",
				why: []Reason{WhyNoChange, whyNotRunning}, hint: always, Taps: Taps{OfNode: 1}},
			{ID: keyaction.Restart, key: "R", Does: "restart", more: "restart the node from its disk", Line: "restart N",
				why: []Reason{WhyNoChange, whyNoRestart}, hint: hint{rank: urgent, when: isMemberDown}, Taps: Taps{OfNode: 2}},
			{ID: keyaction.ChangeLoop, key: "M", Does: "change the loop", more: "move the calls of the Ready loop, or switch them off", Line: "loop all …",
				Do: func(m *Model) { m.Viewer.ShowTicks(false); m.Editor.Show(m) }, why: []Reason{WhyNoChange, whyNoOwnLoop}, offeredIf: canChangeLoop, Taps: Taps{OfCluster: 6}},
		}),
		group("views", viewKeys()),
		group("views", []Binding{
			{ID: keyaction.View(frame.ReportPage), key: "9", Does: "report", more: "what went wrong, and why",
				Do: showReport, why: []Reason{whyNoReport}, hint: onOtherViews},
			{ID: keyaction.Repair, key: "L", Does: "lab", more: "try a repair: start copies of the members from their data directories",
				Do: tryRepair, why: []Reason{whyNoRepair}, hint: whenPossible},
			{ID: keyaction.NextView, key: ">", Does: "next view", Do: switchView(1)},
			{ID: keyaction.PreviousView, key: "<", Does: "previous view", Do: switchView(-1)},
			{ID: keyaction.Numbers, key: "#", Does: "numbers", more: "show the ring with or without raft's numbers", Synonyms: "detail simple",
				Do: toggleNumbers, why: []Reason{whyLevelIsFixed}},
			{ID: keyaction.Zoom, key: "z", Does: "zoom", more: "show only the pane in focus, or all panes", Synonyms: "maximize full",
				Do: toggleZoom, Taps: Taps{OfView: 7}},
			{ID: keyaction.Source, key: "V", Does: "source", more: "open the function that the marked line of the Ready loop calls, or go back", Synonyms: "code", Do: toggleSource, Taps: Taps{OfView: 8}},
			{ID: keyaction.Unfold, key: "O", Does: "unfold", more: "unfold heartbeats and messages, or fold again", Do: ToggleFolds, Taps: Taps{OfView: 9}},
		}),
		group("selecting", []Binding{
			{ID: keyaction.NextPane, key: "w", Does: "next pane", Do: moveFocus(1)},
			{ID: keyaction.PreviousPane, key: "W", Does: "previous pane", Do: moveFocus(-1)},
			{ID: keyaction.Down, key: "down j", Does: "move down in the pane in focus", Do: move(1), hint: hint{urgent, IsInTable}},
			{ID: keyaction.Up, key: "up k", Does: "move up", Do: move(-1)},
			{ID: keyaction.PageDown, key: "pgdown ctrl+d", Does: "move down by 10", Do: move(10)},
			{ID: keyaction.PageUp, key: "pgup ctrl+u", Does: "move up by 10", Do: move(-10)},
			{ID: keyaction.Last, key: "end G", Does: "go to the last item; in the nodes, to the newest step", Do: jump(1)},
			{ID: keyaction.First, key: "home", Does: "go to the first item; in the nodes, to the first step", Do: jump(0)},
			{ID: keyaction.NextPlace, key: ".", Does: "next place", more: "on a log entry: the next commit, conflict …",
				Do: jumpInLog(1), why: []Reason{whyNotInLogs}, hint: onLogs},
			{ID: keyaction.PreviousPlace, key: ",", Does: "previous place", more: "on a log entry: the previous one",
				Do: jumpInLog(-1), why: []Reason{whyNotInLogs}, hint: onLogs},
			{ID: keyaction.NextNode, key: "tab l", gesture: "a tap", Label: "tab", Does: "next node", more: "select the next node; l does the same", Do: moveNode(1), hint: always},
			{ID: keyaction.PreviousNode, key: "shift+tab h", Does: "previous node", Do: moveNode(-1)},
			{ID: keyaction.Inspect, key: "enter", Does: "inspect", more: "show all details of the selected item",
				Do: openSelected, hint: hint{front, func(m *State) bool { return m.Viewer.HasSelected() || IsInTable(m) }}, Taps: Taps{OfNode: 13}},
			{ID: keyaction.ExactReady, key: "i", Does: "exact Ready", more: "show or hide the Ready as raft returns it", Synonyms: "rd struct fields",
				Do: toggleExact, why: []Reason{whyNoReadies}, Taps: Taps{OfView: 12}},
			{ID: keyaction.Copy, key: "y", Does: "copy", more: "copy the item to the clipboard", Do: needsTool},
			{ID: keyaction.WholeCaption, key: `"`, Does: "show the whole caption", Do: openCaption},
			{ID: keyaction.FollowNode, key: "0", Does: "pin", more: "keep the node selected, or follow the node that acts again", Synonyms: "unpin",
				Do: togglePin, Taps: Taps{OfView: 11}},
		}),
		group("selecting", nodeKeys()),
		group("events", []Binding{
			{ID: keyaction.Filter, key: "/", Does: "filter", more: "filter by words, node:2 kind:crash key:x …", Synonyms: "search find", Do: openFilter, hint: onEvents},
			{ID: keyaction.NextMatch, key: "n", Does: "next match", more: "go to the next step that matches", Line: "goto STEP",
				Do: toMatch(1), why: []Reason{WhyBusy, whyNoMatch(1)}, hint: onMatches},
			{ID: keyaction.MatchBefore, key: "N", Does: "previous match", more: "go to the previous step that matches", Line: "goto STEP",
				Do: toMatch(-1), why: []Reason{WhyBusy, whyNoMatch(-1)}, hint: onMatches},
			{ID: keyaction.Follow, key: "F", Does: "follow", more: "filter by the selected item, or show all", Do: needsTool, hint: onEvents},
			{ID: keyaction.RaftLog, key: "v", Does: "show or hide raft's log messages", Do: toggleRaftLog, Taps: Taps{OfView: 10}},
		}),
		group("going back", []Binding{
			{ID: keyaction.PreviousReady, key: "(", Does: "previous Ready", more: "look at the previous Ready, or at the first news of a whole tick", Line: "prev",
				Do: Queued(previousReady), why: []Reason{whyNoReadies, whyBusyWithOther, WhyNoOlder}, button: "previous Ready"},
			{ID: keyaction.Back, key: "left", Does: "back", more: "look at the previous step", Line: "back", Synonyms: "rewind",
				Do: stepBack, why: []Reason{WhyBusy, WhyNoOlder}, hint: hint{urgent, offersStepBack}, Taps: Taps{OfView: 1}, button: "back"},
			{ID: keyaction.Forward, key: "right", Does: "forward", more: "look at the next step, or make a new one", Line: "forward",
				Do: Forward, why: []Reason{WhyBusy, whyNothingFollows}, hint: inLessonPast, Taps: Taps{OfView: 2}},
			{ID: keyaction.Back10, key: "[", Does: "10 back", more: "ten steps back", Line: "back 10",
				Do: look("back 10"), why: []Reason{WhyBusy, WhyNoOlder}, Taps: Taps{OfView: 3}},
			{ID: keyaction.Forward10, key: "]", Does: "10 forward", more: "ten steps forward", Line: "forward 10",
				Do: look("forward 10"), why: []Reason{WhyBusy, whyNoNewer}},
			{ID: keyaction.FirstStep, key: "{", Does: "first", more: "look at the first step", Line: "goto 0", Synonyms: "rewind start beginning",
				Do: lookAtOldest, why: []Reason{WhyBusy, WhyNoOlder}, hint: inLabPast, Taps: Taps{OfView: 4}},
			{ID: keyaction.Newest, key: "}", Does: "newest", more: "look at the newest step", Line: "goto STEP",
				Do: lookAtNewest, why: []Reason{WhyBusy, whyNoNewer}, hint: whenPossible, Taps: Taps{OfView: 5}},
			{ID: keyaction.GoThere, key: "o", Does: "go there", more: "look at the step of the selected item", Line: "goto STEP",
				Do: lookAtSelected, why: []Reason{WhyBusy, whyNoSelectedStep}, hint: onSelected, overlayButton: true},
			{ID: keyaction.BackOverAStage, key: "alt+s", Does: "back over a stage", more: "look at the step before the last stage", Line: "goto STEP",
				Do: backOver(seek.Stages), why: []Reason{WhyBusy, whyNone(seek.Stages)}},
			{ID: keyaction.BackOverAReady, key: "alt+r", Does: "back over a Ready", more: "look at the step before the last Ready", Line: "goto STEP",
				Do: backOver(seek.Readies), why: []Reason{WhyBusy, whyNone(seek.Readies)}},
			{ID: keyaction.BackOverAMessage, key: "alt+d", Does: "back over a message", more: "look at the step before the last delivery", Line: "goto STEP",
				Do: backOver(seek.Deliveries), why: []Reason{WhyBusy, whyNone(seek.Deliveries)}},
			{ID: keyaction.BackOverATick, key: "alt+t", Does: "back over a tick", more: "look at the step before the last tick", Line: "goto STEP",
				Do: backOver(seek.Rounds), why: []Reason{WhyBusy, whyNone(seek.Rounds)}},
			{ID: keyaction.Undo, key: "u", Does: "undo", more: "take back the last command", Line: "undo",
				Do: func(m *Model) { Undo(m, func() {}) }, why: []Reason{whyFixed, WhyBusy}, offeredIf: canUndo, hint: whenPaused, Taps: Taps{OfCluster: 4},
				notInLive: "a live cluster cannot be undone, because its steps cannot be repeated"},
			{ID: keyaction.Redo, key: "ctrl+r", Taps: Taps{OfCluster: 4}, Does: "redo", more: "run the undone command again", Line: "redo", Do: redo, why: []Reason{whyFixed, WhyBusy},
				notInLive: "a live cluster cannot be undone, because its steps cannot be repeated"},
			{ID: keyaction.Conflict, key: "!", Does: "conflict", more: "switch between a violation's two steps", Line: "goto STEP",
				Do: lookAtConflict, why: []Reason{WhyBusy, whyNoViolation}, hint: whenPossible, Taps: Taps{OfView: 6}},
			{ID: keyaction.Branches, key: "B", Taps: Taps{OfCluster: 5}, Does: "branches", more: "go to another branch, rename or delete it", Line: "branch NAME",
				Do: needsTool, why: []Reason{whyFixed, WhyBusy}, notInLive: "a live cluster has no branches, because its steps cannot be repeated"},
			{ID: keyaction.FreshCluster, key: "C", Does: "settings …", more: "other settings, many seeds, new cluster", Line: "cluster seed=S", Synonyms: "reset rerun PreVote",
				Do: needsTool, why: []Reason{whyFixed, WhyBusy}, notInLive: "a live session has only one cluster"},
			{ID: keyaction.Breakpoint, key: "b", Does: "breakpoints", more: "pause at a message, field, stage, line …", Line: "breakpoint COND",
				Do: needsTool, why: []Reason{WhyBusy}, hint: onReadyView, caption: func(m *State) string { return m.T("break here") }},
		}),
		group("the program", []Binding{
			{ID: keyaction.Try, key: "a", Does: "try it", more: "start a cluster of your own from here",
				why: []Reason{whyNoPresenter}, hint: forStudents},
			{ID: keyaction.Class, key: "A", Does: "class", more: "look at the clusters of your students",
				why: []Reason{unsupplied("this key is for the teacher of a class; raftviz serve LESSON starts one")}, hint: last},
			{ID: keyaction.Command, key: ":", Does: "command", more: "type a command", Do: PromptWith(""), hint: always, Taps: Taps{OfCluster: 7}},
			{ID: keyaction.HomeScreen, key: "H", Does: "home screen", more: "what to do first: the course, examples …",
				Do: needsTool, why: []Reason{WhyBusy}, button: "home"},
			{ID: keyaction.Help, key: "?", Does: "help", more: "show this help", Do: needsTool, hint: last},
			{ID: keyaction.Leave, key: "esc", Does: "back", more: "stop, or leave an old step, zoom, filter …", Do: back, hint: whileRunning},
			{ID: keyaction.Quit, key: "q", Taps: Taps{OfCluster: 8}, Does: "quit", more: "leave this screen; on the first screen, quit raftviz", Synonyms: "exit", Do: Quit, hint: last},
			{ID: keyaction.Redraw, key: "ctrl+l", Does: "draw the screen again", Do: func(m *Model) { m.Async(tea.ClearScreen) }},
			{ID: keyaction.QuitAnywhere, key: "ctrl+c", Does: "quit, also from a dialog"},
			{ID: keyaction.Suspend, key: "ctrl+z", Does: "suspend raftviz"},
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
func unsupplied(why say.Word) Reason { return func(m *State) string { return m.Say(why) } }

// whyNoPresenter also names the key for members, because people take "a" for "add".
func whyNoPresenter(m *State) string {
	why := m.T("this key is for the shared screen of a class")
	if members := m.Keys.Row(keyaction.Members); members.isInBottomLine(m) && m.Keys.Allows(m, keyaction.Members.Name()) {
		return m.Status.Join(why, m.F("%s adds a node", m.Keys.Of(keyaction.Members)))
	}
	return m.Status.Join(why, m.F("%s shows the keys", m.Keys.Of(keyaction.Help)))
}

// group sets the heading of rows in the help.
func group(heading say.Word, rows []Binding) []Binding {
	for i := range rows {
		rows[i].Group = heading
	}
	return rows
}

// viewKeys returns a key for each view: 1, 2, 3 …
func viewKeys() (rows []Binding) {
	for p := range frame.Pages {
		rows = append(rows, Binding{ID: keyaction.View(p), key: fmt.Sprint(int(p) + 1), Does: p.String(), Do: func(m *Model) { m.chooseView(p) }})
	}
	return rows
}

// nodeKeys returns a key for each node: alt+1, alt+2, alt+3 …
func nodeKeys() (rows []Binding) {
	for number := 1; number <= view.MaxNodes; number++ {
		choose := func(m *Model) { m.chooseNode(cmp.Or(m.Viewer.View().Numbered(number), view.NodeID(number))) }
		rows = append(rows, Binding{ID: keyaction.Node(number), key: fmt.Sprint("alt+", number), Label: "alt-1 … 9", Does: "select the node with this number", Do: choose})
	}
	return rows
}

// lessonKeys returns the keys of a lesson. While its action is impossible, a key does the same as without a lesson.
// The mode supplies the action. why is for a mode that does not.
func lessonKeys() []Binding {
	whyNotPresented := unsupplied("the lesson is not being presented")
	rows := []Binding{
		{ID: keyaction.LessonNext, key: "space enter", Does: "next", why: []Reason{whyFixed}, hint: always, button: "step"},
		{ID: keyaction.LessonBack, key: "backspace", Does: "back", why: []Reason{whyFixed}, hint: always, button: "back"},
		{ID: keyaction.LessonPresentNext, key: "pgdown", Does: "next, from a remote control", why: []Reason{whyNotPresented}},
		{ID: keyaction.LessonPresentBack, key: "pgup", Does: "back, from a remote control", why: []Reason{whyNotPresented}},
		{ID: keyaction.LessonReplay, key: "@", Does: "replay", why: []Reason{whyFixed}, hint: always, yields: true, Taps: Taps{OfCluster: 5}},
		{ID: keyaction.LessonSteps, key: "L", Does: "steps", hint: always, button: "lesson"},
		{ID: keyaction.LessonText, key: "Q", Does: "hide text", more: "hide the text, and keep the picture and the question", hint: always, yields: true},
		{ID: keyaction.LessonChecks, key: "E", Does: "show the step's commands and checks", yields: true, Taps: Taps{OfCluster: 6}, gesture: "tap to"},
		{ID: keyaction.LessonReadOn, key: "J", Does: "scroll the text down", yields: true, gesture: "swipe"},
		{ID: keyaction.LessonReadBack, key: "K", Does: "scroll the text up", yields: true, gesture: "swipe"},
		{ID: keyaction.LessonHint, key: "I", Does: "task: show the next hint", why: []Reason{whyFixed}, yields: true},
		{ID: keyaction.LessonAgain, key: "C", Does: "task: start again", why: []Reason{whyFixed}, yields: true},
		{ID: keyaction.LessonSolution, key: "Y", Does: "task: play the solution", why: []Reason{whyFixed}, yields: true},
		{ID: keyaction.LessonSkip, key: "X", Does: "task: skip it", why: []Reason{whyFixed}, yields: true, button: "skip"},
	}
	hint := always // there is one hint for all answers
	for i := 1; i <= walkthrough.MaxOptions; i++ {
		rows = append(rows, Binding{ID: keyaction.Answer(i), key: fmt.Sprint(i), Label: "1 … 9", Does: "answer", hint: hint})
		hint = never
	}
	for i := range rows {
		rows[i].Place = OnLesson
	}
	return rows
}

// overlayKeys returns the keys of the overlays. Each overlay does the actions itself.
func overlayKeys() []Binding {
	return []Binding{
		{ID: keyaction.MenuChoose, Place: InMenu, key: "enter", Does: "choose", hint: always},
		{ID: keyaction.MenuDown, Place: InMenu, key: "down j tab", Does: "down", hint: always},
		{ID: keyaction.MenuUp, Place: InMenu, key: "up k shift+tab", Does: "up", hint: always},
		{ID: keyaction.MenuClose, Place: InMenu, key: "esc q", Does: "close", hint: always, overlayButton: true},
		{ID: keyaction.MenuNextNode, Place: InMenu, key: "right", Does: "next node"},
		{ID: keyaction.MenuFirst, Place: InMenu, key: "home", Does: "go to the top"},
		{ID: keyaction.MenuLast, Place: InMenu, key: "end", Does: "go to the end"},
		{ID: keyaction.MenuPreviousNode, Place: InMenu, key: "left", Does: "previous node"},

		{ID: keyaction.DialogClose, Place: InPager, key: "esc q enter ?", Does: "close", hint: always, overlayButton: true},
		{ID: keyaction.DialogDown, Place: InPager, key: "down j", Does: "down", hint: always},
		{ID: keyaction.DialogUp, Place: InPager, key: "up k", Does: "up"},
		{ID: keyaction.DialogCopy, Place: InPager, key: "y", Does: "copy", hint: always, overlayButton: true},
		{ID: keyaction.DialogSearch, Place: InPager, key: "/", Does: "search", hint: always},
		{ID: keyaction.DialogPageDown, Place: InPager, key: "space pgdown ctrl+d f", Does: "page down", hint: always},
		{ID: keyaction.DialogPageUp, Place: InPager, key: "pgup ctrl+u b", Does: "page up"},
		{ID: keyaction.DialogNextPlace, Place: InPager, key: "n", Does: "next match"},
		{ID: keyaction.DialogPlaceBefore, Place: InPager, key: "N", Does: "previous match"},
		{ID: keyaction.DialogRight, Place: InPager, key: "right l", Does: "right"},
		{ID: keyaction.DialogLeft, Place: InPager, key: "left h", Does: "left"},
		{ID: keyaction.DialogToTheTop, Place: InPager, key: "home g", Does: "go to the top"},
		{ID: keyaction.DialogToTheEnd, Place: InPager, key: "end G", Does: "go to the end"},

		{ID: keyaction.SearchKeep, Place: inSearch, key: "enter", Does: "done", hint: always},
		{ID: keyaction.SearchCancel, Place: inSearch, key: "esc", Does: "cancel", hint: always, overlayButton: true},

		{ID: keyaction.FormEnter, Place: InForm, key: "enter", Does: "next field, then put", hint: always, overlayButton: true},
		{ID: keyaction.FormNextField, Place: InForm, key: "tab down", Does: "next field", hint: always},
		{ID: keyaction.FormPreviousField, Place: InForm, key: "shift+tab up", Does: "previous field"},
		{ID: keyaction.FormClose, Place: InForm, key: "esc", Does: "close", hint: always, overlayButton: true},

		{ID: keyaction.PromptRun, Place: inPrompt, key: "enter", Does: "run", hint: always, overlayButton: true},
		{ID: keyaction.PromptComplete, Place: inPrompt, key: "tab", Does: "complete", hint: always},
		{ID: keyaction.PromptCompleteBack, Place: inPrompt, key: "shift+tab", Does: "previous completion"},
		{ID: keyaction.PromptOlderLine, Place: inPrompt, key: "up", Does: "older line", hint: always},
		{ID: keyaction.PromptNewerLine, Place: inPrompt, key: "down", Does: "newer line", hint: always},
		{ID: keyaction.PromptClose, Place: inPrompt, key: "esc", Does: "close", hint: always, overlayButton: true},

		{ID: keyaction.FilterKeep, Place: inFilter, key: "enter", Does: "keep the filter", hint: always, overlayButton: true},
		{ID: keyaction.FilterComplete, Place: inFilter, key: "tab", Does: "complete", hint: always},
		{ID: keyaction.FilterCompleteBack, Place: inFilter, key: "shift+tab", Does: "previous completion"},
		{ID: keyaction.FilterCancel, Place: inFilter, key: "esc", Does: "cancel", hint: always, overlayButton: true},
	}
}

// loopKeys returns the keys that work while a line of the code pane is selected. They come before those of the main screen.
func loopKeys() []Binding {
	changes := []Reason{WhyNoChange, whyLoopIsFixed}
	rows := []Binding{
		{ID: keyaction.WhatBreaks, key: "!", Does: "what breaks?", more: "search for a run in which this loop does harm", Line: WhatBreaksLine,
			Do: needsTool, why: []Reason{WhyNoChange, whyNothingToSearch}, button: "what breaks?"},
		{ID: keyaction.SwitchCall, key: "x", Does: "on / off", more: "switch the call off, or on again", Line: "loop all …",
			Do: needsTool, why: changes, button: "on / off"},
		{ID: keyaction.EarlierCall, key: "- shift+up", Does: "earlier", more: "move the call up", Line: "loop all …",
			Do: needsTool, why: changes, button: "earlier"},
		{ID: keyaction.LaterCall, key: "+ = shift+down", Does: "later", more: "move the call down", Line: "loop all …",
			Do: needsTool, why: changes, button: "later"},
	}
	for i := range rows {
		rows[i].Place = inLoop
	}
	return rows
}

// walkKeys returns the keys that only a user's program has. Package debugger binds their actions.
func walkKeys() []Binding {
	rows := []Binding{
		{ID: keyaction.NextLine, key: "J", Does: "line", more: "show the node's next line, also in a call or another goroutine", Synonyms: "walk into debugger",
			Do: needsTool},
		{ID: keyaction.PreviousLine, key: "K", Does: "back", more: "show the node's previous line", Do: needsTool},
		{ID: keyaction.StepOver, key: "X", Does: "over", more: "go to the next line of this function, over its calls", Do: needsTool},
		{ID: keyaction.StepOut, key: "E", Does: "out", more: "go out of this function, to its caller", Synonyms: "return finish", Do: needsTool},
		{ID: keyaction.FollowSend, key: "Y", Does: "follow", more: "go from a send on a channel to its receiver, or back",
			Do: needsTool, caption: func(m *State) string { return m.Within("send", "follow") }},
		{ID: keyaction.Calls, key: "L", Does: "calls", more: "list the calls and the functions, and go to one; or type :FILE:LINE", Do: needsTool},
	}
	for i := range rows {
		rows[i].Place, rows[i].why, rows[i].yields = InProgram, []Reason{WhyNoLines}, true
	}
	return rows
}

func newKeymap(in *lang.Language) Keymap {
	return Keymap{language: in, keys: keyTable(), hidden: keyaction.View(frame.ReportPage)}
}

// ActionsWith returns all actions and their keys, after applying a user's key configuration.
func ActionsWith(keys map[string][]string) []config.Action {
	m := newKeymap(&lang.English)
	m.remap(keys)
	var actions []config.Action
	for _, b := range m.keys {
		place := b.Place.String()
		if b.ID == keyaction.View(frame.ReportPage) {
			place = "in a recording" // there its key shows no other view: see Keymap.hidden
		}
		if b.isForEntries() {
			place = "on a log entry"
		}
		actions = append(actions, config.Action{
			Name: b.ID.Name(), Place: place, Does: cmp.Or(b.more, b.Does), Keys: b.keys,
			Fixed: b.fixed(),
			Typed: b.Place == inSearch || b.Place == InForm || b.Place == inPrompt || b.Place == inFilter,
		})
	}
	return actions
}
