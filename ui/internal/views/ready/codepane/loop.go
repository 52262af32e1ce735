package codepane

import (
	"slices"
	"strings"

	"raftviz/cluster/rule"
	"raftviz/cluster/view"
	"raftviz/ui/grid"
	"raftviz/ui/internal/code/differences"
	"raftviz/ui/internal/code/nodecode"
	"raftviz/ui/internal/views/ready/readystate"
)

// This file chooses the lines of the small node that the code pane shows. It adds no code of its own.

// row returns a line with its mark.
func (p *smallNode) row(l nodecode.Line) codeRow {
	r := codeRow{number: l.Number(), line: l, text: l.Text(), isPresent: l == p.present()}
	r.state, r.hasMark = p.stateOf(l)
	if r.hasMark {
		r.remark = p.remark(l, r.state)
	}
	for _, broken := range p.faulty {
		if slices.Contains(p.FaultsOf(broken), nodecode.Fault{Line: l, IsMissing: true}) {
			r = p.notCalled(r)
		}
	}
	return r
}

// remark returns the words beside a line with a mark, "" for none.
func (p *smallNode) remark(l nodecode.Line, s readystate.State) string {
	switch {
	case s == readystate.Blocked:
		return p.T("client waits")
	case l == p.Stages[view.AppendStorage] && (l == p.present() || p.hasJustRun(view.AppendStorage)) && p.setsOnlyHardState():
		return p.T("lab: SetHardState")
	case l == p.call.line:
		return "· " + p.Node(p.ReadyNode())
	}
	return ""
}

// hasJustRun reports whether a stage is the last one that has run for the shown Ready.
func (p *smallNode) hasJustRun(s view.Stage) bool {
	return p.Ran[s] != nil && p.Ran[s] == p.Ready[len(p.Ready)-1]
}

// setsOnlyHardState reports whether storage.Append has no work, although the lab runs its stage.
func (p *smallNode) setsOnlyHardState() bool {
	return p.Value != nil && len(p.Value.Entries) == 0 && slices.Contains(p.Value.Plan, view.AppendStorage)
}

// add adds a line, and below it each rule with which the node does something else there.
func (p *smallNode) add(to *listing, l nodecode.Line) {
	to.rows = append(to.rows, p.row(l))
	for _, broken := range p.faulty {
		if p.FaultsOf(broken)[0].Line == l {
			name := "↑ " + broken.String()
			to.rows = append(to.rows, codeRow{note: grid.Fit(to.width, name+": "+p.Say(broken.Summary()), name)})
		}
	}
}

// notCalled marks a line that the node never runs.
func (p *smallNode) notCalled(r codeRow) codeRow {
	r.state, r.hasMark, r.isFaint, r.remark = readystate.Lost, true, true, p.T("not called")
	return r
}

// listing returns the code for the pane. l has its size.
func (p *smallNode) listing(l listing) listing {
	l.file, l.isModel, l.keptRows = nodecode.File, true, leastRows/2
	if p.Lesson != nil { // its text relies on the rows
		l.keptRows = leastRows
	}
	if remark := differences.RemarkAt(p.Frame, differences.SmallNode, p.ReadyNode(), p.askingStep().View.Step); remark != "" {
		l.difference = p.Say(remark)
	}
	switch {
	case p.RealSource:
		p.addCallee(&l)
		p.hideOldMarks(l.rows)
		p.hideOldMarks(l.below)
	case p.stage.InStart() && p.EditedLoop == nil:
		p.addFunction(&l, p.Config.Function())
		p.addOutside(&l)
	default:
		l.notes = p.differences()
		p.addLoop(&l)
		return l
	}
	l.footRows = max(l.footRows, l.rowsBelow())
	return l
}

// addCallee adds the function that the present line calls. The program does not have etcd's functions. For those, it adds
// the function around the line, or in the loop the reasons for the line's place.
func (p *smallNode) addCallee(l *listing) {
	present := p.present()
	if present == 0 {
		l.notes = p.differences()
		p.addLoop(l)
		return
	}
	if callee, isOwn := present.Callee(); isOwn {
		p.addFunction(l, callee)
		return
	}
	around := present.Function()
	if l.notes == nil {
		l.notes = []string{p.T("This call goes into etcd. The program says about it:")}
	}
	if around != p.Loop.Function() {
		p.addFunction(l, around)
		p.addOutside(l)
		return
	}
	isAboutLine := func(paragraph string) bool { return strings.Contains(paragraph, present.Method()) }
	l.title, l.rows = around.Name, commentRows(around, l.width, isAboutLine)
	if l.rows == nil {
		l.rows = commentRows(around, l.width, anyParagraph)
	}
	r := p.row(present)
	if s := p.StageOf(present); s != view.NoStage && p.EditedLoop != nil && !p.EditedLoop.Has(s) {
		r = p.notCalled(r)
	}
	r.text = strings.TrimSpace(r.text)
	l.below = []codeRow{r}
}

func anyParagraph(string) bool { return true }

// differences says how the node's raft differs from the program's.
func (p *smallNode) differences() []string {
	switch {
	case p.Owner == nil:
	case p.Settings.Async:
		return []string{p.T("With AsyncStorageWrites the dim lines differ: two more goroutines save and apply, without Advance.")}
	case p.Owner.Raft != view.Raft35:
		return []string{p.F("raft %s has pointers in a Ready, and counts its own vote and entries in Advance.", p.Owner.Raft.String())}
	}
	return nil
}

func (p *smallNode) addFunction(l *listing, f nodecode.Function) {
	l.file, l.title, l.rows = f.Head.File(), f.Name, commentRows(f, l.width, anyParagraph)
	for line := f.Head; line <= f.Last; line++ {
		p.add(l, line)
	}
}

// commentRows returns the wanted paragraphs of a function's comment, with the line breaks that fit a pane.
func commentRows(f nodecode.Function, width int, isWanted func(paragraph string) bool) (rows []codeRow) {
	const slashes = "// "
	for first, paragraph := range f.Comment() {
		if !isWanted(paragraph) {
			continue
		}
		for i, text := range grid.Wrap(paragraph, width-len(slashes)) {
			rows = append(rows, codeRow{text: slashes + text})
			if i == 0 {
				rows[len(rows)-1].number = first.Number()
			}
		}
	}
	return rows
}

// addLoop adds the loop with the stages in the node's order. It also adds those that it never runs.
func (p *smallNode) addLoop(l *listing) {
	l.title = p.T("the Ready loop")
	for line := p.Loop; line <= p.Take; line++ {
		p.add(l, line)
	}
	stages := view.Stages()
	if !p.Settings.Async {
		stages = p.Editor.Rows.Of(p.loopOfCode())
	}
	for _, s := range stages {
		p.addStage(l, s)
	}
	for line := p.Stages[view.Advance] + 1; line <= p.LoopEnd; line++ {
		p.add(l, line)
	}
	p.addOutside(l)
	if p.LessonDetail.HasLoop() && l.height-l.rowsAbove() < readyLines { // the text relies on the calls
		l.notes = nil
	}
	room := l.height - l.rowsAbove()
	l.footRows, l.footTitle = footRows(room, len(l.rows)), p.T("outside the loop")
	if p.IsOverview() && p.Lesson == nil { // the picture shows the clients and the messages
		l.footRows, l.below = 0, nil
	}
	if len(l.rows)+l.footRows > room {
		l.rows = slices.DeleteFunc(l.rows, func(r codeRow) bool { return strings.TrimSpace(r.text) == "}" })
	}
	if p.EditedLoop != nil {
		p.showChanges(l)
		l.alignLeft() // first, so that the calls keep their columns
		p.keepCallsVisible(l)
		l.footRows, l.footTitle = l.rowsBelow(), ""
		return
	}
	p.fitLoop(l, room-l.footRows)
	l.alignLeft()
}

// loopOfCode returns the loop of the shown Ready, or while the node waits for a Ready the loop for that one. A loop
// that the user changes comes first.
func (v codeView) loopOfCode() view.Loop {
	if v.EditedLoop != nil {
		return *v.EditedLoop
	}
	if v.Owner != nil && v.chosen() == view.NoStage {
		return v.Owner.Loop
	}
	return v.LoopOfReady()
}

// hasFault reports whether the node does something else in the line of a row.
func (p *smallNode) hasFault(r codeRow) bool {
	return slices.ContainsFunc(p.faulty, func(broken rule.Rule) bool { return p.FaultsOf(broken)[0].Line == r.line })
}

func (p *smallNode) addStage(l *listing, s view.Stage) {
	from := len(l.rows)
	first, last := p.Of(s)
	for line := first; line <= last; line++ {
		p.add(l, line)
	}
	for i := from; i < len(l.rows); i++ {
		switch r := &l.rows[i]; {
		case p.Settings.Async:
			r.isFaint = true
		case r.line == p.Stages[s] && !p.loopOfCode().Has(s):
			*r = p.notCalled(*r)
		case r.line == p.AnswerReads && p.EditedLoop != nil && !p.EditedLoop.Has(s):
			r.hasMark, r.isFaint = false, true
		}
	}
}

// addOutside puts lines of other functions below a listing: the present one, those of clients, a change of the members
// that the Ready applies, and the calls that the node leaves out.
func (p *smallNode) addOutside(l *listing) {
	for _, line := range []nodecode.Line{p.call.line, p.answer, p.Wait, p.ApplyConfChange, p.ReportSnapshot} {
		isShown := slices.ContainsFunc(l.rows, func(r codeRow) bool { return r.line == line })
		if line == 0 || isShown {
			continue
		}
		if r := p.row(line); r.hasMark {
			r.text = strings.TrimSpace(r.text)
			l.below = append(l.below, r)
		}
	}
}
