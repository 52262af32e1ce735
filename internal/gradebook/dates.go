package gradebook

import (
	"regexp"
	"slices"
	"strings"
	"sync"
	"time"
)

// This file finds signs of late work that are too uncertain to cost points.

const (
	dayPattern   = `(?:3[01]|[12]\d|0?[1-9])`
	monthPattern = `(?:1[0-2]|0?[1-9])`
)

// dateInName has a date as its first group. A date without a year needs the name of its month, or two dots. Compiling it
// would take a third of the start of raftviz.
var dateInName = sync.OnceValue(func() *regexp.Regexp {
	return regexp.MustCompile(`(?i)(?:^|\D)(` + strings.Join([]string{
		`20\d\d[-_. /]` + monthPattern + `[-_. /]` + dayPattern,
		dayPattern + `[-_.]` + dayPattern + `[-_.]20\d\d`,
		`20\d\d(?:1[0-2]|0[1-9])(?:3[01]|[12]\d|0[1-9])`,
		`(?:20\d\d年)?` + monthPattern + `月` + dayPattern,
		dayPattern + `(?:st|nd|rd|th|\.)?[- ]?(?:de )?\pL{3,10}\.?,?[- ]?(?:de )?20\d\d`,
		`\b` + monthName + `[-. ]*` + dayPattern + `(?:(?:st|nd|rd|th)?[-, ]+20\d\d)?`,
		`\b` + dayPattern + `(?:st|nd|rd|th)?[-. ]*` + monthName + `\b`,
		`[0-3]\d[-.](?:0[1-9]|[12]\d|3[01])[-.][23]\d|` + dayPattern + `\.` + monthPattern + `\.(?:\d\d|\B)`,
	}, "|") + `)(?:\d{4}|\d{6})?(?:\D|$)`)
})

// UnusedDates returns the dates in a path that has no upload time. The student's number and name are not read as dates.
func UnusedDates(path string, student Person) (dates []string) {
	if used, err := UploadTime(path, time.UTC); err == nil && !used.IsZero() {
		return nil // the platform knows better than the names that a student or a download has
	}
	text := strings.ReplaceAll(strings.Join(partsOf(path), "/"), "_", " ")
	text = underscoredDate.ReplaceAllString(text, "$1-$2-$3")
	for at := dateInName().FindStringSubmatchIndex(text); at != nil; at = dateInName().FindStringSubmatchIndex(text) {
		date := text[at[2]:at[3]]
		isID := slices.ContainsFunc(student.IDs, func(id string) bool { return strings.Contains(id, date) })
		isName := slices.ContainsFunc(spellingOf(date), spellingOf(student.Name).has) && !slices.ContainsFunc(wordsOf(date), year.MatchString)
		if !isID && !isName {
			dates = append(dates, date)
		}
		text = text[at[3]:]
	}
	return dates
}

var underscoredDate = regexp.MustCompile(`\b(\d\d) (\d\d) (20\d\d)\b`)

// IsPunctual reports whether a date certainly ends by a deadline.
func IsPunctual(date string, due time.Time) bool {
	end, err := ParseMoment(date, due.Location())
	return err == nil && !end.After(due)
}

// lateStatus matches the status of late work in Moodle's grading worksheet.
var lateStatus = regexp.MustCompile(`(?i)\blate\b|zu spät|verspätet|迟交|晚交`)

// lateIn returns the status of a row if it says that the work is late, and else "".
func lateIn(headings, r record) string {
	if status := r.cell(max(headings.find("status"), headings.find("状态"))); lateStatus.MatchString(status) {
		return status
	}
	return ""
}
