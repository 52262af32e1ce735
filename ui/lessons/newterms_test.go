package lessons

import (
	"regexp"
	"slices"
	"strings"
	"testing"

	"raftviz/ui/internal/glossary"
	"raftviz/ui/lessons/lessonstate"
	"raftviz/ui/screen"
	"raftviz/walkthrough"
)

// maxNewTerms is the number of terms that a page of the lesson "shape" may introduce.
const maxNewTerms = 2

var (
	// unreadSource matches the parts of a lesson's file that are no text: the front matter, notes, commands and conditions.
	unreadSource = regexp.MustCompile("(?s)^\\+\\+\\+.*?\\+\\+\\+|<!--.*?-->|```raft.*?```|```[^\n]*|::[^\n]*|\n(?:student|expect) [^\n]*")
	linkTarget   = regexp.MustCompile(`\(raft:(?:field/(\w+))?[^)]*\)`)
	// viewTabs matches the row with the names of the views.
	viewTabs = regexp.MustCompile(`.*5 progress.*`)
	word     = regexp.MustCompile(`[A-Za-z]+(?:[-.][A-Za-z]+)*`)
	// technicalName matches a word with an inner capital or dot, or a name that has the form of an English word.
	technicalName = regexp.MustCompile(`.[A-Z]|\.|^(?:raftexample|kvstore|gob|goroutines?|Propose|Lookup|transport|snapshotter|no-op|stale|apply|applies)$`)
	// sameTerm has the other forms of some terms.
	sameTerm = map[string]string{"API": "REST", "apply": "Applied", "applies": "Applied", "no-op": "no-op entry"}
	// commonWords need no introduction: those of HTTP and of the header, and English words that are also in the glossary.
	commonWords = strings.Fields("HTTP PUT GET XPUT POST DELETE paused tick request send state status where match")
)

// findTerms returns the terms of the glossary and the technical names in a text.
func findTerms(text string) (terms []string) {
	for _, name := range word.FindAllString(text, -1) {
		term, isInGlossary := glossary.Of(name)
		switch {
		case slices.ContainsFunc(commonWords, func(common string) bool { return strings.EqualFold(common, name) }):
		case sameTerm[name] != "":
			terms = append(terms, sameTerm[name])
		case strings.EqualFold(name, "quorum"): // the glossary gives this term for "majority" too
			terms = append(terms, "quorum")
		case isInGlossary && term.Name != "quorum":
			terms = append(terms, term.Name)
		case technicalName.MatchString(name):
			terms = append(terms, name)
		}
	}
	return terms
}

// readableSource returns the texts of a lesson, with the names of the fields that they mark.
func readableSource(l *walkthrough.Lesson) string {
	return linkTarget.ReplaceAllString(unreadSource.ReplaceAllString(l.Source(), ""), " $1 ")
}

// A reader knows the terms that the texts of the two earlier lessons name, and the fields that they mark. A term that was only in their pictures is new.
func TestAPageOfTheLessonShapeIntroducesAtMostTwoTerms(t *testing.T) {
	t.Parallel()
	known := findTerms(readableSource(walkthrough.OwnLesson("en", "five-minutes")) + readableSource(walkthrough.OwnLesson("en", "tour")))
	l := walkthrough.OwnLesson("en", "shape")
	texts := strings.Split(readableSource(l), "\n## ")[1:]
	for _, size := range [][2]int{{80, 24}, {120, 35}} {
		progress, _ := walkthrough.OpenProgress("")
		s := openWith(t, size[0], size[1], Walk{Lesson: l, Progress: progress}, screen.Appearance{NoMotion: true})
		seen := slices.Clone(known)
		for step := range l.Steps {
			page := texts[step]
			for _, at := range []lessonstate.Position{walkOf(s.M).Beginning(step), {Step: step, Ran: true}} {
				s.goTo(at)
				page += "\n" + viewTabs.ReplaceAllString(s.M.View(), "")
			}
			terms := slices.Compact(slices.Sorted(slices.Values(findTerms(page))))
			terms = slices.DeleteFunc(terms, func(term string) bool { return slices.Contains(seen, term) })
			if len(terms) > maxNewTerms {
				t.Errorf("at %v, page %d introduces %q", size, step+1, terms)
			}
			seen = append(seen, terms...)
		}
	}
}
