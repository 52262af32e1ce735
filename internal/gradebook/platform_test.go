package gradebook

import (
	"strings"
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
		"gradebook_ds_作业_2027-03-25-16-42-07.zip/a.raft":            "0001-01-01T00:00:00Z",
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

func TestADateThatIsNotUsedIsFound(t *testing.T) {
	jan := Person{Name: "Jan Roy", IDs: []string{"20270101"}}
	for path, want := range map[string]string{
		"hw/2027-03-25/a": "2027-03-25", "a_25.3.2027.raft": "25.3.2027", "a_25_03_2027": "25-03-2027", "a20270325164207": "20270325",
		"作业3月25日": "3月25", "a_Mar 25/b": "Mar 25", "22. März 2027 1000": "22. März 2027", "25.3./a": "25.3.", "a-25-03-27": "25-03-27",
		"2027-03-01_2027-03-25": "2027-03-01|2027-03-25", "W_jr_yritys_2027-03-23-09-00-01_a": "2027-03-23", "5 Jan 2027": "5 Jan 2027",
		"W_jr_尝试_2027-03-23-09-00-01_a": "", "20270101-a": "", "roy-jan-2.raft": "", "omar-1.raft": "", "task1.2.raft": "", "a_12_34567_b": "",
	} {
		if got := strings.Join(UnusedDates(path, jan), "|"); got != want {
			t.Errorf("%s has the dates %q, want %q", path, got, want)
		}
	}
}
