package walkthrough

import (
	"regexp"
	"slices"
	"testing"
)

var comment = regexp.MustCompile(`(?s)<!--.*?-->`)

// Colour means the term, so a value would be drawn in another colour than its name.
func TestNoValueOfTheCourseIsNamedAfterAColour(t *testing.T) {
	colour := regexp.MustCompile(`(?i)\b(red|blue|green|yellow|orange|purple|pink|brown|grey|black|white)\b`)
	for _, l := range slices.Concat(Own("en").All(), Own("zh").All()) {
		if name := colour.FindString(l.Source()); name != "" {
			t.Errorf("%s has %q", l.File, name)
		}
	}
}

func TestTheBasicsNameNoVersionOrVariantOfRaft(t *testing.T) {
	variant := regexp.MustCompile(`(raft|etcd) 3\.\d|RawNode|AsyncStorageWrites|PreVote|CheckQuorum`)
	for _, language := range []string{"en", "zh"} {
		for _, name := range Groups[0].Names {
			l := OwnLesson(language, name)
			if found := variant.FindString(comment.ReplaceAllString(l.Source(), "")); found != "" {
				t.Errorf("%s has %q", l.File, found)
			}
		}
	}
}

func TestTheCourseQuotesTheGlossaryOnceForATerm(t *testing.T) {
	quoted := map[string]string{}
	for _, l := range Own("en").All() {
		for _, terms := range l.FirstTerms() {
			for _, term := range slices.Concat(terms.Before, terms.After) {
				if other, isQuoted := quoted[term]; isQuoted {
					t.Errorf("%s and %s both explain %s", other, l.Name, term)
				}
				quoted[term] = l.Name
			}
		}
	}
}

func TestAStoredAnswerSurvivesTheRenamingOfItsValue(t *testing.T) {
	for _, c := range []struct{ lesson, number, stored string }{
		{"save-before-send", "8", `node(1).kv["x"] == "blue" && node(3).kv["x"] == "red"`},
		{"figure8", "12", `node(1).commit == 8 && node(1).kv["x"] == "blue"`},
	} {
		l := OwnLesson("en", c.lesson)
		p, _ := OpenProgress("")
		p.Lessons[l.Name] = Reached{Chosen: map[string]string{c.number: c.stored}, Right: 1}
		r := p.Of(l)
		for _, condition := range r.Chosen {
			if !slices.ContainsFunc(l.Steps, func(s Step) bool { return slices.Contains(s.conditions(), condition) }) {
				t.Errorf("%s has no option %s", l.Name, condition)
			}
		}
		if p.Set(l, r); len(r.Chosen) != 1 || p.Lessons[l.Name].Chosen[c.number] != c.stored {
			t.Errorf("%s shows %v, and stores %v", l.Name, r.Chosen, p.Lessons[l.Name].Chosen)
		}
		if p.Set(l, Reached{Chosen: map[string]string{}}); len(p.Lessons[l.Name].Chosen) > 0 {
			t.Errorf("%s keeps the answer after a new start", l.Name)
		}
	}
}
