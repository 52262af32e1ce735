package disk

import (
	"errors"
	"os"
	"testing"
)

// listAt returns the files after a step.
func listAt(p *Past, step int) (*Listing, error) {
	taken, err := p.Take(step)
	if err != nil {
		return nil, err
	}
	return taken.List()
}

// pastWithEntries returns the files of a node that has saved entry i in step i.
func pastWithEntries(t *testing.T, d *Directory, entries int) (*Past, *Files) {
	p, f := &Past{}, create(t, d)
	for i := 1; i <= entries; i++ {
		save(t, f, hard, entry(uint64(i)))
		p.Note(i, f)
	}
	return p, f
}

func TestFilesOfAnEarlierStepAreGoneAfterAPurge(t *testing.T) {
	p, f := pastWithEntries(t, newDirectory(t), 2)
	crash(t, f, false)
	if err := os.Remove(f.tail.segment); err != nil {
		t.Fatal(err)
	}
	if l, err := listAt(p, 1); !errors.Is(err, ErrGone) {
		t.Errorf("got %+v and %v, want ErrGone", l, err)
	}
}

func TestAWipeKeepsOnlyALimitedSize(t *testing.T) {
	for kept, want := range map[int]error{0: nil, maxRemovedBytes: ErrGone} {
		d := newDirectory(t)
		p, f := pastWithEntries(t, d, 2)
		crash(t, f, false)
		d.removedBytes = kept
		if err := d.Wipe(1); err != nil {
			t.Fatal(err)
		}
		if l, err := listAt(p, 1); !errors.Is(err, want) || err == nil && l.Killed.Last.Index != 1 {
			t.Errorf("with %d bytes kept before, got %+v and %v, want entry 1 or %v", kept, l, err, want)
		}
	}
}

func TestForgetKeepsTheFilesOfTheOldestStep(t *testing.T) {
	p, f := pastWithEntries(t, newDirectory(t), 3)
	defer f.Close()
	p.Forget(5)
	if l, err := listAt(p, 5); err != nil || l.Killed.Last.Index != 3 || len(p.marks) != 1 {
		t.Errorf("got %+v and %v from %d marks, want entry 3 from one", l, err, len(p.marks))
	}
}
