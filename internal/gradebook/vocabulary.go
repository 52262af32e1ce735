package gradebook

import (
	"regexp"
	"slices"
	"strings"
	"sync"

	"raftviz/cluster/say"
)

// This file says what the name of a folder or a file looks like. Marks depend on these rules, so they are frozen. A layout
// that they read wrongly needs a class list, and not another word.

var (
	// ending matches what follows the student in the name of a file: "-task2 (1).raft.txt".
	ending = regexp.MustCompile(`(?i)([-_ .]task[-_ ]?(\d+|[a-z]))?( \(\d+\))?(\.raft)?(\.txt|\.zip)?$`)
	// usualContent matches the most usual names that say what a folder or a file contains: "late", "Week 5", "task_2".
	// A submission with a long number is that of one student.
	usualContent = regexp.MustCompile(`(?i)^(late|old|new|final|backup|src|zip|me|main|hw|homework|week|lab|` +
		`(assignment|exercise|task|solution|answer)s?|hand-?ins|submissions|迟交|补交|作业)[-_ ]?\d*$|` +
		`^(hand-?in|submission)[-_ ]?\d{0,2}$`)
	// numbered matches a question, a version or an attempt with its number: "Q1", "v2", "2nd", "第一题".
	numbered = regexp.MustCompile(`^([qv]\d\d?[a-z]?|\d(st|nd|rd|th)|第.[题次周]|(题目?|任务|问题)[\d一二三四五])$`)
	// shortNumber matches the number at the end of a word. A longer number can be a student's.
	shortNumber = regexp.MustCompile(`\d\d?[a-z]?$`)
	// date matches a day, with or without a time: "2027-03-21", "21.3.", "Mar 21", "3月21日".
	date = regexp.MustCompile(`(?i)^(20\d\d[-_. ]\d\d?[-_. ]\d\d?([-_ T][-_.:\d]+)?|\d\d?[-_.]\d\d?([-_.]((20)?\d\d)?)?|` +
		`(\d\d?[-_. ]*` + monthName + `|` + monthName + `[-_. ]*\d\d?)([-_, ]+20\d\d)?|(20\d\d年)?\d\d?月\d\d?日)$`)
	// group matches the usual names of folders with several students: "Group A", "section2".
	group = regexp.MustCompile(`(?i)^(group|section|class|tutorial)([-_ ].+|\d*|[a-z])$|[班组]$`)

	// contentWords say what a folder contains, or how and when it came.
	contentWords = strings.Fields(`
		assignment assignments exercise exercises task tasks question questions problem problems part sheet week lab hw homework
		solution solutions answer answers submission submissions attachment attachments raft raftviz code files scripts project
		first second third last attempt try version draft final old new fixed corrected revised again redo retry copy backup
		late early resent resubmit resubmitted resubmission mail email inbox upload uploads download downloads archive all folder
		monday tuesday wednesday thursday friday saturday sunday
		aufgabe aufgaben blatt übung uebung abgabe abgaben lösung lösungen loesung versuch teil nachgereicht 邮件 答案`)
	// fillerWords can stand beside contentWords: "by-mail", "my solution", "Submission attachment(s)".
	fillerWords = strings.Fields(`by via per my the of on in e s a b c one two`)
	// otherWords are no part of a person's name, but do not show what a folder contains.
	otherWords = strings.Fields(`
		the two leader leaders election vote votes log logs read write stale lost split partition crash snapshot
		group section class tutorial team tutor ta prof dr room batch course term semester spring fall morning evening`)
)

const monthName = `(jan(uary)?|feb(ruary)?|mar(ch)?|apr(il)?|may|june?|july?|aug(ust)?|sep(t|tember)?|oct(ober)?|nov(ember)?|dec(ember)?)`

// contentNames has the results of describesContent, because the rules ask about each folder many times.
var contentNames sync.Map

// isContent reports whether a name says what a folder or a file contains, and so cannot be a student's.
func isContent(name string) bool {
	known, ok := contentNames.Load(name)
	if !ok {
		known = describesContent(name)
		contentNames.Store(name, known)
	}
	return known.(bool)
}

func describesContent(name string) bool {
	if usualContent.MatchString(name) || date.MatchString(name) {
		return true
	}
	words := slices.DeleteFunc(wordsOf(name), isFiller)
	isOther := func(word string) bool { return !isContentWord(word) }
	return len(words) > 0 && !slices.ContainsFunc(words, isOther)
}

func isFiller(word string) bool {
	return slices.Contains(fillerWords, word) || shortNumber.FindString(word) == word
}

func isContentWord(word string) bool {
	return numbered.MatchString(word) || slices.Contains(contentWords, shortNumber.ReplaceAllString(word, ""))
}

var (
	// fullName matches two or more words with capitals, and particles between them: "Anna Li", "Berg, Jan van den".
	fullName = regexp.MustCompile(`^` + capitalWord + `(,? (\p{Ll}{1,3} )*` + capitalWord + `)+( \p{Ll}{1,3})*$`)
	// fieldEnd matches what Moodle, Sakai and Brightspace write between a name and the other facts.
	fieldEnd = regexp.MustCompile(` ?- | -$|[()]|_\d+(_|$)`)
	// personalName matches other names that only a person has: an address, or "Li_Anna" as ILIAS writes it.
	personalName = regexp.MustCompile(`^\S+@\S+\.\S+$|^\p{Lu}[^_]+_\p{Lu}[^_]+_.+_\d+$`)
)

const capitalWord = `\p{Lu}[\pL\pM'’.-]*`

// isFullName reports whether a text is written like the whole name of a person, with nothing around it.
func isFullName(text string) bool {
	isNoName := func(word string) bool { return isContentWord(word) || slices.Contains(otherWords, word) }
	return fullName.MatchString(text) && !slices.ContainsFunc(wordsOf(text), isNoName)
}

// fieldsOf splits "1200-88123 - Anna Li - Mar 21" into the name and what stands around it.
func fieldsOf(text string) []string { return say.Each(fieldEnd.Split(text, -1), strings.TrimSpace) }

// looksLikePerson reports whether the name of a folder or a file is written like that of a person.
func looksLikePerson(name string) bool {
	hasFullName := slices.ContainsFunc(fieldsOf(strings.ReplaceAll(name, "_", " ")), isFullName)
	return hasFullName || personalName.MatchString(name)
}
