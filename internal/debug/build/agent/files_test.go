//go:build unix

package agent

import (
	"reflect"
	"sync"
	"testing"

	"raftviz/cluster/debuggee/wire"
)

func TestAStorageIsReadOnlyUnderItsLock(t *testing.T) {
	type position struct{ Term, Index uint64 }
	var storage struct {
		sync.Mutex
		hardState int
		snapshot  struct{ Metadata position }
		ents      []position
	}
	storage.snapshot.Metadata, storage.ents = position{2, 4}, []position{{2, 4}, {2, 5}, {3, 6}}
	read := func() (text string) {
		r := &reader{}
		if !r.try(func() { text = r.storageText(reflect.ValueOf(&storage).Elem()) }) {
			return wire.Unreadable
		}
		return text
	}
	if got := read(); got != "{ents:2/5…3/6 snapshot:2/4}" {
		t.Errorf("the text is %q", got)
	}
	storage.Lock()
	defer storage.Unlock()
	if got := read(); got != wire.Unreadable {
		t.Errorf("the text of a locked storage is %q", got)
	}
}
