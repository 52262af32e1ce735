package lessonview

import (
	"slices"
	"strings"

	"raftviz/cluster/say"
	"raftviz/ui/frame"
	"raftviz/ui/internal/glossary"
	"raftviz/ui/lang"
	"raftviz/walkthrough"
)

// This file divides the text of a slide into clicks. They depend neither on the screen nor on the votes, so that a whole
// class has the same ones.

// A click has at most textRows. A question, or two short parts of a text, can also use the row between the text and the picture.
const (
	textRows  = 4
	slideRows = textRows + 1
	// questionRows is the most rows for a question with its premise. A reader has the same.
	questionRows = roomAbove
	// explanationRows is the room that the boxes of a question keep for its explanation, so that it needs no further click.
	explanationRows = 1
)

// click is the part of a text that a slide shows at one time.
type click struct {
	blocks []walkthrough.Block
	// premise has the blocks that stay above a question with its answer.
	premise []walkthrough.Block
	// asks is set if the question or the task follows the blocks. answers is set if it stands above them, with its answer.
	asks, answers bool
}

func (c click) marks() []walkthrough.Mark { return (&walkthrough.Step{Before: c.blocks}).Marks(false) }

func isSlide(l *frame.Lesson) bool { return l.Presented && !l.HidesText && l.Step != nil }

// Clicks returns the number of parts in which the text comes. It is 1 unless the lesson is presented.
func Clicks(in lang.Language, l *frame.Lesson) int {
	if !isSlide(l) {
		return 1
	}
	return len(findClicks(in, l))
}

func shownClick(in lang.Language, l *frame.Lesson) click {
	all := findClicks(in, l)
	return all[min(l.Click, len(all)-1)]
}

// divider measures the text of a slide for the usual screen.
type divider struct {
	blank page
	// answerRows is the most rows for the click with an answer. It is at least the height of the open question.
	answerRows int
	// textRows is the most rows for a click with only text.
	textRows int
}

// divide returns at least one click.
func divide(in lang.Language, l *frame.Lesson) []click {
	usual := &frame.Lesson{Step: l.Step, Chosen: -1, Right: -1, Presented: true, HasClass: l.HasClass}
	d, s := divider{blank: page{Language: in, Lesson: usual, width: frame.FullWidth - 2*margin}, textRows: textRows}, l.Step
	before := slices.Concat(dropAsides(s.Before), explainTerms(in, l.Terms.Before))
	after := slices.Concat(dropAsides(s.After), formatOutputs(l), explainTerms(in, l.Terms.After))
	switch {
	case s.Task != nil && hasBegunTask(l):
		return []click{{asks: true}}
	case !s.HasResult():
		return d.packText(append(before, after...))
	case s.Question != nil:
		return d.divideQuestion(before, append(dropAsides(s.Question.Explanation), after...), l)
	case !l.Ran:
		return d.appendTask(d.packText(before))
	case len(after) == 0:
		told := d.packText(before)
		return told[len(told)-1:]
	}
	return d.packText(after)
}

func (d divider) measure(c click) (rows int) {
	p := d.blank
	p.click(c)
	return len(p.rows)
}

func (d divider) fits(c click) bool {
	switch rows := d.measure(c); {
	case c.answers:
		return rows <= d.answerRows
	case c.asks:
		return rows <= slideRows
	default:
		return rows <= d.textRows
	}
}

// divideQuestion keeps the text before a question with it, also when it has its answer. Only the beginning of a very long text
// gets clicks of its own.
func (d divider) divideQuestion(before, after []walkthrough.Block, l *frame.Lesson) []click {
	first := 0
	for first < len(before) && d.measure(click{blocks: before[first:], asks: true}) > questionRows {
		first++
	}
	asked := click{blocks: before[first:], asks: true}
	switch {
	case l.Ran:
		repeated := d.blank
		repeated.repeatAnswer(l.Right)
		d.answerRows = max(d.measure(asked), slideRows)
		if l.Step.Question.Several {
			d.answerRows = max(d.measure(asked)+explanationRows, slideRows)
		}
		d.textRows = min(textRows, d.answerRows-len(repeated.rows))
		return d.pack(click{premise: asked.blocks, answers: true}, after)
	case first == 0:
		return []click{asked}
	}
	return append(d.packText(before[:first]), asked)
}

// pack adds blocks to a click, and to further ones. It splits only a block or a list that is too long for a click of its own.
func (d divider) pack(last click, blocks []walkthrough.Block) (all []click) {
	for _, unit := range d.findUnits(blocks) {
		longer := click{blocks: slices.Concat(last.blocks, unit), premise: last.premise, answers: last.answers}
		isEmpty := last.blocks == nil && !last.answers
		if isEmpty || d.fits(longer) {
			last = longer
		} else {
			all, last = append(all, last), click{blocks: unit}
		}
	}
	return append(all, last)
}

// packText is pack for clicks without a question. It joins two short clicks if the row between the text and the picture is
// enough for that.
func (d divider) packText(blocks []walkthrough.Block) []click {
	all := d.pack(click{}, blocks)
	for i := len(all) - 1; i > 0; i-- {
		if both := (click{blocks: slices.Concat(all[i-1].blocks, all[i].blocks)}); d.measure(both) <= slideRows {
			all = slices.Replace(all, i-1, i+1, both)
		}
	}
	return all
}

// findUnits returns the runs of blocks that stay in one click.
func (d divider) findUnits(blocks []walkthrough.Block) (units [][]walkthrough.Block) {
	for len(blocks) > 0 {
		items := slices.IndexFunc(blocks, func(b walkthrough.Block) bool { return b.Kind != walkthrough.Item })
		if items < 0 {
			items = len(blocks)
		}
		length := max(items, 1)
		units, blocks = append(units, d.splitRun(blocks[:length])...), blocks[length:]
	}
	return units
}

// splitRun cuts a list into halves until they fit, so that its last item does not stand alone. It also takes a single block.
func (d divider) splitRun(run []walkthrough.Block) (units [][]walkthrough.Block) {
	switch {
	case len(run) == 1:
		return slices.Collect(slices.Chunk(d.split(run[0]), 1))
	case d.fits(click{blocks: run}):
		return [][]walkthrough.Block{run}
	}
	half := len(run) / 2
	return append(d.splitRun(run[:half]), d.splitRun(run[half:])...)
}

// split cuts a block into parts that fit, as far as it has places for a cut. It prefers two parts of about the same length.
func (d divider) split(b walkthrough.Block) []walkthrough.Block {
	if d.fits(click{blocks: []walkthrough.Block{b}}) {
		return []walkthrough.Block{b}
	}
	first, second, ok := halve(b)
	if !ok {
		return []walkthrough.Block{b}
	}
	return append(d.split(first), d.split(second)...)
}

// appendTask adds the task or the commands to the last click. If that is too full, they get their own one, with the last
// block if there is room.
func (d divider) appendTask(all []click) []click {
	last := &all[len(all)-1]
	if last.blocks == nil || d.fits(click{blocks: last.blocks, asks: true}) {
		last.asks = true
		return all
	}
	kept := len(last.blocks) - 1
	if own := (click{blocks: last.blocks[kept:], asks: true}); d.fits(own) {
		last.blocks = last.blocks[:kept]
		return append(all, own)
	}
	return append(all, click{asks: true})
}

func dropAsides(blocks []walkthrough.Block) (kept []walkthrough.Block) {
	for _, b := range blocks {
		if i := slices.IndexFunc(b.Spans, func(s walkthrough.Span) bool { return s.IsAside }); i >= 0 {
			b.Spans = trimEnd(b.Spans[:i])
		}
		if len(b.Spans) > 0 {
			kept = append(kept, b)
		}
	}
	return kept
}

func explainTerms(in lang.Language, names []string) (blocks []walkthrough.Block) {
	for _, name := range names {
		if t, ok := glossary.Of(name); ok {
			spans := []walkthrough.Span{{Text: t.Name, Style: walkthrough.Term}, {Text: " · " + in.Say(t.Says)}}
			blocks = append(blocks, walkthrough.Block{Spans: spans})
		}
	}
	return blocks
}

func formatOutputs(l *frame.Lesson) []walkthrough.Block {
	if len(l.Outputs) == 0 || l.Step.HidesOutput {
		return nil
	}
	lines := say.Each(l.Outputs, func(out string) string { return strings.TrimRight(out, "\n") })
	return []walkthrough.Block{codeOf(lines)}
}
