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
	sheet, err := ReadSheet(fstest.MapFS{
		"xl/workbook.xml":            {Data: []byte(`<workbook><sheets><sheet name="A" id="1"/></sheets></workbook>`)},
		"xl/_rels/workbook.xml.rels": {Data: []byte(`<Relationships><Relationship Id="1" Target="a.xml"/></Relationships>`)},
		"xl/a.xml":                   {Data: []byte(`<worksheet><sheetData><row r="2"><c r="B2"><v>7.1E3</v></c></row></sheetData></worksheet>`)},
	})
	if got, want := fmt.Sprintf("%q", sheet.Rows), `[[] ["" "7100"]]`; err != nil || got != want {
		t.Errorf("the rows are %s (%v), want %s", got, err, want)
	}
}

func TestPathsThatDifferOnlyInCaseGetTwoNames(t *testing.T) {
	entries := []*zip.File{{FileHeader: zip.FileHeader{Name: "ann/a.raft"}}, {FileHeader: zip.FileHeader{Name: `Ann\A.raft`}}}
	if notes := FixNames(entries); entries[1].Name != "Ann/A (2).raft" || len(notes) != 1 {
		t.Errorf("the second entry is %q, with the notes %v", entries[1].Name, notes)
	}
}
