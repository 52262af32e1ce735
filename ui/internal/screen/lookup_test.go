package screen

import (
	"fmt"
	"reflect"
	"testing"
	"time"

	tea "github.com/charmbracelet/bubbletea"

	"raftviz/ui/frame"
)

// openWithLeader1 returns a screen with a cluster that n1 leads.
func openWithLeader1(t *testing.T) *screen {
	t.Helper()
	s := open(t, 120, 40)
	s.do("settle", "campaign 1", "settle")
	return s
}

// checkFiles fails unless the screen knows the files of this node at the shown step.
func (s *screen) checkFiles(node int) {
	s.t.Helper()
	d := s.m.shownDisk()
	if d == nil || d.Err != nil || int(d.Node) != node || d.Step != s.m.at || len(d.Listing.Records) == 0 {
		s.t.Fatalf("the known files are %+v, want those of n%d at step %d", d, node, s.m.at)
	}
}

func TestFilesAreReadWhenTheyAreShown(t *testing.T) {
	s := openWithLeader1(t)
	if s.m.known.disk != nil {
		t.Error("files were read although the view does not show them")
	}
	s.press("alt+1", "7")
	s.checkFiles(1)
	s.shows("files of n1", "2/4 empty")
	s.do("put x 1", "settle")
	s.checkFiles(1)
	s.shows("2/5 put x=1")
	s.press("l")
	s.checkFiles(2)
	s.shows("files of n2")
	s.do("crash 2")
	s.checkFiles(2)
	s.shows("n2 is down; a restart (R) recovers")
}

func TestOlderStepsShowTheFilesAsTheyWere(t *testing.T) {
	s := openWithLeader1(t)
	s.press("alt+1", "7")
	before := s.m.at
	then := s.m.shownDisk().Listing
	s.do("put x 1", "settle", "snapshot 1", fmt.Sprint("goto ", before))
	s.checkFiles(1)
	if got := s.m.shownDisk().Listing; !reflect.DeepEqual(got, then) {
		t.Errorf("the files are %+v, want %+v", got, then)
	}
	s.shows(fmt.Sprint("as of step ", before), "if the process crashes now")
	s.do("put y 2", "settle") // this starts a branch, which has its own files
	s.checkFiles(1)
	s.shows("2/5 put y=2")
}

// The screen is drawn between a key and the end of the lookup that the key starts.
func TestFilesOfALaterStepAreNotShown(t *testing.T) {
	s := openWithLeader1(t)
	s.press("alt+1", "7")
	s.do("put x 1", "stage 1 2")
	s.m.at-- // append-storage has not changed the files
	s.checkFiles(1)
	s.m.at-- // save-wal has
	if d := s.m.shownDisk(); d != nil {
		t.Errorf("step %d shows the files of step %d", s.m.at, d.Step)
	}
}

// TestPlayingDoesNotReadFilesInEachFrame changes the time at which the files were read last. While
// the lab plays, the screen reads them only a few times a second.
func TestPlayingDoesNotReadFilesInEachFrame(t *testing.T) {
	s := openWithLeader1(t)
	s.press("alt+1", "7", "P")
	s.m.known.looked = time.Now().Add(time.Hour)
	before := s.m.known.disk.Step
	for range 3 {
		s.send(s.m.play.Due(s.m.playSteps))
	}
	if got := s.m.known.disk.Step; got != before {
		t.Errorf("the files were read again too early, at step %d", got)
	}
	s.m.known.looked = time.Now().Add(-time.Hour)
	s.send(s.m.play.Due(s.m.playSteps))
	s.checkFiles(1)
	s.send(s.m.play.Due(s.m.playSteps))
	s.press("P")
	s.checkFiles(1)
}

// TestKeysWorkDuringALongCommand changes the view while a command runs. The files are read only
// after the command.
func TestKeysWorkDuringALongCommand(t *testing.T) {
	s, msgs := waiting(t)
	for _, k := range "76" {
		s.m.Update(runes(string(k)))
		if s.m.known.looking {
			t.Fatalf("the view %v starts a lookup while a command runs", s.m.page)
		}
	}
	if s.m.page != frame.KeyValuePage {
		t.Errorf("the view %v is shown, want %v", s.m.page, frame.KeyValuePage)
	}
	s.m.Update(runes("7"))
	s.shows("the files are being read")
	s.m.Update(tea.KeyMsg{Type: tea.KeyEsc})
	s.waitUntilIdle(msgs)
	s.checkFiles(int(s.m.selected))
}

// TestALookupDoesNotWaitForACommand locks the engine as a command does. The lookup must return an
// empty result at once.
func TestALookupDoesNotWaitForACommand(t *testing.T) {
	s := openWithLeader1(t)
	var f finding
	s.m.engine.WithLab(s.m.trace.lab, func() { f = findFiles(s.m.engine, s.m.trace.lab, 1, 0) })
	if f.disk != nil || f.verdict != nil {
		t.Errorf("the lookup has found %+v, want nothing", f)
	}
	if f := findFiles(s.m.engine, nil, 1, 0); f.disk != nil {
		t.Error("the lookup has found files of a lab that the session does not have")
	}
}

func TestOperationsAreCheckedWhenTheVerdictIsShown(t *testing.T) {
	s := openWithLeader1(t)
	s.do("put x 1", "settle")
	if s.m.known.verdict != nil {
		t.Error("the operations were checked although the view does not show the verdict")
	}
	s.press("6")
	s.shows("✓ linearizable up to step", "(1 operation)")
	first := s.m.known.verdict
	s.press("t")
	if s.m.known.verdict != first {
		t.Error("the operations were checked again after a tick, which does not change them")
	}
	s.do("read x", "settle")
	s.shows("(2 operations)")
	s.do(fmt.Sprint("goto ", first.Step))
	s.shows("(1 operation)")
	if v := s.m.known.verdict; v.Step != s.m.at {
		t.Errorf("the verdict is for step %d, but the screen shows step %d", v.Step, s.m.at)
	}
}

// TestTheVerdictIsRenewedWhileTheClusterPlays puts a key while the cluster plays, as in live mode.
func TestTheVerdictIsRenewedWhileTheClusterPlays(t *testing.T) {
	s := openWithLeader1(t)
	s.press("6", "P")
	s.do("put x 1")
	s.m.known.looked = time.Now().Add(time.Hour)
	before := s.m.known.verdict
	s.send(s.m.play.Due(s.m.playSteps))
	if s.m.known.verdict != before {
		t.Errorf("the operations were checked again too early, at step %d", s.m.known.verdict.Step)
	}
	s.m.known.looked = time.Now().Add(-time.Hour)
	s.send(s.m.play.Due(s.m.playSteps))
	s.shows("(1 operation)")
}

func TestManyOperationsAreCheckedOnlyByTheCommandCheck(t *testing.T) {
	s := openWithLeader1(t)
	s.do("put x 1", "settle")
	for range maxAutoChecked {
		s.m.summary.Operations = append(s.m.summary.Operations, s.m.summary.Operations[0])
	}
	s.press("6")
	s.shows("linearizability: not checked; :check checks it")
	s.press(":", "check", "enter", "esc")
	s.shows("✓ linearizable up to step")
}

func TestCursorSelectsNodesAndKeysOfTheStores(t *testing.T) {
	s := openWithLeader1(t)
	s.do("put x 1", "put y 2", "settle")
	s.press("6", "j", "l")
	want := frame.Item{Kind: frame.Key, Node: s.m.selected, Name: "x"}
	if got := s.m.cursor(frame.StoresPane); got != want {
		t.Errorf("%+v is selected, want %+v", got, want)
	}
	s.press("j")
	if got := s.m.cursors[frame.StoresPane].Name; got != "y" {
		t.Errorf("below x the key %q is selected, want y", got)
	}
}

func TestKeysSelectRecordsOfTheWAL(t *testing.T) {
	s := openWithLeader1(t)
	s.press("alt+1", "7", "k")
	last := uint64(len(s.m.known.disk.Listing.Records))
	if got := s.m.cursor(frame.FilesPane); got.Kind != frame.Record || got.Number != last {
		t.Errorf("%+v is selected, want the last record, number %d", got, last)
	}
	s.press("k")
	if got := s.m.cursor(frame.FilesPane).Number; got != last-1 {
		t.Errorf("above record %d, record %d is selected", last, got)
	}
}
