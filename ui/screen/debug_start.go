package screen

import (
	"cmp"
	"context"

	"raftviz/cluster/command"
	"raftviz/cluster/session"
)

// This file starts etcd's raftexample from the home screen. The item of that menu is the only way here: it has no line, so no
// script, link or lesson can name it.

// Raftexample builds etcd's raftexample, when the user at this machine chooses it on the home screen.
type Raftexample struct {
	// NeedsDownload reports whether Build would download something. The screen then asks first.
	NeedsDownload func(context.Context) bool
	// Build returns a session without a cluster. Its processes and files end with the context.
	Build func(context.Context) (*session.Session, error)
}

// startExampleLine stands in the status row during the build. It is no command.
const startExampleLine = "debug raftexample"

// mayStartPrograms allows only the user who is alone at this machine. A role that embeds theirs does not inherit that.
func mayStartPrograms(role Role) bool { return role == LocalUser() && !inPage }

// raftexampleItems returns the item of the home screen that starts raftexample, or none.
func raftexampleItems(m *Model) []Item {
	if m.raftexample == nil || !mayStartPrograms(m.role) {
		return nil
	}
	it := Item{Does: m.T("etcd's raftexample"), Line: m.T("the real program, line by line, with six tours"), Act: offerExample}
	if runs := findScreen(m, func(m *Model) bool { return m.Viewer.RunsExample() }); runs != nil {
		it.Act = func(m *Model) {
			returnTo(runs)(m)
			openTours(runs)
		}
	}
	return []Item{it}
}

// offerExample starts raftexample. If that needs a download, it asks first.
func offerExample(m *Model) {
	needsDownload := m.raftexample.NeedsDownload
	m.workThen(&running{line: command.Line{Text: startExampleLine}}, func(ctx context.Context) (Action, error) {
		if needsDownload(ctx) {
			return askBeforeDownload, nil
		}
		return startExample, nil
	})
}

func askBeforeDownload(m *Model) {
	about := m.T("Go gets go.etcd.io/etcd/v3 and other modules, with pinned checksums.")
	items := []Item{
		{Does: m.T("raftexample is etcd's small key-value store on raft."), IsHeading: true},
		{Key: "y", Does: m.T("download about 30 MB, build it, and run it on 127.0.0.1"), About: about, Act: startExample},
		{Key: "n", Does: m.T("stay here"), About: about, Act: func(*Model) {}},
	}
	m.OpenMenu(Menu{Title: m.T("download raftexample?"), Items: func(*Model) []Item { return items }, At: len(items) - 1})
}

// startExample builds raftexample, and opens a screen for it. Its REST API prefers raftexample's own ports.
func startExample(m *Model) {
	build, address := m.raftexample.Build, cmp.Or(m.usualHTTP, "127.0.0.1:0")
	m.prepare(startExampleLine, func(building context.Context) (Options, error) {
		alive, end := context.WithCancel(context.Background())
		defer context.AfterFunc(building, end)() // the user can cancel the build, but the processes outlive it
		on, err := build(alive)
		if err != nil {
			end()
			return Options{}, err
		}
		on.Keep(keptSteps)
		return Options{Session: on, startsProgram: true, Mode: &programMode{title: "raftexample", end: end}, HTTP: address, avoidsBusyPorts: true}, nil
	})
}
