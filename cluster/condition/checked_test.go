package condition

import (
	"fmt"
	"testing"
)

func TestASecondCheckHasTheResultOfTheFirst(t *testing.T) {
	var c checkedTexts
	results := map[string]bool{}
	for _, text := range []string{"leader == 1", "leader ==", `node(1).kv["x"] == nil`} {
		first, second := fmt.Sprint(c.check(text)), fmt.Sprint(c.check(text))
		if first != second {
			t.Errorf("%s gives %s, and then %s", text, first, second)
		}
		results[first] = true
	}
	if len(results) != 3 {
		t.Errorf("the results are %v, want a plain one, an error and a mistake", results)
	}
}

func TestOnlySomeCheckedTextsAreKept(t *testing.T) {
	var c checkedTexts
	for i := range maxChecked + 1 {
		if _, err := c.check(fmt.Sprint("step == ", i)); err != nil || len(c.mistakes) > maxChecked {
			t.Fatalf("%d texts are kept; error: %v", len(c.mistakes), err)
		}
	}
}
