package command

import (
	"cmp"
	"regexp"
	"slices"
	"strings"

	"raftviz/cluster/say"
)

// This file answers a line that begins with no command.

// absence is something that people look for, and that no command does.
type absence struct {
	// guessed is as in Spec.
	guessed string
	answer  say.Word
}

var absences = []absence{
	{"del delete unset delete-key remove-key", "there is no delete for keys; put overwrites a value, and remove removes a member"},
	{"txn transaction cas compare-and-swap incr increment", "the store has no transactions; it has put, get and read"},
	{"lease ttl lock unlock auth user alarm", "the store has no leases, locks, users or alarms; it has put, get and read"},
	{"byzantine lie forge", "Raft assumes that no node lies; violate makes a node break a rule"},
	{"exit quit q", "a script ends after its last line, and needs no command for that"},
}

// suggestion returns a hint for a line that begins with no command. The meaning of its words goes before their spelling.
func suggestion(line string) say.Sayer {
	switch meant, absent := lookUp(line); {
	case meant != nil:
		return say.New("did you mean %s?", say.Join(meant, " or "))
	case absent != "":
		return absent
	}
	name, _ := cutName(line)
	if intended := say.Intended(name, commandNames()); intended != "" {
		return say.New("did you mean %s?", intended)
	}
	return say.New(`"help" lists the commands`)
}

// Meant returns the commands for which people use the first words of a line, nil for none: "crash" for "kill 1", or "show log"
// for "logs". It does not correct typos.
func Meant(line string) []string {
	meant, _ := lookUp(line)
	return meant
}

// lookUp returns the commands or the absence for the first reading of a line that has one.
func lookUp(line string) (meant []string, absent say.Word) {
	for _, word := range readings(line) {
		for _, s := range specs {
			if argument, ok := findGuess(s.Name+" "+s.guessed, word); ok {
				meant = append(meant, strings.TrimSpace(s.Name+" "+argument))
			}
		}
		if meant != nil {
			return meant, ""
		}
		for _, a := range absences {
			if _, ok := findGuess(a.guessed, word); ok {
				return nil, a.answer
			}
		}
	}
	return nil, ""
}

// findGuess looks for a word without hyphens in a list like Spec.guessed.
func findGuess(list, word string) (argument string, ok bool) {
	for entry := range strings.FieldsSeq(list) {
		if guess, argument, _ := strings.Cut(entry, "="); strings.ReplaceAll(guess, "-", "") == word {
			return argument, true
		}
	}
	return "", false
}

// fillers stand beside the word that matters, as in "member add", "AddServer" and "force election".
var fillers = strings.Fields("etcdctl raftviz force trigger make take endpoint member members node nodes server peer leader leadership learner voter message msg key entry log all")

var letters = regexp.MustCompile(`[\pL?]+`)

// readings returns the words that can say what a line is to do, the most exact one first.
func readings(line string) []string {
	const maxWords = 4
	words := letters.FindAllString(strings.ToLower(line), maxWords)
	var all []string
	for i, word := range words {
		for end := len(words); end > i+1; end-- {
			all = append(all, strings.Join(words[i:end], ""))
		}
		if !slices.Contains(fillers, word) {
			all = append(all, unlessFragment(word, line), withoutFiller(word), singular(word))
			break
		}
	}
	if name, _ := cutName(line); strings.Index(name, "=") > 0 {
		return append(all, "put")
	}
	if len(words) > 0 && slices.Contains(fillers, words[0]) {
		all = append(all, words[0], words[0]+"s")
	}
	return all
}

// unlessFragment returns a word, or "" for a letter that is only a part of the line's name, as in "n1" or "b=2".
func unlessFragment(word, line string) string {
	if name, _ := cutName(line); len(word) == 1 && !strings.EqualFold(name, word) {
		return ""
	}
	return word
}

// withoutFiller returns the rest of a word that begins or ends with a filler, else "".
func withoutFiller(word string) (rest string) {
	const shortestVerb = 2
	for _, filler := range fillers {
		if verb := strings.TrimSuffix(strings.TrimPrefix(word, filler), filler); verb != word && len(verb) >= shortestVerb {
			rest = cmp.Or(rest, verb)
		}
	}
	return rest
}

// singular returns a word without the s of a plural, "" for a word that is too short to have one.
func singular(word string) string {
	if len(word) < len("puts") {
		return ""
	}
	return strings.TrimSuffix(word, "s")
}
