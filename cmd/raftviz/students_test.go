package main

import (
	"archive/zip"
	"bytes"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"golang.org/x/text/encoding"
	"golang.org/x/text/encoding/simplifiedchinese"
	"golang.org/x/text/encoding/unicode"

	"raftviz/cluster/labtest"
	"raftviz/cluster/say"
)

func savedAs(t *testing.T, name, content string) string {
	path := filepath.Join(t.TempDir(), name)
	if err := os.WriteFile(path, []byte(content), 0o600); err != nil {
		t.Fatal(err)
	}
	return path
}

func encoded(t *testing.T, e encoding.Encoding, text string) string {
	text, err := e.NewEncoder().String(text)
	if err != nil {
		t.Fatal(err)
	}
	return text
}

// workbook returns an XLSX whose first visible sheet has these rows.
func workbook(t *testing.T, rows string) string {
	return string(zipOf(t, map[string][]byte{
		"xl/workbook.xml": []byte(`<workbook xmlns:r="r"><sheets><sheet name="Old" state="hidden" r:id="0"/><sheet name="A" r:id="1"/><sheet name="B" r:id="1"/></sheets></workbook>`),
		"xl/_rels/workbook.xml.rels": []byte(`<Relationships><Relationship Id="1" Target="/xl/a.xml"/>` +
			`<Relationship Id="2" Type="r/sharedStrings" Target="s.xml"/></Relationships>`),
		"xl/s.xml": []byte(`<sst><si><t>学号</t></si><si><t>姓名</t></si><si><r><t>王</t></r><r><t>伟</t></r><rPh><t>wang</t></rPh></si></sst>`),
		"xl/a.xml": []byte(`<worksheet><sheetData>` + rows + `</sheetData></worksheet>`),
	}))
}

func TestAClassListIsTheSameInEachForm(t *testing.T) {
	t.Parallel()
	const text = "学号,,姓名\r\n20270101,x,王伟\r\n\r\n20270102,,李喆\r\n"
	want, _ := readList(savedAs(t, "list.csv", text), nil)
	for content, note := range map[string]string{
		"\ufeff" + strings.ReplaceAll(text, ",", ";"):                                                        "students: 2",
		strings.ReplaceAll(text, "01,", "01.0,"):                                                             "students: 2",
		encoded(t, unicode.UTF16(unicode.LittleEndian, unicode.UseBOM), strings.ReplaceAll(text, ",", "\t")): "students: 2",
		encoded(t, simplifiedchinese.GBK, text):                                                              "GBK, which is a guess",
		workbook(t, `<row><c t="s"><v>0</v></c><c r="C1" t="s"><v>1</v></c></row><row><c><v>2.0270101E7</v></c><c t="s"><v>9</v></c><c t="s"><v>2</v></c></row>`+
			`<row r="4"><c><f>A2+1</f><v>20270102</v></c><c r="C4" t="inlineStr"><is><t>李喆</t></is></c></row><row r="1048576"/>`): `only the sheet "A" is read, and not B`,
	} {
		got, err := readList(savedAs(t, "list.xls", content), nil)
		if err != nil || fmt.Sprint(got.People) != fmt.Sprint(want.People) || !strings.Contains(say.English(got.Notes[len(got.Notes)-1]), note) {
			t.Errorf("%.40q gives %v (%v), want %v and %q", content, got, err, want.People, note)
		}
	}
}

func TestASpreadsheetThatCannotBeReadIsRefused(t *testing.T) {
	t.Parallel()
	refusals := map[string]string{
		oldExcelMagic: "Excel 97",
		zipMagic:      "not a valid zip",
		string(zipOf(t, map[string][]byte{"content.xml": nil})): `no part "xl/workbook.xml"`,
		workbook(t, ""):      "has no student",
		workbook(t, "<row>"): "syntax error",
		workbook(t, `<row r="20001"><c><v>1</v></c></row>`): "more than 20000 rows",
	}
	if labtest.Long() {
		refusals[workbook(t, strings.Repeat(" ", 16<<20))] = "16 MiB"
	}
	for content, want := range refusals {
		if _, err := readList(savedAs(t, "list", content), nil); !strings.Contains(fmt.Sprint(err), want) {
			t.Errorf("the error is %v, want %q", err, want)
		}
	}
}

func TestAZipLosesNoEntry(t *testing.T) {
	t.Parallel()
	for _, c := range []struct {
		names, want string
		notes       int
	}{
		{`hw\|hw\ann\a.raft`, "hw/ann/a.raft", 0},
		{"a.raft.txt|A.raft.txt|./a.raft.txt", "A (2).raft.txt|a (3).raft.txt|a.raft.txt", 2},
		{"ann|ann/a.raft", "ann (2)|ann/a.raft", 1},
		{"José.raft|王伟.raft", "José.raft|王伟.raft", 0},
		{"M\x81ller.raft|N\xa3\xa4ez.raft", "Müller.raft|Núñez.raft", 1},
		// In GBK, 郑伟 is also valid UTF-8, and the second byte of 昞 is a backslash.
		{encoded(t, simplifiedchinese.GBK, `王昞\a.raft|郑伟.raft`), "王昞/a.raft|郑伟.raft", 1},
	} {
		var data bytes.Buffer
		archive := zip.NewWriter(&data)
		for name := range strings.SplitSeq(c.names, "|") {
			_, _ = archive.CreateHeader(&zip.FileHeader{Name: name, NonUTF8: true}) // a buffer has no errors
		}
		_ = archive.Close()
		path, found := savedAs(t, "class.zip", data.String()), collector{ctx: t.Context()}
		err := found.collect([]string{path})
		found.close()
		names := say.Each(found.files, func(f homework) string {
			return filepath.ToSlash(strings.TrimPrefix(f.name(), path+string(filepath.Separator)))
		})
		slices.Sort(names)
		if got := strings.Join(names, "|"); err != nil || got != c.want || len(found.notes) != c.notes {
			t.Errorf("%q gives %s with the notes %v (%v), want %s", c.names, got, found.notes, err, c.want)
		}
	}
}
