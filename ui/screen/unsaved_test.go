package screen

import (
	"testing"

	"raftviz/ui/screen/screentest"
)

func TestSavingOneBranchDoesNotLoseTheOthers(t *testing.T) {
	for name, tt := range map[string]struct {
		lines  []string
		isLost bool
	}{
		"another cluster":             {[]string{"settle", "cluster nodes=5"}, true},
		"a branch from an older step": {[]string{"settle", "back 2", "crash 1"}, true},
		"a branch with all steps":     {[]string{"settle", "fork", "crash 1"}, false},
		"both are saved":              {[]string{"settle", "save main.raft", "back 2", "crash 1"}, false},
		"only the start script":       {[]string{"back 2", "crash 1"}, false},
	} {
		t.Run(name, func(t *testing.T) {
			t.Chdir(t.TempDir())
			s := open(t, 80, 24, "cluster", "step 3")
			s.Do(append(tt.lines, "save a.raft")...)
			if s.M.Work.Exists(s.M) != tt.isLost {
				t.Fatalf("hasWork is %v", s.M.Work.Exists(s.M))
			}
			if !tt.isLost {
				return
			}
			s.Press("q")
			s.Shows("the branch main is lost")
			s.Press("b")
			if s.Do("save main.raft"); s.M.Work.Exists(s.M) {
				t.Error("all branches are saved, but the program would ask")
			}
		})
	}
}

func TestLeavingCountsAllBranchesThatAreLost(t *testing.T) {
	t.Chdir(t.TempDir())
	s := open(t, 80, 24, "cluster")
	s.Do("settle", "cluster nodes=5", "settle", "cluster nodes=2", "settle", "cluster nodes=1", "settle", "save a.raft")
	s.Press("q")
	s.Shows("the branch main and 2 more are lost")
}

func TestASavedFileOpensWhateverItsNameIs(t *testing.T) {
	t.Chdir(t.TempDir())
	p := openAtHome(t, 120, 40)
	p.Press("esc")
	p.Do("step 7", "breakpoint leader == 2")
	saver := p.M
	for _, name := range []string{"mylab", "etcd.log", "notes.md", "a.zip"} {
		p.Do("save " + name)
		if p.Enter("open " + name); p.M == saver || p.M.Viewer.At() != 7 {
			t.Fatalf("%s: at step %d: %s", name, p.M.Viewer.At(), p.M.Status.Current().Note)
		}
		p.Press("q")
	}
	for _, text := range []string{"", "# cluster\n", "cluster is healthy\n", "note this\n", "2024-01-01 10:00:00 I | etcdmain: started\ncluster\n"} {
		if screentest.WriteFiles(t, map[string]string{"etcd.log": text}); isScript("etcd.log") {
			t.Errorf("%q is taken for a script", text)
		}
	}
}
