package unpack

import (
	"bytes"
	"compress/gzip"
	"io"
	"io/fs"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"raftviz/internal/open/tools/logforms"
)

// FuzzExtraction checks that an archive creates only regular files in its folder, and pays for their bytes.
func FuzzExtraction(f *testing.F) {
	for _, name := range []string{"a/etcd.log", "member/snap/db", `..\b.log`} {
		files := map[string][]byte{name: []byte("text"), "0.wal": make([]byte, 9)}
		unpacked, _ := gzip.NewReader(bytes.NewReader(logforms.Tar(files)))
		plain, _ := io.ReadAll(unpacked)
		f.Add(plain)
		f.Add(logforms.Tar(files))
		f.Add(logforms.Zip(files))
	}
	for _, p := range packings {
		f.Add([]byte(p.magic))
	}
	f.Fuzz(func(t *testing.T, data []byte) {
		dir := t.TempDir()
		file, err := os.Create(filepath.Join(dir, "archive"))
		if err != nil {
			t.Fatal(err)
		}
		defer file.Close()
		if _, err := file.Write(data); err != nil {
			t.Fatal(err)
		}
		x := Extraction{Budget: &Budget{}, Folder: filepath.Join(dir, "a", "b"), Wanted: func(string) bool { return true }, Progress: func(int64) error { return nil }}
		_ = x.Run(file, int64(len(data))) // the files before the damage count too
		paid := x.Budget.written.Load()
		err = filepath.Walk(dir, func(path string, info fs.FileInfo, err error) error {
			if err != nil || info.IsDir() || path == file.Name() {
				return err
			}
			if paid -= info.Size(); paid < 0 || !info.Mode().IsRegular() || !strings.HasPrefix(path, x.Folder) {
				t.Errorf("%s has the mode %v, and leaves %d bytes of those that were counted", path, info.Mode(), paid)
			}
			return nil
		})
		if err != nil {
			t.Error(err)
		}
	})
}
