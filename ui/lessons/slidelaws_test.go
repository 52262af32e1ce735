package lessons

import (
	"fmt"
	"path/filepath"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"

	"raftviz/cluster/labtest"
	"raftviz/ui/frame"
	"raftviz/ui/frametest"
	"raftviz/ui/grid"
	"raftviz/ui/lang"
	"raftviz/ui/lessons/lessonview"
	"raftviz/ui/paint"
	"raftviz/ui/screen"
	"raftviz/walkthrough"
)

// This file compares the text of each slide of the course with its picture at 80×24.

// slideAtRest is one click of a slide, as the class sees it.
type slideAtRest struct {
	// name is the lesson and the number of the step: "ready 5", and "ready 5 after" for the text after its commands.
	name          string
	step          *walkthrough.Step
	text, picture string
	// right is the right option of an open question, -1 without one.
	right int
}

// optionOrCommand matches the rows with the options of a question, and with its commands.
var optionOrCommand = regexp.MustCompile(`(?m)^ *([✓✗▸] )?\d .*$|^▶ .*$`)

// visitSlides presents a lesson, and calls visit for each click of each step. A task has no picture of its text.
func visitSlides(t *testing.T, l *walkthrough.Lesson, language lang.Language, visit func(s *lessonScreen, slide slideAtRest)) {
	progress, _ := walkthrough.OpenProgress("")
	presents := walkthrough.Present(filepath.Join(t.TempDir(), "presented"))
	s := openWith(t, frame.FullWidth, frame.FullHeight, Walk{Lesson: l, Progress: progress, Presents: presents},
		screen.Appearance{Language: language, NoMotion: true})
	w := walkOf(s.M)
	s.goTo(w.Beginning(len(l.Steps))) // so that the answers are known
	for at := w.Beginning(0); at.Step < len(l.Steps); at = w.After(at) {
		s.goTo(at)
		for w.Click = 0; w.Click < lessonview.Clicks(language, s.M.Frame().Lesson); w.Click++ {
			room, rows := s.M.Layout().Lesson, strings.Split(s.M.View(), "\n")
			_, text, _ := strings.Cut(lessonview.Spoken(language, s.M.Frame().Lesson), "\n")
			if _, answer, hasPremise := strings.Cut("\n"+text, "\n? "); hasPremise && w.Ran && w.Question() != nil {
				text = answer // the premise was checked beside the picture that it is about
			}
			slide := slideAtRest{
				name: fmt.Sprint(l.Name, " ", at.Step+1), step: w.Current(), right: -1,
				text: optionOrCommand.ReplaceAllString(text, ""), picture: withoutLegend(rows[room.Bottom() : frame.FullHeight-1]),
			}
			if w.Ran && w.Current().HasResult() {
				slide.name += " after"
			}
			if q := w.OpenQuestion(); q != nil && !q.Several { // the empty box names each field
				slide.right = w.Done[at.Step].Right.Number(w.Current().Question)
			}
			visit(s, slide)
		}
	}
}

var (
	fieldName   = `SoftState|HardState|ReadStates|CommittedEntries|Entries|Messages|Snapshot|MustSync`
	stageName   = `(?:save|append|apply|trigger|load|fill|start|open|read|report)-(?:wal|storage|snapshot|store|node|applied|saved)|publish`
	callName    = `(?:\w+\.)?(?:Advance|Tick|Propose\w*|ApplyConfChange|Report\w+|ReadIndex|StartNode|RestartNode)|\w+\.[A-Z]\w+`
	faultName   = regexp.MustCompile(`\bno-[a-z-]+`)
	privateName = `[a-z]+[A-Z]\w*` // a call or a channel
	itemName    = regexp.MustCompile(`\b(?:` + strings.Join([]string{callName, fieldName, stageName, privateName, `Msg[A-Z]\w+`, `\d+/\d+`}, "|") + `)\b`)
)

// findItems returns the fields, stages, calls, channels, types of messages and log positions that a text names. "send" and
// "advance" count if the step writes them as code.
func findItems(text string, step *walkthrough.Step) []string {
	items := itemName.FindAllString(faultName.ReplaceAllString(text, ""), -1)
	for _, block := range slices.Concat(step.Before, step.After) {
		for _, span := range block.Spans {
			isStage := span.Style == walkthrough.Literal && (span.Text == "send" || span.Text == "advance")
			if isStage && strings.Contains(text, block.String()) {
				items = append(items, span.Text)
			}
		}
	}
	slices.Sort(items)
	return slices.Compact(items)
}

// callsOfStages has the line of the loop for each stage.
var callsOfStages = map[string]string{
	"save-snapshot": "saveSnapshot(", "save-wal": "saveWAL(", "apply-snapshot": "applySnapshot(", "append-storage": "storage.Append(",
	"trigger-snapshot": "triggerSnapshot(", "advance": "node.Advance(",
}

var (
	logPosition   = regexp.MustCompile(`^(\d+)/(\d+)$`)
	positionRange = regexp.MustCompile(`(\d+)/(\d+)…(\d+)/(\d+)`)
)

// withoutLegend joins the rows of a picture. The position in the legend of the logs is no entry.
func withoutLegend(rows []string) string {
	return strings.ReplaceAll(strings.Join(rows, "\n"), " 2/5 = ", " = ")
}

// hasItem reports whether a picture has an item, in one of the spellings of the notation.
func hasItem(picture, item string) bool {
	hasWord := func(word string) bool {
		return regexp.MustCompile(`\b` + regexp.QuoteMeta(word) + `\b`).MatchString(picture)
	}
	if hasWord(item) {
		return true
	}
	if call, isStage := callsOfStages[item]; isStage {
		return strings.Contains(picture, call)
	}
	if at := logPosition.FindStringSubmatch(item); at != nil {
		inViewLogs := regexp.MustCompile(`(?m)^[ ▸]+` + at[2] + ` .*[▐▕] ?` + at[1] + `[▌▏]`)
		return inViewLogs.MatchString(picture) || isInRange(picture, at[1], at[2])
	}
	_, method, isQualified := strings.Cut(item, ".")
	return isQualified && hasWord(method) || strings.HasPrefix(item, "Msg") && hasWord(item[len("Msg"):])
}

// isInRange reports whether a picture has a range of one term, such as 1/1…1/3, with a position.
func isInRange(picture, term, index string) bool {
	number := func(text string) int { n, _ := strconv.Atoi(text); return n }
	return slices.ContainsFunc(positionRange.FindAllStringSubmatch(picture, -1), func(r []string) bool {
		return r[1] == term && r[3] == term && number(r[2]) <= number(index) && number(index) <= number(r[4])
	})
}

// findPrintedAnswer returns the right option, or one of its items, if the picture has it and lacks that of another option.
func findPrintedAnswer(slide slideAtRest) string {
	options := slide.step.Question.Options
	isPrinted := func(o walkthrough.Option) bool {
		call, isStage := callsOfStages[textOf(o.Text)]
		return hasPhrase(slide.picture, textOf(o.Text)) || isStage && strings.Contains(slide.picture, call)
	}
	if !slices.ContainsFunc(options, func(o walkthrough.Option) bool { return !isPrinted(o) }) {
		return ""
	}
	if isPrinted(options[slide.right]) {
		return textOf(options[slide.right].Text)
	}
	var others []string
	for i, o := range options {
		if i != slide.right {
			others = append(others, findItems(textOf(o.Text), slide.step)...)
		}
	}
	hasOthers := len(others) > 0 && !slices.ContainsFunc(others, func(item string) bool { return !hasItem(slide.picture, item) })
	for _, item := range findItems(textOf(options[slide.right].Text), slide.step) {
		if !hasOthers && !slices.Contains(others, item) && hasItem(slide.picture, item) {
			return item
		}
	}
	return ""
}

// hasPhrase reports whether a picture has some words, and no further letter, digit or hyphen touches them.
func hasPhrase(picture, words string) bool {
	return regexp.MustCompile(`(^|[^\w-])` + regexp.QuoteMeta(words) + `($|[^\w-])`).MatchString(picture)
}

// forbidden matches what no picture of a slide has: the hint of a key, the number of a step as a cause, and an empty pane.
var forbidden = regexp.MustCompile(`\b[srR.)VzMO2] (runs|goes|starts|open|where|change|unfolds|the loop)|↓ explain|按 |(cause: |起因：)[^─\n]*(step \d|第 \d+ 步)|━▸ stages|no Ready up to`)

func TestEachSlideHasWhatItsTextNames(t *testing.T) {
	excused, unused := listExceptions(), listExceptions()
	for _, language := range labtest.Sample(lang.Languages(), 2) {
		frametest.Speak(t, language)
		for _, l := range walkthrough.Own(language.Code()).All() {
			if !labtest.Long() && l.Name != "ready" && l.Name != "shape" {
				continue
			}
			t.Run(language.Code()+"/"+l.Name, func(t *testing.T) {
				visitSlides(t, l, language, func(s *lessonScreen, slide slideAtRest) {
					if entry := findFilledEntry(s); entry != "" {
						s.failf("%s: %s has a background, which says that it is committed", slide.name, entry)
					}
					for _, fault := range findFaults(slide) {
						if excused[exception{slide.name, fault}] == "" {
							s.failf("%s: the picture does not fit the text: %s", slide.name, fault)
						}
						delete(unused, exception{slide.name, fault})
					}
				})
			})
		}
	}
	for e, reason := range unused {
		if labtest.Whole() {
			t.Errorf("%s needs no exception for %s, which %s", e.slide, e.item, reason)
		}
	}
}

// uncommittedEntry matches an entry whose node knows of no commit.
var uncommittedEntry = regexp.MustCompile(`\[ ?\d[^\]]*\]|▕[^▏]*▏`)

// findFilledEntry returns the first such entry of a picture that has a background, "" for none.
func findFilledEntry(s *lessonScreen) string {
	c := drawInto(s.M.Frame(), frame.FullWidth, frame.FullHeight).Canvas()
	for y := s.M.Layout().Lesson.Bottom(); y < c.H(); y++ {
		var row string
		var styles []grid.Style // one for each byte
		for sign, style := range c.Row(y).Cells {
			row += string(sign)
			styles = append(styles, slices.Repeat([]grid.Style{style}, len(row)-len(styles))...)
		}
		hasBackground := func(s grid.Style) bool { return paint.IsFilled(s) || s == paint.Mark(s) }
		for _, at := range uncommittedEntry.FindAllStringIndex(row, -1) {
			if slices.ContainsFunc(styles[at[0]:at[1]], hasBackground) {
				return row[at[0]:at[1]]
			}
		}
	}
	return ""
}

// findFaults returns the items of the text that the picture lacks, "answer" if it prints the answer, and what it must not have.
func findFaults(slide slideAtRest) []string {
	faults := slices.DeleteFunc(findItems(slide.text, slide.step), func(item string) bool { return hasItem(slide.picture, item) })
	if slide.right >= 0 && findPrintedAnswer(slide) != "" {
		faults = append(faults, "answer")
	}
	if found := forbidden.FindString(slide.picture); found != "" && slide.step.Task == nil {
		faults = append(faults, strconv.Quote(found))
	}
	return faults
}
