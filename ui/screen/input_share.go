package screen

import (
	"cmp"
	"os"
	"path/filepath"
	"strings"

	"raftviz/cluster/disk"
	"raftviz/cluster/say"
	"raftviz/cluster/userfile"
	"raftviz/ui/internal/dialog"
	"raftviz/ui/internal/link"
)

// This file gives a screen to other people, as a link or as a picture.

// SharedLink is the link to a screen, with the paragraph below it in the dialog, which can be "".
type SharedLink struct {
	// Link is zero for the home screen.
	Link  link.Link
	After string
}

// addressOf returns the address at which the page opens a link.
func (u *user) addressOf(l link.Link) string {
	if l == (link.Link{}) {
		return u.appearance.PageURL
	}
	return u.appearance.PageURL + "#" + l.String()
}

// share shows a link to the screen, and copies it.
func share(m *Model) {
	m.Player.PauseLab(m) // the next step would replace an error
	s, err := linkTo(m)
	if err != nil {
		m.Status.ShowError(m.F("%s: %v", "share", err))
		return
	}
	address := m.addressOf(s.Link)
	text := strings.TrimSpace(address + "\n\n" + s.After)
	if strings.HasPrefix(address, "file:") {
		text += "\n\n" + m.T("This link names a file on your computer. Others paste it into their raftviz.")
	}
	m.Overlay = &Pager{Pager: dialog.Pager{Title: m.T("a link to this screen"), Lines: dialog.TextLines(text), Text: address, Bare: !InPage}}
	m.CopyText(address)
}

// linkTo returns the link to the screen.
func linkTo(m *Model) (SharedLink, error) {
	switch {
	case m.appearance.PageURL == "" && !m.role.Rights().Files && m.role.Rights().InClass:
		return SharedLink{}, say.Errorf("this server has no address of raftviz's page; ask your teacher")
	case m.appearance.PageURL == "":
		return SharedLink{}, say.Errorf(`write the address of raftviz's page into the configuration: page = "https://…"`)
	case m.running != nil:
		return SharedLink{}, say.Errorf("%s", WhyBusy(&m.State))
	case m.Home != nil && m.Home.AtStart:
		return SharedLink{}, nil
	}
	return m.mode.Share(m)
}

// Share returns a link with the session.
func (labMode) Share(m *Model) (SharedLink, error) {
	if t := m.mode.Traits(); t.ReadOnly || t.RealTime {
		return SharedLink{}, say.Errorf("a link can repeat only a lab or a lesson")
	}
	text, err := m.Engine.Saved()
	if len(text) > link.MaxText {
		err = say.Errorf("the session has %d bytes; at most %d are allowed", len(text), link.MaxText)
	}
	l := link.Link{Session: text, Step: m.Viewer.At(), View: m.Viewer.ViewName()}
	if m.Viewer.Node() != nil {
		l.Node = int(m.Viewer.Selected())
	}
	return SharedLink{Link: l}, cmp.Or(err, LinkLimits().CheckScript(text))
}

// saveScreenshot writes the screen into a new file.
func saveScreenshot(m *Model, args []string) {
	if len(args) != 1 || filepath.Ext(args[0]) != ".svg" {
		m.Status.ShowError(m.T("screenshot: give the name of one file that ends in .svg"))
		return
	}
	picture := SVG(m)
	if disk.OutputsAreDownloads {
		_ = os.Remove(userfile.Local.WithHome(args[0])) // there need not be an earlier one
	}
	if err := disk.CreateOutput(userfile.Local.WithHome(args[0]), []byte(picture)); err != nil {
		m.Status.ShowError(m.F("%s: %v", "screenshot", err))
		return
	}
	m.Status.ShowNote(m.F("the picture is in %s", args[0]))
}

// SVG returns a picture of the screen.
func SVG(m *Model) string { return m.draw().SVG(m.display().Look(m.appearance.Theme)) }
