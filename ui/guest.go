package ui

import (
	"context"
	"io"
	"sync/atomic"

	"github.com/muesli/termenv"
	"go.etcd.io/etcd/server/v3/wal"

	"raftviz/cluster/disk"
	"raftviz/ui/grid"
	"raftviz/ui/paint"
	"raftviz/walkthrough"
)

// This file shows the screens of guests: users whose terminals are connected over the network.

// guestFileBytes returns the limit for the files of all clusters of a guest. It is 64 MiB in raftviz serve, and more
// with larger WAL segments, because each node allocates two of them when it starts.
func guestFileBytes() int64 { return max(64<<20, 1024*wal.SegmentSizeBytes) }

// The largest screen of a guest.
const (
	maxGuestWidth  = 400
	maxGuestHeight = 150
)

// guest has what the screens of one guest share. It is also their terminal, and drops the output while there is no
// connection.
type guest struct {
	hall *Hall
	// number counts the guests of a hall. The presenter and the guest see it instead of a name.
	number int
	// back says how the user comes back. back.Older is false after the first key press.
	back Return
	// progress keeps the positions in the lessons in memory.
	progress *walkthrough.Progress
	// files limits the size of the files of all their clusters.
	files *disk.Quota
	// colours and light describe the terminal. Only updates of the screen use them.
	colours termenv.Profile
	light   bool
	// line is the connection, nil while there is none.
	line atomic.Pointer[line]
}

// line is a connection of a guest.
type line struct {
	// screen is a pipe to the terminal. A write to it returns when the connection is cut, even if the terminal reads nothing.
	screen *io.PipeWriter
	// cut ends the connection.
	cut context.CancelFunc
}

func (g *guest) Write(text []byte) (int, error) {
	if l := g.line.Load(); l != nil {
		_, _ = l.screen.Write(text) // the end of the connection is noticed elsewhere
	}
	return len(text), nil
}

// hangUp ends the connection. The screens stay as they are.
func (g *guest) hangUp() {
	if l := g.line.Load(); l != nil {
		l.cut()
	}
}

func (g *guest) palette(theme string) *grid.Palette {
	if g.colours == termenv.Ascii {
		theme = paint.NoColor
	}
	return grid.NewPalette(lookOf(theme, !g.light), g.colours)
}

// openProgress returns the positions in the lessons. A nil guest is the user of this process, who has a file for them.
func (g *guest) openProgress() (*walkthrough.Progress, error) {
	if g != nil {
		return g.progress, nil
	}
	return walkthrough.OpenProgress(ProgressFile())
}

// note says how a guest comes back.
func (r Return) note(km *keymap) string {
	if r.Older {
		return km.language.F("There is an older place from your address. If it is yours: %s, then use its ssh command", km.keyOf("quit-anywhere"))
	}
	return km.language.F("if the connection breaks: %s", r.Command)
}
