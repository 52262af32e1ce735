package gradebook

import (
	"regexp"
	"strconv"
	"strings"
	"time"

	"golang.org/x/text/unicode/norm"

	"raftviz/cluster/say"
)

// ParseMoment reads a date, with an optional time and zone. A date alone means its last second, and the default zone is
// local. It refuses a text with two meanings, and one whose meaning would depend on today's date.
func ParseMoment(text string, local *time.Location) (time.Time, error) {
	text = noon.ReplaceAllString(norm.NFKC.String(text), "12:00")
	text = midnight.ReplaceAllString(text, "23:59:59")
	text = isoTime.ReplaceAllString(text, "$1 $2")
	text = attachedZone.ReplaceAllString(text, "$1 $2")
	text, offset := cutMatch(text, offsetPattern)
	text, seconds, err := cutClock(text)
	if err != nil {
		return time.Time{}, err
	}
	text, zoneName := cutZoneName(text)
	day, err := parseDate(text)
	if err != nil {
		return time.Time{}, err
	}
	in := func(zone *time.Location) time.Time {
		return time.Date(day.Year(), day.Month(), day.Day(), 0, 0, seconds, 0, zone)
	}
	zone, err := findZone(offset, zoneName, in(local))
	if err != nil {
		return time.Time{}, err
	}
	return in(zone), nil
}

const (
	hourSeconds = 60 * 60
	daySeconds  = 24 * hourSeconds
)

var (
	noon     = regexp.MustCompile(`(?i)\bnoon\b`)
	midnight = regexp.MustCompile(`(?i)\bmidnight\b`)
	// isoTime and attachedZone find the places in "2027-03-21T17:00+08:00" at which people type a blank.
	isoTime       = regexp.MustCompile(`(\d)[Tt_](\d)`)
	attachedZone  = regexp.MustCompile(`(:\d\d)(?:\.\d+)?([-+Zz]|\s|$)`)
	offsetPattern = regexp.MustCompile(`(?i)\s(?:UTC|GMT)?([-+])(\d\d?)(?::?(\d\d))?\b`)
	clock12       = regexp.MustCompile(`(?i)\b(1[0-2]|0?[1-9])(?:[:.](\d\d))?(?::(\d\d))?\s*([ap])\.?m\b`)
	clock24       = regexp.MustCompile(`\b(\d\d?):(\d\d)(?::(\d\d))?\b`)
	weekday       = regexp.MustCompile(`\b(mon|tue|wed|thu|fri|sat|sun)[a-z]*`)
	// dateFiller matches what stands between day, month and year.
	dateFiller = regexp.MustCompile(`[-/.,()年月日号]|\b(at|of)\b`)
	ordinal    = regexp.MustCompile(`(\d)(st|nd|rd|th)\b`)
	longMonth  = regexp.MustCompile(`\b(jan|feb|mar|apr|jun|jul|aug|sep|oct|nov|dec)[a-z]+`)
	// dayWithDots matches "3.4.2027". People who write dots put the day first.
	dayWithDots = regexp.MustCompile(`\d\. ?\d+\. ?\d{4}`)
)

// cutMatch returns a text without the first match of a pattern, and the groups of that match, nil for none.
func cutMatch(text string, pattern *regexp.Regexp) (rest string, groups []string) {
	at := pattern.FindStringIndex(text)
	if at == nil {
		return text, nil
	}
	return text[:at[0]] + " " + text[at[1]:], pattern.FindStringSubmatch(text)
}

// cutClock returns a text without its time of the day, and that time in seconds.
func cutClock(text string) (rest string, seconds int, err error) {
	var hours int
	rest, clock := cutMatch(text, clock12)
	switch {
	case clock != nil && strings.EqualFold(clock[4], "p"):
		hours = number(clock[1])%12 + 12
	case clock != nil:
		hours = number(clock[1]) % 12
	case clock24.MatchString(text):
		rest, clock = cutMatch(text, clock24)
		hours = number(clock[1])
	default:
		return text, daySeconds - 1, nil
	}
	minute, second := number(clock[2]), number(clock[3])
	seconds = hours*hourSeconds + minute*60 + second
	if minute >= 60 || second >= 60 || seconds > daySeconds {
		return "", 0, say.Errorf("the time of the day does not exist")
	}
	return rest, seconds, nil
}

// number returns the value of a group of digits, 0 for "".
func number(digits string) int {
	n, _ := strconv.Atoi(digits)
	return n
}

// parseDate returns the beginning of a day in UTC.
func parseDate(text string) (time.Time, error) {
	layouts := []string{"2006 1 2", "20060102", "2 Jan 2006", "Jan 2 2006", "2006 Jan 2", "2 1 2006"}
	if !dayWithDots.MatchString(text) {
		layouts = append(layouts, "1 2 2006")
	}
	text, named := cutMatch(strings.ToLower(text), weekday)
	text = ordinal.ReplaceAllString(text, "$1")
	text = longMonth.ReplaceAllString(text, "$1")
	text = strings.Join(strings.Fields(dateFiller.ReplaceAllString(text, " ")), " ")
	var days []time.Time
	for _, layout := range layouts {
		if day, err := time.Parse(layout, text); err == nil {
			days = append(days, day)
		}
	}
	switch {
	case len(days) == 0:
		return time.Time{}, say.Errorf("the date cannot be read, or lacks its year")
	case len(days) > 1 && !days[0].Equal(days[1]):
		return time.Time{}, say.Errorf("the day and the month can be read in both orders")
	case named != nil && !strings.EqualFold(named[1], days[0].Format("Mon")):
		return time.Time{}, say.Errorf("the weekday does not fit the date")
	}
	return days[0], nil
}
