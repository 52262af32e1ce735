package load

import (
	"archive/tar"
	"archive/zip"
	"bytes"
	"encoding/binary"
	"fmt"
	"hash/crc32"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/klauspost/compress/zstd"

	"raftviz/cluster/labtest"
	"raftviz/internal/open/tools/logforms"
)

// expectNoTemporaryFiles checks at the end of the test that all temporary files are removed.
func expectNoTemporaryFiles(t *testing.T) {
	dir := t.TempDir()
	t.Setenv("TMPDIR", dir)
	t.Cleanup(func() {
		if left, _ := os.ReadDir(dir); len(left) > 0 {
			t.Errorf("temporary files are left: %v", left)
		}
	})
}

func expectRefusal(t *testing.T, path, want string) {
	t.Helper()
	if _, err := Open(t.Context(), []string{path}, Options{}); err == nil || !strings.Contains(err.Error(), want) || strings.Contains(err.Error(), "\n") {
		t.Errorf("%s: the error is %v, want %q", filepath.Base(path), err, want)
	}
}

func tarHeader(t *testing.T, h tar.Header) []byte {
	var b bytes.Buffer
	if err := tar.NewWriter(&b).WriteHeader(&h); err != nil {
		t.Fatal(err)
	}
	return b.Bytes()
}

func TestInputPastALimitIsRefused(t *testing.T) {
	labtest.OnlyLong(t)
	expectNoTemporaryFiles(t)
	pack := func(b []byte) []byte { return zstd.EncodeTo(nil, b) }
	bomb := bytes.Repeat(pack(bytes.Repeat([]byte("x"), 8<<20)), 190)
	packed, nested := []byte(leads), logforms.Zip(files{"a.log": []byte(leads)})
	for range 4 {
		packed, nested = pack(packed), logforms.Zip(files{"a.zip": nested})
	}
	var large bytes.Buffer
	w := zip.NewWriter(&large)
	if _, err := w.CreateRaw(&zip.FileHeader{Name: "a.log", UncompressedSize64: 1 << 30}); err != nil || w.Close() != nil {
		t.Fatal(err)
	}
	checked := func(s string) string {
		return string(binary.LittleEndian.AppendUint32([]byte(s), crc32.ChecksumIEEE([]byte(s))))
	}
	for name, c := range map[string]struct {
		content []byte
		want    string
	}{
		"bomb.zst":        {append(pack([]byte(leads+"\n")), bomb...), "more than 500 times its size"},
		"skipped.tar.zst": {append(pack(tarHeader(t, tar.Header{Name: "core", Size: 1 << 30})), bomb...), "more than 500 times its size"},
		"large.zip":       {large.Bytes(), "more than 500 times its size"},
		"large.tar":       {tarHeader(t, tar.Header{Name: "db", Size: 1 << 40}), "more than 16 GB"},
		"nested.zst":      {pack(packed), "packed more than 4 times"},
		"nested.zip":      {nested, "packed more than 4 times"},
		"window.zst":      {[]byte("\x28\xb5\x2f\xfd\x00\x90\x01\x00\x00"), "exceed"},
		"window.xz":       {[]byte("\xfd7zXZ\x00" + checked("\x00\x01") + checked("\x02\x00\x21\x01\x24\x00\x00\x00")), "dictionary size"},
		"escape.tar":      {logforms.Tar(files{"a/../../x.log": []byte(leads)}), "leaves the archive"},
		"escape.zip":      {logforms.Zip(files{`..\x.log`: []byte(leads)}), "leaves the archive"},
		"record.csv":      {[]byte("time,message\n1,\"" + strings.Repeat("x", 17<<20)), "record of more than 16 MB"},
		"record.json":     {[]byte(`["` + strings.Repeat("x", 17<<20)), "record of more than 16 MB"},
	} {
		expectRefusal(t, filepath.Join(save(t, files{name: c.content}), name), c.want)
	}
	expectRefusal(t, os.DevNull, "is a device")
}

func TestEndlessInputIsRefused(t *testing.T) {
	labtest.OnlyLong(t)
	expectNoTemporaryFiles(t)
	defer func(stdin *os.File) { os.Stdin = stdin }(os.Stdin)
	for _, text := range []string{"y\n", "\x00"} {
		r, w, err := os.Pipe()
		if err != nil {
			t.Fatal(err)
		}
		os.Stdin = r
		go func() {
			defer w.Close()
			for block := bytes.Repeat([]byte(text), 1<<16); err == nil; {
				_, err = w.Write(block)
			}
		}()
		expectRefusal(t, "-", "have no line of etcd or raft")
	}
}

func TestLinksNeitherLoopNorLeaveAnArchive(t *testing.T) {
	t.Parallel()
	outside := filepath.Join(save(t, files{"b.log": []byte(follows)}), "b.log")
	dir := save(t, files{"a.log": []byte(leads), "links.tar": tarHeader(t, tar.Header{Name: "b.log", Typeflag: tar.TypeSymlink, Linkname: outside})})
	for name, target := range map[string]string{"loop": ".", "self.log": "self.log", "copy.log": "a.log"} {
		if err := os.Symlink(target, filepath.Join(dir, name)); err != nil {
			t.Skip(err)
		}
	}
	if e := open(t, dir); summary(e) != "a+L" || len(e.Files) != 1 {
		t.Errorf("the members are %q, in %d files", summary(e), len(e.Files))
	}
}

func TestPackedShortLinesAndValuesAreRefused(t *testing.T) {
	labtest.OnlyLong(t)
	expectNoTemporaryFiles(t)
	type input struct{ name, start, repeated string }
	inputs := []input{
		{"blank.log", leads + "\n", "\n"}, {"returns.log", "", "\r"}, {"utf16.log", "\xff\xfe", "\n\x00"},
		{"rows.csv", "time,message\n", "1,\n"}, {"cells.csv", "time;message\n", strings.Repeat(";", 1000) + "\n"},
		{"elements.json", "[[0],", "0,"}, {"fields.json", "{\n", `"a":0,`}, {"records.yaml", "---\ninsertId: a\n", "---\n"},
	}
	for _, in := range labtest.Sample(inputs, 4) {
		t.Run(in.name, func(t *testing.T) {
			block := zstd.EncodeTo(nil, bytes.Repeat([]byte(in.repeated), 8<<20/len(in.repeated)))
			packed := append(zstd.EncodeTo(nil, []byte(in.start)), bytes.Repeat(block, 16)...) // within the limit of bytes
			expectRefusal(t, filepath.Join(save(t, files{in.name + ".zst": packed}), in.name+".zst"), "too many for its size")
		})
	}
}

func TestARecordWithTooManyFieldsIsRefused(t *testing.T) {
	expectNoTemporaryFiles(t)
	record := []byte("---\ninsertId: a\nlabels:\n")
	for i := range 1001 {
		record = fmt.Appendf(record, "  key%d: a\n", i)
	}
	expectRefusal(t, filepath.Join(save(t, files{"logs.yaml": record}), "logs.yaml"), "more than 1000 fields")
}
