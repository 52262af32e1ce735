package display

import (
	"testing"

	"github.com/muesli/termenv"
)

func TestKnownTerminalsHaveColoursUnlessTheyAreTurnedOff(t *testing.T) {
	for _, tt := range []struct {
		name, variable string
		detected, want termenv.Profile
	}{
		{"screen", "", termenv.Ascii, termenv.ANSI},
		{"rxvt-unicode", "", termenv.Ascii, termenv.ANSI},
		{"screen-256color", "", termenv.ANSI256, termenv.ANSI256},
		{"vt100", "", termenv.Ascii, termenv.Ascii},
		{"xterm-mono", "", termenv.Ascii, termenv.Ascii},
		{"linux-m", "", termenv.Ascii, termenv.Ascii},
		{"screen", "NO_COLOR", termenv.Ascii, termenv.Ascii},
		{"screen", "CLICOLOR", termenv.Ascii, termenv.Ascii},
		{"screen", "CI", termenv.Ascii, termenv.Ascii},
	} {
		getenv := func(name string) string { return map[string]string{"TERM": tt.name, tt.variable: "0"}[name] }
		if got := Colours(tt.detected, getenv); got != tt.want {
			t.Errorf("%s with %q has %s, want %s", tt.name, tt.variable, got.Name(), tt.want.Name())
		}
	}
}

func TestOnlyThemesWithTwoLooksNeedTheBackground(t *testing.T) {
	for theme, want := range map[string]bool{"": true, "auto": true, "okabe-ito": true, "dark": false, "light": false, "plain": false} {
		if (Display{}).NeedsBackground(theme) != want || (Display{Colours: termenv.Ascii}).NeedsBackground(theme) {
			t.Errorf("%q: want %v with colours, and false without", theme, want)
		}
	}
}

func TestTheConsoleOfLinuxGetsASCII(t *testing.T) {
	for name, want := range map[string]bool{"linux": true, "linux-16color": true, "xterm-256color": false} {
		if got := (Display{Name: name}).NeedsASCII(); got != want {
			t.Errorf("%s: got %v, want %v", name, got, want)
		}
	}
}
