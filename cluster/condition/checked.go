package condition

import (
	"strings"
	"sync"

	"github.com/expr-lang/expr"

	"raftviz/cluster/say"
)

// checkedTexts remembers valid conditions with their warnings. Replays, lessons and searches parse the same lines many times.
type checkedTexts struct {
	mu       sync.Mutex
	warnings map[string]*say.Text
}

// maxChecked is enough for all conditions of the course.
const maxChecked = 1000

var checked checkedTexts

// check returns the error of a condition, or its warning, which can be nil.
func (c *checkedTexts) check(text string) (warning *say.Text, err error) {
	c.mu.Lock()
	warning, isKnown := c.warnings[text]
	c.mu.Unlock()
	if isKnown {
		return warning, nil
	}
	text = strings.Clone(text) // it can be a part of a large file
	e, err := newEvaluator(text, expr.AsBool())
	if err != nil {
		return nil, err
	}
	c.mu.Lock()
	defer c.mu.Unlock()
	if c.warnings == nil || len(c.warnings) >= maxChecked {
		c.warnings = map[string]*say.Text{}
	}
	c.warnings[text] = e.reader.warning
	return e.reader.warning, nil
}
