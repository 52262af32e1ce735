package grader

import (
	"archive/zip"
	"bytes"
	"encoding/binary"
	"fmt"
	"hash/crc32"
	"path/filepath"
	"runtime"
	"strings"
	"testing"

	"raftviz/cluster/say"
	"raftviz/internal/gradebook"
	"raftviz/internal/gradebook/office"
	"raftviz/internal/open/load"
)

// textRows returns the XML of rows whose cells are separated by commas.
func textRows(rows ...string) (xml string) {
	for _, row := range rows {
		xml += `<row><c t="inlineStr"><is><t>` + strings.ReplaceAll(row, ",", `</t></is></c><c t="inlineStr"><is><t>`) + `</t></is></c></row>`
	}
	return xml
}

// workbookOf returns an XLSX with the sheets A, B and so on. Its style 1 has a number format.
func workbookOf(t *testing.T, format string, sheets ...string) string {
	list := ""
	for i := range sheets {
		list += fmt.Sprintf(`<sheet name="%c" r:id="%d"/>`, 'A'+i, i)
	}
	return savedAs(t, "list", xlsxOf(t, list, format, sheets...))
}

func TestTheFirstSheetWithAListIsRead(t *testing.T) {
	t.Parallel()
	cover, list := textRows("Sheet Name,Table Name,Worksheet Name"), textRows("Name", "Anna Li")
	for _, c := range []struct {
		sheets        []string
		columns, want string
	}{
		{[]string{cover, "", list}, "", `only the sheet "C" is read, and not A, B`},
		{[]string{textRows("Week Five"), textRows("Naam", "Anna Li")}, "name=Naam", `only the sheet "B" is read, and not A`},
		{[]string{textRows("Anna Li"), textRows("Name", "Tom Tutor")}, "", `only the sheet "A" is read, and not B`},
		{[]string{textRows("Anna Li"), textRows("Name", "Tom Tutor")}, "", `to read another sheet, name its headings`},
		{[]string{list, "<row>"}, "", `only the sheet "A" is read, and not B`},
		{[]string{cover, textRows("Do not edit")}, "", `error: the name in "Sheet Name | Table Name | Worksheet Name"`},
		{[]string{cover, "<row>"}, "", `error: id=3; this is the sheet "A", and no list with headings is found in B`},
		{[]string{cover}, "name=Naam", `error: row 1 is "Sheet Name | Table Name | Worksheet Name"; give --columns`},
	} {
		columns, _ := gradebook.ParseColumns(c.columns)
		got, err := readList(workbookOf(t, "", c.sheets...), columns, office.Encoding{})
		if want, isError := strings.CutPrefix(c.want, "error: "); isError {
			if !strings.Contains(fmt.Sprint(err), want) {
				t.Errorf("the error is %v, want %s", err, want)
			}
		} else if err != nil || got.People[0].Name != "Anna Li" || !strings.Contains(say.English(say.Join(got.Notes, "\n")), want) {
			t.Errorf("the list is %v (%v), want %s", got, err, want)
		}
	}
}

func TestEachRowOfASheetIsReadInItsPlace(t *testing.T) {
	t.Parallel()
	row := func(number int, cells string) string {
		return strings.Replace(textRows(cells), "<row>", fmt.Sprintf(`<row r="%d">`, number), 1)
	}
	rows := row(5, "Eva Roth,7003") + textRows("Bo Wu,7004") + row(1, "Name,ID") + row(4, "Jan Kern,7002") + row(6, "Ida Lund,7005") + row(2, "Anna Li,7001")
	list, err := readList(workbookOf(t, "", rows), nil, office.Encoding{})
	got := fmt.Sprint(say.Each(list.People, func(p gradebook.Person) string { return fmt.Sprint(p.Line, " ", p.Name, p.IDs) }))
	if want := "[2 Anna Li[7001] 4 Jan Kern[7002] 5 Eva Roth[7003] 6 Bo Wu[7004] 7 Ida Lund[7005]]"; err != nil || got != want {
		t.Errorf("the students are %s (%v), want %s", got, err, want)
	}
}

// The test counts the bytes of the whole process, so it is not parallel.
func TestCellsFarToTheRightTakeLittleMemory(t *testing.T) {
	for cell, count := range map[string]int{`<c r="XFD%[1]d" s="1"/>`: 100, `<c r="IV%[1]d"><v>1</v></c>`: 1000} {
		rows := textRows("Name", "Anna Li")
		for number := 3; number < count; number++ {
			rows += fmt.Sprintf(`<row r="%d">`+cell+`</row>`, number)
		}
		path := workbookOf(t, "0", rows)
		var before, after runtime.MemStats
		runtime.ReadMemStats(&before)
		book, err := office.OpenWorkbook(path)
		if err == nil {
			_, err = book.Rows(0)
		}
		runtime.ReadMemStats(&after)
		if mebibytes := (after.TotalAlloc - before.TotalAlloc) >> 20; err != nil || mebibytes > 35 {
			t.Errorf("%s takes %d MiB (%v)", cell, mebibytes, err)
		}
	}
}

func TestAFormattedNumberFitsAsItIsShownAndAsItIsStored(t *testing.T) {
	t.Parallel()
	for _, c := range []struct{ format, value, files string }{
		{"00000000", "789", "00000789"},
		{`"s"0`, "1234567", "s1234567 1234567"},
		{`[$-409]\s000000;[Red]0`, "12345", "s012345 12345"},
		{`000\-00\-0000`, "12345678", "012-34-5678 12345678"},
		{";;;", "45000", "45000"},
		{"yyyy-mm-dd", "45000", "45000"},
	} {
		rows := textRows("Name,ID") + `<row><c t="inlineStr"><is><t>Anna Li</t></is></c><c s="1"><v>` + c.value + `</v></c></row>`
		list, err := readList(workbookOf(t, c.format, rows), nil, office.Encoding{})
		if err != nil {
			t.Fatal(err)
		}
		for name := range strings.FieldsSeq(c.files) {
			class := gradebook.MatchClass([]gradebook.File{{Path: filepath.Join("hw", name+".raft"), Root: "hw"}}, list.People, nil)
			if class.Authors[0] != "Anna Li" || len(class.Doubts) > 0 {
				t.Errorf("with the format %s, %s.raft gives %v", c.format, name, class)
			}
		}
	}
}

func TestAZipEntryHasItsUnicodePath(t *testing.T) {
	t.Parallel()
	field := func(name, path string) []byte {
		data := append(binary.LittleEndian.AppendUint32([]byte{1}, crc32.ChecksumIEEE([]byte(name))), path...)
		return append([]byte{0xfe, 0xca, 1, 0, 0, 0x75, 0x70, byte(len(data)), 0}, data...)
	}
	for _, c := range []struct {
		name  string
		extra []byte
		want  string
	}{
		{"\xa3ukasz.raft", field("\xa3ukasz.raft", "Łukasz.raft"), "Łukasz.raft"},
		{"_ukasz.raft", field("_ukasz.raft", "Łukasz.raft"), "Łukasz.raft"},
		{"renamed.raft", field("old.raft", "old.raft"), "renamed.raft"},
		{"a.raft", field("a.raft", ""), "a.raft"},
		{"Jo\xc6o S\x9bren.raft", nil, "João Søren.raft"},
		{"a.raft", field("a.raft", "../b.raft"), "class.zip"},
	} {
		var data bytes.Buffer
		archive := zip.NewWriter(&data)
		_, _ = archive.CreateHeader(&zip.FileHeader{Name: c.name, NonUTF8: true, Extra: c.extra}) // a buffer has no errors
		_ = archive.Close()
		found := collector{unpackZip: load.Unpack, newBar: newSilentBar, ctx: t.Context(), encoding: inEncoding("cp850")}
		err := found.collect([]string{savedAs(t, "class.zip", data.String())})
		found.close()
		if err != nil || len(found.files) != 1 || filepath.Base(found.files[0].name()) != c.want {
			t.Errorf("%q gives %v (%v), want %s", c.name, found.files, err, c.want)
		}
	}
}
