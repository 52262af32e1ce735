package gradebook

import (
	"testing"
	"time"
)

func TestAPlatformsNameHasTheTimeOfTheUpload(t *testing.T) {
	for path, want := range map[string]string{
		"hw/Week 5_jg_attempt_2027-03-25-16-42-07_task1.raft":       "2027-03-25T16:42:07+08:00",
		"hw/Week 5_jg_attempt_2027-03-25-16-42-07_a.zip/a.raft":     "2027-03-25T16:42:07+08:00",
		"hw/1200-88123 - Ada Roy - Mar 21, 2027 441 PM/task1.raft":  "2027-03-21T16:41:00+08:00",
		"hw/1200-88123 - Ada Roy-Li- Mar 21, 2027 1205 AM - a.raft": "2027-03-21T00:05:00+08:00",
		"hw/1200-88123 - Ada Roy - 21 March 2027 1641/a.raft":       "2027-03-21T16:41:00+08:00",
		"hw/2027-03-25/anna.raft":                                   "0001-01-01T00:00:00Z",
	} {
		if got, err := UploadTime(path, china); err != nil || got.Format(time.RFC3339) != want {
			t.Errorf("%s has the time %s (%v), want %s", path, got, err, want)
		}
	}
}

func TestOnlyAPlatformsMarkCallsAFileLate(t *testing.T) {
	for path, want := range map[string]bool{
		"hw/lianna_LATE_5511_99111_a.raft": true, "hw/lianna_late_5511_99111_a.zip/a.raft": true,
		"hw/Li_Anna_ali_7/Late Submission - a.raft": true, "hw/Li_Anna_ali_7/Verspaetete_Abgabe_-_a.raft": true,
		"hw/lianna_5511_99111_a.raft": false, "hw/late/anna.raft": false, "hw/anna_late_vote.raft": false,
	} {
		if got := IsCalledLate(path); got != want {
			t.Errorf("%s: late is %v", path, got)
		}
	}
}
