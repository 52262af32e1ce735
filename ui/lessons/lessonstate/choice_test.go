package lessonstate

import "testing"

func TestAChoiceKeepsItsReleasedFormInAFile(t *testing.T) {
	t.Parallel()
	const single, several, unknown = 0, 1, 2
	outline := Outline{single: {}, several: {Several: true}}
	for _, c := range []struct {
		step   int
		choice Choice
		stored int
	}{
		{single, 0, 0}, {single, ChoiceOf(0), 1}, {single, ChoiceOf(8), 9}, {unknown, ChoiceOf(2), 3},
		{several, 0, 0}, {several, ChoiceOf(0), 2}, {several, ChoiceOf(0, 2), 6},
	} {
		if stored, loaded := outline.StoreChoice(c.step, c.choice), outline.LoadChoice(c.step, c.stored); stored != c.stored || loaded != c.choice {
			t.Errorf("%+v is stored as %d, and loaded as %v", c, stored, loaded.Options())
		}
	}
	for _, damaged := range []int{-5, 1<<16 + 2} {
		if loaded := outline.LoadChoice(several, damaged); loaded != 0 {
			t.Errorf("%d is loaded as %v", damaged, loaded.Options())
		}
	}
}
