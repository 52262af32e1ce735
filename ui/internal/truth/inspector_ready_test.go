package truth

import (
	"cmp"
	"fmt"
	"regexp"
	"slices"
	"strings"
	"testing"

	"go.etcd.io/etcd/raft/v3/raftpb"

	"raftviz/cluster/labtest"
	"raftviz/cluster/view"
	"raftviz/ui/frame"
	"raftviz/ui/frametest"
	"raftviz/ui/inspect"
)

// inspectedRuns have refusals, an overwrite, a snapshot, joint changes, reads and storage threads.
var inspectedRuns = []string{
	"cluster nodes=5 seed=1 catchup=0; settle; campaign 1; settle; partition 1,2 | 3,4,5; put a 1 via 1; put b 2 via 1; settle; campaign 3; settle; " +
		"heal; run 3; put c 3 via 4; read c; settle; change +6 ~7 -2 explicit; settle; snapshot 3; leave-joint; run 3; add 8; run 3",
	"cluster nodes=3 seed=2 raft=3.7 async=true prevote=true; until leader != 0; settle; put a 1; put b 2; add 4; run 3; transfer 2; run 3",
}

func TestTheInspectorHasOneTrueRowForEachItemOfAReady(t *testing.T) {
	t.Parallel()
	for _, script := range inspectedRuns {
		f := frametest.Of(t, frame.ReadyPage, labtest.Lines(script)...)
		for at := 1; at <= f.Newest; at++ {
			rd := readyTakenIn(f.Step(at))
			if rd == nil {
				continue
			}
			d := inspect.Describe(f, frame.Item{Kind: frame.Event, Node: f.Step(at).Node, Step: at})
			for _, width := range []int{72, 112} {
				lines := d.Lines(width)
				fields := readFields(lines)
				fault := cmp.Or(findEntryRowsFault(fields["Entries"], rd.Entries), findEntryRowsFault(fields["CommittedEntries"], rd.CommittedEntries),
					findMessageRowsFault(fields["Messages"], rd.Messages), faultUnless(frame.Widest(lines) <= width, "it is too wide"))
				if fault != "" {
					t.Fatalf("step %d, width %d: %s:\n%s", at, width, fault, d.Text())
				}
			}
		}
	}
}

// readFields returns the rows of each field. Only the first row of a field has its name.
func readFields(lines []frame.Line) map[string][]string {
	fields, name := map[string][]string{}, ""
	for _, line := range lines {
		if len(line) < 2 {
			continue
		}
		text := ""
		for _, part := range line[1:] {
			text += part.Text
		}
		name = cmp.Or(line[0].Text, name)
		fields[name] = append(fields[name], strings.TrimSpace(text))
	}
	return fields
}

func findEntryRowsFault(rows []string, entries []raftpb.Entry) string {
	matches := func(row string, e raftpb.Entry) bool {
		content, hasPosition := strings.CutPrefix(replacedText.ReplaceAllString(row, ""), positionOfEntry(&e)+" ")
		return hasPosition && describes(content, &e)
	}
	return faultUnless(slices.EqualFunc(rows, entries, matches), fmt.Sprintf("the entries are not %q", rows))
}

var inspectedMessage = regexp.MustCompile(`^(#\d+ \w+ → \S+) *(.*?)$`)

func findMessageRowsFault(rows []string, messages []*view.Message) string {
	matches := func(row string, m *view.Message) bool {
		said := inspectedMessage.FindStringSubmatch(row)
		if said == nil || said[1] != fmt.Sprintf("#%d %v → %v", m.ID, m.Type, m.To) {
			return false
		}
		return ringPicture{}.carries(m, said[2]) || ringPicture{}.carries(m, strings.TrimSuffix(said[2], " …"))
	}
	return faultUnless(slices.EqualFunc(rows, messages, matches), fmt.Sprintf("the messages are not %q", rows))
}
