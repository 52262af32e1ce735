package screen

import (
	"fmt"
	"regexp"
	"slices"
	"strings"
	"testing"

	"raftviz/cluster/command"
	"raftviz/cluster/labtest"
	"raftviz/cluster/view"
	"raftviz/ui/config"
	"raftviz/ui/screen/complete"
	"raftviz/ui/screen/player"
)

// This file has the ways on which a user without the manual came to a dead end.

func TestPlayingStopsAtTheSameStepAtEachSpeed(t *testing.T) {
	var want []string
	for _, times := range slices.Concat([]float64{1, 8, 64}, config.Speeds[:labtest.Size(0, len(config.Speeds))]) {
		p := openAtHome(t, 80, 24)
		var stops []string
		for _, keys := range []string{"enter", "m a P", "c P", "R P"} {
			p.Press(strings.Fields(keys)...)
			p.M.Player.Speed, _ = player.ParseSpeed(times)
			p.PlayToTheEnd()
			stops = append(stops, fmt.Sprint(p.M.Viewer.At(), p.M.Viewer.Selected(), p.M.Status.Current().Note))
		}
		if want == nil {
			want = stops
		}
		if !slices.Equal(stops, want) || !strings.Contains(stops[1], "n4 has joined") {
			t.Errorf("at %g×, it stops at\n%q, want\n%q", times, stops, want)
		}
	}
}

func TestTheBoxHasTheMostImportantReadyOfATick(t *testing.T) {
	becomesLeader := func(rd *view.Ready) bool { return rd.Soft != nil && rd.Soft.RaftState.String() == "StateLeader" }
	refuses := func(rd *view.Ready) bool {
		return slices.ContainsFunc(slices.Concat(rd.Messages, rd.PeerResponses()), func(m *view.Message) bool { return m.Reject })
	}
	for script, isWanted := range map[string]func(*view.Ready) bool{
		"run 14 settled":          becomesLeader,
		"run 20 settled; put x 1": func(rd *view.Ready) bool { return len(rd.CommittedEntries) == 1 },
		"run 20 settled; crash 1; put x 1; settle; compact 3 5; restart 1": func(rd *view.Ready) bool { return rd.Snapshot != nil },
		"run 20 settled; crash 1; put x 1; settle; restart 1; campaign 2":  refuses,
	} {
		for _, setting := range []string{"", "raft=3.7 async=true"} {
			s := openToTick(t, "cluster seed=1 "+setting)
			s.Resize(120, 35)
			s.Do(labtest.Lines(script)...)
			s.Press(".")
			if rd := s.M.Frame().ShownReady(); rd == nil || !isWanted(rd) {
				t.Errorf("%s %s: the box has another Ready:\n%s", setting, script, s.M.View())
			}
			isDone := regexp.MustCompile(`Ready #.* ✓ (done|in tick|now idle)`).MatchString(s.M.View())
			if setting == "" && !isDone { // with lanes, the table of the tick has the place of the box
				t.Errorf("%s: the Ready is not done:\n%s", script, s.M.View())
			}
		}
	}
}

// The box is judged in ui/internal/truth while its Ready is the last one, so it must not differ later.
func TestTheReadyOfATickLooksAsWhenItWasDone(t *testing.T) {
	isField := regexp.MustCompile(`^(?:save|send|apply|save\+apply) +(HardState|Entries|Messages|CommittedEntries|Snapshot) `)
	fields := func(s *screen) (rows []string) {
		for row := range strings.Lines(s.M.View()) {
			if row = strings.TrimLeft(row, "│ "); isField.MatchString(row) {
				rows = append(rows, strings.Trim(string([]rune(row + strings.Repeat(" ", 80))[:76]), "│ \n"))
			}
		}
		return rows
	}
	compared := 0
	for seed := range labtest.Size(1, 4) {
		s := openToTick(t, fmt.Sprintf("cluster seed=%d snapshot=3 catchup=0 raft=%s", seed+1, []string{"3.5", "3.7"}[seed%2]))
		s.Resize(120, 35)
		for _, script := range []string{"until leader != 0", "put x 1; put y 2", "add 4", "campaign follower", "remove follower", "put x 2"} {
			s.Do(labtest.Lines(script)...)
			if s.Press("."); !s.M.Frame().IsReadyOfTick {
				continue
			}
			got, steps := fields(s), s.M.Frame().Ready
			s.M.Viewer.ShowTicks(false)
			s.Do(fmt.Sprint("goto ", steps[len(steps)-1].Step))
			if want := fields(s); !s.M.Viewer.Node().ReadyWaiting && !slices.Equal(got, want) {
				t.Errorf("seed %d, %s: the box has\n%s\nwant\n%s", seed+1, script, strings.Join(got, "\n"), strings.Join(want, "\n"))
			} else if len(got) > 0 && !s.M.Viewer.Node().ReadyWaiting {
				compared++
			}
			s.Press("}")
		}
	}
	if compared < 3 {
		t.Errorf("only %d boxes were compared", compared)
	}
}

func TestAPutWithoutALeaderNamesTheElection(t *testing.T) {
	p := openByHand(t, 80, 24)
	p.Press("p", "enter", "enter")
	p.Shows("First, 15 ticks and 13 Readies ran, in which n3 was elected. x=1 waits")
	p.Press(")")
	p.Lacks("First,")
	p.Do("settle", "change +4 explicit")
	p.Press("m", "J", "enter")
	p.Shows("ran until the leader was ready")
}

func TestTheCaptionSaysHowToGetPastHeartbeats(t *testing.T) {
	p := openByHand(t, 80, 24)
	p.Do("run 20 settled")
	p.Press(")", ")")
	p.Shows("To get past them, press p for a put")
}

func TestTheCaptionNamesAnExperimentThatTheUserHasNotSeen(t *testing.T) {
	p := openAtHome(t, 160, 40)
	for _, c := range [][2]string{{"enter", "or f and then S for a snapshot."}, {"f S P", "or m to add a member."}, {"m a P", "or H for more examples"}} {
		p.Press(strings.Fields(c[0])...)
		p.PlayToTheEnd()
		if !strings.Contains(p.M.Status.Current().Note, c[1]) {
			t.Errorf("after %s, the caption is %q, want %q", c[0], p.M.Status.Current().Note, c[1])
		}
	}
}

func TestTheBottomLineOfStepByHandHasTheWayBack(t *testing.T) {
	p := openByHand(t, 80, 24)
	p.Shows("P play")
	p.Press(")")
	p.Shows("space step  ← back  p put  m members")
	p.Press(".", ".", ".")
	p.Shows(". tick  , back  ) next Ready  p put  m members  c crash n1")
	tick := p.M.Viewer.View().Tick
	if p.Press(","); p.M.Viewer.View().Tick != tick-1 {
		t.Errorf("the key goes from tick %d to %d", tick, p.M.Viewer.View().Tick)
	}
	p.Shows(", back")
	p.Lacks("← back")
}

func TestTheKeysOnTheScreenLeadToARefusedMessage(t *testing.T) {
	p := openByHand(t, 80, 24)
	p.Press("?")
	p.Shows("b      breakpoints")
	p.Press("esc", "b", "n")
	p.Shows("b f runs to it; to cause one, first add a")
	p.Press("m", "enter", "b", "f")
	if !p.M.Status.Current().Paused || !strings.Contains(p.M.Status.Current().Note, "breakpoint 1") {
		t.Errorf("the cluster has not stopped at the refusal:\n%s", p.M.View())
	}
}

func TestTheShortWordsOfDelveAndVimRunTheirCommands(t *testing.T) {
	s := open(t, 120, 35)
	for _, c := range [][2]string{
		{"until leader", "until leader != 0"}, {"b commit", "breakpoint commit"}, {"c", "continue"}, {"n", "next"}, {"s", "step"},
		{"p leader", "print leader"}, {"rw", "rewind"}, {"clearall", "clear"}, {"12", "goto 12"}, {"u", "undo"},
	} {
		if s.Enter(c[0]); s.M.Status.Current().Line != c[1] || s.M.Status.Current().Error {
			t.Errorf("%s has the status %+v, want the command %s", c[0], s.M.Status.Current(), c[1])
		}
	}
	s.Press("n")
	s.Shows("no filter is set; / sets one; ) goes to the next Ready")
	s.Enter("b")
	s.Shows("pause when a leader is elected")
}

func TestAShortWordHidesNoCommand(t *testing.T) {
	sh := NewShell(open(t, 80, 24).M)
	isKnown := func(word string) bool { return command.Find(word) != nil || sh.WordOf(word) != nil }
	for short, whole := range complete.ShortWords {
		if isKnown(short) || !isKnown(whole) {
			t.Errorf("%s is a command, or %s is none", short, whole)
		}
	}
}

func TestTheInspectorHasTheStateOfThePaperAfterTheReasons(t *testing.T) {
	s := elected(t, 80, 24)
	s.Press("enter")
	s.Shows("why next has moved", "state, as in the Raft paper")
	s.Press(slices.Repeat([]string{"down"}, 10)...)
	s.Shows("2 (currentTerm)", "n3 (votedFor)", "4 (commitIndex)", "4 (lastApplied)", "progress")
	s.Lacks("pendingConfIndex")
}

func TestTheCaptionNamesARestartThatHangs(t *testing.T) {
	p := openByHand(t, 120, 35)
	p.Do("settle", "campaign 1", "settle", "raftexample 2020", "crash 2", "restart 2")
	p.Lacks("hangs")
	p.Do("run 2", "snapshot 2", "crash 2", "restart 2")
	p.Shows("The restart of n2 hangs")
}
