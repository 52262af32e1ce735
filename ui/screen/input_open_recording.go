package screen

import (
	"context"

	tea "github.com/charmbracelet/bubbletea"

	"raftviz/ui/frame"
	"raftviz/ui/internal/link"
	"raftviz/ui/screen/keyaction"
	"raftviz/ui/screen/recording"
)

// recordedMode shows the recording of a screen.
type recordedMode struct {
	labMode
	*recording.Recording
}

func (recordedMode) Traits() Traits {
	return Traits{ReadOnly: true, Back: "Back to the recording", Newest: "this is the last step of the recording",
		Past: "This is a recording of a real cluster. You can look at each step, but change nothing."}
}

func (r recordedMode) Update(m *Model, _ tea.Msg) {
	if m.Viewer.Page() == frame.DiskPage {
		m.Lookups.Use(m.Viewer.Lab(), r.FilesOf(m.Viewer.Selected(), m.Viewer.Newest()), nil)
	}
}

func (r recordedMode) Show(m *Model, f *frame.Frame) {
	f.Title, f.About, f.Report = m.T("recording"), "", r.Report
}

func (recordedMode) Place(m *Model) (string, link.Link) { return m.T("your own cluster"), link.Link{} }

func (recordedMode) WayBack(*State) Action { return nil }

func (recordedMode) WhyFixed(m *State) string {
	if whyNoRepair(m) == "" {
		return m.F("this is a recording, which cannot be changed; %s starts a lab from copies of its data directories", m.Keys.Of(keyaction.Repair))
	}
	return m.T("this is a recording, which cannot be changed")
}

func (r recordedMode) Close() error {
	if r.Remove == nil {
		return nil
	}
	return r.Remove()
}

// tryRepair opens the screen of a lab that starts from copies of the data directories.
func tryRepair(m *Model) {
	m.Prepare(m.T("lab"), func(context.Context) (Options, error) {
		on, err := m.recording.Lab()
		return Options{Session: on}, err
	})
}

// whyNoRepair returns why no lab can start from the files of the recording, "" if one can.
func whyNoRepair(m *State) string {
	switch {
	case !m.Viewer.Recorded():
		return m.T("this key starts a lab from the files of a real cluster, after raftviz open DIR")
	case !m.Viewer.Report().HasData():
		return m.T("a lab needs data directories, and none was opened")
	}
	return ""
}

func showReport(m *Model) { m.ShowView(frame.ReportPage) }

// Start shows in the status row how to go from the report to the steps and back.
func (r recordedMode) Start(m *Model, lines []string) {
	m.Begin(lines[0], func(Outcome) {
		m.Status.Clear()
		if len(r.Report.Steps) > 0 {
			m.Status.SetNote(m.F("%s shows the incident step by step, %s shows the report again", m.Keys.Of(keyaction.Inspect), m.Keys.Of(keyaction.View(frame.ReportPage))))
		}
	})
}
