// Package status has the status row of a screen: the last command, a note about it, and the texts that cover it for a
// while. It calls only the language and the parser. The screen decides what the row says.
package status

import (
	"fmt"
	"strings"
	"time"

	"raftviz/cluster/command"
	"raftviz/cluster/view"
	"raftviz/ui/frame"
	"raftviz/ui/internal/caption/subject"
	"raftviz/ui/lang"
)

// Row is the state of the status row.
type Row struct {
	language *lang.Language
	status   frame.Status
	caption  Caption
	// command is the last line that Command has read.
	command command.Line
	// echo is the last command if the screen shows it, else "". The command of a key is not shown.
	echo string
	// held is a result that stays while the player runs further commands. notice is a text about the terminal.
	held, notice timedStatus
	// prelude tells what has run before the user's request. The next caption begins with it, unless a key or a click comes first.
	prelude string
	// offer mentions rescued sessions until the first key or click, "" for none.
	offer string
}

// timedStatus covers the status until a time.
type timedStatus struct {
	status frame.Status
	until  time.Time
}

// Caption is the last caption that was shown, and the node that it is about.
type Caption struct {
	Text  string
	Node  view.NodeID
	Topic subject.Topic
	// Body and Advice are the text without the count of what a key has passed. Advice names the keys that go on.
	Body, Advice string
	// Unsaid has the reasons that have not fitted.
	Unsaid string
}

// New returns an empty row. It follows each change of the language.
func New(in *lang.Language) Row { return Row{language: in} }

// Current returns the last command and its note.
func (s *Row) Current() frame.Status { return s.status }

// Command returns the line of the last command.
func (s *Row) Command() command.Line {
	if s.command.Text != s.status.Line {
		s.command = command.Read(s.status.Line)
	}
	return s.command
}

// Show replaces the command and its note.
func (s *Row) Show(status frame.Status) { s.status = status }

// SetNote replaces only the text of the note.
func (s *Row) SetNote(note string) { s.status.Note = note }

// Append adds a text, which can be "", to the end of the note.
func (s *Row) Append(text string) { s.status.Note = s.Join(s.status.Note, text) }

// Prepend puts a text, which can be "", before the note.
func (s *Row) Prepend(text string) { s.status.Note = s.Join(text, s.status.Note) }

// Echo returns the command that the row may show, "" if a key has given the last one.
func (s *Row) Echo() string { return s.echo }

// SetEcho lets the row show a command, or none for "".
func (s *Row) SetEcho(line string) { s.echo = line }

// Caption returns the last caption. A note can have replaced it.
func (s *Row) Caption() Caption { return s.caption }

// Advice returns the advice of the last caption, as Explain writes it.
func (s *Row) Advice() string { return joinChinese(s.caption.Advice) }

// SetCaption notes what the last caption is about.
func (s *Row) SetCaption(c Caption) { s.caption = c }

// ShowPrelude explains a text, and keeps it for the next caption.
func (s *Row) ShowPrelude(text string) {
	s.prelude = text
	s.Explain(text)
}

// BeginCaption forgets the last caption, and returns the prelude of the next one, "" for none.
func (s *Row) BeginCaption() (prelude string) {
	prelude, s.prelude, s.caption = s.prelude, "", Caption{}
	return prelude
}

// Hold keeps the visible status for a time.
func (s *Row) Hold(d time.Duration) { s.held = timedStatus{s.Visible(), time.Now().Add(d)} }

// Held returns the status that Hold has kept, and reports whether its time still runs.
func (s *Row) Held() (frame.Status, bool) { return s.held.status, time.Now().Before(s.held.until) }

// noticeTime ends a notice for a user who only watches.
const noticeTime = time.Minute

// ShowNotice covers the status until the next key or click. A note would be replaced by the next step.
func (s *Row) ShowNotice(text string) {
	s.notice = timedStatus{frame.Status{Note: text, Explains: true}, time.Now().Add(noticeTime)}
}

// Notice returns the notice, and reports whether it covers the status. An error comes first.
func (s *Row) Notice() (frame.Status, bool) {
	return s.notice.status, time.Now().Before(s.notice.until) && !s.status.Error
}

// TakeNotice replaces the notice by that of another row.
func (s *Row) TakeNotice(from *Row) { s.notice = from.notice }

// DropNotice ends the notice.
func (s *Row) DropNotice() { s.notice = timedStatus{} }

// Offer sets the text that WithOffer adds, "" for none.
func (s *Row) Offer(text string) { s.offer = text }

// DropTranslated removes the texts that are in the last language. The command and the notice stay.
func (s *Row) DropTranslated() {
	s.held, s.offer = timedStatus{}, ""
	s.ClearNote()
}

// Visible returns the status without the command of a key.
func (s *Row) Visible() frame.Status {
	visible := s.status
	if visible.Line != s.echo {
		visible.Line = ""
	}
	return visible
}

// WithOffer returns a status that begins with the offer. An error and the progress of a command come first.
func (s *Row) WithOffer(status frame.Status) frame.Status {
	if s.offer != "" && !status.Error && !status.Busy {
		status.Explains = status.Explains || status.Note == ""
		status.Note = strings.TrimSpace(s.offer + " " + status.Note)
	}
	return status
}

// Clear empties the status row.
func (s *Row) Clear() { s.status = frame.Status{} }

// ClearNote removes the note or the error from the status row. The command stays.
func (s *Row) ClearNote() { s.status.Note, s.status.Error = "", false }

// ShowNote replaces the status row by a note.
func (s *Row) ShowNote(note string) { s.status = frame.Status{Note: note} }

// ShowError replaces the status row by a problem.
func (s *Row) ShowError(problem string) { s.status = frame.Status{Note: problem, Error: true} }

// ShowFailure is ShowError for an error, which it translates and puts into one line.
func (s *Row) ShowFailure(err error) { s.ShowError(OneLine(s.language.Say(err))) }

// Refuse shows a reason why something cannot be done, and reports whether there is one.
func (s *Row) Refuse(why string) bool {
	if why != "" {
		s.ShowError(why)
	}
	return why != ""
}

// Explain shows a text for a newcomer next to the last command. In Chinese, no space follows a sentence.
func (s *Row) Explain(text string) {
	s.status.Explains, s.status.Note = true, joinChinese(text)
}

func joinChinese(text string) string { return strings.ReplaceAll(text, "。 ", "。") }

// ShowExplanation is Explain without the last command.
func (s *Row) ShowExplanation(text string) {
	s.Clear()
	s.Explain(text)
}

// DropExplanation removes an explanation, because it is about another step.
func (s *Row) DropExplanation() {
	if s.status.Explains {
		s.status = frame.Status{Line: s.status.Line}
	}
}

// DropPassingTexts removes the texts that last only until the next key or click.
func (s *Row) DropPassingTexts() {
	s.held, s.notice, s.offer, s.prelude = timedStatus{}, timedStatus{}, "", ""
}

// DropResult removes the result or the error of an earlier line, and keeps a caption.
func (s *Row) DropResult() {
	if !s.status.Explains && !s.status.Busy {
		s.Clear()
	}
}

// Join returns two notes as one. Either may be "".
func (s *Row) Join(a, b string) string {
	if a == "" || b == "" {
		return a + b
	}
	return s.language.F("%s; %s", a, b)
}

// Steps returns the count with its noun: "1 step", "2,000 steps".
func (s *Row) Steps(n int) string {
	if n == 1 {
		return s.language.T("1 step")
	}
	return s.language.F("%s steps", Thousands(n))
}

// Thousands returns a number with commas: "1,000,000".
func Thousands(n int) string {
	if n < 1000 {
		return fmt.Sprint(n)
	}
	return fmt.Sprintf("%s,%03d", Thousands(n/1000), n%1000)
}

// OneLine replaces each run of white space by one blank.
func OneLine(s string) string { return strings.Join(strings.Fields(s), " ") }
