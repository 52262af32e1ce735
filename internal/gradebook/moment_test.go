package gradebook

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"
)

var china = time.FixedZone("CST", 8*60*60)

func TestAMomentIsReadAsPeopleTypeIt(t *testing.T) {
	for want, texts := range map[string][]string{
		"2027-03-21T23:59:59+08:00": {"2027-03-21", " 2027/3/21 ", "20270321", "21.3.2027", "21/03/2027", "3/21/2027", "21 March 2027",
			"Sunday, March 21st, 2027", "21-mar-2027", "2027年3月21日", "2027-03-21 midnight", "21 March 2027 Midnight"},
		"2027-03-21T17:00:00+08:00": {"2027-03-21 17:00", "2027-03-21T17:00", "21.03.2027, 17:00", "Mar 21 2027 at 5pm", "5:00 P.M. 21 Mar 2027",
			"2027年3月21日17：00", "2027-03-21 17:00 CST", "Sun Mar 21 17:00:00 CST 2027"},
		"2027-03-21T17:00:00Z":      {"2027-03-21T17:00:00Z", "2027-03-21t17:00:00.000z", "2027-03-21 17:00 utc"},
		"2027-03-21T17:00:00-03:30": {"2027-03-21T17:00-03:30", "2027-03-21 17:00 -0330", "2027-03-21 17:00 UTC-3:30"},
		"2027-07-01T23:59:59+02:00": {"1.7.2027 Europe/Berlin", "1.7.2027 europe/berlin", "1.7.2027 CEST", "1.7.2027 CET", "1.7.2027 (cest)",
			"1.7.2027 +02:00 IST", "2027-07-01 GMT+2", "2027-07-01 +02:00"},
		"2027-07-01T17:00:00-04:00": {"1.7.2027 17:00 EDT", "1.7.2027 5pm ET", "1.7.2027 17:00 America/New York", "1.7.2027 17:00 america/new_york"},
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
		"the day and the month":        {"03/04/2027", "3-4-2027 17:00"},
		"the date":                     {"", "17:00", "friday", "March 21", "2027-02-30", "21.3.27", "2027-03-21 17pm", "2027-03-21 17", "2027-03-21 下午5:00"},
		"the weekday":                  {"Monday 2027-03-21"},
		"the time":                     {"2027-03-21 24:01", "2027-03-21 17:60", "2027-03-21 17:00:60"},
		`the zone "IST" has several`:   {"2027-03-21 17:00 IST"},
		`the zone "+25" is unknown`:    {"2027-03-21 17:00+25"},
		`the zone "+01:60" is unknown`: {"2027-03-21 17:00+01:60"},
		`the zone "Mars/Base" is`:      {"2027-03-21 Mars/Base"},
		`the zone "Berlin time" is`:    {"2027-03-21 17:00 Berlin time", "2027-03-21 17:00 +01:00 Berlin time"},
	} {
		for _, text := range texts {
			if got, err := ParseMoment(text, china); !strings.HasPrefix(fmt.Sprint(err), want) {
				t.Errorf("%q is %v (%v), want an error about %s", text, got, err, want)
			}
		}
	}
}

func TestEachPrintedMomentAndZoneIsReadAgain(t *testing.T) {
	zones := strings.Fields(`UTC Europe/Berlin Europe/London Europe/Lisbon Europe/Athens Europe/Moscow Europe/Istanbul Africa/Lagos
		Africa/Maputo Africa/Nairobi Africa/Johannesburg Asia/Karachi Asia/Jakarta Asia/Makassar Asia/Jayapura Asia/Hong_Kong Asia/Tokyo
		Asia/Seoul Asia/Kathmandu Australia/Perth Australia/Adelaide Australia/Sydney Pacific/Guam Pacific/Auckland Pacific/Pago_Pago
		America/Adak America/Anchorage America/Los_Angeles America/Denver America/New_York America/Halifax America/St_Johns
		America/Sao_Paulo America/Chicago Asia/Shanghai Asia/Kolkata Asia/Jerusalem Europe/Dublin Asia/Manila America/Havana`)
	withOtherMeaning := zones[slices.Index(zones, "America/Chicago"):]
	for _, zone := range zones {
		for _, day := range []string{"2027-01-21 ", "2027-07-21 "} {
			want, err := ParseMoment(day+zone, time.UTC)
			if err != nil {
				t.Fatal(err)
			}
			printed := FormatMoment(want, time.UTC)
			texts := []string{printed}
			if name, _ := want.Zone(); strings.Contains(printed, "(") || !slices.Contains(withOtherMeaning, zone) {
				texts = append(texts, day+name)
			}
			for _, text := range texts {
				if got, err := ParseMoment(text, time.UTC); err != nil || !got.Equal(want) {
					t.Errorf("%s: %q is %v (%v), want %v", zone, text, got, err, want)
				}
			}
		}
	}
}

func TestTheLocalZoneDecidesAnAbbreviationInEachSeason(t *testing.T) {
	chicago, _ := time.LoadLocation("America/Chicago")
	got, err := ParseMoment("2027-07-21 17:00 CST", chicago)
	if printed := FormatMoment(got, chicago); err != nil || printed != "Wednesday 2027-07-21 17:00:00 UTC-06:00 (CST)" {
		t.Errorf("the moment is %s (%v)", printed, err)
	}
}
