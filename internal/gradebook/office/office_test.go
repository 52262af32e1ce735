package office

import (
	"archive/zip"
	"fmt"
	"testing"
)

func TestOnlyANamedEncodingIsRead(t *testing.T) {
	for _, c := range []struct{ name, text, want string }{
		{"", "José", "José<nil>"},
		{"gbk", "José", "José<nil>"},
		{"", "M\xfcller", "not UTF-8"},
		{"", "\xd5\xc5\xc8\xfd", "not UTF-8"},
		{"GBK", "\xd5\xc5\xc8\xfd", "张三<nil>"},
		{"cp1251", "\xcf\xe5\xf2\xf0", "Петр<nil>"},
		{"macintosh", "M\x9fller", "Müller<nil>"},
		{"cp850", "M\x81ller", "Müller<nil>"},
		{"gbk", "Jos\xe9\n", "neither UTF-8 nor gbk"},
	} {
		e, err := ParseEncoding(c.name)
		if got := fmt.Sprint(e.Decode(c.text)); err != nil || got != c.want {
			t.Errorf("%q in %q gives %q (%v), want %q", c.text, c.name, got, err, c.want)
		}
	}
	for _, name := range []string{"klingon", "utf-7"} { // the IANA has the second name, but Go has no decoder
		if _, err := ParseEncoding(name); err == nil {
			t.Errorf("%s is accepted", name)
		}
	}
}

func TestOnlyANumberHasTwoForms(t *testing.T) {
	for _, c := range []struct {
		stored, shown string
		want          Cell
	}{
		{"7.1E3", "7100", Cell{Value: "7100"}},
		{"7.1E3", "7.1E3", Cell{Value: "7.1E3"}},
		{"789", "00789 ", Cell{Value: "789", Shown: "00789"}},
		{"0.5", "50%", Cell{Value: "0.5"}},
		{"Li", "Dr. Li", Cell{Value: "Li"}},
	} {
		if got := cellOf(c.stored, c.shown); got != c.want {
			t.Errorf("%q shown as %q gives %+v", c.stored, c.shown, got)
		}
	}
}

func TestPathsThatDifferOnlyInCaseGetTwoNames(t *testing.T) {
	entries := []*zip.File{{FileHeader: zip.FileHeader{Name: "ann/a.raft"}}, {FileHeader: zip.FileHeader{Name: `Ann\A.raft`}}}
	if notes, _ := FixNames(entries, Encoding{}); entries[1].Name != "Ann/A (2).raft" || len(notes) != 1 {
		t.Errorf("the second entry is %q, with the notes %v", entries[1].Name, notes)
	}
}

func TestAListAndAZIPCanHaveDifferentEncodings(t *testing.T) {
	for names, inZIP := range map[string]string{"windows-1252,cp850": "M\x81ller", "windows-1252": "M\xfcller"} {
		ofList, ofZIP, err := ParseEncodings(names)
		student, _ := ofList.Decode("M\xfcller")
		if file, _ := ofZIP.Decode(inZIP); err != nil || student != "Müller" || file != student {
			t.Errorf("%s: got %q, %q and %v", names, student, file, err)
		}
	}
}
