package screen

import "testing"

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
			if s.M.hasWork() != tt.isLost {
				t.Fatalf("hasWork is %v", s.M.hasWork())
			}
			if !tt.isLost {
				return
			}
			s.Press("q")
			s.Shows("the branch main is lost")
			s.Press("b")
			if s.Do("save main.raft"); s.M.hasWork() {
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
