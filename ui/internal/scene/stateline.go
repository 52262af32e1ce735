package scene

import (
	"slices"
	"strconv"
	"strings"

	"raftviz/cluster/say"
	"raftviz/cluster/walltime"
	"raftviz/ui/frame"
	"raftviz/ui/grid"
	"raftviz/ui/paint"
	"raftviz/ui/screen/keyaction"
)

// This file draws the borders above and below the caption. frame.Layout has their slots.

// drawStateLine draws the alert, and whether the schedule plays. A recording has its time there.
func drawStateLine(f *frame.Frame, c grid.Canvas, l *frame.Layout) {
	slot := c.Sub(l.Alert)
	drawRight(slot, formatAlert(f, l).within(slot.W()))
	if isCalm(f) {
		return
	}
	state := formatPlaying(f)
	if f.Recorded() {
		state = slices.Concat(onlySign(state), []paint.Piece{paint.Plain(" ")}, formatTime(f))
	}
	drawPlaying(f, c.Sub(l.Playing), state)
}

// formatAlert returns the wordings for the slot of the alert.
func formatAlert(f *frame.Frame, l *frame.Layout) forms {
	if isCalm(f) {
		return warningsOfPage(f)
	}
	alert, note := alerts(f), formatNote(f, l)
	if f.Past() && isWrong(alert[0]) { // it would seem to be about the present
		return slices.Concat(forms{joinTexts(note[0], alert[0])}, say.Each(alert, func(form []paint.Piece) []paint.Piece {
			return slices.Concat(note[1], []paint.Piece{paint.Plain(" ")}, form)
		}))
	}
	return withNote(alert, note)
}

// drawRight draws a text at the right end of a slot, and cuts it to that slot.
func drawRight(slot grid.Canvas, text []paint.Piece) {
	paint.Write(slot, max(slot.W()-paint.Width(text), 0), 0, slot.W(), text...)
}

// drawPlaying draws the state of playing, or only its sign. A click on it plays or pauses.
func drawPlaying(f *frame.Frame, slot grid.Canvas, state []paint.Piece) {
	drawRight(slot, forms{state, state[:min(len(state), 1)], onlySign(state)}.within(slot.W()))
	press(f, slot, grid.Rect{W: slot.W(), H: 1}, keyaction.Play.Name())
}

// formatPlaying is playing, but it is not green while the cluster cannot commit entries.
func formatPlaying(f *frame.Frame) []paint.Piece {
	state := playing(f)
	if state == nil || state[0].Style != paint.Good {
		return state
	}
	if _, texts := trouble(f); texts != nil {
		state[0].Style = paint.Warn
	}
	return state
}

// onlySign returns the symbol with which a result of playing begins.
func onlySign(state []paint.Piece) []paint.Piece {
	if state == nil {
		return nil
	}
	sign, _, _ := strings.Cut(state[0].Text, " ")
	return []paint.Piece{paint.In(state[0].Style, sign)}
}

func formatTime(f *frame.Frame) []paint.Piece {
	if at := f.View().Time(); at != 0 {
		return paint.CellOf(paint.Strong, walltime.String(at))
	}
	return paint.CellOf(paint.Strong, f.T("time unknown"))
}

// alerts says what is wrong with the cluster, or else that it is safe.
func alerts(f *frame.Frame) forms {
	if style, texts := trouble(f); texts != nil {
		return withTrouble(safety(f), style, texts)
	}
	return safety(f)
}

func isWrong(alert []paint.Piece) bool {
	return alert[0].Style == paint.Bad || alert[0].Style == paint.Warn
}

// withNote puts the wordings of a note before those of an alert. An alert gives up no word for a note, but "safe" gives way.
func withNote(alert, note forms) (all forms) {
	for _, form := range note {
		all = append(all, joinTexts(form, alert[0]))
	}
	if !isWrong(alert[0]) {
		all = append(all, note...)
	}
	return append(all, alert...)
}

// formatNote says that the shown step is an older one, or what the boxes and the clock cannot tell. It returns nil for nothing.
func formatNote(f *frame.Frame, l *frame.Layout) forms {
	v, past := f.View(), paint.In(paint.Warn, "◀")
	switch {
	case f.Past():
		return forms{{past, paint.Label(" " + f.T("step ") + strconv.Itoa(v.Step) + f.F(" of %d", f.Newest))}, {past}}
	case hasBoxes(l) && (len(v.Leaders()) > 1 || v.KnownLeader() != v.Leader()):
		return leaderAndTerm(f)[1:]
	case f.Lesson != nil && !hasBoxes(l) && l.Faults.Empty(): // it has no foot that names the leader
		return leaderAndTerm(f)
	case f.Lesson != nil: // it ticks single nodes to set its scene
		return nil
	}
	if extra := formatExtraTicks(f); extra != nil {
		return forms{extra}
	}
	return nil
}

// drawFoot draws the border below a caption at the bottom. It has what the title and the boxes of the cluster have in view 1.
func drawFoot(f *frame.Frame, c grid.Canvas, l *frame.Layout) {
	row := inBorder(c.Sub(l.Foot), l)
	end := row.W() - 1
	if f.Zoom != frame.NoPane {
		zoom := frame.Hint{Key: f.Key(keyaction.Zoom.Name(), "z"), Does: f.T("all panes"), Action: keyaction.Zoom.Name()}
		end = drawKeyAtEnd(f, row, zoom) - 2
	}
	if hasBoxes(l) {
		return
	}
	middle := row.W() * 9 / 20
	paint.Write(row, 1, 0, middle-2, describe(f, f.Title).within(middle-3)...)
	paint.Write(row, middle, 0, end, leaderAndTerm(f).within(end-middle)...)
}
