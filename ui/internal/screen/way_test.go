package screen

import "testing"

func TestTheFiguresOfferAQuestionAndOneKeyPlaysItsAnswer(t *testing.T) {
	for name, first := range map[string]string{"figure7": "campaign 4", "figure8c": "campaign 5"} {
		p := openAtHome(t, 80, 24)
		p.press(":examples "+name, "enter")
		p.shows("can ", "Raft paper")
		from := p.m.at
		p.press(":", "up", "enter")
		p.shows("yes, with this script", first, "play it on a branch")
		p.press("P")
		if b := p.m.state.Branches; len(b) != 2 || b[0].Newest != from || p.m.at != from {
			t.Fatalf("%s is at step %d, with the branches %+v", name, p.m.at, b)
		}
		for p.m.play.On() && p.m.Past() {
			p.send(p.m.play.Due(p.m.playSteps))
		}
		p.shows("holds.")
	}
}
