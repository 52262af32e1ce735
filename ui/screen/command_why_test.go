package screen

import "testing"

func TestAnAnswerOfWhyHasMoreFactsAndGivesItsAdviceToThePrompt(t *testing.T) {
	s := ledByN1(t, "")
	s.Do("crash 2", "crash 3", "put x 1", "settle")
	s.Press(":", "why leader", "enter")
	s.Shows("because   n2 is down", "          n3 is down", "try       restart 2, run 1", "enter try it", "↓ more")
	s.Lacks("told to campaign")
	s.Press("down")
	s.Shows("told to campaign", "enter try it")
	s.Lacks("↓ more")
	before := s.M.Viewer.At()
	if s.Press("enter"); s.M.Viewer.At() != before {
		t.Error("the advice has run before the user has confirmed it")
	}
	s.Shows(":restart 2, run 1")
	if s.Press("enter"); s.M.Viewer.View().Node(1).Commit != 5 {
		t.Errorf("the advice has not committed the put:\n%s", s.M.View())
	}
}
