package truth

import (
	"fmt"
	"regexp"
	"strings"

	"raftviz/cluster/view"
	"raftviz/ui/frame"
	"raftviz/ui/grid"
	"raftviz/ui/internal/pane/ringlayout"
	"raftviz/ui/internal/views/ready"
)

// This file judges the title of a Ready with numbers: its cause, with the values of that message.

var titleWithCause = regexp.MustCompile(`Ready (?:#(\d+))?.*(?:cause:|←) (?:… )?Msg\w+ from n\d+:?(.*?)(?:  | ─|$)`)

// causeTexts are the texts of this speaker. The other one of the Ready does not draw the numbers.
var causeTexts = []string{"%v from %v", "cause: %s", "last cause: %s", "term %d"}

func init() {
	speakers = append(speakers, &speaker{
		name: "ready: cause", source: []string{"ui/internal/views/ready/cause.go"}, steps: 2, speak: speakOfCause, checks: readyCauseChecks(),
	})
}

func speakOfCause(m *moment) {
	for _, id := range m.nodesOfPanes() {
		f := m.frameWithoutFiles(frame.ClusterPage, id)
		f.Level = ringlayout.WithNumbers
		for _, width := range []int{80, 140} {
			m.judgeDrawing(topic{asked: fmt.Sprint("the title of the Ready of ", id), id: id}, drawing{}, width, 6, func(c grid.Canvas) { ready.Draw(f, c) })
		}
	}
}

func readyCauseChecks() checks {
	return checks{
		"%v from %v":                        fact(namesADeliveredMessage),
		"a start has stages, but no fields": fact(func(s *statement) bool { return s.lastReady().IsStart() }),
	}.and(wording("cause: %s", "last cause: %s", "term %d", ", ", ": "))
}

// namesADeliveredMessage reports whether the node has got the message of the title while it filled the Ready, which is after
// it took the Ready before. A title without values can name an earlier message, such as with a limit on the size of a Ready,
// or one of the node's own. The speaker "causes" judges that choice.
func namesADeliveredMessage(s *statement) bool {
	title := titleWithCause.FindStringSubmatch(s.rowsWith("Ready")[0])
	if title == nil { // it had no room
		return true
	}
	s.detail = title[0]
	hasValues := strings.TrimSpace(title[2]) != ""
	if !hasValues && s.nodeID(1) == s.id {
		return true
	}
	isFilling := title[1] == "" // the Ready waits
	for at := s.at; at > 0; at-- {
		step := s.step(at)
		if step.Node != s.id {
			continue
		}
		if rd := step.View.Node(s.id).Ready; step.Kind == view.KindTake {
			if isFilling && hasValues {
				return false
			}
			isFilling = isFilling || rd == nil || fmt.Sprint(rd.Number) == title[1]
		}
		m := step.Message
		if isNamed := m != nil && s.args[0] == m.Type && s.nodeID(1) == m.From; isNamed && isFilling && (ringPicture{}).carries(m, strings.TrimSpace(title[2])) {
			return true
		}
	}
	return false
}
