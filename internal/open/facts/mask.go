package facts

import "regexp"

// secretName matches the end of the name of a setting, a header or a parameter whose value is a secret.
const secretName = `(?:token|password|passwd|passphrase|secret|(?:token|password|secret|access|account|api)[-_]?key)`

// secrets match a secret after their first group.
var secrets = []*regexp.Regexp{
	// These headers have several words, and some have quotes.
	regexp.MustCompile(`(?i)((?:authorization|cookie)\\?"?(?:=|: ?)\[?\\?"?)(?:=\\?"[^"]*"|[^"\]\n])+`),
	regexp.MustCompile(`(?i)(` + secretName + `\\?"?(?:=|: ?)|-` + secretName + `(?: +|",)|(?:signature|\bsig|credential)=|--user[= ][^\s:]+:|` +
		`bearer |discovery\.etcd\.io/|\bK10[0-9a-f]{8,}::)(?:\\?"[^"]*"|'[^']*'|[^\s"&,)]+)`),
}

var urlPassword = regexp.MustCompile(`(://[^\s/:@"]*:)[^\s,"]*@`)

// Mask hides the passwords in URLs, and the values of tokens, passwords, keys and signatures. People paste reports into
// public issues.
func Mask(text string) string {
	text = urlPassword.ReplaceAllString(text, "${1}***@")
	for _, secret := range secrets {
		text = secret.ReplaceAllString(text, "${1}***")
	}
	return text
}
