package logs

import (
	"bytes"

	"raftviz/internal/open/evidence"
)

// This file recognizes unknown messages by phrases that can be anywhere in them.

// mentions reports whether the message of a line or its error has one of the phrases.
func mentions(e *parsedLine, phrases ...string) bool {
	return containsAny(e.text, phrases...) || e.level != levelInfo && containsAny(e.field(errorKey), phrases...)
}

// activeAlarms has the words with which etcd tells its clients of an active alarm: in a status, and in an error.
var activeAlarms = []struct {
	name    string
	phrases []string
}{
	{"NOSPACE", []string{"alarm:NOSPACE", "database space exceeded", "etcdserver: no space"}},
	{"CORRUPT", []string{"alarm:CORRUPT", "etcdserver: corrupt cluster"}},
}

// namesAlarm reports whether a line is about one of etcd's alarms. Other programs have errors with the word CORRUPT too.
func namesAlarm(e *parsedLine) bool {
	// Most lines come here, so this test must be fast. Both names have a P, and etcd's errors begin with "etcdserver: ".
	if e.level == levelInfo && bytes.IndexByte(e.text, 'P') < 0 && index(e.text, "ver: ") < 0 {
		return false
	}
	return activeAlarm(e) != "" || mentions(e, "NOSPACE") || mentions(e, "CORRUPT") && mentions(e, "alarm", "Alarm")
}

// activeAlarm returns the name of the alarm whose words a line has, "" for none.
func activeAlarm(e *parsedLine) string {
	for i := range activeAlarms {
		if a := &activeAlarms[i]; mentions(e, a.phrases...) {
			return a.name
		}
	}
	return ""
}

// alarmLine returns the meaning of a line that names an alarm. If the line leaves open whether the alarm is active, the
// report quotes it.
func alarmLine(e *parsedLine) evidence.Line {
	name := activeAlarm(e)
	if name == "" || mentions(e, "disarm", "Disarm") {
		return evidence.Line{Detail: evidence.UnknownError}
	}
	return evidence.Line{Detail: evidence.AlarmReported, Text: &evidence.Text{Reason: name}}
}

var (
	// servingClients has parts of the messages of gRPC's server and of etcd's streams. Members do not use gRPC between them.
	servingClients = []string{"http2Server.", "grpc: Server.", "loopyWriter.run", "gRPC stream"}
	closedByClient = []string{
		"connection reset by peer", "broken pipe", "EOF", "use of closed network connection", "transport is closing",
		"context canceled", "client disconnected", "; CANCEL",
	}
)

// errorLine returns the meaning of an unknown error. It has no kind if it only says that the connection of a client has ended.
func errorLine(e *parsedLine) evidence.Line {
	if containsAny(e.text, servingClients...) && mentions(e, closedByClient...) {
		return evidence.Line{}
	}
	return evidence.Line{Detail: evidence.UnknownError}
}
