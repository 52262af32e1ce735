package ui

import (
	"errors"
	"slices"
	"strings"

	"raftviz/cluster"
	"raftviz/cluster/moment"
	"raftviz/cluster/say"
)

// narrator is the mode of a lab that a newcomer has opened from the home screen. It says what happens in the cluster.
type narrator struct {
	labMode
	// example is nil if the user steps by hand. script has its lines, and end is their last step.
	example *example
	script  []string
	end     int
}

func (n *narrator) traits() traits {
	t := n.labMode.traits()
	t.narrated, t.reopens = true, n.example != nil
	if n.example != nil && n.example != &examples[0] { // after the election, users go on with its cluster
		t.back = say.Word("Back to the example")
	}
	return t
}

// start runs the script of the example. Then it plays the example, or shows what it is about.
func (n *narrator) start(m *Model, lines []string) {
	e := n.example
	if e == nil {
		n.labMode.start(m, lines)
		return
	}
	m.begin(lines[0], func(out outcome) {
		switch {
		case out.err != nil && !errors.As(out.err, new(*cluster.Violated)): // the script expects a violation
			m.fail(out, len(lines)-1)
		case len(lines) > 1:
			n.start(m, lines[1:])
		default:
			m.page, m.selected, m.pinned, n.end, m.unsaved = e.page, e.node, e.about != "", m.at, false
			if e.about == "" {
				m.play.Speed = narratedSpeed
				togglePlay(m)
			} else {
				n.tell(m, m.at)
			}
		}
	})
}

// hasOwnCommands reports whether there are other commands than the script of an example and the steps of the player.
func (n *narrator) hasOwnCommands(commands []string) bool {
	return n.example == nil || slices.ContainsFunc(commands, func(line string) bool {
		return !slices.Contains(n.script, line) && !strings.HasPrefix(line, "step")
	})
}

// tell shows in the status row what happens at the shown step, and what the user can do next. before is the step
// that was shown before. If the cluster plays, tell pauses it at the end of each part of the story.
func (m *Model) tell(before int) {
	if n, ok := m.mode.(*narrator); ok {
		n.tell(m, before)
	}
}

func (n *narrator) tell(m *Model, before int) {
	if e := n.example; e != nil && e.about != "" && m.at == n.end && !m.past() && !n.hasOwnCommands(m.state.commands) {
		m.explain(m.Say(e.about) + " " + m.F("This is the end: %s and then %s play it from the start.", m.keyOf("first-step"), m.keyOf("play")))
		return
	}
	now := m.storyAt(m.at)
	if now.Text == nil {
		return
	}
	if m.play.On() && !m.past() && now.Ended && !m.storyAt(before).Ended {
		m.play.Pause()
		m.selectForPlaying(m.view())
	}
	text := m.Say(now.Text)
	node := m.node()
	explained := node != nil && node.ReadyWaiting && node.Ready == nil // by the pane of the Ready
	if _, elected := m.summary.Last(moment.Elected, m.at); !elected && !explained && !m.past() {
		text += " " + m.T("A Ready is raft's list of things to do: save these entries, send these messages, apply what is committed.")
	}
	switch {
	case now.Ended && m.play.On():
	case now.Ended && !m.past():
		text += " " + n.whatNext(m)
	case !m.play.On() && m.status.Line != m.nextStep(1): // somebody who steps knows these keys
		text += " " + m.F("Press %s to play on, or %s for the next step.", m.keyOf("play"), m.keyOf("step"))
	}
	m.explain(text)
}

// explain shows a text for a newcomer next to the last command. In Chinese, no space follows a sentence.
func (m *Model) explain(text string) {
	m.status.Explains, m.status.Note = true, strings.ReplaceAll(text, "。 ", "。")
}

// whatNext proposes what the user can do when nothing new happens by itself.
func (*narrator) whatNext(m *Model) string {
	v := m.view()
	switch l := v.Links; {
	case l != nil && len(l.Cut)+len(l.Groups) > 0:
		return m.F("Press %s and then h to heal every link, and %s to play on.", m.keyOf("faults"), m.keyOf("play"))
	case whyNoRestart(m) == "":
		return m.F("Press %s to restart %v, and %s to play on.", m.keyOf("restart"), m.nodeToRestart(), m.keyOf("play"))
	case len(m.summary.OperationsUpTo(m.at)) > 0:
		return m.F("Press %s and then %s to play it all again, %s to crash %v, or %s for what to do next.",
			m.keyOf("first-step"), m.keyOf("play"), m.keyOf("crash"), m.selected, m.keyOf("home-screen"))
	case m.selected == v.Leader():
		return m.T("In its log, each box is an entry with its term, and a committed entry is filled.") + " " + m.F("Press %s to write a key, %s to crash the leader, or %s for what to do next.", m.keyOf("put"), m.keyOf("crash"), m.keyOf("home-screen"))
	}
	return m.F("Press %s to write a key, or %s for what to do next.", m.keyOf("put"), m.keyOf("home-screen"))
}
