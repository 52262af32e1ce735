package lessons

import (
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"raftviz/cluster/labtest"
	"raftviz/ui/internal/glossary"
	"raftviz/ui/screen"
	"raftviz/ui/screen/player"
	"raftviz/ui/screen/screentest"
	"raftviz/ui/tools"
	"raftviz/walkthrough"
)

func TestOnlyANewReaderBeginsWithTheIntroduction(t *testing.T) {
	c := walkthrough.Own("en")
	for finished, want := range map[string]string{"": "five-minutes", "five-minutes": "tour", "tour": "shape"} {
		p, _ := walkthrough.OpenProgress("")
		if finished != "" {
			p.Set(c.Find(finished), walkthrough.Reached{Finished: true})
		}
		if l, begun := currentLesson(c, p); l.Name != want || begun != (finished != "") {
			t.Errorf("after %q, the lesson is %s, begun %t; want %s", finished, l.Name, begun, want)
		}
	}
}

func TestAReaderGoesOnAfterTheLastFinishedLesson(t *testing.T) {
	c := walkthrough.Own("en")
	for finished, want := range map[string]string{"replication": "minority", "save-before-send": "crash", "async": "rules", "practice-restarts": "five-minutes"} {
		p, _ := walkthrough.OpenProgress("")
		p.Set(c.Find(finished), walkthrough.Reached{Finished: true})
		if l, _ := currentLesson(c, p); l.Name != want {
			t.Errorf("after %s, the lesson is %s, want %s", finished, l.Name, want)
		}
	}
}

func openList(t *testing.T, width int) *screentest.Driver[*screen.Model] {
	t.Setenv("XDG_STATE_HOME", t.TempDir())
	return screentest.Open(t, width, 24, withTools(screen.Options{Course: true, Lessons: Course()}).Probe)
}

func TestTheListShowsTheNameAndTheNeedsOfEachLesson(t *testing.T) {
	s := openList(t, 80)
	for _, l := range inOrderOfStudy(walkthrough.Own("en")) {
		want := regexp.QuoteMeta(l.Title) + ` +` + l.Name + ` +│(?s:.*) minutes`
		if len(l.Needs) > 0 {
			want += ` · needs ` + strings.Join(l.Needs, `,[^│]*(?:│.*\n.*│)? +`) + ` +│`
		}
		if !regexp.MustCompile(`▸ +○ ` + want).MatchString(s.M.View()) {
			t.Fatalf("the list lacks the name or the needs of %s:\n%s", l.Name, s.M.View())
		}
		s.Press("down")
	}
	openList(t, 60).Shows("five-minutes · 5 minutes")
}

func TestTheListForAPresenterPresentsTheChosenLesson(t *testing.T) {
	for _, presents := range []bool{false, true} {
		t.Setenv("XDG_STATE_HOME", t.TempDir())
		s := screentest.Open(t, 80, 24, withTools(screen.Options{Course: true, Presents: presents, Lessons: Course()}).Probe)
		if s.Press("enter"); (walkOf(s.M).Presents != nil) != presents {
			t.Errorf("with Presents %t, the lesson has the presentation %v", presents, walkOf(s.M).Presents)
		}
	}
}

func TestTheFirstRowOfTheListLeadsToThePractice(t *testing.T) {
	s := openList(t, 80)
	s.Shows("Practice: predict the next Ready …")
	s.Press("r")
	s.Shows("practice-elections", "practice-replication", "practice-restarts")
	s.Press("enter")
	if name := walkOf(s.M).Lesson.Name; name != "practice-elections" {
		t.Errorf("the lesson is %s", name)
	}
}

func TestHelpGivesEtcdsNameForAWordOfThePaper(t *testing.T) {
	s := openLesson(t, 120, 40, small)
	words := map[string]string{"nextindex[]": "Progress.Next", "RequestVote RPC": "a candidate asks for a vote"}
	for _, w := range glossary.PaperWords {
		words[w.Name] = w.InEtcd
	}
	for word, want := range words {
		s.Press(":help "+word, "enter")
		s.Shows("is a name in the Raft paper", want)
		s.Press("esc")
	}
}

// playNews plays the shown step of a lesson. It returns the lines of the status row, and the time of each one.
func (s *lessonScreen) playNews() (lines []string, times []time.Duration) {
	s.Send(func() { s.lesson().runStep(s.M) })
	for ; s.lesson().PlaysStep(s.M); s.PlayNext() {
		if note := s.M.Frame().Status.Note; lines == nil || note != lines[len(lines)-1] {
			lines, times = append(lines, note), append(times, 0)
		}
		times[len(times)-1] += s.untilNextStep()
	}
	return lines, times
}

func TestTheNewsOfTheCourseCanBeRead(t *testing.T) {
	for _, l := range labtest.Sample(walkthrough.Own("en").All(), 12) {
		t.Run(l.Name, func(t *testing.T) {
			t.Parallel()
			s := openCourseAt(t, l.Name, 1)
			for step := range l.Steps {
				s.Send(func() { s.lesson().walkTo(s.M, walkOf(s.M).Beginning(step)) })
				if walkOf(s.M).Ran || l.Steps[step].Task != nil {
					continue
				}
				lines, times := s.playNews()
				for i, line := range lines {
					flashes := line != "" && times[i] < player.Readable*3/4 // a picture can skip some short steps
					if flashes || strings.Contains(line, "Term:") {
						t.Errorf("step %d has %q for %v", step+1, line, times[i])
					}
				}
			}
		})
	}
}

func TestAStepShowsWhatItsTextTellsInThatOrder(t *testing.T) {
	for _, tt := range labtest.Sample([]struct {
		lesson string
		step   int
		want   []string
	}{
		{"crash", 7, []string{"CommittedEntries 1/1…2/6 skipped"}},
		{"confstate", 4, []string{"n4 ignored"}},
		{"figure8", 2, []string{"n1 became leader", "partitioned"}},
		{"figure8", 9, []string{"overwrote 2/6…2/7 in its log, among them the entry 2/7 (x=milk)", "commit index is now 8"}},
		{"versions", 2, []string{"n1 became candidate", "n1 counted its own MsgVoteResp"}},
		{"versions", 8, []string{"received a MsgReadIndex", "received a MsgHeartbeatResp", "client waits"}},
		{"async", 3, []string{"Messages MsgStorageAppend │ │ apply CommittedEntries"}},
	}, 7) {
		s := openCourseAt(t, tt.lesson, tt.step)
		seen, _ := s.playNews()
		seen = append(seen, strings.Join(strings.Fields(s.M.View()), " "))
		for _, want := range tt.want {
			at := slices.IndexFunc(seen, func(line string) bool { return strings.Contains(line, want) })
			if at < 0 {
				t.Errorf("step %d of %s lacks %q in %q", tt.step, tt.lesson, want, seen)
			}
			seen = seen[at+1:]
		}
		s.Lacks("log-matching") // a row of check
	}
}

// The lesson had twelve steps and seven questions up to release 1a549184.
func TestStoredProgressInTheLessonLoopKeepsItsMeaning(t *testing.T) {
	l := walkthrough.OwnLesson("en", "loop")
	progress, _ := walkthrough.OpenProgress("")
	for step, want := range map[int]string{0: "An empty loop", 2: "An empty loop", 4: "A crash", 6: "Why the save comes first", 11: "Your own loop"} {
		progress.Lessons["loop"] = walkthrough.Reached{Step: step}
		if got := l.Steps[progress.Of(l).Step].Title; got != want {
			t.Errorf("step %d opens %q, want %q", step, got, want)
		}
	}
	const answer = `node(1).commit == 4`
	progress.Lessons["loop"] = walkthrough.Reached{Step: 6, Chosen: map[string]string{"6": answer}}
	if s := screentest.Open(t, 80, 24, withTools(Show(Walk{Lesson: l, Progress: progress})).Probe); len(walkOf(s.M).Answers) != 1 {
		t.Errorf("the answer is lost:\n%s", s.M.View())
	}
	progress.Lessons["loop"] = walkthrough.Reached{Step: 11, Finished: true, Right: 6}
	if got := ProgressText(l, progress); got != "✓ 6 questions right" {
		t.Errorf("the finished lesson has the text %q", got)
	}
}

func withTools(o screen.Options) screen.Options {
	o.Tools = tools.All
	return o
}
