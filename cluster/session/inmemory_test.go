package session

import (
	"fmt"
	"math/rand/v2"
	"strings"
	"testing"

	"go.etcd.io/etcd/server/v3/wal"

	"raftviz/cluster/command/testdata/draw"
	"raftviz/cluster/disk"
	"raftviz/cluster/labtest"
	"raftviz/cluster/rule"
	"raftviz/cluster/view"
)

// linesAboutFiles returns random commands after which a node starts from its files.
func linesAboutFiles(d draw.Dice) []string {
	stage := view.Stages()[d(len(view.Stages()))].String()
	fault := d.One("crash N", "crash N power", "crash N at "+stage, "crash N at "+stage+" power", "crash N; wipe N",
		"snapshot N; crash N power", "fail-disk N at save-wal", "crash N; restart N slowly; stage N 2; crash N power")
	script := "run 12; put x 1; step 9; " + fault + "; put y 2; put z 3; run 3; restart N"
	return append(labtest.Lines(strings.ReplaceAll(script, "N", d.One("1", "2", "3"))), d.Action())
}

func TestALabInMemoryMakesTheStepsOfRealFiles(t *testing.T) {
	labtest.RealFiles(t)
	defer disk.SetSegmentBytes(wal.SegmentSizeBytes)
	disk.SetSegmentBytes(1024) // so that most runs fill some
	rules := rule.Every.Rules()
	for seed := range labtest.Size(3, 20*len(rules)) {
		t.Run(fmt.Sprint(seed), func(t *testing.T) {
			d := draw.Dice(rand.New(rand.NewPCG(uint64(seed), 0)).IntN)
			s := newSession(t, d.Setup(), d.One("", "", "given 1 log=1,1,2 term=3"))
			lines := []string{d.One("", "", "violate "+rule.NoFsync.String()), "violate " + rules[seed%len(rules)].String()}
			for range 4 {
				lines = append(lines, linesAboutFiles(d)...)
			}
			for _, line := range lines {
				_, err := s.Do(line)
				t.Log(line, err)
			}
			inMemory, steps := &branch{shown: -1}, s.Lab().Len()
			if err := s.build(inMemory, s.Lab().StartInMemory, 0, func() error { return inMemory.repeatAll(s.current, steps) }); err != nil {
				t.Fatal(err)
			}
			defer inMemory.lab.Close()
			sameSteps(t, s.current, inMemory, steps)
		})
	}
}
