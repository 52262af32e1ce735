package view

import "testing"

// JSON has these values.
func TestReleasedCodesOfEventsStay(t *testing.T) {
	started, saved := Event{Kind: Started}, Event{Kind: SavedSnapshot}
	started.SetLastIndex(7, false)
	saved.SetWroteSnapshotFile(true)
	for name, tt := range map[string]struct {
		event Event
		count int32
	}{
		"a failure":             {StoppedEvent(1, StoppedByFailure, nil), 0},
		"a removal":             {StoppedEvent(1, StoppedByRemoval, nil), 1},
		"a stop by a user":      {StoppedEvent(1, StoppedByUser, nil), 2},
		"a cut link":            {LinksChangedEvent(false, nil), 0},
		"a mended link":         {LinksChangedEvent(true, nil), 1},
		"the usual loop":        {LoopChangedEvent(1, true, nil), 1},
		"a replaced change":     {ReplacedChangeEvent(1, 2, 3, nil), 1},
		"AsyncStorageWrites":    {AdvancedEvent(1, 2, true), 1},
		"an unknown last index": {started, 1},
		"a snapshot's file":     {saved, 1},
	} {
		if tt.event.Count != tt.count {
			t.Errorf("%s has the Count %d, want %d", name, tt.event.Count, tt.count)
		}
	}
	if got := CrashedEvent(1, true, 0).Reason.Format; got != "lost power" {
		t.Errorf("a power loss has the Reason %q", got)
	}
}

func TestACodeMeansNothingInAnotherKindOfEvent(t *testing.T) {
	for count := range int32(3) {
		e := Event{Kind: Noted, Count: count, Reason: powerLoss}
		if e.StopCause() != NotStopped || e.LostPower() || e.IsRepair() || e.ReplacedChange() || e.KnowsLastIndex() || e.WroteSnapshotFile() {
			t.Errorf("a note with the Count %d has a fact of another kind", count)
		}
	}
}
