package handin

import (
	"cmp"
	"slices"
	"strings"

	"raftviz/cluster/command"
	"raftviz/cluster/grade"
	"raftviz/cluster/say"
)

// maxSessions is the number of files that a student can hand in besides those of tasks.
const maxSessions = 5

// PutSession hands in a session that belongs to no task, as NAME.raft. With a key, the file has the name of the key, and
// another typed name follows it. Without a key, the first name also names the student. A session that
// would destroy another one must be handed in twice.
func (s *Student) PutSession(typed, session string) (r Receipt, err error) {
	defer s.lock()()
	header := grade.ParseHeader(session)
	if s.key != "" {
		header.Student, header.Key = s.name, s.key
		stem := stemOf(s.name)
		if typed != "" && !isSameName(typed, s.name) {
			stem = s.stemWith(typed)
		}
		return s.putSession(s.name, stem, header.Above(session))
	}
	name := cmp.Or(typed, s.name)
	if err := s.checkName(name); err != nil {
		return r, err
	}
	if err := s.confirmName(name); err != nil {
		return r, err
	}
	if isSecondName := s.name != "" && !isSameName(name, s.name); isSecondName && s.askedRename != name { // it can be meant as a label
		s.askedRename = name
		return r, say.Errorf("your name is %s; if you repeat the command, this session counts for %s", s.name, name)
	}
	if s.getsNumber(stemOf(name)) || unsafe.MatchString(strings.ReplaceAll(name, " ", "")) {
		header.Student = name // the name of the file does not say whose it is
	}
	r, err = s.putSession(strings.ReplaceAll(name, " ", "-"), stemOf(name), header.Above(session))
	if err == nil && s.name == "" {
		s.name = name
	}
	return r, err
}

// getsNumber reports whether the student's file with this stem has a number, or will get one.
func (s *Student) getsNumber(stem string) bool {
	return slices.ContainsFunc(s.folder.files, func(f file) bool {
		if f.Name() == stem+ending {
			return !s.owns(f)
		}
		return strings.HasPrefix(f.Name(), stem+".")
	})
}

func (s *Student) putSession(name, stem, text string) (Receipt, error) {
	own := 0
	for _, f := range s.folder.files {
		if !s.owns(f) || f.Task.Number > 0 {
			continue
		}
		if strings.HasPrefix(f.Name(), stem+".") {
			return Receipt{Replaced, name}, s.replaceSession(f.Name(), text)
		}
		own++
	}
	if own >= maxSessions {
		return Receipt{}, say.Errorf("no further file is allowed; use a name that you have used before")
	}
	return Receipt{Created, name}, s.folder.create(s, stem, withTime(grade.ParseHeader(text), s.folder.Now(), text))
}

// replacement is a session that is to take the place of the one in a file.
type replacement struct{ file, text string }

// replaceSession returns a question instead, the first time that the file's session would be lost.
func (s *Student) replaceSession(file, text string) error {
	now := replacement{file, text}
	old, err := s.folder.read(file)
	losesNothing := err == nil && continues(text, old)
	if losesNothing || now == s.askedReplacement {
		s.askedReplacement = replacement{}
		return s.update(file, old, Work{grade.ParseHeader(text), text}, s.folder.Now())
	}
	s.askedReplacement = now
	if s.key == "" { // another word would be another student
		return say.Errorf("this would replace your earlier session; to do so, repeat the command")
	}
	return say.Errorf("this would replace your earlier session; repeat to do so, or keep both with :hand-in WORD")
}

// continues reports whether a session begins with all commands of an older one.
func continues(session, older string) bool {
	now, before := commandsIn(session), commandsIn(older)
	if len(now) < len(before) {
		return false
	}
	for i, line := range before {
		isLast := i == len(before)-1
		if now[i] != line && !(isLast && hasMoreSteps(now[i], line)) {
			return false
		}
	}
	return true
}

func commandsIn(session string) []string {
	return slices.DeleteFunc(strings.Split(session, "\n"), func(line string) bool { return line == "" || line[0] == '#' })
}

// hasMoreSteps reports whether both lines run steps, and the first one more. A saved session joins such commands.
func hasMoreSteps(line, older string) bool {
	now, _ := command.Parse(line)
	before, _ := command.Parse(older)
	areSteps := now.Spec.Does(command.RunsSteps) && before.Spec.Does(command.RunsSteps)
	return areSteps && now.Args.Int("COUNT") > before.Args.Int("COUNT")
}
