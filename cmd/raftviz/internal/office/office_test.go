package office

import (
	"archive/zip"
	"fmt"
	"testing"
	"testing/fstest"
)

func TestDecodeNamesItsGuess(t *testing.T) {
	for text, want := range map[string]string{
		"José":                   "José  true",
		"M\xfcller N\xfa\xf1ez":  "Müller Núñez Windows-1252 true",
		"\xd5\xc5\xc8\xfd":       "张三 GBK true",
		"\xcf\xe5\xf2\xf0\xee\n": "  false",
	} {
		decoded, guess, ok := Decode(text)
		if got := fmt.Sprintf("%s %s %v", decoded, guess, ok); got != want {
			t.Errorf("%q gives %q, want %q", text, got, want)
		}
	}
}

func TestASheetKeepsThePlacesOfItsCells(t *testing.T) {
	book, err := OpenWorkbook(fstest.MapFS{
		"xl/workbook.xml":            {Data: []byte(`<workbook><sheets><sheet name="A" id="1"/></sheets></workbook>`)},
		"xl/_rels/workbook.xml.rels": {Data: []byte(`<Relationships><Relationship Id="1" Target="a.xml"/></Relationships>`)},
		"xl/a.xml":                   {Data: []byte(`<worksheet><sheetData><row r="2"><c r="B2"><v>7.1E3</v></c></row></sheetData></worksheet>`)},
	})
	if err != nil {
		t.Fatal(err)
	}
	rows, err := book.Rows(0)
	if got, want := fmt.Sprintf("%q", rows), `[[] [{"" ""} {"7100" ""}]]`; err != nil || got != want {
		t.Errorf("the rows are %s (%v), want %s", got, err, want)
	}
}

func TestPathsThatDifferOnlyInCaseGetTwoNames(t *testing.T) {
	entries := []*zip.File{{FileHeader: zip.FileHeader{Name: "ann/a.raft"}}, {FileHeader: zip.FileHeader{Name: `Ann\A.raft`}}}
	if notes := FixNames(entries); entries[1].Name != "Ann/A (2).raft" || len(notes) != 1 {
		t.Errorf("the second entry is %q, with the notes %v", entries[1].Name, notes)
	}
}

func TestAWorkbookIsReadAsItsFormatSays(t *testing.T) {
	book, err := OpenWorkbook(fstest.MapFS{
		"_rels/.rels":           {Data: []byte(`<Relationships><Relationship Type="r/officeDocument" Target="a/Book.xml"/></Relationships>`)},
		"A/book.xml":            {Data: []byte(`<workbook><sheets><sheet name="A_x0020_B" id="1"/></sheets></workbook>`)},
		"A/_rels/book.xml.rels": {Data: []byte(`<Relationships><Relationship Id="1" Target="../my%20sheet.xml"/><Relationship Type="r/sharedStrings" Target="s.xml"/><Relationship Type="r/styles" Target="lost.xml"/></Relationships>`)},
		"A/S.xml":               {Data: []byte(`<sst><si><t>Li_x000D_</t></si><si><r><t>_x005F_x000D_</t></r><r><t>_xD842__xdfb7_</t></r></si></sst>`)},
		"my sheet.xml": {Data: []byte(`<worksheet><sheetData><row><c t="s"><v>0</v></c><c t="s"><v>1</v></c>` +
			`<c t="str"><v>a_x000A_</v></c><c t="inlineStr"><is><t>_x0009_b_x12_</t></is></c></row></sheetData></worksheet>`)},
	})
	if err != nil {
		t.Fatal(err)
	}
	rows, err := book.Rows(0)
	if got, want := fmt.Sprintf("%q %q", book.Sheets, rows), `["A B"] [[{"Li\r" ""} {"_x000D_𠮷" ""} {"a\n" ""} {"\tb_x12_" ""}]]`; err != nil || got != want {
		t.Errorf("the workbook has %s (%v), want %s", got, err, want)
	}
}
