package walkthrough

import (
	"os"
	"path/filepath"
	"testing"
)

// FuzzProgress checks that progress can be saved to each file that can be opened.
func FuzzProgress(f *testing.F) {
	f.Add("[lessons.election]\nstep = 99\nanswers = {2 = 1, 3 = 9}\nlater = [1.5, 2026-12-17]\n")
	f.Add("other = 'x'\n[lessons.election.chosen]\n2 = 'leader == 1'\n[lessons.tour]\nfinished = true\n")
	f.Add("[lessons.election.solved]\n14 = 3\nx = -1\n")
	l := Own("en").Find("election")
	f.Fuzz(func(t *testing.T, text string) {
		file := filepath.Join(t.TempDir(), "progress.toml")
		if err := os.WriteFile(file, []byte(text), 0o600); err != nil {
			t.Fatal(err)
		}
		p, err := OpenProgress(file)
		if err != nil {
			return
		}
		r := p.Of(l)
		r.Step = (r.Step + 1) % len(l.Steps)
		p.Set(l, r)
		if err := p.Save(); err != nil {
			t.Fatal(err)
		}
		if again, err := OpenProgress(file); err != nil || again.Of(l).Step != r.Step {
			t.Errorf("%+v is read as %+v, %v", r, again.Of(l), err)
		}
	})
}
