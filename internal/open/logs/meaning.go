package logs

import (
	"bytes"
	"cmp"
	"strings"

	"raftviz/internal/open/evidence"
)

// maxReasonBytes is the maximum length of a message or an error that is kept as text.
const maxReasonBytes = 1000

// understand sets l from the message of a line, and reports whether the line is kept. It keeps the messages of the
// table, and all other errors.
func (r *reader) understand(e *parsedLine, l *evidence.Line) bool {
	known := r.match(e, l)
	switch {
	case e.fatal && (!known || l.Kind != evidence.CommitLost):
		*l = evidence.Line{Kind: evidence.Panicked}
	case known:
	case namesAlarm(e):
		*l = alarmLine(e)
	case r.isError(e):
		*l = errorLine(e)
	case len(r.log.Lines) == 0 && e.ofRaft():
		*l = evidence.Line{Detail: evidence.OtherRaftLine, Untimed: e.untimed}
		id, _, _ := bytes.Cut(e.text, []byte(" "))
		return setID(&l.Member, id)
	default:
		return false
	}
	if l.Detail != evidence.UnknownError {
		r.log.File.Understood++
	} else {
		l.Index = shape(e.text)
	}
	l.Untimed = e.untimed
	switch l.What() {
	case evidence.BadFlags, evidence.Panicked:
		l.Kind = evidence.Panicked
		fallthrough
	case evidence.UnknownError, evidence.Blocked:
		message := e.text
		if e.json != nil {
			message = plain(message)
		}
		text(l).Reason = shortened(message)
		if reason := e.field(errorKey); reason != nil {
			l.Text.Reason += ": " + shortened(plain(reason))
		}
		if before, _, ok := strings.Cut(l.Text.Reason, " has already been bootstrapped"); ok {
			setID(&l.Member, []byte(before[strings.LastIndexByte(before, ' ')+1:]))
		}
		return true
	case evidence.Starting:
		// At each start, k3s and RKE2 read a copy of the data with another etcd, which has --force-new-cluster.
		r.temporary = bytes.HasSuffix(e.field([]byte(`"data-dir":`)), []byte("/etcd-tmp"))
	case evidence.NoKind:
		if f := r.log.File; e.level != levelInfo {
			f.Harmless, f.FirstHarmless = f.Harmless+1, cmp.Or(f.FirstHarmless, f.LastNumber)
		}
	case evidence.Launched:
		r.temporary = false
	}
	return l.What() != evidence.NoKind && !r.temporary
}

// match sets l from the tables of messages, and notes whether the line is from another program than etcd. It returns
// false for an unknown message.
func (r *reader) match(e *parsedLine, l *evidence.Line) bool {
	f := r.log.File
	switch {
	case etcdPatterns.match(e, l):
		f.OtherProgram = f.OtherProgram || e.ofOtherProgram
	case e.logged:
		return false
	case examplePatterns.match(e, l):
		f.OtherProgram, r.ofExample = true, true
	default:
		return r.ofExample && laterExamplePatterns.match(e, l)
	}
	return true
}

// errorWords are parts of errors. In the journal, the lines of etcd 3.4 and older have no level.
var errorWords = []string{"error", "failed", "cannot", "couldn't", "denied", "bind: ", "no space", "no such", "already been bootstrapped"}

// isError reports whether a line with an unknown message is an error.
func (r *reader) isError(e *parsedLine) bool {
	if e.level != levelInfo || e.logged {
		return e.level == levelError || e.level == levelWarn && (e.field(errorKey) != nil || containsAny(e.text, "timed out", "failed", "error", "/health", "alarm raised"))
	}
	return (e.namesEtcd() || r.isBareMessage(e)) && containsAny(e.text, errorWords...)
}

// shape returns a hash of the beginning of a message without its numbers and IDs.
func shape(message []byte) (hash uint64) {
	for _, c := range message[:min(len(message), 60)] {
		if 'g' <= c && c <= 'z' {
			hash = hash*31 + uint64(c)
		}
	}
	return hash
}

// shortened leaves out the middle of a long text, because Go's errors have their cause at the end. It cuts between
// words, so that a URL with a password stays recognizable.
func shortened(s []byte) string {
	if len(s) <= maxReasonBytes {
		return string(s)
	}
	begin, end := s[:maxReasonBytes/2], s[len(s)-maxReasonBytes/2:]
	_, end, _ = bytes.Cut(end, []byte(" "))
	return string(begin[:bytes.LastIndexByte(begin, ' ')+1]) + "… " + string(end)
}
