package truth

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"raftviz/cluster/say"
	"raftviz/ui/frame"
	"raftviz/ui/grid"
	"raftviz/ui/internal/scene"
)

// This file compares the rows of an answer with each other, and with the header and "check". Each of two sentences can pass
// its own check, and a reader can still not believe both.

func init() {
	speakers = append(speakers, &speaker{name: "agreement", steps: 3, speak: askSideBySide, checks: agreementChecks()})
}

func askSideBySide(m *moment) {
	f, row := m.frame(frame.LogsPage, 1), new(string)
	f.Step, f.Summary, f.Newest = m.lab.Step, m.past, m.lab.Len()-1
	outputs := []say.Sayer{m.outputOf("why leader more")}
	if output, err := m.branch().session.Do("check"); err == nil { // it makes a step if it finds a violation
		outputs = append(outputs, output)
	}
	m.listen(topic{asked: "why leader", more: row}, func() {
		*row, _, _ = strings.Cut(drawInto(f, 240, 24).Render(grid.Plain()), "\n")
		say.English(say.Join(outputs, ""))
	})
	for _, n := range m.v.Nodes {
		m.askForMore(topic{asked: fmt.Sprintf("why %d", n.ID), id: n.ID})
		for _, index := range []uint64{n.Applied + 1, max(n.Log.Last(), 1)} {
			m.askForMore(topic{asked: fmt.Sprintf("why %d %d", n.ID, index), id: n.ID, index: index})
		}
	}
}

// agreementChecks has the sentences that say what can happen, each with the result of a replay that would deny it.
func agreementChecks() checks {
	return checks{
		"%v leads term %d, but cannot commit: it reaches %s": deniedBy(leaderCommitsAtOnce),
		"! %v cannot commit":              deniedBy(leaderCommitsAtOnce),
		"%v has no quorum without %s: %s": deniedBy(leaderCommitsAtOnce),
		"%v has no quorum without %s":     deniedBy(leaderCommitsAtOnce),

		"✗ quorum lost": deniedBy(anyLeaderLasts),
		"quorum lost since step %d: no voter reaches a majority": deniedBy(anyLeaderLasts),

		"%v leads and reaches a quorum": deniedBy(failsWithoutCause),

		"%v's entry %s is committed":              deniedBy(says("%d/%d is still not committed")),
		"it is applied: %v's applied index is %d": deniedBy(says("the applied index of %v is %d")),
		"it can never be committed, because it conflicts with a committed entry of another term": deniedBy(says(committedFormat, tryFormat)),

		"%s; leave it down, because a removed node can disrupt the members": deniedBy(func(s *statement) bool {
			return s.advises(fmt.Sprintf("restart %d", s.part(0).nodeID(0)))
		}),
		"%v lost its files in step %d, so it must not return with its old ID": deniedBy(func(s *statement) bool {
			return s.advises(fmt.Sprintf("restart %d", s.nodeID(0)))
		}),
		"in a replay, %s": deniedBy(differsFromNext),
	}
}

func deniedBy(denies func(s *statement) bool) check {
	return fact(func(s *statement) bool {
		if next := s.beside("next      %s"); next != nil {
			s.detail = "\n" + next.String()
		}
		return !denies(s)
	})
}

// beside returns the first other statement of the answer that has one of the formats, nil for none.
func (s *statement) beside(formats ...string) *statement {
	for _, other := range slices.Concat(s.earlier, s.later) {
		if slices.Contains(formats, other.format) {
			return other
		}
	}
	return nil
}

func says(formats ...string) func(*statement) bool {
	return func(s *statement) bool { return s.beside(formats...) != nil }
}

func (s *statement) advises(command string) bool {
	try := s.beside(tryFormat)
	return try != nil && slices.Contains(strings.Split(try.text(0), ", "), command)
}

// inNext returns the first statement with one of the formats that is not in the row "then", nil for none.
func (s *statement) inNext(formats ...string) *statement {
	if other := s.beside(formats...); other != nil && other.within(thenFormat) == nil {
		return other
	}
	return nil
}

// leaderCommitsAtOnce reports whether the leader in argument 0 commits in the replay, before a fault can have ended.
func leaderCommitsAtOnce(s *statement) bool {
	isOnlyLeader := leads(s.node(0)) && len(s.v.Leaders()) == 1 && s.inNext(electedFormat) == nil
	commit := s.inNext(committedFormat, quorumFormat, putsCommitFormat)
	return isOnlyLeader && (s.beside(putNowFormat) != nil || commit != nil && commit.within(inTickFormat) != nil)
}

// anyLeaderLasts reports whether the replay ends with a leader that commits a put.
func anyLeaderLasts(s *statement) bool { return s.inNext(putsCommitFormat) != nil }

// failsWithoutCause reports whether a leader commits nothing in the replay, and neither a cause nor an event explains this.
func failsWithoutCause(s *statement) bool {
	isExplained := s.beside("but %s", withPutFormat, electedFormat, "%v crashes", "%v stops with an error") != nil
	hasCause := s.beside("because   %s") != nil && !s.beginsWithGround()
	return s.leader() != nil && s.v.RunsRaft() && s.beside(putWaitsFormat) != nil && !isExplained && !hasCause
}

// beginsWithGround reports whether the row "because" begins with the election of the leader.
func (s *statement) beginsWithGround() bool {
	ground := s.beside(groundFormats...)
	return ground != nil && ground.within("because   %s") != nil
}

// differsFromNext reports whether "check" and "why leader" have the same goal, and tell different replays.
func differsFromNext(s *statement) bool {
	hasOtherGoal := s.leader() != nil && len(s.leader().Config.Outgoing) > 0
	next := s.beside("next      %s")
	return !hasOtherGoal && (next == nil || next.text(0) != s.text(0) && s.beside("unknown: %s") == nil)
}

func TestTheJudgeFindsAnAnswerThatContradictsItself(t *testing.T) {
	r := newRun("a leader")
	defer r.session.Close()
	if err := r.do("until leader != 0"); err != nil {
		t.Fatal(err)
	}
	m := r.moment(r.lab.Len() - 1)
	leader, commits, waits := m.v.Leader(), say.New(putNowFormat), say.New(putWaitsFormat)
	for _, pair := range [][]*say.Text{
		{say.New("! %v cannot commit", leader), commits},
		{say.New("✗ quorum lost"), say.New(inTickFormat, say.New(putsCommitFormat))},
		{say.New("%v leads and reaches a quorum", leader), waits},
		{say.New("in a replay, %s", commits), say.New("next      %s", waits)},
		{say.New("%v lost its files in step %d, so it must not return with its old ID", leader, 1), say.New(tryFormat, fmt.Sprintf("restart %d", leader))},
	} {
		m.heard = func(all []*statement) {
			if agreementChecks()[all[0].format].holds(all[0]) {
				t.Errorf("%q is accepted beside %q", pair[0], pair[1])
			}
		}
		m.listen(topic{}, func() { say.Each(pair, (*say.Text).String) })
	}
}

// drawInto draws a frame, and gives it the result, as the screen does before a key.
func drawInto(f *frame.Frame, w, h int) *grid.Grid {
	p := scene.Draw(f, w, h)
	f.Drawing = p.Drawing
	return p.Grid
}
