package grade

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"raftviz/cluster/command"
	"raftviz/cluster/internal/pin"
	"raftviz/cluster/session"
)

func TestAGoalGivesPointsOnlyWithinItsRules(t *testing.T) {
	t.Parallel()
	for name, tt := range map[string]struct {
		goal, file, err string
		points, missing int
	}{
		"an ordered goal":     {"student ordered; expect false; settle; expect true", "", "", 0, 2},
		"a look at a rule":    {"expect true", "rules vote-twice", "", 1, 0},
		"a forbidden obey":    {"student allow=vote-twice without=obey; expect true", "obey vote-twice", "line 1: obey: the goal does not allow", 0, 0},
		"the goal's own flaw": {"restart 1; student; expect true", "", "restart: n1", 0, 0},
	} {
		r := open(t, lines(tt.goal)).Run(write(t, tt.file), 1000)
		if r.Points != tt.points || len(r.Missing) != tt.missing || !strings.Contains(r.Error, tt.err) || (r.Error == "") != (tt.err == "") {
			t.Errorf("%s: the result is %+v", name, r)
		}
	}
}

func TestAFailedSetupIsTheStudentsFaultOnlyWithTheirSettings(t *testing.T) {
	t.Parallel()
	goal := open(t, lines("crash 4; student allow=nodes; expect true"))
	for file, isStudents := range map[string]bool{"cluster nodes=1": true, "cluster nodes=3": false} {
		if r, err := goal.Grade(write(t, file), 1000); (err == nil) != isStudents {
			t.Errorf("%s: the result is %+v (%v)", file, r, err)
		}
	}
}

func TestAGoalWithoutCommandsIsRefused(t *testing.T) {
	t.Parallel()
	for _, text := range []string{"", "given logs=1|1|1"} {
		if _, err := Open(write(t, text)); err == nil {
			t.Errorf("%q is a goal", text)
		}
	}
}

func TestASavedUntilEndsAtItsViolation(t *testing.T) {
	t.Parallel()
	on := session.New("")
	defer on.Close()
	play(t, on, "cluster", "settle", "violate vote-twice", "campaign 1", "campaign 2")
	if _, err := on.Do("until tick == 5"); err == nil {
		t.Fatal("no property is violated")
	}
	saved, _ := on.Saved()
	goal := open(t, lines("student allow=vote-twice; expect tick == 0; expect node(1).commit + node(2).commit == 6"))
	if r := goal.Run(write(t, saved), 1000); !r.Reached || r.Error != "" {
		t.Errorf("the result is %+v for\n%s", r, saved)
	}
}

func TestALoopThatIsRefusedWhileItRunsGetsNoPoints(t *testing.T) {
	t.Parallel()
	const source = `package main
import (
	"go.etcd.io/etcd/raft/v3"
	"go.etcd.io/etcd/raft/v3/raftpb"
)
type Node interface {
	Ready() <-chan raft.Ready
	SaveWAL(raftpb.HardState, []raftpb.Entry)
	AppendStorage([]raftpb.Entry)
	Publish([]raftpb.Entry)
	Send([]raftpb.Message)
	Advance()
}
func readyLoop(n Node) {
	for rd := range n.Ready() {
		n.SaveWAL(rd.HardState, rd.Entries); n.AppendStorage(rd.Entries); n.Publish(rd.CommittedEntries); n.Send(rd.Messages)
		go n.Advance()
	}
}`
	goal := open(t, lines("cluster seed=2; student allow=loop; expect true; settle")) // with this seed, the goroutine is late
	for _, commands := range []string{"settle", ""} {
		file := write(t, "loop all loop.go\n"+commands)
		if err := os.WriteFile(filepath.Join(filepath.Dir(file), "loop.go"), []byte(source), 0o600); err != nil {
			t.Fatal(err)
		}
		if r := goal.Run(file, 100); r.Points != 0 || !strings.Contains(r.Error, "outlast") {
			t.Errorf("%q: the result is %+v", commands, r)
		}
	}
}

func TestALoopMustBeARegularFileOrInTheSession(t *testing.T) {
	t.Parallel()
	file := write(t, "")
	if err := os.Mkdir(filepath.Join(filepath.Dir(file), "folder.go"), 0o700); err != nil {
		t.Fatal(err)
	}
	special, _ := command.Parse("loop all folder.go")
	teachers, _ := command.Parse("loop all task.go")
	for _, c := range []command.Command{special, teachers.WithPin(pin.Pin{Source: &pin.Source{}})} {
		if checkFile(c, file) == nil {
			t.Errorf("%s is allowed", c)
		}
	}
}

func TestAGoalWithAMisspeltNameIsRefused(t *testing.T) {
	t.Parallel()
	for _, end := range []string{"", "\n# end: the goal began as a saved session"} {
		if _, err := Open(write(t, `expect node(1).role == "Leader"`+end)); err == nil || !strings.Contains(err.Error(), ":1: expect: no role is called") {
			t.Errorf("the error is %v", err)
		}
	}
}

func TestASavedSetupCanHaveANumberForTheRoleOfALoop(t *testing.T) {
	t.Parallel()
	on := session.New("")
	defer on.Close()
	play(t, on, "cluster", "until leader != 0", "violate no-fsync on leader", "settle")
	saved, _ := on.Saved()
	goal := open(t, lines("cluster; until leader != 0; violate no-fsync on leader; student; expect true"))
	if r := goal.Run(write(t, saved), 1000); !r.Reached {
		t.Errorf("the result is %+v for\n%s", r, saved)
	}
}

func TestPointsInAnotherFormAreRefused(t *testing.T) {
	t.Parallel()
	for comment, isRefused := range map[string]bool{
		"1.5 points: a leader": true, "(2 pts) a leader": true, "2分 选出 leader": true, "2 points: 5 分钟后": false, "2 nodes lead": false,
	} {
		if _, err := Open(write(t, "# "+comment+"\nexpect true")); (err != nil) != isRefused {
			t.Errorf("%s: the error is %v", comment, err)
		}
	}
}
