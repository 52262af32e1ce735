package frame

import (
	"cmp"
	"slices"

	"raftviz/cluster/say"
	"raftviz/cluster/view"
	"raftviz/ui/grid"
	"raftviz/ui/internal/pane/ringlayout"
)

// Page is one of the views between the header and the timeline. A view has panes.
type Page uint8

// The views, in the order of their keys.
const (
	ClusterPage Page = iota
	ReadyPage
	LogsPage
	SpaceTimePage
	ProgressPage
	KeyValuePage
	DiskPage
	EventsPage
	// InsidePage has the parts of raftexample. Recordings of real clusters do not have it.
	InsidePage
	// Pages is the number of views that every session has.
	Pages
	// ReportPage is the view that only recordings have. It is their first one.
	ReportPage = Pages
	// AllPages is the number of all views.
	AllPages = Pages + 1
)

// page has the properties of a view.
type page struct {
	// name is the name in configuration files. The screen shows its translation. about describes the
	// view. %v stands for the selected node.
	name, about say.Word
	// main is the pane that the view always shows.
	main Pane
	// arrange divides the view's space between its panes. Views 1 and 2 have more layouts: see planCluster and placeTable.
	arrange arrangement
	// recorded replaces arrange for recordings of clusters whose Readys are unknown. nil means the same
	// arrangement.
	recorded arrangement
}

// arrangement is a function that divides the space of a view between its panes.
type arrangement func(body grid.Rect, n needs, panes *[Panes]grid.Rect)

// needs says how much a view has to show.
type needs struct {
	// nodes is at least 1. title is the result of pictureTitle.
	nodes, title int
	// detail is the result of listRows.
	detail int
}

func (s *Screen) needs() needs {
	return needs{nodes: max(s.Nodes, 1), title: s.pictureTitle(), detail: s.listRows()}
}

// arrangement returns how the view of the screen divides its space.
func (s *Screen) arrangement() arrangement {
	p := &pages[s.Page]
	if p.recorded != nil && s.Unknown.Has(view.FactReady) {
		return p.recorded
	}
	if s.Kind == view.SteppedProgram && ofProgram[s.Page] != nil {
		return ofProgram[s.Page]
	}
	if s.Unknown.Foreign() && s.Page == ReadyPage { // there is no code
		return func(body grid.Rect, _ needs, panes *[Panes]grid.Rect) {
			panes[FieldsPane], panes[SourcePane] = above(body, body.H/2)
		}
	}
	return p.arrange
}

var pages = [AllPages]page{
	{"cluster", "the nodes, and the messages in flight", NodesPane, arrangeRecorded, nil},
	{"ready", "the stages of %v's Ready, and the code of each", SourcePane, arrangeLoop, only(SourcePane)},
	{"logs", "a column for each node, a row for each index", LogsPane, only(LogsPane), nil},
	{"space-time", "time goes from top to bottom; an arrow is a message", SpaceTimePane, only(SpaceTimePane), nil},
	{"progress", "what the leader knows about each member", ProgressPane, arrangeProgress, nil},
	{"kv", "each node's store, and the clients' requests", StoresPane, arrangeKeyValue, only(StoresPane)},
	{"disk", "%v's WAL, and what a restart recovers from it", FilesPane, arrangeDisk, only(FilesPane)},
	{"events", "all events, the newest last", EventsPane, only(EventsPane), nil},
	{"inside", "the parts of raftexample on %v, and how data flows", InsidePane, only(InsidePane), nil},
	{"report", "what went wrong in the cluster, and why", ReportPane, arrangeReport, nil},
}

// PagesOf returns the views of a session, in the order of their keys. A recording has its report instead of InsidePage.
func PagesOf(recorded bool) []Page {
	pages := make([]Page, Pages)
	for p := range Pages {
		pages[p] = p
	}
	if recorded {
		pages[InsidePage] = ReportPage
	}
	return pages
}

func (p Page) String() string { return string(pages[p].name) }

// shortNames has the names that a narrow top bar uses for two views.
var shortNames = map[Page]say.Word{ClusterPage: "row", SpaceTimePage: "time"}

// ShortName returns the name of the view in a narrow top bar.
func (p Page) ShortName() say.Word { return cmp.Or(shortNames[p], pages[p].name) }

// About describes the view. %v stands for the selected node.
func (p Page) About() say.Word { return pages[p].about }

// Main returns the pane that the view always shows.
func (p Page) Main() Pane { return pages[p].main }

// ViewNames returns the names by which a user can ask for a view: those of the pages, that of the ring, and the short ones.
func ViewNames() []string {
	short := []string{string(ClusterPage.ShortName()), string(SpaceTimePage.ShortName())}
	return slices.Concat(say.Each(PagesOf(false), Page.String), []string{ringlayout.ViewName}, short)
}

// ParsePage returns the view with that name. It also finds the ring, and the view that only recordings have.
func ParsePage(name string) (p Page, ok bool) {
	if name == ringlayout.ViewName {
		return ClusterPage, true
	}
	for p := range AllPages {
		if p.String() == name || string(p.ShortName()) == name {
			return p, true
		}
	}
	return 0, false
}

// Pane is a part of the screen. Several views may have the same pane.
type Pane uint8

// The panes.
const (
	// NoPane is the rest of the screen.
	NoPane Pane = iota
	// NodesPane has a box for each node.
	NodesPane
	// MessagesPane has the messages in flight.
	MessagesPane
	// StagesPane has the names of the stages of the selected node's Ready. FieldsPane has the fields of the
	// Ready, and SourcePane the calls that process it.
	StagesPane
	FieldsPane
	SourcePane
	// LogsPane has all logs, aligned by index.
	LogsPane
	// SpaceTimePane has a lane for each node and an arrow for each message.
	SpaceTimePane
	// ProgressPane has the progress that the leader keeps for each member. ConfigPane has the
	// configuration of each node.
	ProgressPane
	ConfigPane
	// StoresPane has the nodes' key-value stores, and OperationsPane the clients' operations.
	StoresPane
	OperationsPane
	// FilesPane has the WAL records and the files of the selected node. RecoveryPane has what a
	// restart would recover from them.
	FilesPane
	RecoveryPane
	// EventsPane has the events of the steps.
	EventsPane
	// InsidePane has the parts of raftexample on the selected node.
	InsidePane
	// ReportPane has the incidents of a recording.
	ReportPane
	// TimelinePane has the whole history in one line.
	TimelinePane
	// Panes is the number of panes.
	Panes
)

var paneNames = [Panes]string{
	"", "nodes", "messages", "stages", "Ready", "source", "logs", "space-time", "progress", "configuration",
	"stores", "operations", "files", "recovery", "events", "inside", "report", "timeline",
}

func (p Pane) String() string { return paneNames[p] }
