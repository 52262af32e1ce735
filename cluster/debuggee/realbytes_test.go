package debuggee

import (
	"strings"
	"testing"

	"go.etcd.io/etcd/raft/v3/raftpb"

	"raftviz/kv"
)

func TestRealDataIsAStandInUnlessTheBytesAreKnown(t *testing.T) {
	largest := strings.Repeat("x", maxRealBytes)
	for _, c := range []struct {
		name      string
		added     []string
		isStandIn bool
	}{
		{"at the limit", []string{largest}, false},
		{"over the limit", []string{largest + "x"}, true},
		{"two leaders in a term", []string{"one", "two"}, true},
		{"never seen", nil, true},
	} {
		cluster := Cluster{realEntries: realEntries{byLabel: map[labelledEntry][]byte{}}}
		e := &raftpb.Entry{Term: 2, Index: 5, Data: []byte("label")}
		for _, data := range c.added {
			cluster.realEntries.add(e, []byte(data))
		}
		got := cluster.RealData(e)
		if isStandIn := kv.StandInText(got) != ""; isStandIn != c.isStandIn || !isStandIn && string(got) != c.added[0] {
			t.Errorf("%s: got %.40q", c.name, got)
		}
	}
}
