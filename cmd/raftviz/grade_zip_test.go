package main

import (
	"archive/zip"
	"bytes"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"raftviz/internal/gradebook/ziptest"
)

// zipWithHeader returns a ZIP whose only entry has this header, and no data.
func zipWithHeader(t *testing.T, header zip.FileHeader) []byte {
	var data bytes.Buffer
	archive := zip.NewWriter(&data)
	if _, err := archive.CreateRaw(&header); err != nil {
		t.Fatal(err)
	}
	if err := archive.Close(); err != nil {
		t.Fatal(err)
	}
	return data.Bytes()
}

func TestABadZipCostsOnlyItsOwnStudent(t *testing.T) {
	t.Parallel()
	solution := []byte("crash 1\n")
	whole := ziptest.Zip(map[string][]byte{"a.raft": solution})
	class := ziptest.Zip(ziptest.PackFolders(map[string][]byte{
		"Jos\x82.zip/a.raft":                solution,
		"anna.zip/replaced/a.raft.1.bak":    solution,
		"anna.zip/a.raft":                   []byte("# time: 2027-04-01\ncrash 1\n"),
		"cut.zip":                           whole[:len(whole)-30],
		"deep.zip/2.zip/3.zip/4.zip/a.raft": solution,
		"large.zip":                         zipWithHeader(t, zip.FileHeader{Name: "a.raft", UncompressedSize64: 64<<20 + 1}),
		"leaves.zip/../a.raft":              solution,
		"nothing.zip":                       zipWithHeader(t, zip.FileHeader{Name: "folder/"}),
		"secret.zip":                        zipWithHeader(t, zip.FileHeader{Name: "a.raft", Flags: 1}),
		"text.zip":                          solution,
	}))
	dir := t.TempDir()
	for name, content := range map[string][]byte{"class.zip": class, "goal.raft": []byte("expect !node(1).up\n")} {
		if err := os.WriteFile(filepath.Join(dir, name), content, 0o600); err != nil {
			t.Fatal(err)
		}
	}
	grade := exec.Command("raftviz", "grade", "goal.raft", "class.zip", "--csv", "--due", "2027-03-21", "--encoding", "cp850")
	temp := t.TempDir()
	grade.Dir, grade.Env = dir, append(os.Environ(), tempVariable()+"="+temp)
	printed, _ := grade.CombinedOutput() // its status is 1
	out := strings.Join(strings.Fields(filepath.ToSlash(string(printed))), " ")
	const failed = " ✗ 0 of 1 points; the ZIP cannot be unpacked: "
	for _, want := range []string{
		"class.zip/cut.zip" + failed + "zip: not a valid zip file",
		"class.zip/deep.zip/2.zip/3.zip/4.zip" + failed + "it is packed more than 4 times",
		"class.zip/large.zip" + failed + "it unpacks to more than 64 MiB",
		"class.zip/leaves.zip" + failed + `the path "../a.raft" leaves the archive`,
		"class.zip/nothing.zip skipped: it has no file",
		"class.zip/secret.zip" + failed + "it needs a password",
		"class.zip/text.zip" + failed + "it is empty, or no archive",
		"class.zip/anna.zip/a.raft late (2027-04-01 23:59:59)",
		"late,doubts anna,1,1,, cut,0,0,,class.zip/cut.zip: ",
		" deep,0,0,,class.zip/deep.zip/", " José,1,1,, large,0,0,,class.zip/large.zip: ", ` leaves,0,0,,"class.zip/leaves.zip: `,
		" secret,0,0,,class.zip/secret.zip: ", ` text,0,0,,"class.zip/text.zip: `,
	} {
		if !strings.Contains(out, want) {
			t.Errorf("the output lacks %q:\n%s", want, printed)
		}
	}
	if left, _ := os.ReadDir(temp); len(left) > 0 || strings.Contains(out, "raftviz-zips") {
		t.Errorf("the temporary files %v are left, or printed:\n%s", left, printed)
	}
}
