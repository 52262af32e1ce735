package gradebook

import (
	"path/filepath"
	"regexp"
	"strings"
	"time"
)

// This file reads what learning platforms write into the names of files and folders.

// exported matches the names whose student counts more than a header. The groups are the student and their number.
var exported = []*regexp.Regexp{
	regexp.MustCompile(`([^/]+)_(\d+)_assignsubmission_`),                   // Moodle
	regexp.MustCompile(`([^/_]+)(?:_LATE|_late)?_(\d+)_\d{4,}_[^/]+$`),      // Canvas
	regexp.MustCompile(`_([^/_]+)()_attempt_\d{4}(?:-\d\d){5}(?:_[^/]+)?$`), // Blackboard, whose user names are unique
}

var (
	// calledLate matches the marks of Canvas and ILIAS for work after their own deadline.
	calledLate = regexp.MustCompile(`_(LATE|late)_\d+_\d{4,}_|^(?i:late.submission|versp(ae|ä)tete.abgabe).-.`)
	// blackboardTime has the groups date, hour, minute and second.
	blackboardTime = regexp.MustCompile(`_attempt_(\d{4}-\d\d-\d\d)-(\d\d)-(\d\d)-(\d\d)`)
	// brightspace matches "1200-88123 - Anna Li - Mar 21, 2027 441 PM". The groups are the student with their number,
	// the date, the hour, the minute, and AM or PM.
	brightspace = regexp.MustCompile(`^(\d+-\d+ - .+?) ?- ([^-]*\d{4}),? (\d\d?)[_.]?(\d\d)(\pZ?[AaPp][Mm])?`)
)

// exportedAuthor returns the student whom a platform names in a path. A student chooses the names inside their ZIP, so
// the outermost ZIP counts first.
func exportedAuthor(path string) (a author, ok bool) {
	parts := partsOf(path)
	for i, part := range parts {
		if isFile := i == len(parts)-1 || IsZip(part); !isFile {
			continue
		}
		for _, pattern := range exported {
			if m := pattern.FindStringSubmatch(strings.Join(parts[:i+1], "/")); m != nil {
				return author{m[1], m[2], fromPlatform}, true
			}
		}
	}
	return a, false
}

// IsZip reports whether a name is that of a ZIP. Its content does not decide, because documents are ZIPs too.
func IsZip(name string) bool { return strings.EqualFold(filepath.Ext(name), ".zip") }

func partsOf(path string) []string { return strings.Split(filepath.ToSlash(path), "/") }

// IsCalledLate reports whether a platform has marked a path as late.
func IsCalledLate(path string) bool {
	for _, part := range partsOf(path) {
		if calledLate.MatchString(part) {
			return true
		}
	}
	return false
}

// UploadTime returns the time that a platform has written into a path, or zero for none. Platforms write no zone. It
// returns an error for a time that it cannot read, such as one in another language.
func UploadTime(path string, zone *time.Location) (time.Time, error) {
	for _, part := range partsOf(path) {
		if m := blackboardTime.FindStringSubmatch(part); m != nil {
			return ParseMoment(m[1]+" "+strings.Join(m[2:], ":"), zone)
		}
		if m := brightspace.FindStringSubmatch(part); m != nil {
			return ParseMoment(m[2]+" "+m[3]+":"+m[4]+m[5], zone)
		}
	}
	return time.Time{}, nil
}

// uploaderOf returns the part of a name of Brightspace that is the same for all uploads of a student, "" for other names.
func uploaderOf(name string) string {
	if m := brightspace.FindStringSubmatch(name); m != nil {
		return m[1]
	}
	return ""
}
