package gradebook

import (
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"time"
)

// This file reads what learning platforms write into the names of files and folders.

type platform int

const (
	moodle platform = iota + 1
	canvas
	blackboard
	brightspace
	ilias
	sakai
)

// upload has the parts of a name that a platform has given to a file or a folder. Each can be "".
type upload struct {
	platform            platform
	name, number, login string
	// title is that of the homework, and rest is the name that the student has chosen.
	title, rest string
}

// uploadForms has the names that platforms write, in the order in which they are tried.
var uploadForms = []struct {
	platform
	*regexp.Regexp
}{
	{moodle, regexp.MustCompile(`^(?P<name>.+)_(?P<number>\d+)_assignsubmission_(?:file_?)?(?P<rest>.*)`)},
	{blackboard, regexp.MustCompile(`^(?P<title>.*)_(?P<login>[^_]+)_` + attemptWord + `_\d{4}(?:-\d\d){5}(?:_(?P<rest>.+))?$`)},
	{canvas, regexp.MustCompile(`^(?P<name>.*?[^_])(?:_LATE|_late)?_(?P<number>\d+)_(?P<file>\d{4,})_(?P<rest>.+)`)},
	{brightspace, regexp.MustCompile(`^(?P<number>\d+)-\d+ - (?P<name>.+?) ?- [^-]*\d{4}[^-]*(?:- (?P<rest>.*))?$`)},
	{ilias, regexp.MustCompile(`^(?P<name>[^_]+(?:_\p{Lu}[^_]*)+)_(?P<login>[^\p{Lu} ]+)_(?P<number>\d{3,})$`)},
	{sakai, regexp.MustCompile(`^(?P<name>[^()]+,[^()]*[^() ])\((?P<login>[^() ]{2,})\)$`)},
}

// attemptWord matches "attempt" in some languages. With any word, it would also match the name of Blackboard's whole download.
const attemptWord = `(?i:attempt|versuch|intento|tentativ[aeo]|poging|försök|尝试|嘗試|試行|시도)`

// uploadIn reads the name of a file or a folder. isLogin finds the beginning of a login that has underscores.
func uploadIn(name string, isFile bool, isLogin func(string) bool) (u upload, ok bool) {
	for _, form := range uploadForms {
		m := form.FindStringSubmatch(name)
		if m == nil {
			continue
		}
		part := func(group string) string { return record{cells: m}.cell(form.SubexpIndex(group)) }
		u = upload{form.platform, part("name"), part("number"), part("login"), part("title"), part("rest")}
		numbersHomework := len(u.number) <= 2 && (isContent(u.name) || year.MatchString(part("file")))
		isOwnName := !isFile && !IsZip(name) || numbersHomework
		if u.platform != canvas || !isOwnName { // "hw_1_2027_anna-li" is not from Canvas
			return u.withLongestLogin(isLogin), true
		}
	}
	return upload{}, false
}

func (u upload) withLongestLogin(isLogin func(string) bool) upload {
	for i, r := range u.title {
		if r == '_' && isLogin(u.title[i+1:]+"_"+u.login) {
			u.title, u.login = u.title[:i], u.title[i+1:]+"_"+u.login
			break
		}
	}
	return u
}

// isCertain reports whether only a platform writes such a name.
func (u upload) isCertain() bool { return u.platform >= moodle && u.platform <= brightspace }

// anonymous matches what Moodle writes in place of a name for blind marking.
var anonymous = regexp.MustCompile(`^(Participant|Teilnehmer|参与者)`)

func (u upload) isAnonymous() bool { return anonymous.MatchString(u.name) }

var (
	// calledLate matches the marks of Canvas and ILIAS for work after their own deadline.
	calledLate = regexp.MustCompile(`_(LATE|late)_\d+_\d{4,}_|^(?i:late.submission|versp(ae|ä)tete.abgabe).-.`)
	// blackboardTime has the groups date, hour, minute and second.
	blackboardTime = regexp.MustCompile(`_` + attemptWord + `_(\d{4}-\d\d-\d\d)-(\d\d)-(\d\d)-(\d\d)`)
	// brightspaceTime matches "1200-88123 - Anna Li - Mar 21, 2027 441 PM". The groups are the student with their number,
	// the date, the hour, the minute, and AM or PM.
	brightspaceTime = regexp.MustCompile(`^(\d+-\d+ - .+?) ?- ([^-]*\d{4}),? (\d\d?)[_.]?(\d\d)(\pZ?[AaPp][Mm])?`)
)

// exportedAuthor returns the student whom Moodle, Canvas or Blackboard name in a path. A student chooses the names inside their
// upload, so the outermost name counts.
func exportedAuthor(path string) (a author, ok bool) {
	parts := partsOf(path)
	for i, part := range parts {
		switch u, _ := uploadIn(part, i == len(parts)-1, func(string) bool { return false }); {
		case u.platform == moodle:
			return author{u.name, u.number, fromPlatform}, true
		case u.platform == canvas:
			return author{u.name[strings.LastIndex(u.name, "_")+1:], u.number, fromPlatform}, true
		case u.platform == blackboard && (i == len(parts)-1 || IsZip(part)):
			return author{u.login, "", fromPlatform}, true
		}
	}
	return a, false
}

// IsZip reports whether a name is that of a ZIP. Its content does not decide, because documents are ZIPs too.
func IsZip(name string) bool { return strings.EqualFold(filepath.Ext(name), ".zip") }

func partsOf(path string) []string { return strings.Split(filepath.ToSlash(path), "/") }

// IsCalledLate reports whether a platform has marked a path as late.
func IsCalledLate(path string) bool {
	return slices.ContainsFunc(partsOf(path), calledLate.MatchString)
}

// UploadTime returns the time that a platform has written into a path, or zero for none. Platforms write no zone. It
// returns an error for a time that it cannot read, such as one in another language.
func UploadTime(path string, zone *time.Location) (time.Time, error) {
	for _, part := range partsOf(path) {
		if m := blackboardTime.FindStringSubmatch(part); m != nil {
			return ParseMoment(m[1]+" "+strings.Join(m[2:], ":"), zone)
		}
		if m := brightspaceTime.FindStringSubmatch(part); m != nil {
			return ParseMoment(m[2]+" "+m[3]+":"+m[4]+m[5], zone)
		}
	}
	return time.Time{}, nil
}

// uploaderOf returns the part of a name of Brightspace that is the same for all uploads of a student, "" for other names.
func uploaderOf(name string) string {
	if m := brightspaceTime.FindStringSubmatch(name); m != nil {
		return m[1]
	}
	return ""
}
