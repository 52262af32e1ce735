package screen

import (
	"context"
	"fmt"
	"path/filepath"
	"slices"
	"strconv"

	tea "github.com/charmbracelet/bubbletea"
	"go.etcd.io/etcd/raft/v3"

	"raftviz/cluster"
	"raftviz/cluster/disk"
	"raftviz/cluster/evidence"
	"raftviz/cluster/evidence/copies"
	"raftviz/cluster/evidence/datadir"
	"raftviz/cluster/evidence/diagnose"
	"raftviz/cluster/evidence/replay"
	"raftviz/cluster/say"
	"raftviz/cluster/session"
	"raftviz/cluster/view"
	"raftviz/ui/frame"
	"raftviz/ui/grid"
	"raftviz/ui/internal/pane/notate"
	"raftviz/ui/internal/screen/keyaction"
	"raftviz/ui/internal/screen/link"
)

// Recording is the recording of a real cluster, as the screen needs it. Nobody can change its steps.
type Recording struct {
	session *session.Session
	report  *frame.Report
	// files has the content of the disk view for the members that it has shown already.
	files map[view.NodeID]*frame.Disk
	// remove removes temporary files, when the screen is closed. It can be nil.
	remove func() error
}

// NewRecording returns the recording and the report for the evidence of a cluster. The evidence must have at least one
// member.
func NewRecording(e *evidence.Evidence) *Recording {
	lab := replay.Of(e)
	return &Recording{session: session.Recorded(lab), report: frame.NewReport(diagnose.Of(e).Folded(), lab.Step, lab.Len()-1)}
}

// filesOf returns the content of the disk view for a member. If its data directory was not read, it has an error.
// newest is the number of the last step.
func (r *Recording) filesOf(id view.NodeID, newest int) *frame.Disk {
	m := r.report.Evidence.Member(id)
	if m == nil || m.Data == nil {
		return &frame.Disk{Node: id, Step: newest, Err: say.Errorf("the data directory of this member was not opened")}
	}
	if r.files == nil {
		r.files = map[view.NodeID]*frame.Disk{}
	}
	if r.files[id] == nil {
		r.files[id] = &frame.Disk{Node: id, Step: newest, Listing: listing(r.report.Evidence, m.Data)}
	}
	return r.files[id]
}

// maxListed is the maximum number of records in the disk view. If there are more, it shows the newest ones, because
// more records would take seconds.
const maxListed = 50_000

// listing returns the newest records of a data directory as the disk view shows them.
func listing(e *evidence.Evidence, d *evidence.Data) *disk.Listing {
	l := &disk.Listing{}
	for i := max(len(d.Records)-maxListed, 0); i < len(d.Records); i++ {
		r := &d.Records[i]
		file := e.Files[r.File]
		if name := filepath.Base(file.Path); len(l.Segments) == 0 || l.Segments[len(l.Segments)-1].Name != name {
			l.Segments = append(l.Segments, disk.Segment{Name: name, Bytes: int(file.Bytes), Used: int(file.Bytes), First: len(l.Records)})
		}
		for k := range r.Entries {
			entry := &r.Entries[k]
			l.Records = append(l.Records, disk.Record{Kind: disk.KindEntry, Term: entry.Term, Index: entry.Index, Text: say.New("%s", view.SayEntry(entry)), Bytes: entry.Size()})
		}
		if !raft.IsEmptyHardState(r.Hard) {
			vote := any("-")
			if r.Hard.Vote != 0 {
				vote = view.NodeID(r.Hard.Vote)
			}
			l.Records = append(l.Records, disk.Record{Kind: disk.KindHardState, Hard: r.Hard, Text: say.New("term %d, vote %s, commit %d", r.Hard.Term, vote, r.Hard.Commit), Bytes: r.Hard.Size()})
		}
		if r.SnapshotIndex > 0 {
			l.Records = append(l.Records, disk.Record{Kind: disk.KindSnapshot, Term: r.SnapshotTerm, Index: r.SnapshotIndex, Text: say.New("%v", notate.At(r.SnapshotTerm, r.SnapshotIndex))})
		}
	}
	markUsed(l.Records, d.Log)
	return l
}

// markUsed marks the records that a restart would use: the last HardState, and the last entry for each index.
func markUsed(records []disk.Record, log *view.Log) {
	hard, next := true, log.Last()
	for i := len(records) - 1; i >= 0; i-- {
		switch r := &records[i]; {
		case r.Kind == disk.KindHardState:
			r.Used, hard = hard, false
		case r.Kind == disk.KindEntry && r.Index == next && next >= log.First():
			r.Used = true
			next--
		}
	}
}

// recordedMode shows the recording of a screen.
type recordedMode struct {
	labMode
	*Recording
}

func (recordedMode) Traits() Traits {
	return Traits{ReadOnly: true, Back: "Back to the recording", Newest: "this is the last step of the recording",
		Past: "This is a recording of a real cluster. You can look at each step, but change nothing."}
}

func (r recordedMode) Update(m *Model, _ tea.Msg) {
	if m.page == frame.DiskPage {
		m.known.finding = finding{lab: m.trace.lab, disk: r.filesOf(m.selected, m.trace.newest())}
	}
}

func (r recordedMode) Show(m *Model, f *frame.Frame) {
	f.Title, f.About, f.Report = m.T("recording"), "", r.report
}

func (recordedMode) Place(m *Model) (string, link.Link) { return m.T("your own cluster"), link.Link{} }

func (recordedMode) WayBack(*Model) Action { return nil }

func (recordedMode) WhyFixed(m *Model) string {
	if whyNoRepair(m) == "" {
		return m.F("this is a recording, which cannot be changed; %s starts a lab from copies of its data directories", m.KeyOf(keyaction.Repair))
	}
	return m.T("this is a recording, which cannot be changed")
}

func (r recordedMode) Close() error {
	if r.remove == nil {
		return nil
	}
	return r.remove()
}

// tryRepair opens the screen of a lab that starts from copies of the data directories.
func tryRepair(m *Model) {
	m.prepare(m.T("lab"), func(context.Context) (Options, error) {
		on, err := m.recording.lab()
		return Options{Session: on}, err
	})
}

// whyNoRepair returns why no lab can start from the files of the recording, "" if one can.
func whyNoRepair(m *Model) string {
	switch {
	case !m.recorded():
		return m.T("this key starts a lab from the files of a real cluster, after raftviz open DIR")
	case !slices.ContainsFunc(m.recording.report.Evidence.Members, func(e *evidence.Member) bool { return e.Data != nil }):
		return m.T("a lab needs data directories, and none was opened")
	}
	return ""
}

// lab returns the session of a lab that starts from copies of the data directories.
func (r *Recording) lab() (*session.Session, error) {
	lab, err := copies.Start(r.report.Evidence, 1, copies.Logged(r.report.Evidence))
	if err != nil {
		return nil, say.Errorf("open: %w", err)
	}
	return session.Copied(lab, func(dir string) (*cluster.Copy, error) { return copies.Read(dir, datadir.Options{}) }), nil
}

// NewRecordingWithoutReport returns the recording of another program, for which there is no report.
func NewRecordingWithoutReport(r *cluster.Recording) *Recording {
	report := frame.NewReport(&diagnose.Report{Evidence: &evidence.Evidence{}}, r.Step, r.Len()-1)
	report.None = true
	return &Recording{session: session.Recorded(r), report: report}
}

// model returns the screen for the recording. It begins with the step of the first incident in the report.
func (r *Recording) model(palette *grid.Palette) *Model {
	first := ""
	if len(r.report.Steps) > 0 {
		first = fmt.Sprintf("goto %d", r.report.Steps[0])
	}
	m := newModel(r.session, palette, first)
	m.mode, m.recording = recordedMode{Recording: r}, r
	m.page, m.hidden = frame.ReportPage, keyaction.View(frame.InsidePage)
	if r.report.None {
		m.page = frame.SpaceTimePage
	}
	return m
}

// openReported shows what is selected in the report: the steps of an incident, or the text of a log line.
func openReported(m *Model) {
	t := m.cursor(frame.ReportPane)
	if len(m.recording.report.Incidents) == 0 {
		m.ShowError(m.T("the report has no incident"))
		return
	}
	switch t.Kind {
	case frame.Incident, frame.ReportRow:
		m.lookAt(t.Step)
		m.page, m.zoom = frame.SpaceTimePage, false
	case frame.Source:
		i, _ := strconv.Atoi(t.Name)
		place := m.recording.report.Sources(int(t.Number))[i]
		if place.Line == 0 { // a data directory has records instead of lines
			m.lookAt(m.recording.report.Steps[t.Number])
			m.page, m.zoom = frame.LogsPage, false
			return
		}
		text, err := m.recording.report.Line(place)
		if err != nil {
			m.ShowError(m.Say(err))
			return
		}
		m.OpenText(place.String(), text)
	}
}

// reportHint returns what openReported does with the selected item.
func (v *viewer) reportHint() string {
	if v.cursor(frame.ReportPane).Kind == frame.Source {
		return v.language.Within("key", "show the line")
	}
	return v.language.Within("key", "show it step by step")
}

func showReport(m *Model) { m.showView(frame.ReportPage) }

// whyNoReport returns why there is no report, "" if there is one.
func whyNoReport(m *Model) string {
	return Unless(m.recorded() && !m.recording.report.None, m.T("only recordings of real clusters have a report"))
}

// Start shows in the status row how to go from the report to the steps and back.
func (r recordedMode) Start(m *Model, lines []string) {
	m.Begin(lines[0], func(Outcome) {
		m.status = frame.Status{}
		if len(r.report.Incidents) > 0 {
			m.status.Note = m.F("%s shows the incident step by step, %s shows the report again", m.KeyOf(keyaction.Inspect), m.KeyOf(keyaction.View(frame.ReportPage)))
		}
	})
}
