package screen

import "testing"

func TestTheFiguresOfferAQuestionAndOneKeyPlaysItsAnswer(t *testing.T) {
	for name, first := range map[string]string{"figure7": "campaign 4", "figure8c": "campaign 5"} {
		p := openAtHome(t, 80, 24)
		p.Press(":examples "+name, "enter")
		p.Shows("can ", "Raft paper")
		from := p.M.Viewer.At()
		p.Press(":", "up", "enter")
		p.Shows("yes, with this script", first, "play it on a branch")
		p.Press("P")
		if b := p.M.Viewer.State().Branches; len(b) != 2 || b[0].Newest != from || p.M.Viewer.At() != from {
			t.Fatalf("%s is at step %d, with the branches %+v", name, p.M.Viewer.At(), b)
		}
		for p.M.Player.On() && p.M.Viewer.Past() {
			p.PlayNext()
		}
		p.Shows("holds.")
	}
}
