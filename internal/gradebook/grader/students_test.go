package grader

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
	"raftviz/internal/gradebook/office"
	"raftviz/internal/gradebook/ziptest"
	"raftviz/internal/open/load"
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

// inEncoding returns the value of --encoding.
func inEncoding(name string) office.Encoding {
	e, _ := office.ParseEncoding(name)
	return e
}

// xlsxOf returns an XLSX with these elements <sheet>. The rows of the sheet with r:id="0" come first. Style 1 has the number format.
func xlsxOf(t *testing.T, sheets, format string, rows ...string) string {
	const (
		main      = ` xmlns="http://schemas.openxmlformats.org/spreadsheetml/2006/main"`
		types     = "http://schemas.openxmlformats.org/officeDocument/2006/relationships"
		relations = `<Relationships xmlns="http://schemas.openxmlformats.org/package/2006/relationships">%s</Relationships>`
	)
	parts := map[string][]byte{
		"_rels/.rels":     fmt.Appendf(nil, relations, `<Relationship Id="b" Type="`+types+`/officeDocument" Target="xl/workbook.xml"/>`),
		"xl/workbook.xml": []byte(`<workbook` + main + ` xmlns:r="` + types + `"><sheets>` + sheets + `</sheets></workbook>`),
		"xl/sharedStrings.xml": []byte(`<sst` + main + `><si><t>学号</t></si><si><t>姓名_x000D_</t></si>` +
			`<si><r><t>王</t></r><r><t>伟</t></r><rPh><t>wang</t></rPh></si><si><t>` + strings.Repeat("x", 1<<16) + `</t></si></sst>`),
		"xl/styles.xml": []byte(`<styleSheet` + main + `><numFmts><numFmt numFmtId="164" formatCode='` + format + `'/></numFmts>` +
			`<cellXfs><xf numFmtId="0"/><xf numFmtId="164"/></cellXfs></styleSheet>`),
	}
	targets := ""
	for i, rows := range rows {
		targets += fmt.Sprintf(`<Relationship Id="%d" Target="/xl/%[1]d.xml"/>`, i)
		parts[fmt.Sprintf("xl/%d.xml", i)] = []byte(`<worksheet` + main + `><sheetData>` + rows + `</sheetData></worksheet>`)
	}
	parts["xl/_rels/workbook.xml.rels"] = fmt.Appendf(nil, relations, targets)
	return string(ziptest.Zip(parts))
}

// workbook returns an XLSX whose first visible sheet has these rows.
func workbook(t *testing.T, rows string) string {
	return xlsxOf(t, `<sheet name="Old" state="hidden" r:id="1"/><sheet name="A" r:id="0"/><sheet name="B" r:id="0"/>`, "", rows)
}

func TestAClassListIsTheSameInEachForm(t *testing.T) {
	t.Parallel()
	const text = "学号,,姓名\r\n20270101,x,王伟\r\n\r\n20270102,,李喆\r\n"
	want, _ := readList(savedAs(t, "list.csv", text), nil, office.Encoding{})
	for content, note := range map[string]string{
		"\ufeff" + strings.ReplaceAll(text, ",", ";"):                                                        "students: 2",
		strings.ReplaceAll(text, "01,", "01.0,"):                                                             "students: 2",
		encoded(t, unicode.UTF16(unicode.LittleEndian, unicode.UseBOM), strings.ReplaceAll(text, ",", "\t")): "students: 2",
		encoded(t, simplifiedchinese.GBK, text):                                                              "students: 2",
		workbook(t, `<row><c t="s"><v>0</v></c><c r="C1" t="s"><v>1</v></c></row><row><c><v>2.0270101E7</v></c><c t="s"><v>9</v></c><c t="s"><v>2</v></c></row>`+
			`<row r="4"><c><f>A2+1</f><v>20270102</v></c><c r="C4" t="inlineStr"><is><t>李喆</t></is></c></row><row r="1048576"/>`): `only the sheet "A" is read, and not B`,
	} {
		got, err := readList(savedAs(t, "list.xls", content), nil, inEncoding("gbk"))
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
		string(ziptest.Zip(map[string][]byte{"content.xml": nil})):           "has no sheet",
		"Name\n\xc8\xe2\xe0\xed \xcf\xe5\xf2\xf0\xee\xe2\n":                  `list: the text is not UTF-8; save the list as "CSV UTF-8", or name its encoding, as in --encoding`,
		workbook(t, textRows("Name", "Anna Li")+"</a>"+textRows("Bob Wu")):   "syntax error",
		workbook(t, strings.Repeat(`<row><c t="s"><v>3</v></c></row>`, 257)): "16 MiB",
		xlsxOf(t, "", ""):    "has no sheet",
		workbook(t, ""):      "has no student",
		workbook(t, "<row>"): "syntax error",
		workbook(t, `<row r="20001"><c><v>1</v></c></row>`): "more than 20000 rows",
	}
	if labtest.Long() {
		refusals[workbook(t, strings.Repeat(" ", 16<<20))] = "exceeds the 16777216 bytes limit"
	}
	for content, want := range refusals {
		if _, err := readList(savedAs(t, "list", content), nil, office.Encoding{}); !strings.Contains(fmt.Sprint(err), want) {
			t.Errorf("the error is %v, want %q", err, want)
		}
	}
}

func TestAZipLosesNoEntry(t *testing.T) {
	t.Parallel()
	for _, c := range []struct {
		names, want string
		notes       int
		encoding    string
	}{
		{`hw\|hw\ann\a.raft`, "hw/ann/a.raft", 0, ""},
		{"a.raft.txt|A.raft.txt|./a.raft.txt", "A (2).raft.txt|a (3).raft.txt|a.raft.txt", 2, ""},
		{"ann|ann/a.raft", "ann (2)|ann/a.raft", 1, ""},
		{"José.raft|王伟.raft", "José.raft|王伟.raft", 0, "gbk"},
		{"M\x81ller.raft|N\xa3\xa4ez.raft", "Müller.raft|Núñez.raft", 0, "cp850"},
		// In GBK, 郑伟 is also valid UTF-8, and the second byte of 昞 is a backslash.
		{encoded(t, simplifiedchinese.GBK, `王昞\a.raft|郑伟.raft`), "王昞/a.raft|郑伟.raft", 0, "gbk"},
	} {
		var data bytes.Buffer
		archive := zip.NewWriter(&data)
		for name := range strings.SplitSeq(c.names, "|") {
			_, _ = archive.CreateHeader(&zip.FileHeader{Name: name, NonUTF8: true}) // a buffer has no errors
		}
		_ = archive.Close()
		path, found := savedAs(t, "class.zip", data.String()), collector{unpackZip: load.Unpack, newBar: newSilentBar, ctx: t.Context(), encoding: inEncoding(c.encoding)}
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

func TestNamesInAnUnnamedEncodingEndTheGrading(t *testing.T) {
	t.Parallel()
	ofStudent := ziptest.Zip(map[string][]byte{"M\x81ller.raft": nil})
	for want, data := range map[string][]byte{"class.zip": ofStudent, "ada.zip": ziptest.Zip(map[string][]byte{"ada.zip": ofStudent})} {
		found := collector{unpackZip: load.Unpack, newBar: newSilentBar, ctx: t.Context()}
		err := found.collect([]string{savedAs(t, "class.zip", string(data))})
		found.close()
		if want += ": the names in it are not UTF-8; unpack it first, or name their encoding, as in --encoding"; !strings.Contains(fmt.Sprint(err), want) {
			t.Errorf("the error is %v, want %s", err, want)
		}
	}
}
