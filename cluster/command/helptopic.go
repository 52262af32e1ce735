package command

import (
	"strings"

	"raftviz/cluster/rule"
	"raftviz/cluster/say"
	"raftviz/cluster/view"
)

// explainTerm is the argument of RegisterGlossary.
var explainTerm = func(string) say.Sayer { return nil }

// RegisterGlossary lets "help" explain terms. explain returns nil for an unknown one. The glossary belongs to the screen, which
// this package cannot import. Call it only from an init function.
func RegisterGlossary(explain func(term string) say.Sayer) { explainTerm = explain }

// aHelpTopic is the argument of "help". It takes the rest of the line, because a term can have several words.
var aHelpTopic = (&Type{
	allowed: say.Word("the name of a command, a term such as no-op, or conditions"),
	zero:    "",
	read: func(words []string) (any, int, error) {
		topic := strings.Join(words, " ")
		if helpOn(topic) == nil {
			return nil, len(words), say.Errorf("is not a command or a term; %s", suggestion(topic))
		}
		return topic, len(words), nil
	},
	write: func(topic any) string { return Quote(topic.(string)) },
}).withCandidates(func(*view.View) []string { return append(commandNames(), conditionsTopic) })

// helpOn explains a topic, and returns nil for an unknown one. "ready" is a command, and "Ready" a term.
func helpOn(topic string) say.Sayer {
	if topic == conditionsTopic {
		return conditionsHelp()
	}
	text := explainTerm(topic)
	if text != nil && Find(topic) == nil {
		return text
	}
	if s := findTyped(topic); s != nil {
		return s.helpText(text)
	}
	if r, err := rule.Parse(topic); err == nil {
		return rules(r)
	}
	for _, o := range rule.Obligations() {
		if o.String() == topic {
			return say.Line("%v is an obligation of the Ready contract:\n%s\nharm of a breach: %s\nsource: %s", o, o.Summary(), o.Harm(), o.Source())
		}
	}
	return nil
}
