package session

import (
	"raftviz/cluster/say"
	"raftviz/cluster/script"
	"raftviz/cluster/userfile"
)

// sharedName stands for the path in errors about a shared script.
const sharedName = "session"

// Shared runs an untrusted script as a guest. The session that it returns belongs to the local user, who has files and
// no limits. compared says whether the cluster has ended as it was saved. For progress, see Session.Progress.
func Shared(text string, l Limits, progress func(done, total int) error) (s *Session, compared *say.Text, err error) {
	if err := l.CheckScript(text); err != nil {
		return nil, nil, err
	}
	guest, b := ForGuest(l), &branch{name: "main", shown: -1}
	guest.Progress(func(done, total int) error {
		if done > l.Steps {
			return l.tooManySteps()
		}
		return progress(done, total)
	})
	if compared, err = guest.runText(b, sharedName, text); err != nil {
		return nil, nil, err
	}
	s = New("")
	b.lab.Files = userfile.Local
	s.add(b)
	return s, compared, nil
}

// CheckScript returns an error if a script is malformed, names a file, or exceeds the limits. It does not run the
// script, so Shared can still fail.
func (l Limits) CheckScript(text string) error {
	parsed, err := script.Parse(sharedName, text)
	if err != nil {
		return err
	}
	for _, line := range parsed.Lines {
		if n := len(line.Command.String()); n > l.Line {
			err = say.Errorf("the line has %d bytes; %d are allowed here", n, l.Line)
		} else if line.Command.File() != "" {
			err = say.Errorf("a link cannot use files")
		}
		if err != nil {
			return &script.Error{Name: sharedName, Line: line.Number, Err: err}
		}
	}
	if _, end, _ := cutEnd(text); end.steps > l.Steps {
		return l.tooManySteps()
	}
	return nil
}

func (l Limits) tooManySteps() error { return say.Errorf("a link can have at most %d steps", l.Steps) }
