package stack

import (
	"fmt"
	"strings"

	"raftviz/cluster/say"
)

// sourceMargin is the number of lines that are printed before and after the selected one.
const sourceMargin = 6

// In returns the output of the command "stack".
func (t *Tree) In(p say.Printer) string {
	var table say.Table
	for i, r := range t.Rows {
		if r.Text != nil {
			table.Row(r.Text)
			continue
		}
		name := fmt.Sprintf("%s%2d %s%s", marker(i == t.Selected), r.Number, strings.Repeat(" ", r.Depth), r.Function)
		table.Row(name, r.Short(), r.Observed())
	}
	if t.Selected < 0 {
		return table.In(p)
	}
	return table.In(p) + "\n" + t.Rows[t.Selected].excerpt()
}

func (t *Tree) String() string { return t.In(say.Printer{}) }

// Observed says how the stack that ends in this row was observed, nil if none ends there.
func (r *Row) Observed() *say.Text {
	if r.Callbacks == nil {
		return nil
	}
	return say.New("%s, queue %d", strings.Join(r.Callbacks, "+"), r.Queue)
}

// excerpt returns the link to the line, and the source around it if it is known.
func (p *Place) excerpt() string {
	var b strings.Builder
	b.WriteString(p.Link() + "\n")
	first, lines := p.Around(2*sourceMargin + 1)
	for i, line := range lines {
		b.WriteString(strings.TrimRight(fmt.Sprintf("%s%5d  %s", marker(first+i == p.Line), first+i, line), " ") + "\n")
	}
	return b.String()
}

// Around returns at most count lines around the place, and the number of the first one. The lines lack their common
// indentation, and have blanks for tabs.
func (p *Place) Around(count int) (first int, lines []string) {
	if p.Source == nil {
		return 0, nil
	}
	first = max(p.Line-count/2, 1)
	lines = p.Source[first-1 : min(first-1+count, len(p.Source))]
	common := len(p.Source[p.Line-1])
	for _, line := range lines {
		if line != "" {
			common = min(common, len(line)-len(strings.TrimLeft(line, "\t")))
		}
	}
	return first, say.Each(lines, func(line string) string { return strings.ReplaceAll(line[min(common, len(line)):], "\t", "  ") })
}

func marker(selected bool) string {
	if selected {
		return ">"
	}
	return " "
}
