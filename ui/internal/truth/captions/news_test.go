package captions

import (
	"fmt"
	"math/rand/v2"
	"regexp"
	"slices"
	"strings"
	"testing"

	"go.etcd.io/etcd/raft/v3/raftpb"

	"raftviz/cluster/labtest"
	"raftviz/cluster/view"
	"raftviz/ui/screen"
	"raftviz/ui/screen/screentest"
)

// routine matches a text that begins with heartbeats or with a running timer.
var routine = regexp.MustCompile(`^(A heartbeat of|Heartbeats of|The heartbeats? |The election timer of [^.]* is at|The clock is|timer |heartbeat|sent heartbeats)`)

// listNews returns what has happened to a node in some steps, apart from heartbeats. It reads no summary of the tick.
func listNews(d *driver, id view.NodeID, before, last int) (news []string) {
	was, n := d.M.Viewer.Step(before).View.Node(id), d.M.Viewer.Step(last).View.Node(id)
	if was == nil || !was.Up || !n.Up {
		return nil
	}
	hasMoved := func(p view.Progress) bool { return p.ID != id && p.Match > was.ProgressOf(p.ID).Match }
	rejects := func(m *view.Message) bool { return m.Reject && m.From == id && m.Type == raftpb.MsgAppResp }
	for kind, holds := range map[string]bool{
		"entries": n.Log.Last() > was.Log.Last(), "a commit": n.Commit > was.Commit, "a term": n.Term > was.Term,
		"an acknowledgement": slices.ContainsFunc(n.Progress, hasMoved),
	} {
		if holds {
			news = append(news, kind)
		}
	}
	for at := before + 1; at <= last; at++ {
		if rd := d.M.Viewer.Step(at).NewReady(); rd != nil && slices.ContainsFunc(rd.Messages, rejects) {
			news = append(news, "a rejection")
		}
	}
	return news
}

// checkNewsFirst checks the caption and the rows of the shown tick, and counts its kinds of news.
func checkNewsFirst(t *testing.T, d *driver, way []string, seen map[string]int) {
	tick := d.M.Frame().Tick
	if tick == nil || !d.M.Status.Current().Explains {
		return
	}
	for i, r := range tick.Rows {
		news := listNews(d, r.Now.ID, tick.Before.Step, d.M.Viewer.At())
		if news == nil {
			continue
		}
		for _, text := range []string{d.M.Status.Current().Note, tick.Changes(&tick.Rows[i])[0].Text.String()} {
			if routine.MatchString(text) {
				t.Fatalf("%v has %q, but the screen begins with %q, after %q", r.Now.ID, news, text, way)
			}
		}
		for _, kind := range news {
			seen[kind]++
		}
	}
}

func TestATickTellsItsNewsBeforeItsHeartbeats(t *testing.T) {
	seen := map[string]int{}
	for seed := range uint64(labtest.Size(8, 300)) {
		t.Run(fmt.Sprint(seed), func(t *testing.T) {
			random := rand.New(rand.NewPCG(seed, 9))
			way := []string{fmt.Sprintf("cluster seed=%d nodes=%d heartbeat=%d delay=%d", seed+1, 3+2*random.IntN(2), 1+random.IntN(3), seed%4)}
			d := screentest.Open(t, 80, 24, withTools(screen.Options{Commands: way}).Probe)
			d.Do("until leader != 0")
			d.Enter("run 8", "put w 0", "ready leader", "drop MsgApp") // the followers reject the next MsgApp
			for range 12 {
				lines := []string{"put x 1", "put y 2", "put z 3 via @", "isolate @", "heal", "crash @", "restart crashed", "transfer @", "link @->1 delay=3", "drop MsgApp"}
				line := strings.ReplaceAll(lines[random.IntN(len(lines))], "@", fmt.Sprint(1+random.IntN(3)))
				d.Enter(line)
				way = append(way, line)
				for range 1 + random.IntN(8) {
					d.Press(".")
					way = append(way, ".")
					checkNewsFirst(t, d, way, seen)
				}
			}
		})
	}
	if len(seen) < 5 {
		t.Errorf("the runs have only these news: %v", seen)
	}
}

func TestATickWithoutNewsBeginsWithItsLastNewReady(t *testing.T) {
	for script, want := range map[string]string{
		"put x 1 via 1; .":          "n1 forwards a request to n3.",
		"put x 1; .":                "The leader n3 has appended the entry 2/5 (x=1) to its log.",
		"put x 1; run 9 settled; .": "A heartbeat of n3",

		"link all delay=0; isolate 1; transfer 2; settle; transfer 3; settle; heal; link all delay=2; run 2; .": "Term 4 has reached n1.",
	} {
		if got := lastCaption(t, 80, "cluster; run 20 settled; link all delay=2;"+script); !strings.HasPrefix(got, want) {
			t.Errorf("%s:\n got %s\nwant %s", script, got, want)
		}
	}
}
