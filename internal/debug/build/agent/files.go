//go:build unix && go1.26

package agent

import (
	"path/filepath"
	"reflect"
	"runtime"
	"slices"
	"strings"
	"sync"

	"raftviz/cluster/debuggee/wire"
)

// ReportFiles sends a note with a folder and the stack of the call, also before raft has started. The path is in Data, because it
// can be invalid UTF-8.
func ReportFiles(n wire.Note, dir string) {
	Connect()
	if path, err := filepath.Abs(dir); err == nil {
		n.Data, n.Callers = []byte(path), callers()
		write(n)
	}
}

// storageText returns the text of a raft.MemoryStorage. Its methods keep its lock only for a moment, but the program can keep it
// while its lines wait for the agent. So the reader only tries to get the lock.
func (r *reader) storageText(v reflect.Value) string {
	const maxYields = 100
	if !v.CanAddr() {
		return ""
	}
	lock := (*sync.Mutex)(v.FieldByName("Mutex").Addr().UnsafePointer())
	for yields := 0; !lock.TryLock(); yields++ {
		if yields == maxYields {
			r.isBlocked = true
			return ""
		}
		runtime.Gosched()
	}
	defer lock.Unlock()
	var parts []string
	if all := v.FieldByName("ents"); all.Len() > 1 { // the first one is a dummy
		parts = append(parts, "ents:"+placeOfEntry(all.Index(1))+"…"+placeOfEntry(all.Index(all.Len()-1)))
	}
	if s := indirect(v.FieldByName("snapshot")); s.IsValid() {
		if m := indirect(s.FieldByName("Metadata")); m.IsValid() && numberIn(m.FieldByName("Index")) > 0 {
			parts = append(parts, "snapshot:"+placeOfEntry(m))
		}
	}
	if hard := r.text(v.FieldByName("hardState"), 1); !slices.Contains(zeroTexts, hard) {
		parts = append(parts, "hardState:"+hard)
	}
	return "{" + strings.Join(parts, " ") + "}"
}
