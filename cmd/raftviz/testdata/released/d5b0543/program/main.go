// This program is written against release d5b0543. output.txt has what it printed with that release.
package main

import (
	"fmt"
	"log"
	"strings"

	"raftviz/cluster/command"
	"raftviz/cluster/command/show"
	"raftviz/cluster/lang"
	"raftviz/cluster/report"
	"raftviz/cluster/rule"
	"raftviz/cluster/script"
	"raftviz/cluster/session"
	"raftviz/cluster/view"
	"raftviz/ui/chronicle"
	"raftviz/ui/config"
	"raftviz/ui/layout"
	"raftviz/ui/majority"
	"raftviz/ui/paint"
	"raftviz/ui/theme"
	"raftviz/walkthrough"
)

func must[T any](value T, err error) T {
	if err != nil {
		log.Fatal(err)
	}
	return value
}

func main() {
	s := session.New("")
	defer s.Close()
	text := "cluster seed=3\nuntil leader != 0\nsettle\nisolate 3\nput x 1\nfirst 2 settle\nsettle\n"
	lines := must(script.Read("script", strings.NewReader(text))).Lines
	for _, line := range lines {
		must(s.Run(line.Command))
	}
	setup, first := lines[0].Command, lines[5].Command
	fmt.Println(setup.Sets(), setup.Args.Uint("seed"), first.Sets(), first.Spec.Acts(), command.Whole(first), first.Args.Part("COUNT COMMAND").Count)
	link := must(command.Parse("link 1->2 delay=2..5 loss=10%")).Args
	fmt.Println(*link.Span("delay"), *link.Percent("loss"), command.InGroup(command.Groups()[0])[0].Name)

	lab, v := s.Lab(), s.View()
	lead := v.Node(v.Known())
	fmt.Println(v.Known(), v.Client(), v.Apart(), lead.Elsewhere(), view.DescribeEntry(lead.Log.Entry(5)))
	fmt.Println(lab.Lookup(lead.ID, "x"))
	fmt.Println(lab.Pause(), lab.Resume())
	fmt.Println(lab.Paused())
	fmt.Printf("%q %q\n", show.Links(v.Links), show.Links(nil))
	fmt.Println(report.ViewOf(v).Nodes[0].KV, report.EventName(view.SavedWAL), report.ExitHeld, report.ExitWrong)
	fmt.Println(must(view.ParseStage("send")), must(view.ParseProperty("log-matching")), rule.SendBeforeSave.CaughtBy())

	half := majority.Of(lead).Halves[0]
	fmt.Println(half.Has(5), half.Lacks(5), half.Missing(6), majority.Agree(lead.Config, func(id view.NodeID) bool { return id == 1 }))
	var c chronicle.Chronicle
	c.Grow(lab, lab.Len())
	fmt.Println(c.Count(chronicle.Elected, 0, lab.Len()), c.Operations[0].Fate == chronicle.Acknowledged)
	fmt.Println(paint.Names(lead.Config.Voters, "+"), paint.Node(0), paint.Entries(2), paint.Digits(100), paint.StandingOf(lead).Style == theme.Leader)
	fmt.Println(layout.Logs, layout.Compute(layout.Screen{W: 10, H: 24}).TooSmall, theme.Names(), config.Written("alt+ "))
	fmt.Printf("%s %q\n", walkthrough.Own(lang.Chinese).Find("election").Language, lang.Wrap(lang.F("%d nodes have voted", 2), 12))
}
