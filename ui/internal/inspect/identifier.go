package inspect

import (
	"strings"

	"raftviz/cluster/say"
	"raftviz/ui/frame"
	"raftviz/ui/internal/code/examplestate"
	"raftviz/ui/internal/code/raftexample"
)

// describeIdentifier describes a name of raftexample. It has a value only if the inside of the item's node is known.
func describeIdentifier(f *frame.Frame, item frame.Item) *Description {
	id := raftexample.Find(item.Name)
	if id == nil {
		return nil
	}
	d := &Description{Title: id.Name, sentences: []any{id.Sentence(f.Language)}}
	outline := raftexample.UsualOutline(id.Name)
	g := group{title: "raftexample"}
	if p := examplestate.At(f, f.At, item.Node); p != nil {
		outline = p.Outline(id.Name)
		if value := p.Value(id.Name); value != "" {
			g.title = say.New("on %v at step %d", item.Node, f.At)
			g.add(say.Word("value"), value)
		}
	}
	if id.Writers != "" {
		g.add(say.Word("written by"), id.Writers)
		g.add(say.Word("read by"), id.Readers)
	}
	if id.Versions != "" {
		g.add("etcd", id.Versions)
	}
	d.add(g, outlineGroup(f, outline))
	for try := range strings.SplitSeq(id.Try, ", ") {
		if command, ok := strings.CutPrefix(try, ":"); ok {
			d.see = append(d.see, command)
		}
	}
	return d
}

func outlineGroup(f *frame.Frame, o raftexample.Outline) group {
	g := group{title: say.Word("outline")}
	if o.Until != "" {
		g.title = say.New("outline up to etcd %s", o.Until)
	}
	for _, line := range o.Lines {
		text := f.Say(line.Says)
		if line.Code != "" && text != "" {
			text = ": " + text
		}
		g.add("", line.Code+text)
	}
	return g
}
