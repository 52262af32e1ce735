package search

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"raftviz/cluster/command"
	"raftviz/cluster/say"
	"raftviz/cluster/setting"
	"raftviz/cluster/view"
	"raftviz/ui/grid"
	"raftviz/ui/screen"
	"raftviz/ui/screen/cmdrunner"
	"raftviz/ui/screen/keyaction"
)

// This file has the menu that changes the settings of a run.

// whatIf is the state of that menu: the settings that the user has chosen so far.
type whatIf struct{ chosen setting.Settings }

// dial is a setting that the arrow keys change.
type dial struct {
	// key is its name in the command "cluster", and title its name in the menu.
	key   string
	title say.Word
	value func(*setting.Settings) any
	turn  func(s *setting.Settings, by int)
	// inEtcd returns its time in etcd. It is nil for a setting that is no time.
	inEtcd func(*setting.Settings) *say.Text
}

// etcdTickMillis is etcd's default --heartbeat-interval, which is its tick.
const etcdTickMillis = 100

func sayMillis(ticks int) *say.Text { return say.New("%d ms in etcd", ticks*etcdTickMillis) }

var dials = []dial{
	{
		key: "nodes", title: say.Word("nodes"),
		value: func(s *setting.Settings) any { return s.Nodes },
		turn:  func(s *setting.Settings, by int) { s.Nodes += by },
	},
	{
		key: "election", title: say.Word("election"),
		value:  func(s *setting.Settings) any { return s.Election },
		turn:   func(s *setting.Settings, by int) { s.Election += by },
		inEtcd: func(s *setting.Settings) *say.Text { return sayMillis(s.Election) },
	},
	{
		key: "heartbeat", title: say.Word("heartbeat"),
		value:  func(s *setting.Settings) any { return s.Heartbeat },
		turn:   func(s *setting.Settings, by int) { s.Heartbeat += by },
		inEtcd: func(s *setting.Settings) *say.Text { return sayMillis(s.Heartbeat) },
	},
	{
		key: "delay", title: say.Word("delay"),
		value:  func(s *setting.Settings) any { return s.Delay },
		turn:   func(s *setting.Settings, by int) { s.Delay += by },
		inEtcd: func(s *setting.Settings) *say.Text { return sayMillis(s.Delay) },
	},
	{
		key: "prevote", title: say.Word("PreVote"),
		value: func(s *setting.Settings) any { return s.PreVote },
		turn:  func(s *setting.Settings, _ int) { s.PreVote = !s.PreVote },
	},
	{
		key: "checkquorum", title: say.Word("CheckQuorum"),
		value: func(s *setting.Settings) any { return s.CheckQuorum },
		turn:  func(s *setting.Settings, _ int) { setCheckQuorum(s, !s.CheckQuorum) },
	},
	{
		key: "readonly", title: say.Word("reads"),
		value: func(s *setting.Settings) any { return s.ReadOnly },
		turn:  toggleLease,
	},
	{
		key: "inflight", title: say.Word("inflight"),
		value: func(s *setting.Settings) any { return s.Inflight },
		turn: func(s *setting.Settings, by int) {
			s.Inflight = turnAmong([]int{1, 2, 4, setting.Defaults().Inflight}, s.Inflight, by)
		},
	},
	{
		key: "uncommitted", title: say.Word("uncommitted"),
		value: func(s *setting.Settings) any { return s.Uncommitted },
		turn: func(s *setting.Settings, by int) { // a short put has about 52 bytes
			s.Uncommitted = turnAmong([]uint64{60, 120, 240, setting.Defaults().Uncommitted}, s.Uncommitted, by)
		},
	},
	{
		key: "seed", title: say.Word("seed"),
		value: func(s *setting.Settings) any { return s.Seed },
		turn: func(s *setting.Settings, by int) {
			if by > 0 || s.Seed > 0 {
				s.Seed += uint64(by)
			}
		},
	},
}

// setCheckQuorum also ends lease reads, which need CheckQuorum.
func setCheckQuorum(s *setting.Settings, isOn bool) {
	if s.CheckQuorum = isOn; !isOn {
		s.ReadOnly = setting.Defaults().ReadOnly
	}
}

func toggleLease(s *setting.Settings, _ int) {
	if s.ReadOnly == "lease" {
		s.ReadOnly = setting.Defaults().ReadOnly
	} else {
		s.ReadOnly, s.CheckQuorum = "lease", true
	}
}

// turnAmong returns the next higher or lower one of some sorted values. After the last one comes the first.
func turnAmong[T cmp.Ordered](values []T, now T, by int) T {
	at, isListed := slices.BinarySearch(values, now)
	if isListed || by < 0 {
		at += by
	}
	return values[(at+len(values))%len(values)]
}

// openWhatIf opens the menu. A cluster that cannot run again with other settings gets only the new clusters.
func openWhatIf(m *screen.Model) { openWhatIfAt(m, 0) }

// openWhatIfAt is openWhatIf with a selected dial.
func openWhatIfAt(m *screen.Model, dial int) {
	w, lab := &whatIf{cmdrunner.ChosenSettings(m.Viewer.Lab(), m.Viewer.State().Settings)}, m.Viewer.Lab()
	if m.Viewer.RunsProgram() || lab.Copied() || lab.Resumed() {
		m.OpenMenu(screen.Menu{Title: m.T("new cluster"), Items: func(m *screen.Model) []screen.Item { return freshItems(m, w.chosen) }})
		return
	}
	m.OpenMenu(screen.Menu{Title: m.T("the same commands with other settings"), Items: w.items, At: dial})
}

// opensSettings opens the menu for a line such as "set" or "checkquorum=true". It selects the dial that the line names. For a
// setting without one, it lets the user complete a command "rerun". It reports whether the line was of this kind.
func opensSettings(m *screen.Model, line command.Line) bool {
	words := strings.FieldsFunc(strings.ToLower(line.Text), func(r rune) bool { return r == ' ' || r == '=' })
	if len(words) == 0 || line.Spec != nil || m.Keys.Row(keyaction.FreshCluster).Impossible(&m.State) {
		return false
	}
	isBare := slices.Contains([]string{"set", "settings"}, words[0])
	if isBare && len(words) > 2 && findSetting(words[1]) == "" { // "set x 1" means a put
		return false
	}
	if isBare {
		words = append(words[1:], "")
	}
	key := findSetting(words[0])
	at := slices.IndexFunc(dials, func(d dial) bool { return d.key == key })
	switch {
	case at >= 0 || isBare && key == "":
		openWhatIfAt(m, max(at, 0))
	case key != "":
		m.OpenPrompt("rerun " + key + "=")
	default:
		return false
	}
	return true
}

// findSetting returns the key of the first setting that a word begins, "" for none.
func findSetting(word string) string {
	const shortestWord = 4
	for _, p := range command.Find("cluster").Params {
		if len(word) >= shortestWord && strings.HasPrefix(p.Key, word) {
			return p.Key
		}
	}
	return ""
}

func (w *whatIf) items(m *screen.Model) []screen.Item {
	items := say.Each(dials, func(d dial) screen.Item { return w.dialItem(m, d) })
	if slices.ContainsFunc(m.Viewer.View().Nodes, func(n *view.Node) bool { return n.FsyncTicks > 0 && n.Threads == nil }) {
		items = append(items, screen.Item{Does: m.T("unlike here, etcd's leader sends before its fsync"), IsHeading: true})
	}
	sameSeed := w.chosen
	sameSeed.Seed = m.Viewer.State().Settings.Seed
	return slices.Concat(items, []screen.Item{
		{Key: "m", Does: m.T("run them with 100 seeds"), Line: "seeds" + formatChanges(m, sameSeed), Disabled: screen.Unless(m.Viewer.Newest() > 0, m.T("no command has run yet"))},
		{Does: m.T("new cluster"), IsHeading: true},
	}, freshItems(m, w.chosen))
}

// dialItem returns the row of a setting. Choosing it runs the commands again.
func (w *whatIf) dialItem(m *screen.Model, d dial) screen.Item {
	const titleColumns, valueColumns = 13, 10
	pad := func(text string, columns int) string {
		return text + strings.Repeat(" ", max(columns-grid.Width(text), 1))
	}
	text := pad(m.Say(d.title), titleColumns) + pad(fmt.Sprintf("← %v →", d.value(&w.chosen)), valueColumns)
	if d.inEtcd != nil {
		text += m.Say(d.inEtcd(&w.chosen))
	}
	if m.Touch() { // it has no arrow keys
		return screen.Item{Does: text, Line: "rerun " + d.key + "=", Complete: true}
	}
	line := "rerun" + formatChanges(m, w.chosen)
	return screen.Item{
		Does: text, About: m.F("%s runs them on a new branch: %s", m.Keys.Of(keyaction.MenuChoose), line),
		Act:  func(m *screen.Model) { m.Run(line) },
		Turn: func(by int) error { return w.turn(d, by) },
	}
}

// turn changes a setting, unless the settings would be wrong then.
func (w *whatIf) turn(d dial, by int) error {
	next := w.chosen
	d.turn(&next, by)
	if err := next.Validate(); err != nil {
		return err
	}
	w.chosen = next
	return nil
}

// formatChanges returns the dials that differ from those of the shown cluster, each after a blank: " election=3".
func formatChanges(m *screen.Model, s setting.Settings) (text string) {
	shown := m.Viewer.State().Settings
	for _, d := range dials {
		if value := d.value(&s); value != d.value(&shown) {
			text += fmt.Sprintf(" %s=%v", d.key, value)
		}
	}
	return text
}

// freshItems returns the menu of new clusters. They have the settings s, with
// at most one change. Each starts on a new branch, so that the current cluster stays.
func freshItems(m *screen.Model, s setting.Settings) []screen.Item {
	with := func(change func(*setting.Settings)) string {
		other := s
		change(&other)
		return command.Setup(other).String()
	}
	vote := m.T("with PreVote and CheckQuorum")
	if s.PreVote && s.CheckQuorum {
		vote = m.T("without PreVote and CheckQuorum")
	}
	items := []screen.Item{
		{Key: "s", Does: m.T("with the next seed"), Line: with(func(o *setting.Settings) { o.Seed++ })},
		{Key: "a", Does: m.T("with these settings"), Line: command.Setup(s).String()},
		// A command leaves out the default seed, so the user can add another one at its end.
		{Key: "o", Does: m.T("with another seed"), Line: with(func(o *setting.Settings) { o.Seed = setting.Defaults().Seed }) + " seed=", Complete: true},
	}
	if !m.Viewer.RunsProgram() { // a program has its own raft.Config
		items = append(items, screen.Item{Key: "v", Does: vote, Line: with(func(o *setting.Settings) {
			o.PreVote = !(s.PreVote && s.CheckQuorum)
			setCheckQuorum(o, o.PreVote)
		})})
		items = append(items, versionItems(m, s, with)...)
	}
	for _, n := range []int{1, 3, 5, 7, 9} {
		if n == s.Nodes || s.Index != 0 { // a snapshot at Index has its own list of members
			continue
		}
		does := m.Plural(n, "with 1 node", "with %d nodes")
		items = append(items, screen.Item{Key: fmt.Sprint(n), Does: does, Line: with(func(o *setting.Settings) { o.Nodes = n })})
	}
	return items
}

// versionItems returns the new clusters with another version or mode of raft. with is as in freshItems.
func versionItems(m *screen.Model, s setting.Settings, with func(change func(*setting.Settings)) string) (items []screen.Item) {
	add := func(key, does string, version view.RaftVersion, async bool) {
		other := s
		other.Raft, other.Async = view.Versions{version}, async
		isCurrent := s.Async == async && s.Raft.Of(1) == version && len(s.Raft) <= 1
		if !isCurrent && other.Validate() == nil {
			items = append(items, screen.Item{Key: key, Does: does, Line: with(func(o *setting.Settings) { *o = other })})
		}
	}
	add("e", m.F("with raft %s", view.Raft35.String()), view.Raft35, false)
	add("r", m.F("with raft %s", view.Raft37.String()), view.Raft37, false)
	add("y", m.F("with raft %s and AsyncStorageWrites", view.Raft37.String()), view.Raft37, true)
	return items
}
