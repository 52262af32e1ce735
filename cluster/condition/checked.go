package condition

import (
	"cmp"
	"strings"
	"sync"

	"github.com/expr-lang/expr"
)

// checkedTexts remembers valid conditions with their mistakes. Replays, lessons and searches parse the same lines many times.
type checkedTexts struct {
	mu       sync.Mutex
	mistakes map[string]error
}

// maxChecked is enough for all conditions of the course.
const maxChecked = 1000

var checked checkedTexts

// check returns the error of a condition, or its mistake, which can be nil.
func (c *checkedTexts) check(text string) (mistake, err error) {
	c.mu.Lock()
	mistake, isKnown := c.mistakes[text]
	c.mu.Unlock()
	if isKnown {
		return mistake, nil
	}
	text = strings.Clone(text) // it can be a part of a large file
	e, err := newEvaluator(text, expr.AsBool())
	if err != nil {
		return nil, err
	}
	mistake = e.findMistake(text)
	c.mu.Lock()
	defer c.mu.Unlock()
	if c.mistakes == nil || len(c.mistakes) >= maxChecked {
		c.mistakes = map[string]error{}
	}
	c.mistakes[text] = mistake
	return mistake, nil
}

// findMistake returns the result of Condition.Mistake for the text that e has compiled.
func (e *evaluator) findMistake(text string) error {
	return cmp.Or(e.reader.wrongNil, Check(text))
}
