package gradebook

import (
	"archive/zip"
	"bytes"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"raftviz/cluster/say"
	"raftviz/internal/gradebook/office"
)

// writeWorkbook returns a file with a class list, and a second sheet with tutors. lastRow has the cells of row 3.
func writeWorkbook(t *testing.T, sheet, lastRow string) string {
	const headings = `<row><c t="s"><v>0</v></c><c t="s"><v>1</v></c></row>`
	var data bytes.Buffer
	archive := zip.NewWriter(&data)
	for name, text := range map[string]string{
		"_rels/.rels": `<Relationships xmlns="http://schemas.openxmlformats.org/package/2006/relationships"><Relationship Id="1" ` +
			`Type="http://schemas.openxmlformats.org/officeDocument/2006/relationships/officeDocument" Target="xl/workbook.xml"/></Relationships>`,
		"xl/workbook.xml": `<workbook xmlns="http://schemas.openxmlformats.org/spreadsheetml/2006/main" xmlns:r="http://schemas.openxmlformats.org/officeDocument/2006/relationships"><sheets>` +
			`<sheet name="` + sheet + `" r:id="1"/><sheet name="Tutors" r:id="2"/></sheets></workbook>`,
		"xl/_rels/workbook.xml.rels": `<Relationships xmlns="http://schemas.openxmlformats.org/package/2006/relationships">` +
			`<Relationship Id="1" Target="worksheets/1.xml"/><Relationship Id="2" Target="worksheets/2.xml"/></Relationships>`,
		"xl/sharedStrings.xml": `<sst xmlns="http://schemas.openxmlformats.org/spreadsheetml/2006/main">` +
			`<si><t>Name</t></si><si><t>ID</t></si><si><t>Anna Li</t></si><si><t>Bob Kern</t></si></sst>`,
		"xl/worksheets/1.xml": `<worksheet><sheetData>` + headings + `<row><c t="s"><v>2</v></c><c><v>7001</v></c></row><row>` + lastRow + `</row></sheetData></worksheet>`,
		"xl/worksheets/2.xml": `<worksheet><sheetData>` + headings + `<row><c t="str"><v>Tom Tutor</v></c></row></sheetData></worksheet>`,
	} {
		part, _ := archive.Create(name)
		_, _ = part.Write([]byte(text))
	}
	path := filepath.Join(t.TempDir(), "list.xlsx")
	if archive.Close() != nil || os.WriteFile(path, data.Bytes(), 0o600) != nil {
		t.Fatal("the workbook is not written")
	}
	return path
}

const bobsName = `<c t="s"><v>3</v></c>`

func readWorkbook(t *testing.T, sheet, lastRow string) (people []Person, notes string) {
	t.Helper()
	list, err := ListInWorkbook(writeWorkbook(t, sheet, lastRow), nil)
	if err != nil {
		t.Fatalf("%s: %v", lastRow, err)
	}
	return list.People, say.English(say.Join(list.Notes, "\n"))
}

func TestAnIDThatHasLostDigitsInAWorkbookIsEmpty(t *testing.T) {
	for cell, want := range map[string]string{
		`<c><v>1.10101200001011E+17</v></c>`:       "",
		`<c t="n"><v>1.2E+15</v></c>`:              "",
		`<c><v>2027010100000010</v></c>`:           "",
		`<c><v>110101200001011008</v></c>`:         "", // all digits of a float64
		`<c><v>1.2345678901234568e16</v></c>`:      "",
		`<c><v>110101200001011237</v></c>`:         "110101200001011237", // no float64 has these digits
		`<c><v>2027010100000011</v></c>`:           "2027010100000011",
		`<c><v>202701010000010</v></c>`:            "202701010000010",
		`<c t="str"><v>110101200001011000</v></c>`: "110101200001011000",
	} {
		people, notes := readWorkbook(t, "Class", bobsName+cell)
		got := strings.Join(say.Each(people[1].idCells, func(c idCell) string { return c.value }), "")
		if got != want || strings.Contains(notes, "lost digits") != (want == "") {
			t.Errorf("%s gives the ID %q, and the notes\n%s", cell, got, notes)
		}
	}
}

func TestASheetIsReadWhateverItsName(t *testing.T) {
	for _, name := range []string{"Distributed Systems, Spring 2027", "2026/27", "[A]", "'B'"} {
		people, notes := readWorkbook(t, name, bobsName)
		if len(people) != 2 || !strings.Contains(notes, fmt.Sprintf("only the sheet %q is read", name)) {
			t.Errorf("the sheet %q gives %v, and the notes\n%s", name, people, notes)
		}
	}
}

func TestTheRowOfADamagedCellIsNamed(t *testing.T) {
	for cell, isDamaged := range map[string]bool{
		`<c t="s"><v>4</v></c>`:              true,
		`<c t="s"><v>-1</v></c>`:             true,
		`<c t="s"><v>x</v></c>`:              true,
		`<c t="s" s="x"><v>3</v></c>`:        true,
		`<c t="e"><v>#REF!</v></c>`:          true,
		`<c><f>A1</f></c>`:                   true,
		`<c r="A3"><f>A1</f><v></v></c>`:     true,
		`<c t="str"><f>A1</f><v></v></c>`:    false,
		`<c t="s"/><c s="0"/><c><v></v></c>`: false,
	} {
		people, notes := readWorkbook(t, "Class", cell)
		if len(people) != 1 || strings.Contains(notes, "is read as empty, in the rows: 3") != isDamaged {
			t.Errorf("%s gives %v, and the notes\n%s", cell, people, notes)
		}
	}
}

func TestAWrittenTextThatLooksLikeAnEscapeStaysThatText(t *testing.T) {
	texts := []any{"m_x0041_h", "m_x005F_x0041_h", "_x0041_x0042_", "_x005F_", "a_b"}
	path := filepath.Join(t.TempDir(), "marks.xlsx")
	if err := office.WriteTable(path, [][]any{texts}); err != nil {
		t.Fatal(err)
	}
	book, err := office.OpenWorkbook(path)
	if err != nil {
		t.Fatal(err)
	}
	rows, _ := book.Rows(0)
	for i, want := range texts {
		if got := rows[0][i].Value; got != want {
			t.Errorf("%q is read as %q", want, got)
		}
	}
}

func TestADamagedCellOfAnExportIsADoubtOfItsStudent(t *testing.T) {
	rows := []record{
		{line: 1, cells: []string{"student", "week 1: Who? (right: 1)"}}, {line: 2, cells: []string{"Anna", "1"}}, {line: 3, cells: []string{"Ben", ""}},
	}
	a, err := answersIn("a.xlsx", sheet{records: rows, damaged: []int{3}})
	if err != nil || len(a.voters) != 2 || a.voters[0].doubts != nil || len(a.voters[1].doubts) != 1 {
		t.Errorf("the voters are %v (error: %v)", a.voters, err)
	}
}
