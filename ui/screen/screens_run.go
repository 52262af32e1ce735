package screen

import (
	"cmp"
	"context"
	"errors"
	"os"
	"slices"

	tea "github.com/charmbracelet/bubbletea"

	"raftviz/ui/internal/speakernotes"
	"raftviz/ui/screen/exit"
	"raftviz/ui/screen/terminput"
)

// Run shows the screen on the terminal until the user quits. It always restores the terminal. The error can be an
// *exit.Error: with status 2 for wrong options or without a terminal, 70 after a bug, and 128+n after signal n.
func Run(ctx context.Context, o Options) error {
	instead := exit.InsteadOfLab
	switch {
	case o.Live != nil:
		instead = exit.InsteadOfLive
	case o.Recording != nil:
		instead = exit.InsteadOfRecording
	}
	if err := exit.CheckTerminal(instead); err != nil {
		return err
	}
	m, err := o.Open()
	if err != nil {
		return err
	}
	offerRescued(m, o.Script)
	return cmp.Or(m.loop(ctx), m.Close())
}

// RunNotes shows the speaker's notes until the user quits. path is the file to which the
// presentation writes its position.
func RunNotes(ctx context.Context, path string, a Appearance) error {
	if err := exit.CheckTerminal(exit.InsteadOfLab); err != nil {
		return err
	}
	a.display = new(LocalDisplay())
	n := speakernotes.New(path, a.Language, speakernotes.Look{Display: a.display, Theme: a.Theme, UsesASCII: a.usesASCII}, clampSize)
	local := terminput.Local{Keys: os.Stdin, Screen: os.Stdout, AsksBackground: a.display.NeedsBackground(a.Theme)}
	return exit.RunProgram(local.NewProgram(n, tea.WithAltScreen(), tea.WithoutSignalHandler(), tea.WithContext(ctx)))
}

// loop runs the program with this screen until it ends. Meanwhile it serves the HTTP clients. It
// closes the screens that the user opens above this one.
func (m *Model) loop(ctx context.Context, options ...tea.ProgramOption) error {
	options = append(options, tea.WithAltScreen(), tea.WithoutSignalHandler(), tea.WithContext(ctx))
	if !m.appearance.NoMouse {
		options = append(options, tea.WithMouseCellMotion())
	}
	s := NewScreens(m)
	background, stop := context.WithCancel(ctx)
	defer stop()
	p := s.Program(background, options...)
	m.tools.start(m, p.Send)
	err := exit.RunProgram(p)
	for _, served := range s.open { // no request changes a session while it is rescued
		err = cmp.Or(err, served.tools.close())
	}
	failed := s.Err()
	hasPanicked := slices.ContainsFunc(s.open, func(m *Model) bool { return m.Crash.Err() != nil })
	if wasNotAsked := s.Top().interrupted || err != nil || hasPanicked; wasNotAsked {
		s.rescue(os.Stderr)
	}
	for _, other := range s.open {
		if other != m { // a lesson can have replaced the first screen
			err = cmp.Or(err, other.Close())
		}
	}
	switch {
	case failed != nil:
		return failed
	case errors.Is(err, tea.ErrProgramKilled) && ctx.Err() != nil:
		return ctx.Err()
	}
	return err
}
