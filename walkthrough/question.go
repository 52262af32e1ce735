package walkthrough

import (
	"bytes"
	"cmp"
	"crypto/sha256"
	"fmt"
	"maps"
	"math"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"raftviz/cluster"
	"raftviz/cluster/command"
	"raftviz/cluster/condition"
	"raftviz/cluster/say"
	"raftviz/cluster/script"
	"raftviz/cluster/view"
)

// Question is asked before the commands of a step run. The cluster answers it afterwards.
type Question struct {
	// Line is the question's first line in the file.
	Line int
	Text []Span
	// Options has 2..9 answers in the order in which the screen shows them: see Lesson.shuffle. Exactly one is
	// right, unless Several is set.
	Options []Option
	// Several is set if the reader marks all options that hold. At least one holds. A choice is then a set: see Includes.
	Several bool
	// Explanation is shown after the answer. It may be empty.
	Explanation []Block
	// Looks says what the screen shows until the commands run, if the view of the step would give the answer
	// away. It is zero if the screen shows the view of the step.
	Looks Look
	// Review is the name of the lesson that explains the answer, "" for none.
	Review string
	// ReviewStep is the step of that lesson, from 1. It is 0 for the whole lesson.
	ReviewStep int
	// ordered is set if the options keep the order of the file.
	ordered bool
}

// set reads one of the words after "question".
func (q *Question) set(word string) error {
	number, isStep := strings.CutPrefix(word, "review-step=")
	switch name, isReview := strings.CutPrefix(word, "review="); {
	case word == "ordered":
		q.ordered = true
	case word == "several":
		q.Several = true
	case isStep:
		if q.ReviewStep, _ = strconv.Atoi(number); q.ReviewStep < 1 || q.ReviewStep > maxSteps || q.Review == "" {
			return say.Errorf("review-step= follows review=, and needs the number of a step, such as review=election review-step=5")
		}
	case !isReview:
		return q.Looks.set(word)
	case name == "":
		return say.Errorf("review= needs the name of a lesson, such as review=election")
	default:
		q.Review = name
	}
	return nil
}

// Option is a possible answer to a question.
type Option struct {
	Text []Span
	// Right is a condition. The option is right if the condition holds after the commands. It is "" for a plain option.
	Right string
	// WhyNot explains to a reader who chose this option why it is wrong. With several marks, it also explains a missing
	// mark. It may be empty.
	WhyNot []Span
	// IsChecked is set for a plain option that the author has marked as right.
	IsChecked bool
	// Place is the option's position in the lesson's file, counted from 1. The screen shuffles the options.
	Place int
}

// ID identifies the option in a Progress. It is its condition, or the text of a plain option.
func (o Option) ID() string { return cmp.Or(o.Right, plain(o.Text)) }

// holds reports whether the option is right in v.
func (o Option) holds(v *view.View) (bool, error) {
	if o.Right == "" {
		return o.IsChecked, nil
	}
	c, err := condition.Compile(o.Right)
	if err != nil {
		return false, err // cannot happen, because Parse has compiled it
	}
	return c.Holds(v)
}

func (q *Question) hasConditions() bool {
	return slices.ContainsFunc(q.Options, func(o Option) bool { return o.Right != "" })
}

// MaxOptions is the maximum number of options, because the user chooses one with a digit key.
const MaxOptions = 9

// conditionMark separates the text of an option from its condition. An option without it can have wideConditionMark.
const conditionMark, wideConditionMark = " :: ", "：："

// line returns a script line that checks the question, and writes the right choice to right. It fails as RightChoice does.
func (q *Question) line(right *int) script.Line {
	look := func(l *cluster.Lab, at int, _ command.Args) (_ say.Sayer, err error) {
		if *right, err = q.RightChoice(&l.Step(at).View); err != nil {
			return nil, command.NewUnmet("question", err, plain(q.Text))
		}
		return nil, nil
	}
	return script.Line{Number: q.Line, Command: command.Command{Spec: &command.Spec{Name: "question", Look: look}}}
}

// orderSeed is the seed for the order of the options. It is always the same, so that everybody in a class sees
// the same order, and a reader sees it again the next day.
const orderSeed = 1

// OrderName returns the name that a link needs to keep the order of the options, "" if it needs none.
func (l *Lesson) OrderName() string {
	if l.linkKey != "" || l.Questions() == 0 {
		return l.sharedAs
	}
	return l.Name
}

// shuffle changes the order of the options of each question, so that the place of an option says nothing about
// it. The order depends on the seed, the name of the lesson, the step, and the conditions of the options. So it
// is the same in all languages. Options that are nodes or numbers get their natural order instead.
func (l *Lesson) shuffle(seed int) {
	for i, s := range l.Steps {
		if s.Question == nil || s.Question.ordered {
			continue
		}
		random := func(o Option) []byte {
			sum := sha256.Sum256(fmt.Append(nil, seed, cmp.Or(l.sharedAs, l.Name), l.StoredNumber(i), o.ID()))
			return sum[:]
		}
		slices.SortFunc(s.Question.Options, func(a, b Option) int { return bytes.Compare(random(a), random(b)) })
		if s.Question.numeric() {
			slices.SortStableFunc(s.Question.Options, func(a, b Option) int { return cmp.Compare(a.number(), b.number()) })
		}
	}
}

// numeric reports whether the options are nodes or numbers: at least two have a number, and these numbers differ.
func (q *Question) numeric() bool {
	var numbers []int
	for _, o := range q.Options {
		if n := o.number(); slices.Contains(numbers, n) {
			return false
		} else if n != noNumber {
			numbers = append(numbers, n)
		}
	}
	return len(numbers) > 1
}

// noNumber sorts options such as "nobody" and "n1 and n2" after the others.
const noNumber = math.MaxInt

var digits = regexp.MustCompile(`\d+`)

// number returns the only number in the text, such as that of "n3" or "up to 7", or else noNumber.
func (o Option) number() int {
	if all := digits.FindAllString(plain(o.Text), 2); len(all) == 1 {
		n, _ := strconv.Atoi(all[0]) // noNumber if it is too large
		return n
	}
	return noNumber
}

// givesAway returns an error if readers see the condition of an option, or a part of it, before they answer the
// step's question. It ignores a part that all options have.
func (s *Step) givesAway() error {
	if s.Question == nil || !s.Question.hasConditions() {
		return nil
	}
	seen := slices.Concat(s.Acts(), []string{plain(s.Question.Text)}, say.Each(s.Before, Block.String))
	parts := map[string]int{} // the number of options that have the part
	for _, o := range s.Question.Options {
		seen = append(seen, plain(o.Text))
		for part := range strings.SplitSeq(o.Right, "&&") {
			parts[strings.TrimSpace(part)]++
		}
	}
	for _, o := range s.Question.Options {
		for part := range strings.SplitSeq(o.Right, "&&") {
			part = strings.TrimSpace(part)
			if parts[part] < len(s.Question.Options) && contains(seen, part) {
				return command.NewUnmet("question", say.Errorf("readers see the condition of an option before they answer: %s", part), plain(s.Question.Text))
			}
		}
	}
	return nil
}

// contains reports whether one of the texts contains the condition. The number of blanks does not matter.
func contains(texts []string, condition string) bool {
	words := say.Each(strings.Fields(condition), regexp.QuoteMeta)
	pattern := regexp.MustCompile(`(^|\W)` + strings.Join(words, `\s*`) + `(\W|$)`)
	return slices.ContainsFunc(texts, pattern.MatchString)
}

// plain returns the text of spans without their styles.
func plain(spans []Span) string { return Block{Spans: spans}.String() }

// question reads the text of a question block. line is the number of its first line, and words stand after "question".
func (p *parser) question(source string, line int, words []string) *Question {
	q := &Question{Line: line}
	for _, word := range words {
		p.wrong(line-1, q.set(word))
	}
	var asked, explained []string
	plainLine := 0               // of an option without a condition
	whyNot := map[int][]string{} // by the number of the option
	for i, s := range strings.Split(strings.TrimRight(source, "\n"), "\n") {
		at, indented := line+i, strings.HasPrefix(s, "  ")
		switch s = strings.TrimSpace(s); {
		case strings.HasPrefix(s, ">"):
			explained = append(explained, strings.TrimSpace(s[1:]))
		case len(explained) > 0 && s != "":
			p.wrong(at, say.Errorf("unexpected text after the explanation; each line of the explanation begins with >"))
		case strings.HasPrefix(s, "- "):
			o := p.option(s[2:], at)
			o.Place = len(q.Options) + 1
			q.Options = append(q.Options, o)
			if o.Right == "" {
				plainLine = cmp.Or(plainLine, at)
			}
		case len(q.Options) > 0 && indented:
			whyNot[len(q.Options)-1] = append(whyNot[len(q.Options)-1], s)
		case len(q.Options) > 0 && s != "":
			p.wrong(at, say.Errorf("unexpected text after an option; an option is one line, - TEXT :: CONDITION, and the lines that say why it is wrong are indented"))
		default:
			asked = append(asked, s)
		}
	}
	if n := len(q.Options); n < 2 || n > MaxOptions {
		p.wrong(line, say.Errorf("the question has %d options; allowed are 2-%d, each a line: - TEXT :: CONDITION", n, MaxOptions))
	}
	p.checkPlainOptions(q, plainLine)
	p.wrong(line, q.checkIDs())
	var err error
	if q.Text, err = paragraph(strings.Join(asked, "\n")); err != nil {
		p.wrong(line, say.Errorf("the text above the options: %w", err))
	}
	for _, option := range slices.Sorted(maps.Keys(whyNot)) {
		if q.Options[option].WhyNot, err = paragraph(strings.Join(whyNot[option], "\n")); err != nil {
			p.wrong(line, say.Errorf("the text below option %d: %w", option+1, err))
		}
	}
	if q.Explanation, err = paragraphs(strings.Join(explained, "\n")); err != nil {
		p.wrong(line, say.Errorf("the explanation: %w", err))
	}
	return q
}

// checkPlainOptions demands that all options are plain if one is, and that the right ones are checked then. line has the first
// plain option, and is 0 for none.
func (p *parser) checkPlainOptions(q *Question, line int) {
	checked := slices.DeleteFunc(slices.Clone(q.Options), func(o Option) bool { return !o.IsChecked })
	switch {
	case line == 0:
	case q.hasConditions():
		p.wrong(line, say.Errorf("the option has no condition; write - TEXT :: CONDITION"))
	case q.Several && len(checked) == 0:
		p.wrong(line, say.Errorf("no option is marked as right; write at least one as - [x] TEXT, or each as - TEXT :: CONDITION"))
	case !q.Several && len(checked) != 1:
		p.wrong(line, say.Errorf("%d options are marked as right; write exactly one as - [x] TEXT, or each as - TEXT :: CONDITION", len(checked)))
	}
}

// checkIDs returns an error if a stored set of marks could not tell two options apart.
func (q *Question) checkIDs() error {
	for i, o := range q.Options {
		if q.Several && slices.ContainsFunc(q.Options[:i], func(other Option) bool { return other.ID() == o.ID() }) {
			return say.Errorf("two options are the same: %s; give each its own condition", say.Excerpt(o.ID()))
		}
	}
	return nil
}

// checkbox matches the box before a plain option.
var checkbox = regexp.MustCompile(`^\[([ xX])\] +`)

// option reads an option. It is "TEXT :: CONDITION", or a plain one: "TEXT" or "[x] TEXT".
func (p *parser) option(source string, line int) (o Option) {
	mark := conditionMark
	if !strings.Contains(source, mark) {
		mark = wideConditionMark
	}
	before, right, hasMark := strings.CutLast(source, mark)
	switch box := checkbox.FindStringSubmatch(source); {
	case hasMark:
		source, o.Right = before, strings.TrimSpace(right)
		if c, err := condition.Compile(o.Right); err != nil {
			p.wrong(line, err)
		} else {
			p.refuseMistake(line, c.Mistake())
		}
	case box != nil:
		source, o.IsChecked = source[len(box[0]):], box[1] != " "
	}
	var err error
	if o.Text, err = paragraph(source); err != nil {
		p.wrong(line, say.Errorf("the option: %w", err))
	}
	return o
}
