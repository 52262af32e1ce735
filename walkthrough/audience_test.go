package walkthrough

import (
	"fmt"
	"reflect"
	"strings"
	"testing"
)

const secretsText = `
+++
title = "Room #4" # secret
lang = "en"
minutes = 5
cluster = "seed=3 # secret"
# secret
withhold = true
+++
## First
<!-- secret -->
~~~raft
# secret
settle # secret
note 'a # sign'
~~~
~~~task
Elect n2, #2 of all.
student faults=0 # secret
# secret

# n2 leads
expect leader == 2 # secret
# expect leader == 3 && "secret" != ""
# nobody is down
always all(1..3, node(#).up)
hint: Campaign.
  #2 can win.
solution:
# secret
note first-solution
campaign 2
settle
~~~
first-text
## first-title
~~~raft
put x 1
~~~
## Second
~~~raft
cluster seed=2
~~~
~~~task
Crash n3.
student faults=1
expect !node(3).up
solution:
note second-solution
crash 3
~~~
second-text
## Summary
Bye.`

// listSecrets returns the secrets of secretsText that the steps or the source of a lesson have.
func listSecrets(l *Lesson) (inSteps, inSource string) {
	var steps string
	for _, s := range l.Steps {
		steps += fmt.Sprint(s.Title, s.Notes, s.Before, s.After, s.Acts())
		if s.Task != nil {
			steps += fmt.Sprint(acts(s.Task.Solution))
		}
	}
	for _, secret := range []string{"secret", "first-solution", "first-text", "first-title", "second-solution", "second-text"} {
		if strings.Contains(steps, secret) {
			inSteps += secret + " "
		}
		if strings.Contains(l.Source(), secret) {
			inSource += secret + " "
		}
	}
	return inSteps, inSource
}

func TestAnAudienceHasOnlyWhatItHasSolved(t *testing.T) {
	t.Parallel()
	l, err := Parse("a.md", secretsText)
	if err != nil {
		t.Fatal(err)
	}
	const all = "first-solution first-text first-title second-solution second-text "
	none := Audience{Withholds: true}
	for name, tt := range map[string]struct {
		audience          Audience
		inSteps, inSource string
	}{
		"all":     {Audience{}, all, all},
		"nothing": {none, "", ""},
		"first":   {none.Knowing(l, 0), "first-solution first-text first-title ", "first-text first-title "},
		"second":  {none.Knowing(l, 2), "second-text ", "second-text "},
	} {
		part := l.For(none).For(tt.audience)
		if inSteps, inSource := listSecrets(part); inSteps != tt.inSteps || inSource != tt.inSource {
			t.Errorf("%s: the steps have %q, and the source has %q:\n%s", name, inSteps, inSource, part.Source())
		}
		if len(part.Steps) != len(l.Steps) || part.TaskID(2) != l.TaskID(2) {
			t.Errorf("%s: the lesson has %d steps, and the task %v", name, len(part.Steps), part.TaskID(2))
		}
	}
}

// describeShown returns all that a screen can show of a lesson, without the numbers of lines.
func describeShown(l *Lesson) (parts []any) {
	parts = append(parts, l.Title, l.Language, l.Minutes, l.Needs, l.Withholds, l.Cluster.Command.String())
	for i, s := range l.Steps {
		parts = append(parts, s.Title, s.Before, s.After, s.Acts(), len(s.Lines), s.Looks)
		if s.Task != nil {
			parts = append(parts, s.Task.Text, s.Task.Hints, s.Task.Goal(), s.Task.CheckWords, s.Task.AlwaysWords, l.TaskID(i))
		}
	}
	return parts
}

func TestTheSourceForAnAudienceShowsTheSameLesson(t *testing.T) {
	t.Parallel()
	withSecrets, err := Parse("a.md", secretsText)
	if err != nil {
		t.Fatal(err)
	}
	for _, l := range append([]*Lesson{withSecrets}, Own("en").All()...) {
		again, err := Parse(l.File, l.For(Audience{}).Source())
		if err != nil || !reflect.DeepEqual(describeShown(again), describeShown(l)) {
			t.Errorf("%s: %v; the source is\n%s", l.Name, err, l.For(Audience{}).Source())
		}
	}
}

func TestOnlyTheSameAudienceSharesALesson(t *testing.T) {
	t.Parallel()
	whole := OwnLesson("en", "minority")
	task := whole.Tasks()[0]
	none := Audience{Withholds: true}
	one := none.Knowing(whole, task)
	part := whole.For(one)
	if part.For(one) != part || part.In("en") != part {
		t.Error("the same audience gets a copy")
	}
	for _, other := range []Audience{none, {Known: one.Known}} {
		if got := part.For(other); !reflect.DeepEqual(got.Audience, other) {
			t.Errorf("the audience %+v gets the lesson for %+v", other, got.Audience)
		}
	}
	if whole.For(Audience{}) == whole {
		t.Error("an audience gets the lesson with its notes")
	}
}

func TestOnlyATextThatQuotesALackingSolutionIsClosed(t *testing.T) {
	t.Parallel()
	for summary, isClosed := range map[string]bool{
		"## Summary\nBye.": false, "## Summary\nSo `campaign 2` wins.": true, "## Summary\nSo `crash 3` is enough.": true, "## Why campaign 2 wins\nBye.": true,
	} {
		l, err := Parse("a.md", strings.NewReplacer("cluster seed=2", "settle", "## Summary\nBye.", summary).Replace(secretsText))
		if err != nil {
			t.Fatal(err)
		}
		part := l.For(Audience{Withholds: true})
		if s := part.Steps[3]; s.ClosedBy > 0 != isClosed || s.Unsolved != 1 || strings.Contains(part.Source(), summary) == isClosed {
			t.Errorf("%q gives the step %+v", summary, s)
		}
	}
}
