package terminput

import (
	"regexp"
	"time"
)

// This file joins a sequence that a slow link has cut after its ESC. The key esc must act at once, so it was already sent.

// The rest of a sequence begins like the keys [, ] and O. The bytes after them tell the two apart.
var (
	// undecidedRest matches bytes that can still become the rest of a sequence.
	undecidedRest = regexp.MustCompile(`^(\[[\[<?]?|\[\??\d[\d;]{0,15}|\]1{0,2}|O)$`)
	// certainRest matches the beginning of a key, a mouse report, a pasted text or a reply.
	certainRest = regexp.MustCompile(`^(\[[A-DFHZM]|\[<\d|\[\[[A-E]|\[\d+[~$^@]|\[\d+;\d+[~A-Z]|\[\?[\d;]+c|\]11;)$`)
)

// followsEsc reports whether the last input was taken for the key esc, and can still be the beginning of a sequence.
func (s *scanner) followsEsc() bool { return time.Since(s.escSentAt) < cutWait }

// beginsLateRest reports whether the next bytes are the rest of a sequence. It waits until they decide that, and takes none.
func (s *scanner) beginsLateRest() bool {
	var seen []byte
	defer func() { s.ahead = append(seen, s.ahead...) }()
	for seen = []byte{s.take()}; undecidedRest.Match(seen); seen = append(seen, s.take()) {
		// rxvt sends these letters for an arrow with shift. After a pause, they are more likely to be keys of their own.
		if string(seen) == "[" && s.nextIs('a', 'd', escapeWait) {
			return true
		}
		if !s.nextIs('!', '~', cutWait) {
			return false
		}
	}
	if isSS3 := len(seen) == 2 && seen[0] == 'O'; isSS3 {
		return decodeSS3(seen[1]) != nil
	}
	return certainRest.Match(seen)
}
