package sshserver

import (
	"encoding/base64"
	"errors"
	"slices"
	"strings"

	gossh "golang.org/x/crypto/ssh"

	"raftviz/cluster/say"
	"raftviz/cluster/script"
)

const (
	// maxKeyFileBytes is enough for more than a thousand RSA keys.
	maxKeyFileBytes = 1 << 20
	// maxKeyErrors is the number of bad lines that are named.
	maxKeyErrors = 10
)

// The first and the last line of a key in the format of RFC 4716, which PuTTYgen and "ssh-keygen -e" write.
const (
	exportBegin = "---- BEGIN SSH2 PUBLIC KEY ----"
	exportEnd   = "---- END SSH2 PUBLIC KEY ----"
)

// invisible removes the characters that come with text from other files and from web pages. A line of UTF-16 ends
// with a zero after its line feed.
var invisible = strings.NewReplacer("\ufeff", "", "\u200b", "", "\n\x00", "\n")

// namedKey is a key with its comment, which is the name of its user.
type namedKey struct {
	gossh.PublicKey
	name string
}

// parseKeys returns the keys in the text of a file, and an error that names the bad lines.
func parseKeys(path, text string) (keys []*namedKey, _ error) {
	lines := say.Each(strings.Split(invisible.Replace(text), "\n"), func(line string) string {
		return strings.Join(strings.Fields(line), " ")
	})
	var bad []error
	for at, lastBad := 0, -2; at < len(lines); {
		key, length, err := parseEntry(lines[at:])
		if key != nil {
			keys = append(keys, key)
		}
		if err != nil {
			isRest := errors.Is(err, errNoKey) && lastBad == at-1 // of a wrapped key, which has its error
			if !isRest && len(bad) < maxKeyErrors {
				bad = append(bad, &script.Error{Name: path, Line: at + 1, Err: err})
			}
			lastBad = at
		}
		at += length
	}
	return keys, errors.Join(bad...)
}

// parseEntry reads the first entry of some lines, and returns the number of its lines. A comment has no key.
func parseEntry(lines []string) (key *namedKey, length int, err error) {
	switch line := lines[0]; {
	case strings.Contains(line, "\x00"):
		return nil, 1, say.Errorf("the line is UTF-16 in a file that is not, as after >> in PowerShell; add the key with an editor")
	case line == "", strings.HasPrefix(line, "#"):
		return nil, 1, nil
	case line == exportBegin:
		return parseExported(lines)
	}
	key, err = parseLine(lines[0])
	return key, 1, err
}

// parseExported reads a key in the format of RFC 4716. Its headers have a colon, and can continue after a backslash.
func parseExported(lines []string) (key *namedKey, length int, err error) {
	var data strings.Builder
	for i := 1; i < len(lines) && lines[i] != exportBegin; i++ {
		if lines[i] == exportEnd {
			public := decodeKey(data.String())
			if public == nil {
				return nil, i + 1, say.Errorf("the exported key is damaged; ask for it again")
			}
			return &namedKey{public, exportedComment(lines[:i])}, i + 1, nil
		}
		if isHeader := strings.Contains(lines[i], ":") || strings.HasSuffix(lines[i-1], `\`); !isHeader {
			data.WriteString(lines[i])
		}
	}
	return nil, 1, say.Errorf("the exported key has no end; it ends with the line %s", exportEnd)
}

// exportedComment returns the header Comment of an exported key, "" for none.
func exportedComment(lines []string) string {
	joined := strings.ReplaceAll(strings.Join(lines, "\n"), "\\\n", "")
	for line := range strings.SplitSeq(joined, "\n") {
		if name, value, _ := strings.Cut(line, ":"); strings.EqualFold(name, "Comment") {
			return strings.Trim(value, ` "`)
		}
	}
	return ""
}

// decodeKey returns the key in a text in base64, nil for none.
func decodeKey(text string) gossh.PublicKey {
	data, err := base64.StdEncoding.DecodeString(text)
	if err != nil {
		return nil
	}
	key, err := gossh.ParsePublicKey(data)
	if err != nil {
		return nil
	}
	return key
}

// keptOptions are the options of authorized_keys that hold for all users, because the server never offers more.
var keptOptions = []string{"no-agent-forwarding", "no-port-forwarding", "no-user-rc", "no-x11-forwarding", "pty"}

// parseLine reads a line in the format of authorized_keys.
func parseLine(line string) (*namedKey, error) {
	key, comment, options, _, err := gossh.ParseAuthorizedKey([]byte(line))
	if err != nil {
		return nil, whyNoKey(line)
	}
	for _, option := range options {
		if name, _, _ := strings.Cut(option, "="); !slices.Contains(keptOptions, strings.ToLower(name)) {
			return nil, say.Errorf("%.40q before the key is no option that raftviz enforces; remove it, and write names after the key", name)
		}
	}
	if _, ok := key.(*gossh.Certificate); ok {
		return nil, say.Errorf("this is a certificate, and raftviz does not enforce its limits; use the public key itself")
	}
	if slices.ContainsFunc(strings.Fields(comment), func(word string) bool { return decodeKey(word) != nil }) {
		return nil, say.Errorf("the line has two keys; write each key on a line of its own")
	}
	return &namedKey{key, comment}, nil
}

var errNoKey = say.Errorf("the line is no public key; allowed are a key such as ssh-ed25519 AAAA… NAME, and a comment that begins with #")

// whyNoKey returns the error for a line without a valid key. It does not repeat the line, which can be secret.
func whyNoKey(line string) error {
	kind, _, _ := strings.Cut(line, " ")
	switch {
	case strings.Contains(line, "BEGIN") && strings.Contains(line, "PRIVATE KEY"), strings.HasPrefix(line, "PuTTY-User-Key-File"):
		return say.Errorf("this is a private key, which must stay secret; use the public key, from the file that ends in .pub")
	case strings.HasPrefix(kind, "ssh-"), strings.HasPrefix(kind, "ecdsa-"), strings.HasPrefix(kind, "sk-"):
		return say.Errorf("the key is incomplete or damaged; write the whole key on one line")
	}
	return errNoKey
}
