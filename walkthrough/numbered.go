package walkthrough

import (
	_ "embed"
	"strconv"
	"sync"

	"github.com/pelletier/go-toml/v2"
)

// numberedOptions has the conditions of a lesson's options, by the number of the step. They are in the order to
// which Reached.Answers refers: that of the lesson's file.
type numberedOptions map[string][]string

//go:embed numbered.toml
var numberedFile []byte

// ownNumbered returns the options of the program's own course, by the name of the lesson.
var ownNumbered = sync.OnceValue(func() (lessons map[string]numberedOptions) {
	if err := toml.Unmarshal(numberedFile, &lessons); err != nil {
		panic(err) // a test reads the file
	}
	return lessons
})

// numberOptions returns the options of steps that are not shuffled yet.
func numberOptions(steps []Step) numberedOptions {
	options := numberedOptions{}
	for i, s := range steps {
		if s.Question != nil {
			options[strconv.Itoa(i)] = s.conditions()
		}
	}
	return options
}

// chosen converts Reached.Answers to Reached.Chosen. It leaves out the answers to unknown questions.
func (o numberedOptions) chosen(answers map[string]int) map[string]string {
	chosen := map[string]string{}
	for step, number := range answers {
		if number >= 1 && number <= len(o[step]) {
			chosen[step] = o[step][number-1]
		}
	}
	return chosen
}
