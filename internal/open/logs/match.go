package logs

import (
	"bytes"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"time"

	"go.etcd.io/etcd/raft/v3/raftpb"

	"raftviz/cluster/view"
	"raftviz/internal/open/evidence"
)

// fieldSetters has a function for each field that messages can have. It sets the field of a line, and returns false if
// the value is malformed.
var fieldSetters = map[string]func(*evidence.Line, []byte) bool{
	"_":       func(*evidence.Line, []byte) bool { return true },
	"member":  func(l *evidence.Line, b []byte) bool { return setID(&l.Member, b) },
	"peer":    func(l *evidence.Line, b []byte) bool { return setID(&l.Peer, b) },
	"term":    func(l *evidence.Line, b []byte) bool { return setNumber(&l.Term, b) },
	"logterm": func(l *evidence.Line, b []byte) bool { return setNumber(&l.LogTerm, b) },
	"index":   func(l *evidence.Line, b []byte) bool { return setNumber(&l.Index, b) },
	"count":   func(l *evidence.Line, b []byte) bool { return setNumber(&l.Count, b) },
	"took":    func(l *evidence.Line, b []byte) bool { return setDuration(&l.Took, b) },
	"message": func(l *evidence.Line, b []byte) bool {
		if string(b) == "vote" { // etcd 3.0 and older
			l.Message = raftpb.MsgVote
			return true
		}
		t, ok := raftpb.MessageType_value[string(b)]
		l.Message = raftpb.MessageType(t)
		return ok
	},
	"reason":  func(l *evidence.Line, b []byte) bool { text(l).Reason = string(b); return true },
	"name":    func(l *evidence.Line, b []byte) bool { text(l).Name = string(b); return true },
	"version": func(l *evidence.Line, b []byte) bool { text(l).Version = string(b); return true },
	"token":   func(l *evidence.Line, b []byte) bool { text(l).Token = string(b); return true },
	"prevote": func(l *evidence.Line, b []byte) bool { text(l).PreVote = string(b); return true },
	"dir": func(l *evidence.Line, b []byte) bool {
		text(l).DataDir = string(b)
		return !bytes.HasSuffix(b, []byte(ellipsis))
	},
	"waldir": func(l *evidence.Line, b []byte) bool { text(l).WALDir = string(b); return true },
	// decimal is the ID of the member as a decimal number.
	"decimal": func(l *evidence.Line, b []byte) bool { return setNumber((*uint64)(&l.Member), b) },
	"files":   func(l *evidence.Line, b []byte) bool { text(l).Initialized = string(b) == "true"; return true },
	"cluster": func(l *evidence.Line, b []byte) bool { return setHex(&text(l).Cluster, b) },
	"other":   func(l *evidence.Line, b []byte) bool { return setHex(&text(l).OtherCluster, b) },
	"former":  func(l *evidence.Line, b []byte) bool { return setHex(&l.Index, b) },
	// freed is the change of a size. Index gets the decrease.
	"freed": func(l *evidence.Line, b []byte) bool {
		decrease, ok := bytes.CutPrefix(b, []byte("-"))
		return !ok || setNumber(&l.Index, decrease)
	},
	// unit is the end of the name of a systemd unit that runs etcd, unlike etcd-backup.
	"unit": func(_ *evidence.Line, b []byte) bool {
		return len(b) == 0 || b[0] == '@' || isDigit(b[0]) || string(b) == "-member"
	},
	// alarm is a text with the name of an alarm, or with the error that the alarm causes.
	"alarm": func(l *evidence.Line, b []byte) bool {
		switch {
		case containsAny(b, "NOSPACE", "etcdserver: no space", "database space exceeded"):
			text(l).Reason = "NOSPACE"
		case containsAny(b, "CORRUPT", "etcdserver: corrupt cluster"):
			text(l).Reason = "CORRUPT"
		default:
			return false
		}
		return true
	},
	// These are errors: about the first members, of a removed member, of a server that stops, and of a client.
	"initial": func(_ *evidence.Line, b []byte) bool { return containsAny(b, "--initial-cluster") },
	"removal": func(_ *evidence.Line, b []byte) bool { return containsAny(b, "permanently removed", "removed member") },
	"closing": func(_ *evidence.Line, b []byte) bool {
		return containsAny(b, "use of closed network connection", "erver closed", "listener closed", "server has been stopped", "server stopped", "server is stopping")
	},
	"request": func(_ *evidence.Line, b []byte) bool {
		return containsAny(b, "lease not found", "required revision", "key not found")
	},
	// addresses and advertised are lists of URLs in any notation.
	"addresses":  func(l *evidence.Line, b []byte) bool { text(l).Addresses = urlList(b); return true },
	"advertised": func(l *evidence.Line, b []byte) bool { text(l).Advertised = urlList(b); return true },
	// clients is a list of URLs in brackets. A list that is cut off is left out.
	"clients": setClientURLs,
	// inner is an error before a closing parenthesis, which a cut line lacks.
	"inner": func(l *evidence.Line, b []byte) bool {
		text(l).Reason = string(bytes.TrimSuffix(b, []byte(")")))
		return true
	},
	"port": func(l *evidence.Line, b []byte) bool {
		text(l).Port = string(b)
		return l.Text.Port == evidence.ClientPort || l.Text.Port == evidence.PeerPort
	},
	"active": func(l *evidence.Line, b []byte) bool {
		if string(b) == "false" {
			text(l).Reason = evidence.InactivePeer
		}
		return true
	},
	"noleader": func(_ *evidence.Line, b []byte) bool { return containsAny(b, "RAFT NO LEADER") },
	// answer is "vote", which means MsgVoteResp in etcd 3.0 and older.
	"answer": func(l *evidence.Line, b []byte) bool {
		l.Message = raftpb.MsgVoteResp
		return string(b) == "vote"
	},
	// voted is "voted", which means "cast MsgVote" in etcd 3.0 and older.
	"voted": func(l *evidence.Line, b []byte) bool {
		l.Message = raftpb.MsgVote
		return string(b) == "voted"
	},
	// host is an address with a port. Only the address is kept.
	"host": func(l *evidence.Line, b []byte) bool {
		text(l).Addresses = string(b[:max(bytes.LastIndexByte(b, ':'), 0)])
		return true
	},
	// config is a configuration as raft prints it. peers is the list of IDs in the message "newRaft".
	"config": setConfig,
	"peers":  setPeers,
	// attributes is "{Name:gamma ClientURLs:[…]}".
	"attributes": func(l *evidence.Line, b []byte) bool {
		b, ok := bytes.CutPrefix(b, []byte("{Name:"))
		name, urls, _ := bytes.Cut(b, []byte(" ClientURLs:"))
		text(l).Name = string(name)
		return ok && setClientURLs(l, urls)
	},
}

func setClientURLs(l *evidence.Line, b []byte) bool {
	if list, whole := bytes.CutSuffix(bytes.TrimSuffix(b, []byte("}")), []byte("]")); whole {
		text(l).ClientURLs = urlList(list)
	}
	return true
}

// urlList returns URLs with commas between them.
func urlList(b []byte) string {
	return strings.Join(strings.FieldsFunc(string(b), func(r rune) bool { return strings.ContainsRune(`[]" ,`, r) }), ",")
}

func containsAny(b []byte, parts ...string) bool {
	return slices.ContainsFunc(parts, func(part string) bool { return bytes.Contains(b, []byte(part)) })
}

// text returns the line's Text. It creates one if the line has none.
func text(l *evidence.Line) *evidence.Text {
	if l.Text == nil {
		l.Text = new(evidence.Text)
	}
	return l.Text
}

func setID(to *view.NodeID, b []byte) bool { return setHex((*uint64)(to), b) }

func setHex(to *uint64, b []byte) (ok bool) {
	*to, ok = parseHex(b)
	return ok
}

// parseHex parses an ID as raft prints it: at most 16 hexadecimal digits in lower case.
func parseHex(b []byte) (n uint64, ok bool) {
	if len(b) == 0 || len(b) > 16 {
		return 0, false
	}
	for _, c := range b {
		switch {
		case '0' <= c && c <= '9':
			n = n<<4 | uint64(c-'0')
		case 'a' <= c && c <= 'f':
			n = n<<4 | uint64(c-'a'+10)
		default:
			return 0, false
		}
	}
	return n, true
}

// setNumber parses a decimal number. True counts as 1 and false as 0.
func setNumber(to *uint64, b []byte) bool {
	switch string(b) {
	case "true":
		*to = 1
		return true
	case "false":
		*to = 0
		return true
	}
	n, ok := parseDecimal(b)
	*to = n
	return ok
}

func parseDecimal(b []byte) (n uint64, ok bool) {
	for _, c := range b {
		if c < '0' || c > '9' {
			return 0, false
		}
		n = n*10 + uint64(c-'0')
	}
	return n, 0 < len(b) && len(b) < 20
}

// setDuration parses a duration such as 1.2s. The unit of a number without a unit is seconds.
func setDuration(to *int64, b []byte) bool {
	if d, err := time.ParseDuration(string(b)); err == nil {
		*to = int64(d)
		return true
	}
	seconds, err := strconv.ParseFloat(string(b), 64)
	*to = int64(seconds * 1e9)
	return err == nil
}

// setConfig parses a configuration: "voters=(1 2)&&(1 2 3) learners=(4) learners_next=(5) autoleave".
// The IDs are decimal up to raft 3.6, and hexadecimal from 3.7 on.
func setConfig(l *evidence.Line, b []byte) bool {
	c, base := &view.Config{}, 10
	if hex := idList(string(b), 16); slices.ContainsFunc(hex, func(id view.NodeID) bool { return id == l.Member && id > 0xff }) || len(hex) > len(idList(string(b), 10)) {
		base = 16
	}
	for part := range strings.SplitSeq(strings.ReplaceAll(string(b), ") ", ")\n"), "\n") {
		name, value, _ := strings.Cut(part, "=")
		switch name {
		case "voters":
			incoming, outgoing, _ := strings.Cut(value, "&&")
			c.Voters, c.Outgoing = idList(incoming, base), idList(outgoing, base)
		case "learners":
			c.Learners = idList(value, base)
		case "learners_next":
			c.LearnersNext = idList(value, base)
		case "autoleave":
			c.AutoLeave = true
		default:
			return false
		}
	}
	text(l).Config = c
	return c.AutoLeave || bytes.HasSuffix(bytes.TrimSpace(b), []byte(")"))
}

func setPeers(l *evidence.Line, b []byte) bool {
	if len(b) > 0 {
		text(l).Config = &view.Config{Voters: idList(string(b), 16)}
	}
	return true
}

// idList returns the IDs in a list. It ignores all other words.
func idList(s string, base int) (ids []view.NodeID) {
	for _, word := range strings.FieldsFunc(s, func(r rune) bool { return strings.ContainsRune("() ,", r) }) {
		if id, err := strconv.ParseUint(word, base, 64); err == nil {
			ids = append(ids, view.NodeID(id))
		}
	}
	return ids
}

// pattern is a message in a form that can be compared with lines quickly.
type pattern struct {
	kind evidence.Kind
	// start is the constant text before the first field.
	start  string
	fields []textField
	json   []jsonField
}

type textField struct {
	set func(*evidence.Line, []byte) bool
	// end is the constant text after the field. If it is "", the field has the rest of the line.
	end string
}

type jsonField struct {
	key []byte // with its quotes and the colon
	set func(*evidence.Line, []byte) bool
	// required is set if the pattern matches only with a valid value.
	required bool
}

// patterns has patterns by the first word of their text. Most messages of raft begin with the member's ID. For them,
// it is the word after the ID.
type patterns map[string][]pattern

var etcdPatterns, examplePatterns, laterExamplePatterns = compile(messages), compile(exampleMessages), compile(laterExampleMessages)

func compile(messages []message) patterns {
	all := patterns{}
	name := regexp.MustCompile(`{[a-z_]+}`)
	for _, m := range messages {
		constants := name.Split(m.text, -1)
		p := pattern{kind: m.kind, start: constants[0]}
		for i, name := range name.FindAllString(m.text, -1) {
			p.fields = append(p.fields, textField{fieldSetters[strings.Trim(name, "{}")], constants[i+1]})
		}
		for pair := range strings.FieldsSeq(m.json) {
			key, name, _ := strings.Cut(pair, "=")
			name, required := strings.CutSuffix(name, "!")
			p.json = append(p.json, jsonField{[]byte(`"` + key + `":`), fieldSetters[name], required})
		}
		word := string(firstWord([]byte(strings.TrimPrefix(m.text, "{member}"))))
		all[word] = append(all[word], p)
	}
	return all
}

// firstWord returns the first word of a text, which has only letters: "logterm" for "[logterm: 1, index: 3]".
func firstWord(text []byte) []byte {
	isLetter := func(c byte) bool { return 'a' <= c|0x20 && c|0x20 <= 'z' }
	start := 0
	for start < len(text) && !isLetter(text[start]) {
		start++
	}
	end := start
	for end < len(text) && isLetter(text[end]) {
		end++
	}
	return text[start:end]
}

// match finds the pattern of a line, and sets l. It returns false if there is none.
func (all patterns) match(e *parsedLine, l *evidence.Line) bool {
	if i := bytes.IndexByte(e.text, ' '); 0 < i && i <= 16 {
		if _, ok := parseHex(e.text[:i]); ok && matchAny(all[string(firstWord(e.text[i:]))], e, l) {
			return true
		}
	}
	return matchAny(all[string(firstWord(e.text))], e, l)
}

func matchAny(candidates []pattern, e *parsedLine, l *evidence.Line) bool {
	for i := range candidates {
		p := &candidates[i]
		if *l = (evidence.Line{}); !p.match(e.text, l) {
			continue
		}
		fits := true
		for _, f := range p.json {
			value := e.field(f.key)
			fits = (value != nil && f.set(l, plain(value)) || !f.required) && fits
		}
		if !fits {
			continue
		}
		if l.Kind = p.kind; int(p.kind) >= evidence.Kinds {
			l.Kind, l.Detail = evidence.NoKind, p.kind
		}
		return true
	}
	return false
}

// plain returns the text of a JSON string.
func plain(s []byte) []byte {
	if bytes.IndexByte(s, '\\') < 0 {
		return s
	}
	return unescape(nil, s)
}

// match sets the fields of l if the text has this pattern.
func (p *pattern) match(text []byte, l *evidence.Line) bool {
	if !hasPrefix(text, p.start) {
		return false
	}
	text = text[len(p.start):]
	for _, f := range p.fields {
		value := text
		if f.end != "" {
			i := bytes.Index(text, []byte(f.end))
			if i < 0 {
				return false
			}
			value, text = text[:i], text[i+len(f.end):]
		}
		if !f.set(l, value) {
			return false
		}
	}
	return true
}
