package logs

import (
	"bytes"
	"fmt"
	"strconv"
	"strings"
	"time"
)

// stamp is a time in a log.
type stamp struct {
	nanos int64
	// zoned is set if the time has a time zone. A time without one is read as UTC.
	zoned bool
	// east is the distance of that zone from UTC in minutes.
	east int16
	// yearless is set for the times of systemd and syslog.
	yearless bool
}

// timeOf returns the time of a line, 0 if it has none. If it has only the local time of a collector, other lines that
// also have etcd's time give the time zone and the year.
func (p *parser) timeOf(e *parsedLine) int64 {
	local := e.times > 0 && !e.time.zoned
	if own := jsonTime(e.json); own.nanos != 0 {
		if local && own.zoned {
			p.zone, p.zoneOf = zoneOffset(own.nanos, e.time.nanos), e.envelope
		}
		e.coarse = own.nanos%1e9 == 0
		return p.zones.inUTC(e.host, own)
	}
	if local && e.times == p.zoneOf.times && e.time.yearless == p.zoneOf.time.yearless {
		return e.time.nanos + p.zone
	}
	return p.zones.inUTC(e.host, e.time)
}

// jsonTime returns the time in a JSON object, the zero value if it has none.
func jsonTime(object []byte) stamp {
	if object == nil {
		return stamp{}
	}
	for _, key := range timeKeys {
		value := field(object, key)
		if value == nil {
			continue
		}
		if s, n := parseDateTime(value); n > 0 {
			return s
		}
		if s := parseEpoch(value); s.nanos != 0 {
			return s
		}
	}
	return stamp{}
}

// parseTime parses a time in any form at the beginning of b. It returns its length, 0 if there is none.
func (p *parser) parseTime(b []byte) (stamp, int) {
	date := bytes.TrimPrefix(b, []byte("raft"))                       // raft's own logger writes no blank
	if hasPrefix(b, "raft 20") && index(b, "/") == len("raft 2006") { // except in late versions of 3.4
		date = date[1:]
	}
	if s, n := parseDateTime(date); n > 0 {
		return s, n + len(b) - len(date)
	}
	// An ID can have only digits too, so a time since 1970 must be a column, or have a fraction.
	if n := digits(b); n >= 10 && b[0] == '1' && n < len(b) && (b[n] == '\t' || b[n] == ',' || b[n] == '.' && n == 10) {
		if b[n] == '.' {
			n += 1 + digits(b[n+1:])
		}
		if s := parseEpoch(b[:n]); s.nanos != 0 {
			return s, n
		}
	}
	return parseWithMonth(b, p.newest)
}

// parseDateTime parses a time such as "2026-12-17T16:37:01.417023Z", "2026/12/17 16:37:01" or
// "2026-12-17T16:37:01+0200" at the beginning of b. It returns its length, 0 if there is none.
func parseDateTime(b []byte) (stamp, int) {
	if len(b) < 19 || !isDigit(b[0]) || b[4] != '-' && b[4] != '/' || b[7] != b[4] || b[10] != 'T' && b[10] != ' ' {
		return stamp{}, 0
	}
	year, ok1 := parseDecimal(b[:4])
	month, ok2 := parseDecimal(b[5:7])
	day, ok3 := parseDecimal(b[8:10])
	clock, n := parseClock(b[11:])
	if !ok1 || !ok2 || !ok3 || n == 0 {
		return stamp{}, 0
	}
	t := stamp{nanos: time.Date(int(year), time.Month(month), int(day), 0, 0, 0, 0, time.UTC).UnixNano() + clock}
	n += 11
	if n == len(b) {
		return t, n
	}
	if hasPrefix(b[n:], " UTC") {
		t.zoned = true
		return t, n + len(" UTC")
	}
	if (hasPrefix(b[n:], " +") || hasPrefix(b[n:], " -")) && digits(b[n+2:]) >= 2 {
		n++
	}
	switch b[n] {
	case 'Z':
		t.zoned = true
		return t, n + 1
	case '+', '-':
		zone := bytes.Replace(b[n+1:min(n+6, len(b))], []byte(":"), nil, 1)
		if len(zone) < 4 {
			break
		}
		minutes, ok := parseDecimal(zone[:4])
		if !ok {
			break
		}
		offset := int64(minutes/100*60+minutes%100) * int64(time.Minute)
		if b[n] == '+' {
			offset = -offset
		}
		return stamp{nanos: t.nanos + offset, zoned: true, east: int16(-offset / int64(time.Minute))}, n + 5 + bytes.Count(b[n:n+4], []byte(":"))
	}
	return t, n
}

// parseClock parses "16:37:01" or "16:37:01.417023" at the beginning of b. It returns the time since
// midnight and the length, 0 if there is none.
func parseClock(b []byte) (int64, int) {
	if len(b) < 8 || b[2] != ':' || b[5] != ':' {
		return 0, 0
	}
	hour, ok1 := parseDecimal(b[:2])
	minute, ok2 := parseDecimal(b[3:5])
	second, ok3 := parseDecimal(b[6:8])
	if !ok1 || !ok2 || !ok3 {
		return 0, 0
	}
	nanos := int64(hour*3600+minute*60+second) * int64(time.Second)
	n := 8
	if len(b) > 9 && (b[8] == '.' || b[8] == ',') && isDigit(b[9]) {
		n = 9
		for unit := int64(time.Second) / 10; n < len(b) && isDigit(b[n]); unit /= 10 {
			nanos += int64(b[n]-'0') * unit
			n++
		}
	}
	return nanos, n
}

// months has the short names of the months in the common locales of glibc. "lip", "lis" and "srp" are missing, because
// they are other months in Croatian than in Polish or Czech.
var months = func() map[string]time.Month {
	all := map[string]time.Month{}
	for i, names := range []string{
		"jan jän janv ene gen tammi sty led ian oca янв січ",
		"feb févr fev helmi lut úno febr şub фев лют",
		"mar mär mars mrt mrz maalis bře márc мар бер",
		"apr avr avril abr april huhti kwi dub ápr nis апр кві",
		"may mai mag mei maj touko kvě máj мая май тра",
		"jun juin giu juni kesä cze čen jún iun haz июн чер",
		"jul juil lug juli heinä čec júl iul tem июл лип",
		"aug août ago elo sie ağu agu авг сер",
		"sep sept set syys wrz zář szept eyl сен вер",
		"oct okt ott out loka paź říj eki окт жов",
		"nov marras kas ноя лис",
		"dec dez déc dic des joulu gru pro ara дек гру",
	} {
		for name := range strings.FieldsSeq(names + fmt.Sprintf(" %d月 %[1]d월 %02[1]d月", i+1)) {
			all[name] = time.Month(i + 1)
		}
	}
	return all
}()

// parseWithMonth parses a time of systemd, syslog or Kibana at the beginning of b: "Dec 17 16:37:01" or
// "Dec 17, 2026 @ 16:37:01.417". Without a year, it chooses the latest one for which the time is not after newest.
func parseWithMonth(b []byte, newest int64) (stamp, int) {
	blank := bytes.IndexByte(b[:min(len(b), 12)], ' ')
	if blank < 3 {
		return stamp{}, 0
	}
	rest := bytes.TrimLeft(b[blank:], " ")
	day, ok := parseDecimal(rest[:digits(rest)])
	if rest = rest[digits(rest):]; !ok || day > 31 {
		return stamp{}, 0
	}
	var year uint64
	if hasPrefix(rest, ", ") && digits(rest[2:]) == 4 {
		year, _ = parseDecimal(rest[2:6])
		rest = rest[6:]
	}
	rest = bytes.TrimLeft(rest, " @")
	clock, n := parseClock(rest)
	month := months[string(bytes.ToLower(bytes.TrimRight(b[:blank], ".\u00a0")))]
	if n == 0 || month == 0 {
		return stamp{}, 0
	}
	in := func(year int) int64 { return time.Date(year, month, int(day), 0, 0, 0, 0, time.UTC).UnixNano() + clock }
	s := stamp{nanos: in(int(year)), yearless: year == 0}
	if latest := time.Unix(0, newest).UTC().Year(); s.yearless {
		if s.nanos = in(latest); s.nanos > newest {
			s.nanos = in(latest - 1)
		}
	}
	return s, len(b) - len(rest) + n
}

// parseEpoch parses a time since 1970 in seconds, milliseconds, microseconds or nanoseconds, from 2001 on.
func parseEpoch(b []byte) stamp {
	n, err := strconv.ParseFloat(string(b), 64)
	if bytes.IndexByte(b, 'E') > 0 && len(b) < 14 { // a spreadsheet has rounded it
		return stamp{}
	}
	for unit := int64(1e9); unit > 0 && err == nil; unit /= 1000 {
		if nanos := n * float64(unit); 1e18 <= nanos && nanos < 9e18 {
			if whole, ok := parseDecimal(b); ok {
				return stamp{nanos: int64(whole) * unit, zoned: true}
			}
			return stamp{nanos: int64(nanos), zoned: true}
		}
	}
	return stamp{}
}
