package lookup

import (
	"testing"

	"raftviz/cluster/command"
	"raftviz/cluster/session"
	"raftviz/ui/screen/cmdrunner"
)

// WithLab locks the engine as a command does. The lookup must return an empty result at once.
func TestALookupDoesNotWaitForACommand(t *testing.T) {
	e := cmdrunner.New(session.New(""), func() {})
	defer e.Close()
	lab := e.Run(command.Read("cluster seed=1")).Lab
	var f finding
	e.WithLab(lab, func() { f = findFiles(e, lab, 1, 0) })
	if f.disk != nil || f.verdict != nil {
		t.Errorf("the lookup has found %+v, want nothing", f)
	}
	if f := findFiles(e, nil, 1, 0); f.disk != nil {
		t.Error("the lookup has found files of a lab that the session does not have")
	}
}
