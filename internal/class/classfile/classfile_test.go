package classfile

import (
	"bytes"
	"encoding/json"
	"fmt"
	"os"
	"path/filepath"
	"runtime"
	"strings"
	"testing"
	"time"
)

func must(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

func newFolder(t *testing.T) Folder { return Folder(filepath.Join(t.TempDir(), "a")) }

func TestAFileIsReadOnlyIfItsContentIsUnchanged(t *testing.T) {
	t.Parallel()
	folder := newFolder(t)
	file, other := folder.Place("anna"), folder.Place("ben")
	content, _ := json.Marshal([]string{"put x <李>"})
	must(t, file.Write(content))
	must(t, other.Write(content))
	written, _ := os.ReadFile(string(file))
	ofOther, _ := os.ReadFile(string(other))
	var indented bytes.Buffer
	must(t, json.Indent(&indented, written, "", "\t"))
	text := string(written)
	for _, c := range []struct{ text, want string }{
		{text, "[put x <李>] <nil>"},
		{"\ufeff" + strings.ReplaceAll(indented.String(), "\n", "\r\n"), "[put x <李>] <nil>"},
		{strings.Replace(text, "put x", "put y", 1), "[] it is damaged"},
		{text[:len(text)/2], "[] it is damaged"},
		{"", "[] it is damaged"},
		{string(ofOther), "[] it is damaged"},
		{strings.Replace(text, `"format":1`, `"format":2`, 1), "[] a newer raftviz"},
	} {
		must(t, os.WriteFile(string(file), []byte(c.text), 0o600))
		var read []string
		err := file.Read(&read)
		if got := fmt.Sprint(read, " ", err); !strings.HasPrefix(got, c.want) {
			t.Errorf("%q gives %s, want %s", c.text, got, c.want)
		}
	}
}

func TestOnlyTheOwnerCanReadAFile(t *testing.T) {
	t.Parallel()
	if runtime.GOOS == "windows" {
		t.Skip("Windows has no such modes")
	}
	folder := newFolder(t)
	must(t, folder.Class().Write([]byte("1")))
	for _, path := range []string{string(folder), string(folder.Class())} {
		if info, err := os.Stat(path); err != nil || info.Mode().Perm()&0o077 != 0 {
			t.Errorf("others can read %s (error: %v)", path, err)
		}
	}
}

func TestAFullFolderTakesNoFurtherPlace(t *testing.T) {
	t.Parallel()
	folder := Folder(t.TempDir())
	for i := range MaxPlaces {
		if i == MaxPlaces-1 {
			must(t, folder.CheckRoom())
		}
		must(t, os.WriteFile(string(folder.Place(fmt.Sprint(i))), nil, 0o600))
	}
	if folder.CheckRoom() == nil {
		t.Error("there is still room")
	}
}

func TestAFileThatIsSetAsideReplacesNoOther(t *testing.T) {
	t.Parallel()
	file := newFolder(t).Class()
	kept := map[string]bool{}
	for range 2 {
		must(t, file.Write([]byte("1")))
		path, err := file.SetAside()
		must(t, err)
		kept[path] = true
	}
	if len(kept) != 2 || file.Exists() {
		t.Errorf("the files are %v", kept)
	}
}

func TestASecondNewClassKeepsTheFirstOneToo(t *testing.T) {
	folder := Folder(filepath.Join(t.TempDir(), "class"))
	for _, student := range []string{"anna", "ben"} {
		must(t, folder.Place(student).Write([]byte("{}")))
		_, err := folder.SetAside()
		must(t, err)
	}
	places, _ := filepath.Glob(string(folder) + ".previous*/place-*")
	if len(places) != 2 || !Folder(folder+".previous").Place("ben").Exists() {
		t.Errorf("the kept places are %v", places)
	}
}

func TestTheTemporaryFilesOfACrashAreRemoved(t *testing.T) {
	t.Parallel()
	folder := newFolder(t)
	plant := func(in Folder) File {
		path := filepath.Join(string(in), ".raftviz-99-0")
		must(t, os.MkdirAll(string(in), 0o700))
		must(t, os.WriteFile(path, nil, 0o600))
		return File(path)
	}
	own, inUse := plant(folder), plant(folder+"b")
	must(t, folder.Class().Write([]byte("1")))
	must(t, os.Chtimes(string(folder.Class()), time.Time{}, time.Now().AddDate(-1, 0, 0)))
	folder.RemoveTemporary()
	if own.Exists() || !inUse.Exists() || !folder.Class().Exists() {
		t.Errorf("own: %v, of another server: %v, class: %v", own.Exists(), inUse.Exists(), folder.Class().Exists())
	}
}

func TestAFileNamesItsRelease(t *testing.T) {
	t.Parallel()
	file := newFolder(t).Class()
	must(t, file.Write([]byte("1")))
	text, _ := os.ReadFile(string(file))
	newer := strings.Replace(string(text), `"format":1,"release":"(devel)"`, `"format":2,"release":"v9.0.0"`, 1)
	must(t, os.WriteFile(string(file), []byte(newer), 0o600))
	if err := file.Read(new(int)); !strings.Contains(fmt.Sprint(err), "a newer raftviz has written it: v9.0.0") {
		t.Errorf("the error is %v for %s", err, newer)
	}
}
