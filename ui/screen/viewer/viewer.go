// Package viewer has what the panes of a screen show: the steps of a branch, which of them is visible, and what the user
// has selected and filtered in them. It keeps the selection valid when the steps change.
//
// It reads steps, the player and the lesson. It runs no command, and knows neither keys nor overlays.
package viewer

import (
	"raftviz/cluster/explain/readycause"
	"raftviz/ui/frame"
	"raftviz/ui/internal/caption/subject"
	"raftviz/ui/internal/pane/memo"
	"raftviz/ui/internal/pane/ringlayout"
	"raftviz/ui/internal/summary"
	"raftviz/ui/lang"
	"raftviz/ui/lessons/lessonstate"
	"raftviz/ui/screen/cmdrunner"
	"raftviz/ui/screen/player"
)

// Viewer is the state of the panes. A copy can be changed to draw another picture.
type Viewer struct {
	language *lang.Language
	player   *player.Player
	lesson   func() *lessonstate.Walk
	traits   Traits

	trace   trace
	summary summary.Summary
	state   cmdrunner.State
	// report is that of a recording, nil for other steps.
	report *frame.Report
	// at is the number of the shown step. It is the step that the session looks at, or the newest one while a command runs.
	at int
	// inTransit is set in the copy that draws a step on the way to the next Ready.
	inTransit bool

	selection
	search
	stack askedStack

	texts frame.Texts
	memo  memo.Cache
	tick  tickCache
}

// Traits reports whether the cluster runs by the wall clock, and whether the screen shows the steps that another one plays.
type Traits func() (realTime, copiesPlay bool)

// New returns a viewer without steps. It gives the language the names of the members. lesson returns the shown lesson, nil
// for none.
func New(in *lang.Language, p *player.Player, lesson func() *lessonstate.Walk, traits Traits) Viewer {
	return Viewer{language: in, player: p, lesson: lesson, traits: traits, selected: 1, texts: frame.Texts{}, memo: memo.Cache{}}
}

// Passing returns a copy that shows a step on the way to the shown one.
func (v *Viewer) Passing(step int) *Viewer {
	passing := *v
	passing.at, passing.inTransit = max(step, v.trace.oldest), true
	passing.Adapt()
	return &passing
}

// DropTexts forgets the texts of earlier frames, because the language has changed.
func (v *Viewer) DropTexts() { v.texts = frame.Texts{} }

func (v *Viewer) hasLesson() bool { return v.lesson() != nil }

func (v *Viewer) isRealTime() bool {
	realTime, _ := v.traits()
	return realTime
}

// Content returns a frame with the data of the panes.
func (v *Viewer) Content() *frame.Frame {
	f := &frame.Frame{
		Language:   *v.language,
		Title:      v.language.T("lab"),
		About:      v.language.F("seed %d", v.state.Settings.Seed),
		Copied:     v.trace.lab != nil && v.trace.lab.Copied(),
		Program:    v.trace.program,
		Step:       v.Step,
		At:         v.at,
		Oldest:     v.trace.oldest,
		Newest:     v.Newest(),
		Settings:   v.state.Settings,
		Summary:    &v.summary,
		Texts:      v.texts,
		Memo:       v.memo,
		Playing:    v.player.On() || v.ClusterRuns(),
		Speed:      v.player.Speed.String(),
		Motion:     v.player.Motion.Left(),
		Page:       v.page,
		Ring:       v.ring,
		Level:      v.level(),
		Focus:      v.Pane(),
		Cursors:    v.cursors,
		Tops:       v.tops,
		Raft:       v.raftLog,
		Found:      v.found,
		RealSource: v.opensCall,
		Unfolded:   v.unfolded,
		Commands:   func(i int) string { return frame.BriefLine(v.state.Command(i)) },
	}
	f.Breakpoints = v.state.Breakpoints
	f.Cursors[frame.SourcePane] = v.Cursor(frame.SourcePane)
	v.Situation().Subject().Show(f)
	if !v.hasLesson() { // later rows could give away an answer
		f.SeenUpTo = v.seenUpTo
	}
	if v.ShowsTickBox() {
		f.Tick = v.shownTick()
	}
	if !v.View().IsRecorded() {
		f.Timers = v.tickOfStep
	}
	if v.trace.lab != nil {
		f.Breaches = v.trace.lab.History.Breaches(v.at)
		f.Causes, f.Stack = readycause.At(v.trace.lab.Kept(), v.at), v.shownStack()
		f.ExactReadies = v.trace.lab.ExactReadies()
	}
	v.showExact(f)
	if v.RecordsLines() {
		f.Lines, f.Hanging = v.trace.lab.Processes().Lines, v.trace.lab.Processes().HangingRequests
	}
	f.ShowsCode = v.showsCode || f.Stack != nil
	if v.zoom || f.Stack != nil && v.stack.zooms && f.Focus == frame.SourcePane {
		f.Zoom = f.Focus
	}
	if len(v.state.Branches) > 1 {
		f.Branch = v.state.Branch.Name
	}
	return f
}

// Situation returns everything that decides what the screen is about.
func (v *Viewer) Situation() subject.Situation {
	realTime, copiesPlay := v.traits()
	return subject.Situation{
		Steps: subject.Steps{
			Lab: v.trace.lab, Kept: v.trace.kept, Summary: &v.summary, Oldest: v.trace.oldest, At: v.at,
			Plays: v.Playing(), Passes: v.inTransit || copiesPlay, Live: realTime, Recorded: v.Recorded(), InLesson: v.hasLesson(),
			Tick: v.shownTick(),
		},
		Choice: v.Choice(),
	}
}

// level returns the level of the shown view.
func (v *Viewer) level() ringlayout.Level {
	switch {
	case !v.showsRing():
		return ringlayout.NoRing
	case v.hasLesson():
		if detail := v.lesson().Detail(); detail.HasNumbers() || v.lessonHasNumbers && detail.HasReady() {
			return ringlayout.WithNumbers
		}
		return ringlayout.WithoutNumbers
	case v.hidesNumbers:
		return ringlayout.WithoutNumbers
	}
	return ringlayout.WithNumbers
}

// showExact adds the state of the exact Ready to a frame. While the user goes by ticks, the pane has a Ready of the shown tick or none.
func (v *Viewer) showExact(f *frame.Frame) {
	f.Exact = frame.Exact{IsOpen: v.exact.isOpen, Unfolded: v.exact.unfolded}
	tick := v.shownTick()
	if f.Exact.ByTicks = tick != nil; tick == nil || !v.exact.isOpen {
		return
	}
	isOfTick := func() bool { // after a further command, the summary begins behind the Readies of the tick
		last := len(f.Ready) - 1
		return last >= 0 && (f.Ready[last].Step > tick.Before.Step || f.Ready[last].Tick == v.View().Tick)
	}
	if f.KeepsReady && !isOfTick() {
		f.Ready, f.KeepsReady = frame.ReadySteps(f.Step, f.ReadyNode(), f.Oldest, f.At), false
	}
	switch {
	case f.InProgress():
	case isOfTick():
		f.IsReadyOfTick = true
	default:
		f.Ready, f.IsReadyOfTick = nil, false
	}
}
