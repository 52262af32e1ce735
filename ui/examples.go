package ui

import (
	"embed"
	"slices"

	"raftviz/cluster/say"
	"raftviz/cluster/script"
	"raftviz/cluster/view"
	"raftviz/ui/frame"
	"raftviz/ui/internal/player"
)

// example is a short script that ends before an interesting step, or at one.
type example struct {
	// name is the name of the script, without folder and extension.
	name  string
	title say.Word
	// about says what the screen shows at the end of the script. It is "" if the interesting steps come after
	// the script. Then the example plays them.
	about say.Word
	// page and node are the view and the node that are shown.
	page frame.Page
	node view.NodeID
}

// examples are the examples in the order of their menu.
var examples = []example{
	{"election", "An election", "", frame.ClusterPage, 3},
	{"put", "A write, stage by stage", "", frame.ClusterPage, 3},
	{"crash", "A crash between two stages", "", frame.ClusterPage, 2},
	{"minority", "A leader without a majority", "", frame.ClusterPage, 3},
	{"figure8", "A majority's entry is lost",
		"Four of five nodes had x=blue at index 7. Now n5 leads, and overwrites it on n2 with x=red. The lesson :walk figure8 explains why.", frame.LogsPage, 2},
	{"send-before-save", "A node that breaks a rule",
		"n3 sent its vote before it saved it, and forgot it in a crash. It voted twice, so term 2 has two leaders. Press ! to see the other one's election.", frame.ClusterPage, 3},
}

//go:embed examples
var exampleScripts embed.FS

// script returns the example's script.
func (e *example) script() *script.Script {
	file := "examples/" + e.name + ".raft"
	text, err := exampleScripts.ReadFile(file)
	if err != nil {
		panic(err) // a test reads all examples
	}
	s, err := script.Parse(file, string(text))
	if err != nil {
		panic(err)
	}
	return s
}

// lines returns the commands of the script.
func (e *example) lines() []string {
	return say.Each(e.script().Lines, func(l script.Line) string { return l.Command.String() })
}

func exampleNamed(name string) *example {
	if i := slices.IndexFunc(examples, func(e example) bool { return e.name == name }); i >= 0 {
		return &examples[i]
	}
	return nil
}

func exampleNames() []string { return say.Each(examples, func(e example) string { return e.name }) }

func openExamples(m *Model) {
	m.overlay = &menu{title: m.T("examples"), items: func(m *Model) []item {
		var items []item
		for _, e := range examples {
			items = append(items, item{does: m.Say(e.title), line: examplesWord + " " + e.name, act: showExample(e.name)})
		}
		return items
	}}
}

// showExample returns the action that opens an example above the current screen.
func showExample(name string) action {
	return func(m *Model) { m.show(Options{example: exampleNamed(name)}) }
}

// narratedSpeed is the speed at which an example plays. Each stage can be read, and an election
// takes about 20 seconds.
const narratedSpeed player.Speed = 2
