package linelog

import (
	"fmt"
	"hash/crc32"
	"strings"
	"testing"

	"raftviz/cluster/debuggee/wire"
)

// recorderOf returns a recorder with a process on n1.
func recorderOf(sites ...*wire.Site) *Recorder {
	r := NewRecorder(NewTable(sites))
	r.Start(1)
	return r
}

func siteWith(locals ...string) *wire.Site { return &wire.Site{Variables: locals, Locals: len(locals)} }

func line(site int, values ...string) wire.Run {
	return wire.Run{Site: site, Call: 1, Goroutine: 1, IsListed: true, Values: values}
}

func (r *Recorder) step(number int, runs ...wire.Run) *Log {
	r.Add(1, &wire.Lines{Runs: runs}, false)
	r.EndStep(number, 0)
	return r.Log(1)
}

func format(all []Variable) string {
	var words []string
	for _, v := range all {
		word := v.Name + "=" + v.Value
		if v.IsChanged {
			word += "<" + v.Before
		}
		if v.IsUnreadable {
			word += "(unreadable)"
		}
		words = append(words, word)
	}
	return strings.Join(words, " ")
}

func expect(t *testing.T, all []Variable, want string) {
	t.Helper()
	if got := format(all); got != want {
		t.Errorf("got %q, want %q", got, want)
	}
}

func TestAVariableThatWasHiddenIsNotNew(t *testing.T) {
	g := recorderOf(siteWith("err#1"), siteWith("err#9")).step(0, line(0, "nil"), line(1, "5"), line(0, "nil"))
	expect(t, g.Lines[0].Changes(), "err=5<")
	expect(t, g.Lines[1].Changes(), "")
}

func TestAnUnreadableVariableIsUnknownAndItsChangeIsFoundLater(t *testing.T) {
	g := recorderOf(siteWith("m#1")).step(0, line(0, "1"), line(0, wire.Unreadable), line(0, wire.Unreadable), line(0, "2"))
	expect(t, g.Lines[2].Variables(), "m=(unreadable)")
	expect(t, g.Lines[0].Changes(), "")
	expect(t, g.Lines[3].Variables(), "m=2<?")
	g = recorderOf(siteWith("m#1")).step(0, line(0, "1"), line(0, wire.Unreadable), line(0, "1"))
	expect(t, g.Lines[2].Variables(), "m=1")
}

func TestAPublishedLineDoesNotChange(t *testing.T) {
	r := recorderOf(siteWith("x#1"))
	early, late := r.step(0, line(0, "1")), r.step(1, line(0, "2"))
	expect(t, early.Lines[0].Changes(), "")
	expect(t, late.In(1)[0].Variables(), "x=2<1")
	if len(early.Lines) != 1 {
		t.Errorf("the early log has %d lines", len(early.Lines))
	}
}

func withLasting(run wire.Run, all ...wire.Variable) wire.Run {
	run.Lasting = &all
	return run
}

func TestAChangeBelongsOnlyToTheLineThatIsKnownToMakeIt(t *testing.T) {
	count := func(run wire.Run, text string, instance int) wire.Run {
		return withLasting(run, wire.Variable{Name: "peer.count", Text: text, Instance: instance})
	}
	inCallee, afterGap := line(0), line(0)
	inCallee.Call, afterGap.LeftOut = 2, 5
	g := recorderOf(siteWith()).step(0, count(line(0), "1", 0), inCallee, count(inCallee, "2", 0), line(0), count(afterGap, "3", 0), count(line(0), "4", 1))
	for i, want := range []bool{false, true, false, false, false, false} {
		if got := ChangeBy(g.Lines[i], "p.count"); (got != nil) != want {
			t.Errorf("line %d has the change %+v", i, got)
		}
	}
	expect(t, g.Lines[0].Changes(), "peer.count=2<1")
	expect(t, g.Lines[4].Changes(), "")
}

func TestAProposalIsDecodedAlsoBeforeRaftGetsIt(t *testing.T) {
	data := func(s string) string {
		return fmt.Sprintf(wire.DataForm, crc32.ChecksumIEEE([]byte(s)), len(s), "(2 bytes)")
	}
	r := recorderOf(siteWith("all#1"))
	r.Add(1, &wire.Lines{Runs: []wire.Run{line(0, "["+data("\x00a")+", "+data("\x00b")+"]")}}, false)
	r.Explain([]byte("\x00a"), "put x=1")
	expect(t, r.step(0).Lines[0].Variables(), "all=[(put x=1), (2 bytes)]")
}

func TestAReceiverWithAnotherValueIsNotThatOfTheSend(t *testing.T) {
	send, receive := siteWith("v#1"), siteWith("got#2")
	send.Channels, receive.Channels = []wire.Channel{{IsSend: true, Text: "c", Value: "v"}}, []wire.Channel{{Text: "c", Value: "got"}}
	for got, isReceiver := range map[string]bool{"1": true, "2": false} {
		arrival := line(1, got)
		arrival.Call, arrival.Received = 2, []wire.Receipt{{Sender: 1, At: 1}}
		g := recorderOf(send, receive).step(0, line(0, "1"), arrival)
		if s := g.Send(g.Lines[0]); s.Value != "1" || (s.Receiver != nil) != isReceiver {
			t.Errorf("with %s, the send is %+v", got, s)
		}
	}
}

func TestTheLinesOfDroppedStepsAreForgotten(t *testing.T) {
	r := recorderOf(siteWith())
	for step := range 5 {
		r.Add(1, &wire.Lines{Runs: []wire.Run{line(0)}}, false)
		r.EndStep(2*step, 2*step-3)
	}
	if g := r.Log(1); len(g.Lines) != 2 || g.Lines[0].Step != 6 || g.After(5) == nil || g.After(3) != nil {
		t.Errorf("%d lines are kept, and the memories %v", len(g.Lines), g.memories)
	}
}

func TestANameMeansItsVariableOrElseTheFieldsThatEndWithIt(t *testing.T) {
	all := []Variable{{Name: "id"}, {Name: "node.id"}, {Name: "peer.id"}, {Name: "s.kv[a[b.id]]"}}
	for name, want := range map[string]string{"id": "id=", "peer.id": "peer.id=", "rc.id": "node.id= peer.id=", "kv": "s.kv[a[b.id]]=", "d": ""} {
		expect(t, Named(name, all), want)
	}
}
