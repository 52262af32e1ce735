// Package keyaction has the IDs of the screen's actions. Their rows are in ui/screen/input_keys_table.go.
package keyaction

import (
	"strconv"

	"raftviz/ui/frame"
)

// ID identifies an action, and nil is none. It is an interface because a string type would accept any misspelt literal.
type ID interface {
	// Name returns the name in configuration files, in frames and in the page. A released name never changes.
	Name() string
}

type name string

func (n name) Name() string { return string(n) }

// View returns the action that shows a view.
func View(p frame.Page) ID { return views[p] }

// views is built once, because each frame asks for all of them.
var views = func() (ids [frame.AllPages]ID) {
	for p := range ids {
		ids[p] = name("view-" + frame.Page(p).String())
	}
	return ids
}()

// Node returns the action that selects the node with a number.
func Node(number int) ID { return name("node-" + strconv.Itoa(number)) }

// Answer returns the action that chooses an option of a lesson's question. Options count from 1.
func Answer(option int) ID { return name("lesson-answer-" + strconv.Itoa(option)) }

// The actions of the main screen.
const (
	NextTick         name = "next-tick"
	PreviousTick     name = "previous-tick"
	NextReady        name = "next-ready"
	Step             name = "step"
	Play             name = "play"
	Faster           name = "faster"
	Slower           name = "slower"
	Stage            name = "stage"
	Ready            name = "ready"
	Tick             name = "tick"
	TickAll          name = "tick-all"
	Settle           name = "settle"
	Until            name = "until"
	Deliver          name = "deliver"
	Drop             name = "drop"
	Duplicate        name = "duplicate"
	Put              name = "put"
	Get              name = "get"
	Campaign         name = "campaign"
	Members          name = "members"
	Snapshot         name = "snapshot"
	Faults           name = "faults"
	Crash            name = "crash"
	Restart          name = "restart"
	Repair           name = "repair"
	NextView         name = "next-view"
	PreviousView     name = "previous-view"
	Zoom             name = "zoom"
	Source           name = "source"
	Unfold           name = "unfold"
	Numbers          name = "numbers"
	NextPane         name = "next-pane"
	PreviousPane     name = "previous-pane"
	Down             name = "down"
	Up               name = "up"
	PageDown         name = "page-down"
	PageUp           name = "page-up"
	Last             name = "last"
	First            name = "first"
	NextPlace        name = "next-place"
	PreviousPlace    name = "previous-place"
	NextNode         name = "next-node"
	PreviousNode     name = "previous-node"
	Inspect          name = "inspect"
	ExactReady       name = "exact-ready"
	Copy             name = "copy"
	WholeCaption     name = "whole-caption"
	FollowNode       name = "follow-node"
	Filter           name = "filter"
	NextMatch        name = "next-match"
	MatchBefore      name = "match-before"
	Follow           name = "follow"
	RaftLog          name = "raft-log"
	PreviousReady    name = "previous-ready"
	Back             name = "back"
	Forward          name = "forward"
	Back10           name = "back-10"
	Forward10        name = "forward-10"
	FirstStep        name = "first-step"
	Newest           name = "newest"
	GoThere          name = "go-there"
	BackOverAStage   name = "back-over-a-stage"
	BackOverAReady   name = "back-over-a-ready"
	BackOverAMessage name = "back-over-a-message"
	BackOverATick    name = "back-over-a-tick"
	Undo             name = "undo"
	Redo             name = "redo"
	Conflict         name = "conflict"
	Branches         name = "branches"
	FreshCluster     name = "fresh-cluster"
	Breakpoint       name = "breakpoint"
	Try              name = "try"
	Class            name = "class"
	Command          name = "command"
	HomeScreen       name = "home-screen"
	Help             name = "help"
	Leave            name = "leave"
	Quit             name = "quit"
	Redraw           name = "redraw"
	QuitAnywhere     name = "quit-anywhere"
	Suspend          name = "suspend"
)

// The actions on the Ready loop in the code pane.
const (
	ChangeLoop  name = "change-loop"
	WhatBreaks  name = "what-breaks"
	SwitchCall  name = "switch-call"
	EarlierCall name = "earlier-call"
	LaterCall   name = "later-call"
)

// The actions of a lesson.
const (
	LessonNext        name = "lesson-next"
	LessonBack        name = "lesson-back"
	LessonPresentNext name = "lesson-present-next"
	LessonPresentBack name = "lesson-present-back"
	LessonReplay      name = "lesson-replay"
	LessonSteps       name = "lesson-steps"
	LessonChecks      name = "lesson-checks"
	LessonReadOn      name = "lesson-read-on"
	LessonReadBack    name = "lesson-read-back"
	LessonText        name = "lesson-text"
	LessonHint        name = "lesson-hint"
	LessonAgain       name = "lesson-again"
	LessonSolution    name = "lesson-solution"
	LessonSkip        name = "lesson-skip"
)

// The actions of a walk through the lines of a user's program.
const (
	NextLine     name = "next-line"
	PreviousLine name = "previous-line"
	StepOver     name = "step-over"
	StepOut      name = "step-out"
	FollowSend   name = "follow-send"
	Calls        name = "calls"
)

// The actions of overlays.
const (
	MenuChoose       name = "menu-choose"
	MenuDown         name = "menu-down"
	MenuFirst        name = "menu-first"
	MenuLast         name = "menu-last"
	MenuUp           name = "menu-up"
	MenuClose        name = "menu-close"
	MenuNextNode     name = "menu-next-node"
	MenuPreviousNode name = "menu-previous-node"

	DialogClose       name = "dialog-close"
	DialogDown        name = "dialog-down"
	DialogUp          name = "dialog-up"
	DialogCopy        name = "dialog-copy"
	DialogSearch      name = "dialog-search"
	DialogPageDown    name = "dialog-page-down"
	DialogPageUp      name = "dialog-page-up"
	DialogNextPlace   name = "dialog-next-place"
	DialogPlaceBefore name = "dialog-place-before"
	DialogRight       name = "dialog-right"
	DialogLeft        name = "dialog-left"
	DialogToTheTop    name = "dialog-to-the-top"
	DialogToTheEnd    name = "dialog-to-the-end"

	SearchKeep   name = "search-keep"
	SearchCancel name = "search-cancel"

	FormEnter         name = "form-enter"
	FormNextField     name = "form-next-field"
	FormPreviousField name = "form-previous-field"
	FormClose         name = "form-close"

	PromptRun          name = "prompt-run"
	PromptComplete     name = "prompt-complete"
	PromptCompleteBack name = "prompt-complete-back"
	PromptOlderLine    name = "prompt-older-line"
	PromptNewerLine    name = "prompt-newer-line"
	PromptClose        name = "prompt-close"

	FilterKeep         name = "filter-keep"
	FilterComplete     name = "filter-complete"
	FilterCompleteBack name = "filter-complete-back"
	FilterCancel       name = "filter-cancel"
)
