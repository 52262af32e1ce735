package gradebook

import (
	"fmt"
	"strings"
	"testing"
	"time"
	_ "time/tzdata" // the machine can lack the zones
)

var china = time.FixedZone("CST", 8*60*60)

func TestAMomentIsReadAsPeopleTypeIt(t *testing.T) {
	for want, texts := range map[string][]string{
		"2027-03-21T23:59:59+08:00": {"2027-03-21", " 2027/3/21 ", "20270321", "21.3.2027", "21/03/2027", "3/21/2027", "21 March 2027",
			"Sunday, March 21st, 2027", "21-mar-2027", "2027年3月21日", "2027-03-21 midnight"},
		"2027-03-21T17:00:00+08:00": {"2027-03-21 17:00", "2027-03-21T17:00", "21.03.2027, 17:00", "Mar 21 2027 at 5pm", "5:00 P.M. 21 Mar 2027",
			"2027年3月21日17：00", "2027-03-21 17:00 CST", "Sun Mar 21 17:00:00 CST 2027"},
		"2027-03-21T17:00:00Z":      {"2027-03-21T17:00:00Z", "2027-03-21t17:00:00.000z", "2027-03-21 17:00 utc"},
		"2027-03-21T17:00:00-03:30": {"2027-03-21T17:00-03:30", "2027-03-21 17:00 -0330", "2027-03-21 17:00 UTC-3:30"},
		"2027-07-01T23:59:59+02:00": {"1.7.2027 Europe/Berlin", "2027-07-01 GMT+2", "2027-07-01 +02:00"},
		"2027-09-09T23:59:59-12:00": {"9/9/2027 AoE", "9 SEPT 2027 AOE", "Sept. 9, 2027 AoE"},
		"2027-03-21T12:00:00+08:00": {"2027-03-21 12pm", "2027-03-21 noon"},
		"2027-03-21T00:00:00+08:00": {"2027-03-21 12am", "2027-03-20 24:00"},
	} {
		for _, text := range texts {
			if got, err := ParseMoment(text, china); err != nil || got.Format(time.RFC3339) != want {
				t.Errorf("%q is %v (%v), want %s", text, got, err, want)
			}
		}
	}
}

func TestAnUnclearMomentIsRefused(t *testing.T) {
	for want, texts := range map[string][]string{
		"the day and the month": {"03/04/2027", "3-4-2027 17:00"},
		"the date":              {"", "17:00", "friday", "March 21", "2027-02-30", "21.3.27", "2027-03-21 17pm", "2027-03-21 17", "2027-03-21 下午5:00"},
		"the weekday":           {"Monday 2027-03-21"},
		"the time":              {"2027-03-21 24:01", "2027-03-21 17:60", "2027-03-21 17:00:60"},
		"the zone":              {"2027-03-21 17:00 IST", "2027-03-21 17:00+25", "2027-03-21 17:00+01:60", "2027-03-21 Mars/Base"},
	} {
		for _, text := range texts {
			if got, err := ParseMoment(text, china); !strings.HasPrefix(fmt.Sprint(err), want) {
				t.Errorf("%q is %v (%v), want an error about %s", text, got, err, want)
			}
		}
	}
}
