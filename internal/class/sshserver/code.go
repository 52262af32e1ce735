package sshserver

import (
	"crypto/rand"
	"crypto/subtle"
	"strings"
)

// letters are the 32 letters of codes. No two of them look alike.
const letters = "abcdefghijkmnpqrstuvwxyz23456789"

// newCode returns a random code with n letters.
func newCode(n int) string {
	code := make([]byte, n)
	_, _ = rand.Read(code) // it never returns an error
	for i, b := range code {
		code[i] = letters[int(b)%len(letters)]
	}
	return string(code)
}

// sameCode compares what a user has typed with a code.
func sameCode(typed, code string) bool {
	return subtle.ConstantTimeCompare([]byte(strings.ToLower(strings.TrimSpace(typed))), []byte(code)) == 1
}

// isCode reports whether newCode(n) can return a text.
func isCode(text string, n int) bool { return len(text) == n && strings.Trim(text, letters) == "" }
