package screen_test

import (
	"testing"

	"raftviz/ui/frame"
	"raftviz/ui/screen"
	"raftviz/ui/screen/keyaction"
	"raftviz/ui/screen/screentest"
)

type gentle struct{ screen.Mode }

func (g gentle) Start(m *screen.Model, lines []string) {
	m.Keys.Supply(keyaction.Try, func(m *screen.Model) { m.Run("campaign 1") }, screen.WhyBusy)
	g.Mode.Start(m, lines)
}

func (gentle) Show(m *screen.Model, f *frame.Frame) { f.Title = m.T("gentle") }

func TestTheModeOfThePackageCommentWorks(t *testing.T) {
	t.Parallel()
	d := screentest.Open(t, 80, 24, screen.Options{}.Probe)
	d.Send(func() { d.M.Open(screen.Options{Mode: gentle{screen.Lab()}, Commands: []string{"cluster"}}) })
	d.Press("S", "a")
	d.Shows("gentle", "candidate")
	d.Status("campaign 1", "")
}
