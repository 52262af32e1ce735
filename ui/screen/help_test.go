package screen

import (
	"strings"
	"testing"

	"raftviz/ui/frame"
	"raftviz/ui/frametest"
	"raftviz/ui/grid"
	"raftviz/ui/lang"
	"raftviz/ui/paint"
	"raftviz/ui/screen/screentest"
)

func TestNoTextsOfTheHelpTouch(t *testing.T) {
	s := open(t, 80, 24, "cluster seed=1", "settle")
	for _, line := range frametest.Some(t, wholeHelp(s.M)) {
		for i := 1; i < len(line); i++ {
			if end := line[i-1].At + grid.Width(line[i-1].Text); line[i-1].Text != "" && end >= line[i].At {
				t.Errorf("%q touches %q", line[i-1].Text, line[i].Text)
			}
		}
	}
}

func TestHelpExplainsTermsAndCommands(t *testing.T) {
	s := open(t, 80, 24, "cluster seed=1", "settle")
	for asked, want := range map[string]string{
		"Ready": "etcd raft/node.go", "msgapp": "AppendEntries", "put": "put KEY VALUE",
		"step": "step [COUNT]", "Step": "Step gives raft a message", "propc": "Node.Propose sends", "tickc": "Node.Tick sends a tick",
		"预写日志": "write-ahead log", "提议": "A proposal asks",
	} {
		s.Press(":help "+asked, "enter")
		s.Shows(want)
		s.Press("esc")
	}
}

func TestHelpAnswersAnUnknownNameAsATerm(t *testing.T) {
	s := open(t, 80, 24, "cluster seed=1")
	s.Press(":help prop", "enter")
	s.Shows(`there is no term or command "prop"`)
	s.Lacks("did you mean")
}

func TestHelpKnowsTheWordsOfThePrompt(t *testing.T) {
	s := open(t, 80, 24, "cluster seed=1")
	s.Press(":help screenshot", "enter")
	s.Shows("screenshot FILE.svg: save a picture of this screen")
}

func TestHelpExplainsTheMarksOfTheLogs(t *testing.T) {
	s := open(t, 80, 24, "cluster seed=1", "settle", "campaign 1", "settle")
	s.Press("?", " ", " ")
	text := s.M.Overlay.(interface{ Plain() string }).Plain()
	for _, mark := range []string{"\n═══  ║ ", "\nmatch  next "} {
		if !strings.Contains(text, mark) {
			t.Errorf("the help does not explain %q", mark)
		}
	}
}

func TestASearchInTheHelpFindsTheFirstStep(t *testing.T) {
	s := open(t, 100, 24, "cluster seed=1", "settle")
	s.Press("?", "/", "beginning")
	if line := s.foundLine(); !strings.HasPrefix(line, "{") {
		t.Errorf("the search finds %q, want the key {", line)
	}
	s.Press("enter", "esc", "home", "?", "esc")
	if s.M.Viewer.At() != 0 {
		t.Errorf("home goes to step %d, want 0", s.M.Viewer.At())
	}
	s.Press("right")
	s.Shows("{ first", "} newest")
	s.Press("?", "/", "first")
	if line := s.foundLine(); !strings.HasPrefix(line, "{") {
		t.Errorf("at an older step, the search finds %q, want the key {", line)
	}
}

func TestHelpExplainsTheSignsOnTheScreenBeforeAllKeys(t *testing.T) {
	s := open(t, 80, 24)
	s.Press("?", " ", " ")
	shown, more, _ := strings.Cut(s.M.Overlay.(interface{ Plain() string }).Plain(), "\nall keys ─")
	if !strings.Contains(shown, "▐2▌") || strings.Contains(shown, "★") || !strings.Contains(more, "\n★ ") {
		t.Errorf("before all keys, the help has\n%s", shown)
	}
}

func TestASearchInTheHelpFindsTermsOfRaft(t *testing.T) {
	s := open(t, 80, 24)
	s.Press("?", "/", "\"probe\"")
	if line := s.foundLine(); !strings.Contains(line, "logs agree") && !strings.HasPrefix(line, "State") {
		t.Errorf("the search finds %q, want the state of a progress", line)
	}
}

func TestTheFirstPageOfTheHelpFitsASmallScreen(t *testing.T) {
	screens := map[string]*screen{"lab": elected(t, 80, 24), "lesson": openLesson(t, 80, 24, screentest.SmallLesson).screen, "recording": openIncident(t, 80, 24, "killed")}
	for name, s := range screens {
		for _, code := range []string{"en", "zh"} {
			s.M.Language = lang.Of(code)
			for p := range frame.Pages - 1 {
				s.M.Viewer.SetPage(p)
				s.Press("?")
				d := s.M.Frame().Dialog
				if len(d.Lines) > 18 || frame.Widest(d.Lines) > textWidth(s.M) || keysIn(d.Lines) != 12 {
					t.Errorf("%s, view %v: the first page must fit, and have twelve keys:\n%s", name, p, s.M.View())
				}
				s.Press("esc")
			}
		}
	}
}

// keysIn counts the keys in a text whose descriptions are whole.
func keysIn(lines []frame.Line) (keys int) {
	for _, l := range lines {
		for i, p := range l {
			if p.Style == paint.Key && !strings.HasSuffix(l[i+1].Text, "…") {
				keys++
			}
		}
	}
	return keys
}

func TestTheTopicsAreOneKeyAway(t *testing.T) {
	for _, key := range []string{" ", "down", "pgdown"} {
		s := elected(t, 80, 24)
		s.Press("?")
		s.Shows("keys to begin with", "write a key", "how to read the picture", "▐2▌", "space lists the topics")
		s.Press(key)
		s.Shows("help: topics", "all keys", "terms")
	}
}

func TestANarrowFirstPageScrollsBeforeTheTopics(t *testing.T) {
	s := elected(t, 50, 20)
	s.Press("?", " ")
	s.Shows("searches them")
	s.Press(" ")
	s.Shows("help: topics")
}

func TestTheHelpBeginsWithTheSignsThatTheScreenHasNow(t *testing.T) {
	s := elected(t, 80, 30)
	s.Press("2", "?")
	s.Shows("the sixth Ready of n3")
	s.Lacks("heavy frame")
	s.Press("esc", "1", "?")
	s.Shows("heavy frame", "raft's list of what a node must write")
	s.Lacks("a partition: its wall")
	s.Press("esc")
	s.Do("isolate 1")
	s.Press("?")
	s.Shows("a partition: its wall")
}

func TestHelpExplainsTheSignsAndWordsOfTheScreen(t *testing.T) {
	s := open(t, 120, 40, "cluster seed=1")
	for asked, want := range map[string]string{
		"beat": "heartbeat timer", "±": "a membership change", "&": "a membership change", "seed": "random choices",
		"buffer": "collects writes", "final": "can never change", "lab": "simulated clock", "probe paused": "until it answers",
		"publish": "CommittedEntries", "no campaign: snapshot pending": "not yet applied", "░": "only a snapshot", "━▸": "arrow keys",
		"›": "typed command", "226+": "later steps", "57+": "later steps", `" for the rest`: "whole caption", "no violation": "in what raftviz can see",
		"✓ safe": "after every step", "missed=1": "need a snapshot", "被隔离": "from a quorum",
		"in flight": "neither delivered nor lost", "kv": "key-value store", "not saved": "The unstable log", "match": "sends next.",
		"next": "sends next.", "check": "timer of CheckQuorum", "#": "hides or shows the numbers", "~": "makes it a learner",
	} {
		s.Press(":help "+asked, "enter")
		s.Shows(want)
		s.Press("esc")
	}
}

func TestAdviceCanBeTypedAsItIsPrinted(t *testing.T) {
	s := open(t, 80, 24, "cluster seed=1", "settle", "campaign 1", "settle", "isolate 2")
	s.Do("heal, put x 1, run 1", `expect node(2).kv["x"] == "1"`)
	s.Do("put y 'a, step'", "settle", `expect node(2).kv["y"] == "a, step"`)
}
