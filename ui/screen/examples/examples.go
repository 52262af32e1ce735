// Package examples has the short scripts that the screen plays, with their titles and Captions. It calls only the parser of
// scripts.
package examples

import (
	"cmp"
	"embed"
	"slices"

	"raftviz/cluster/say"
	"raftviz/cluster/script"
	"raftviz/cluster/view"
	"raftviz/ui/internal/link"
	"raftviz/ui/internal/pane/ringlayout"
	"raftviz/ui/screen/player"
)

// Example is a short script that the screen plays. Its first paragraph sets the scene, and the example begins after it.
// If there are more paragraphs, the example plays their steps. Otherwise the cluster makes new ones.
// If the last paragraph is a command "can" or "seeds", the example waits, and offers it as the newest line of the prompt.
type Example struct {
	// Name is the name of the script, without folder and extension.
	Name  string
	Title say.Word
	// View is one of frame.ViewNames.
	View  string
	speed player.Speed
	// Captions has a text for each paragraph, and one for the last step. Package story tells the steps that have none.
	Captions []say.Word
}

// All are the examples in the order of their menu.
var All = []Example{
	{"election", "An election", ringlayout.ViewName, player.Normal, nil},
	{"put", "A write, stage by stage", ringlayout.ViewName, narratedSpeed, nil},
	{"snapshot", "A snapshot is taken and sent", ringlayout.ViewName, narratedSpeed, []say.Word{
		"n1 is down, and has missed six puts. n3 will take a snapshot, and n1 will get it after a restart.",
	}},
	{"join", "A member joins", ringlayout.ViewName, player.Normal, nil},
	{"leave", "A member leaves", ringlayout.ViewName, player.Normal, nil},
	{"crash", "A crash between two stages", ringlayout.ViewName, narratedSpeed, nil},
	{"minority", "A leader without a majority", ringlayout.ViewName, narratedSpeed, nil},
	{"split-vote", "A split vote, tick by tick", ringlayout.ViewName, byTicks, []say.Word{
		1: "The leader n3 is down. By chance, n1 and n2 have the same election timeout.",
	}},
	{"checkquorum", "CheckQuorum, tick by tick", ringlayout.ViewName, byTicks, []say.Word{
		1: "The leader n3 is cut off. With CheckQuorum, it checks every 10 ticks whether a majority has answered.",
	}},
	{"no-leader", "How long is there no leader?", ringlayout.ViewName, player.Normal, []say.Word{
		1: "The leader has crashed, and another one is elected. Is election=3 faster than 10?",
	}},
	{"figure8", "A majority's entry is lost", "logs", 2 * player.Normal, []say.Word{
		"Five nodes have the same log. A majority will save an entry at index 7, and still lose it.",
		"n1 campaigns for term 2, and wins. Then it reaches only n2.",
		"n1 appends x=blue at index 7. Only n2 gets it, so it is not committed.",
		"n1 crashes. n5 campaigns for term 3, and wins with the votes of n3 and n4.",
		"n5 saves x=red at index 7, and crashes before it sends it.",
		"n1 restarts. It loses the election of term 3, and wins that of term 4.",
		"n1 sends x=blue to n3 and n4. It must not commit this old entry until a majority also has an entry of term 4.",
		"n1 crashes, and n5 restarts. It wins term 5, because its log ends with term 3, and the logs of its voters with term 2.",
		"n5 looks for the last entry that the others share with it, and replaces all entries after that one.",
		"Four of five nodes had x=blue at index 7. Now n5 leads, and overwrites it on n2 with x=red. The lesson :walk figure8 explains why.",
	}},
	{"send-before-save", "A node that breaks a rule", ringlayout.ViewName, narratedSpeed, []say.Word{
		"n3 has a bug: it sends its messages before it saves. n1 and n2 cannot reach each other.",
		"n1 campaigns for term 2. Only n3 gets its request.",
		"n3 sends its vote to n1, and crashes before it has saved the vote.",
		"n1 gets the vote, and leads term 2.",
		"n3 restarts. Its disk has no vote.",
		"n2 campaigns for term 2 too, and n3 votes again.",
		"n3 sent its vote before it saved it, and forgot it in a crash. It voted twice, so term 2 has two leaders. Press ! to see the other one's election.",
	}},
	{"raftexample", "Inside raftexample", "inside", narratedSpeed, say.Each(tourCaptions, tourCaption.of36)},
	{"raftexample-2020", "raftexample of 2020", "inside", narratedSpeed, say.Each(tourCaptions, tourCaption.of2020)},
	{"figure7", "Figure 7: who can be elected?", "logs", 2 * player.Normal, []say.Word{
		1: "This is figure 7 of the Raft paper. L has crashed. Who can lead next?",
	}},
	{"figure8c", "Figure 8: can the entry be lost?", "logs", 2 * player.Normal, []say.Word{
		1: "This is figure 8(c) of the Raft paper. A majority has entry 2/2. Can S5 overwrite it?",
	}},
}

//go:embed *.raft
var exampleScripts embed.FS

// script returns the example's script.
func (e *Example) script() *script.Script {
	file := "examples/" + e.Name + ".raft"
	text, err := exampleScripts.ReadFile(e.Name + ".raft")
	if err != nil {
		panic(err) // a test reads all examples
	}
	s, err := script.Parse(file, string(text))
	if err != nil {
		panic(err)
	}
	return s
}

// ScriptOn returns the example's script for some versions of raft.
func (e *Example) ScriptOn(versions view.Versions) *script.Script {
	s := e.script()
	s.UseRaft(versions)
	return s
}

// Link returns the link that plays the example from its beginning.
func (e *Example) Link() link.Link { return link.Link{Example: e.Name, Step: link.NoStep} }

// Named returns the example with a name, nil for none.
func Named(name string) *Example {
	if i := slices.IndexFunc(All, func(e Example) bool { return e.Name == name }); i >= 0 {
		return &All[i]
	}
	return nil
}

// Names returns the names of all examples.
func Names() []string { return say.Each(All, func(e Example) string { return e.Name }) }

// narratedSpeed is the speed at which each stage can be read.
const narratedSpeed player.Speed = 2

// byTicks is the speed of an example that does not play. The user steps it tick by tick.
const byTicks player.Speed = 0

// PlaySpeed returns the speed with which the example begins.
func (e *Example) PlaySpeed() player.Speed { return cmp.Or(e.speed, player.Normal) }

// GoesByTicks reports whether the user steps the example tick by tick. It shows what the timers count.
func (e *Example) GoesByTicks() bool { return e.speed == byTicks }

// tourCaption is a caption of the tour of raftexample. The tour has one example for each version, and their scripts have
// the same paragraphs. in2020 is "" if both versions do the same.
type tourCaption struct{ in36, in2020 say.Word }

func (c tourCaption) of36() say.Word { return c.in36 }

func (c tourCaption) of2020() say.Word { return cmp.Or(c.in2020, c.in36) }

var tourCaptions = []tourCaption{
	{
		in36:   "These nodes imitate raftexample of etcd 3.6, and n1 leads. Next come a PUT, a GET, a restart, a DELETE, a POST and a snapshot.",
		in2020: "These nodes imitate raftexample of 2020, and n1 leads. Next come the four requests, a restart that works, and one that hangs.",
	},
	{in36: "A PUT: the kvstore sends x=1 on proposeC to raft. The client gets its 204 at once, before anything is saved."},
	{in36: "x=1 comes out of raft in a Ready. The event loop gives it to the WAL, to MemoryStorage and to the transport."},
	{in36: "The followers save x=1 in the same loop, and answer. The first answer commits it."},
	{in36: "The next Ready has x=1 as committed. publishEntries sends it on commitC, and readCommits writes it into the map."},
	{in36: "A GET: Lookup reads the map of n3, and does not ask raft. n3 has not applied x=1 yet, so the answer is 404."},
	{in36: "The followers learn of the commit, and apply x=1."},
	{in36: "Now the same GET finds x=1 in the map of n3."},
	{in36: "A stop: proposeC is closed, so serveChannels closes stopc. Each further closed channel ends another goroutine."},
	{
		in36:   "A restart: main waits on snapshotterReady. replayWAL finds no snapshot, and reads five entries into MemoryStorage.",
		in2020: "A restart: newKVStore waits in readCommits. replayWAL finds no snapshot, reads five entries, and sets lastIndex to 5.",
	},
	{
		in36:   "startRaft hands over the snapshotter, and starts raft and the transport. The REST API opens with an empty map.",
		in2020: "startRaft starts raft and the transport. The REST API stays closed, because newKVStore has not returned.",
	},
	{
		in36:   "The replay: the first Ready has all five entries as committed. x=1 goes through commitC into the map again.",
		in2020: "The replay: x=1 goes through commitC again. A nil follows at lastIndex, so readCommits returns and the REST API opens.",
	},
	{in36: "A DELETE: the REST API sends the removal of n2 on confChangeC, past the kvstore. It answers 204 at once."},
	{in36: "The removal is an entry. It is saved, sent and committed like a put."},
	{in36: "publishEntries calls ApplyConfChange and RemovePeer on n1. n2 finds its own removal, and stops."},
	{in36: "A POST: the new member n4 also goes through confChangeC. Its process starts with join, and with an empty log."},
	{in36: "n1 and n3 save the change, which commits it. n4 gets nothing yet."},
	{in36: "publishEntries calls ApplyConfChange and AddPeer. Only then can n1 send to n4."},
	{
		in36:   "A snapshot: more than snapCount entries are applied. maybeTriggerSnapshot saves the map, and compacts MemoryStorage.",
		in2020: "A snapshot: more than snapCount entries are applied. saveSnap writes the record in the WAL first, and then the file.",
	},
	{in36: "n1 is killed. Its map and its MemoryStorage are gone, and only its files are left."},
	{
		in36:   "replayWAL loads the snapshot, reads the WAL after it, and fills MemoryStorage again.",
		in2020: "This restart finds a snapshot. The WAL has no entry after it, so replayWAL sends the nil at once.",
	},
	{
		in36:   "raft starts from MemoryStorage, and newKVStore loads x=1 from the snapshot.",
		in2020: "With a snapshot file, the nil means: load it. readCommits loads x=1, and waits on commitC again instead of returning.",
	},
	{}, // the last paragraph has only one step
	{
		in36:   "n1 serves x=1 again. In :examples raftexample-2020 this restart hangs. raftviz debug raftexample steps the real program.",
		in2020: "The restart hangs: raft runs, but the REST API never opens. :walk nil explains the fix; raftviz debug raftexample runs it.",
	},
}
