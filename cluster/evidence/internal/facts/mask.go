package facts

import "regexp"

var (
	urlPassword = regexp.MustCompile(`(://[^\s/:@"]*:)[^\s,"]*@`)
	secretValue = regexp.MustCompile(`(?i)((?:token|password|passwd|secret)(?:[-_]?key)?\\?"?(?:=|: ?)|-(?:token|password)(?: +|",)|bearer |discovery\.etcd\.io/|\bK10[0-9a-f]{8,}::)(?:\\?"[^"]*"|'[^']*'|[^\s"&,)]+)`)
)

// Mask hides the passwords in URLs, and the values of tokens and passwords. People paste reports into public issues.
func Mask(text string) string {
	return secretValue.ReplaceAllString(urlPassword.ReplaceAllString(text, "${1}***@"), "${1}***")
}
