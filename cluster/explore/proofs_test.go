package explore_test

import (
	"errors"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/rogpeppe/go-internal/txtar"

	"raftviz/cluster"
	"raftviz/cluster/command"
	"raftviz/cluster/explore/can"
	"raftviz/cluster/labtest"
	"raftviz/cluster/rule"
	"raftviz/cluster/session"
)

// question is a script with the command "can". The lines after that command prove that the answer is yes.
type question struct {
	name         string
	setup, proof []string
	args         command.Args
}

func readQuestion(t testing.TB, name string, lines []string) question {
	t.Helper()
	at := slices.IndexFunc(lines, func(line string) bool { return command.SpecOf(line).Does(command.SearchesFuture) })
	if at < 0 {
		t.Fatalf("%s has no question", name)
	}
	c, err := command.Parse(lines[at])
	if err != nil {
		t.Fatal(err)
	}
	return question{name, lines[:at], lines[at+1:], c.Args}
}

// eachQuestionFile calls f for each file in testdata/questions.
func eachQuestionFile(t testing.TB, f func(name string, questions []question)) {
	paths, _ := filepath.Glob("testdata/questions/*.txtar")
	if paths == nil {
		t.Fatal("there are no questions")
	}
	for _, path := range paths {
		archive, err := txtar.ParseFile(path)
		if err != nil {
			t.Fatal(err)
		}
		var questions []question
		for _, file := range archive.Files {
			questions = append(questions, readQuestion(t, file.Name, strings.Split(strings.TrimSpace(string(file.Data)), "\n")))
		}
		f(strings.TrimSuffix(filepath.Base(path), ".txtar"), questions)
	}
}

// after returns a session that has run the setup and a script. The caller must close it.
func (q question) after(t testing.TB, script ...string) *session.Session {
	t.Helper()
	s := session.New("")
	for _, line := range slices.Concat(q.setup, script) {
		if _, err := s.Do(line); err != nil && !errors.As(err, new(*cluster.Violated)) {
			t.Errorf("%s: %q: %v", q.name, script, err)
		}
	}
	return s
}

// verify checks that the condition holds after a script.
func (q question) verify(t testing.TB, script []string) {
	t.Helper()
	wanted, _ := command.Question(q.args)
	s := q.after(t, append(slices.Clone(script), "expect "+wanted.String())...)
	defer s.Close()
	if distance := wanted.Distance(s.View()); distance != 0 {
		t.Errorf("%s: the distance is %d after %q", q.name, distance, script)
	}
}

// ask searches, and verifies a yes.
func (q question) ask(t testing.TB, seed uint64) can.Answer {
	t.Helper()
	s := q.after(t)
	defer s.Close()
	asked := can.Question{Seed: seed, Admits: func(c command.Command, faults int) bool { return command.Admit(q.args, c, faults) == nil }}
	asked.Wanted, asked.Before = command.Question(q.args)
	answer, err := s.Ask(asked)
	if err != nil {
		t.Fatalf("%s: %v", q.name, err)
	}
	if answer.Found {
		q.verify(t, answer.Script)
	}
	return answer
}

func TestEachQuestionHasAProof(t *testing.T) {
	eachQuestionFile(t, func(_ string, questions []question) {
		for _, q := range labtest.Sample(questions, 4) {
			q.verify(t, q.proof)
		}
	})
}

func TestCanFindsTheWaysThatNeedLostMessagesOrANewTerm(t *testing.T) {
	eachQuestionFile(t, func(name string, questions []question) {
		if name != "once-missed" {
			return
		}
		for _, q := range labtest.Sample(questions, 6) {
			if answer := q.ask(t, 0); !answer.Found {
				t.Errorf("%s is not found in %d tries", q.name, answer.Tries)
			}
		}
	})
}

// askForHarm returns the question for a violation, after a line in a healthy cluster.
func askForHarm(t testing.TB, settings, line string) question {
	return readQuestion(t, line, []string{"cluster " + settings, "settle", "campaign 1", "settle", line, "can len(violations) > 0"})
}

func safetyRuleQuestions(t testing.TB) (questions []question) {
	for _, r := range rule.Algorithm.Without(rule.FixedTimeout).Rules() {
		questions = append(questions, askForHarm(t, r.Settings(), "violate "+r.String()))
	}
	return questions
}

func TestCanFindsTheHarmOfEachSafetyRule(t *testing.T) {
	for _, q := range labtest.Sample(safetyRuleQuestions(t), 6) {
		t.Run(q.name, func(t *testing.T) {
			t.Parallel()
			if answer := q.ask(t, 0); !answer.Found || len(answer.Script) > 25 {
				t.Errorf("the script after %d tries is %q", answer.Tries, answer.Script)
			}
		})
	}
}

func TestCanFindsNoHarmInRaft(t *testing.T) {
	labtest.OnlyLong(t)
	t.Parallel()
	for seed := range labtest.Size(1, 10) {
		if answer := askForHarm(t, "", "settle").ask(t, uint64(seed)); answer.Found {
			t.Errorf("seed %d finds %q", seed, answer.Script)
		}
	}
}

// BenchmarkQuestions reports how many searches find their answer, with three seeds for each question. It logs the misses.
func BenchmarkQuestions(b *testing.B) {
	const seeds = 3
	measure := func(name string, questions []question) {
		b.Run(name, func(b *testing.B) {
			var misses []string
			for b.Loop() {
				misses = nil
				for i, q := range slices.Repeat(questions, seeds) {
					if !q.ask(b, uint64(i/len(questions))).Found {
						misses = append(misses, q.name)
					}
				}
			}
			searches := seeds * len(questions)
			b.ReportMetric(100*float64(searches-len(misses))/float64(searches), "%found")
			b.Logf("missed %d of %d: %s", len(misses), searches, strings.Join(misses, ", "))
		})
	}
	eachQuestionFile(b, measure)
	measure("rules", safetyRuleQuestions(b))
}
