// Package screen shows a session in a terminal. It turns keys and the mouse into command lines, and the steps of the
// session into a frame, which package scene draws.
//
// The screen changes a cluster only by command lines. So everything that a key does can also be typed, written in a
// script, and saved. It draws the immutable steps of package view. The few things that no step has, such as a node's
// files, it reads from the cluster.Lab.
//
// A [Model] is one screen, and [Screens] is the stack of them that a user has open. A covered screen stays unchanged until
// the user returns to it. Screens keeps the keys that arrive before a screen has its cluster (earlykeys.go).
//
// Two values decide how a screen behaves:
//
//   - Its [Mode] says what it shows: a lab, a live cluster, a recording, a lesson.
//   - Its [Role] says who looks at it: somebody alone, a presenter, a guest.
//
// The packages lessons, class and pictures add modes and roles. They see no field of a Model. They ask it:
//
//	to read         At, Past, Step, State, Status, Busy
//	to run lines    Run for the user, Begin for the mode itself
//	to say          ShowNote, ShowError, Refuse, ClearStatus
//	to play         Pause, PlayRecorded
//	to point        ShowPage, PinNode, SelectActingNode, SelectNodeOf
//	to offer        Supply, OpenMenu, OpenText, and Open for another screen
//	to follow       Scene, Mirror
//
// Only an update of the screen may call these methods. Work in the background begins with Async, and returns a func()
// that continues in an update.
//
// This folder is also a group. A package belongs here if it handles input, or keeps state of a screen. It may import the
// groups pane and code, and teach/heapguard, teach/lessonstate and teach/speakernotes.
//
// # The files
//
// The core is in these files. Begin with the first three rows.
//
//	one screen           model.go viewer.go shown.go options.go mode.go lab.go role.go user.go
//	keys                 keytable.go keys.go keymap.go reasons.go offers.go hints.go escape.go earlykeys.go ahead.go
//	command lines        command.go commandstatus.go prompt.go words.go guess.go habits.go version.go given.go unseen.go
//	the program          run.go screens.go home.go examples.go open.go quit.go suspend_*.go
//	time                 play.go navigate.go nextready.go ticks.go trail.go motion.go
//	what is selected     cursor.go selection.go framed.go inspector.go search.go lookup.go clipboard.go
//	views and looks      views.go level.go readytable.go exact.go appearance.go restyle.go
//	the status row       status.go caption.go result.go answer.go tell.go tour.go spoken.go datadir.go
//	menus and dialogs    menu.go dialogs.go nodemenus.go clustermenus.go membermenu.go arguments.go
//	items of menus       needsnapshot.go runfirst.go breakmenu.go watchmenu.go
//	mouse and touch      mouse.go buttons.go touch.go taps.go
//	help                 help.go helpdialog.go basics.go signs.go terms.go
//	saved work           unsaved.go stored.go rescue.go rescueoffer.go
//	for lessons          lessons.go taskhints.go
//	for tests            probe.go
//
// The other files serve one feature each:
//
//	live clusters, HTTP  live.go clients.go clientnews.go curl.go
//	open                 recording.go
//	a user's program     program.go raftexample.go loopedit.go walk.go walkcalls.go walkstops.go
//	etcd's raftexample   startexample.go touring.go tourtable.go
//	why                  stack.go
//	searches, what-if    explored.go way.go whatbreaks.go whatif.go whatifresult.go
//	a class              mirror.go shelved.go vote.go
//	the page, pictures   page_*.go places.go link.go share.go headless.go
//
// # A new key
//
// Add its ID to package keyaction, and a row to the table in keytable.go:
//
//	{id: keyaction.FiveTicks, key: "ctrl+t", does: "five ticks", more: "tick the selected node five times",
//		line: "tick N 5", why: []Reason{whyNoChange, whyNotUp}},
//
// The help, the configuration and the menus of a touch screen come from that row. If only one mode has the action, leave
// out line, let why say that the key does nothing elsewhere, and call Supply in the mode's Start. docs/recipes.md has the
// remaining steps.
//
// # A new mode
//
// Embed [Lab], and replace what differs. This mode has its own title, and lets the key "try it" start an election:
//
//	type gentle struct{ screen.Mode }
//
//	func (g gentle) Start(m *screen.Model, lines []string) {
//		m.Supply(keyaction.Try, func(m *screen.Model) { m.Run("campaign 1") }, screen.WhyBusy)
//		g.Mode.Start(m, lines)
//	}
//
//	func (gentle) Show(m *screen.Model, f *frame.Frame) { f.Title = m.T("gentle") }
//
// An action of another screen opens it:
//
//	m.Open(screen.Options{Mode: gentle{screen.Lab()}, Commands: []string{"cluster"}})
//
// If other code needs to know something about a mode, add a method to [Mode], with the default in lab.go. Do not assert
// the mode's type.
package screen
