package walkthrough

import (
	"fmt"
	"strings"

	"raftviz/cluster/say"
	"raftviz/cluster/script"
)

// HandoutIn returns the lesson as Markdown with pictures and answers, for readers without the program. in is the language of
// the sentences that the lesson itself does not have. right is as the result of RightChoices. picture returns the file name
// of the picture for a step, where 0 is the first step.
func (l *Lesson) HandoutIn(in say.Printer, right []int, picture func(step int) string) string {
	var b strings.Builder
	fmt.Fprintf(&b, "# %s\n", escapeTitle(l.Title))
	for i := range l.Steps {
		s := &l.Steps[i]
		fmt.Fprintf(&b, "\n## %s\n", escapeTitle(s.Title))
		writeBlocks(&b, s.Before)
		if q := s.Question; q != nil {
			fmt.Fprintf(&b, "\n**?** %s\n\n", markdown(q.Text))
			for n, o := range q.Options {
				fmt.Fprintf(&b, "%d. %s\n", n+1, markdown(o.Text))
			}
		}
		if s.Task != nil {
			writeTask(&b, in, s)
		} else {
			writeLines(&b, s.Lines)
		}
		fmt.Fprintf(&b, "\n![%s](%s)\n", escapeTitle(s.Title), picture(i))
		if q := s.Question; q != nil {
			for _, n := range q.OptionsOf(right[i]) {
				fmt.Fprintf(&b, "\n**→** %d. %s\n", n+1, markdown(q.Options[n].Text))
			}
			writeBlocks(&b, q.Explanation)
			writeWhyNots(&b, q, right[i])
		}
		writeBlocks(&b, s.After)
	}
	return say.Printable(b.String())
}

// escapeTitle returns a title as one line of Markdown.
func escapeTitle(title string) string { return say.OneLine(escapes.Replace(title)) }

// writeWhyNots writes the explanations of the wrong options, and of the right ones of several.
func writeWhyNots(b *strings.Builder, q *Question, right int) {
	for n, o := range q.Options {
		sign := "✗"
		if q.Several && q.Includes(right, n) {
			sign = "✓"
		}
		if len(o.WhyNot) > 0 {
			fmt.Fprintf(b, "\n**%s** %d. %s\n", sign, n+1, markdown(o.WhyNot))
		}
	}
}

// writeTask writes the setup of a step, its task with the hints, and the solution.
func writeTask(b *strings.Builder, in say.Printer, s *Step) {
	writeLines(b, s.Lines[:s.setup])
	fmt.Fprintf(b, "\n**?** %s\n\n", markdown(s.Task.Text))
	for _, part := range s.Task.Parts() {
		fmt.Fprintf(b, "- [ ] %s\n", escapes.Replace(in.Say(part)))
	}
	fmt.Fprintf(b, "\n```\n%s\n```\n", strings.Join(s.Task.Goal(), "\n"))
	for _, hint := range s.Task.Hints {
		fmt.Fprintf(b, "\n> %s\n", markdown(hint))
	}
	b.WriteString("\n**→**\n")
	writeLines(b, s.Task.Solution)
}

// writeLines writes commands as a block of code, if there are any.
func writeLines(b *strings.Builder, lines []script.Line) {
	if len(lines) == 0 {
		return
	}
	b.WriteString("\n```\n")
	for _, line := range lines {
		b.WriteString(line.Command.String() + "\n")
	}
	b.WriteString("```\n")
}

// writeBlocks writes blocks as Markdown, with an empty line before each one, but not between two items of a
// list.
func writeBlocks(b *strings.Builder, bs []Block) {
	for i, block := range bs {
		if i == 0 || block.Kind != Item || bs[i-1].Kind != Item {
			b.WriteString("\n")
		}
		switch block.Kind {
		case Code:
			fmt.Fprintf(b, "```\n%s\n```\n", block)
		case Item:
			fmt.Fprintf(b, "%s %s\n", strings.Replace(block.Marker, "•", "-", 1), markdown(block.Spans))
		case Table:
			writeTable(b, block.Rows)
		case Quote:
			fmt.Fprintf(b, "> %s\n", markdown(block.Spans))
		default:
			fmt.Fprintf(b, "%s\n", markdown(block.Spans))
		}
	}
}

// marks has the Markdown characters that stand before and after a text of each style.
var marks = map[Style]string{Strong: "**", Term: "*", Literal: "`"}

// escapes escapes characters that have a meaning in Markdown.
var escapes = strings.NewReplacer(`\`, `\\`, `*`, `\*`, `_`, `\_`, "`", "\\`", `<`, `&lt;`, `&#`, `&amp;#`, `[`, `\[`, `]`, `\]`)

// markdown returns spans as Markdown.
func markdown(spans []Span) string {
	var b strings.Builder
	for _, s := range spans {
		text := s.Text
		if s.Style != Literal {
			text = escapes.Replace(text)
		}
		b.WriteString(marks[s.Style] + text + marks[s.Style])
	}
	return b.String()
}
