package screen

import (
	"slices"
	"strings"

	"raftviz/cluster/command"
	"raftviz/cluster/say"
	"raftviz/cluster/view"
	"raftviz/ui/frame"
	"raftviz/ui/internal/code/raftexample"
	"raftviz/ui/internal/glossary"
	"raftviz/ui/internal/inspect"
	"raftviz/ui/internal/pane/eventlook"
	"raftviz/ui/internal/pane/signs"
	"raftviz/ui/screen/keyaction"
)

// This file answers "help TERM", on the screen and in scripts.

func init() { command.RegisterGlossary(termInScript) }

// helpWord is the command that explains a command, a term of raft or a name of raftexample.
const helpWord = "help "

// findTerm returns the title and the paragraphs about a term or a sign, nil for none. A name of raftexample goes before a
// term that is only similar.
func findTerm(name string) (title string, paragraphs []say.Sayer) {
	t, ok := glossary.Of(name)
	if !ok && raftexample.Find(name) == nil {
		t, ok = glossary.Search(name)
	}
	asSign := explainSigns(name, signs.FindNamed)
	for k := range view.EventKind(view.NumEventKinds()) {
		if !ok && k.String() == name {
			t, _ = glossary.Of(eventlook.TermOf(k))
			return name, append(asSign, say.New("%s is a kind of event, as JSON names it.", name), t.InFull())
		}
	}
	isCompound := strings.ContainsAny(name, ".-") && !strings.ContainsAny(name, " 0123456789") // its words alone mean other things
	if !ok && asSign == nil && !isCompound && raftexample.Find(name) == nil {
		asSign = explainSigns(name, signs.FindIn) // it may be copied from the screen, as "probe paused" is
	}
	if id := raftexample.Find(name); !ok && id != nil && asSign != nil {
		return name, append(asSign, say.New("%s %s", id.Name, id.Does))
	}
	if !ok {
		return name, asSign
	}
	title = t.Name
	if w, ok := glossary.OfPaper(name); ok {
		title, paragraphs = w.Name, []say.Sayer{say.New("%s is a name in the Raft paper. In etcd's raft: %s.", w.Name, w.InEtcd)}
	}
	return title, slices.Concat(asSign, paragraphs, []say.Sayer{t.InFull(), say.New("%s", t.Source)})
}

// termInScript returns the output of "help" for a term or a name, nil for none.
func termInScript(name string) say.Sayer {
	if name == curlWord {
		return curlInScript()
	}
	if command.Find(name) != nil { // the help of the command follows
		if asSign := explainSigns(name, signs.FindNamed); asSign != nil {
			return asSign[0]
		}
		if t, isTerm := glossary.Of(name); isTerm && t.Name == name {
			return t.InFull()
		}
		return nil
	}
	var text say.Lines
	if title, paragraphs := findTerm(name); paragraphs != nil {
		text.Linef("%s", title)
		for _, p := range paragraphs {
			text.Paragraph(p)
		}
		return &text
	}
	if id := raftexample.Find(name); id != nil {
		text.Paragraph(say.New("%s %s", id.Name, id.Does))
		return &text
	}
	return nil
}

// explainTerm shows the explanation of a term or a name. It returns false if the line does not ask for one.
func (s shell) explainTerm(line command.Line) bool {
	first, name, asks := strings.Cut(line.Text, " ")
	if name = strings.TrimSpace(name); !asks || !strings.EqualFold(first+" ", helpWord) || command.Find(name) != nil {
		return false
	}
	if title, paragraphs := findTerm(name); paragraphs != nil {
		s.m.OpenText(title, strings.Join(say.Each(paragraphs, func(p say.Sayer) string { return s.m.Say(p) }), "\n\n"))
		return true
	}
	if w := s.wordOf(name); w != nil && w.Name == name {
		s.m.Status.ShowNote(s.m.F("%s: %s", strings.TrimSpace(w.Name+" "+w.Usage), s.m.Say(w.About)))
		return true
	}
	if raftexample.Find(name) == nil {
		return s.refuseUnknownTerm(line, name)
	}
	s.m.showDescription(inspect.Describe(s.m.Frame(), frame.Item{Kind: frame.Identifier, Node: s.m.Viewer.Situation().Node(), Name: name}))
	return true
}

// refuseUnknownTerm says that the help has nothing about a name. It returns false if the command "help" knows it.
func (s shell) refuseUnknownTerm(line command.Line, name string) bool {
	if _, err := line.Command(); err == nil {
		return false
	}
	m := s.m
	hint := m.guessHint(append(s.meantWords(name), command.Meant(name)...), m.meantKey(name))
	if hint == "" {
		hint = m.F("the help (%s) ends with all terms", m.Keys.Of(keyaction.Help))
		if topic := intendedTopic(name); topic != "" {
			hint = m.F("did you mean %s?", topic)
		}
	}
	m.Status.ShowError(m.F("help: there is no term or command %q; %s", say.Shorten(name, maxTermBytes), hint))
	return true
}

// intendedTopic returns the command or the term of which a name is a typo, "" for none. The mere beginning of a term is
// too vague.
func intendedTopic(name string) string {
	topics := say.Each(command.Specs(), func(s *command.Spec) string { return s.Name })
	for _, t := range glossary.Terms {
		if !strings.HasPrefix(t.Name, name) {
			topics = append(topics, t.Name)
		}
	}
	return say.Intended(name, topics)
}

// maxTermBytes is how much of an unknown name an error repeats.
const maxTermBytes = 40
