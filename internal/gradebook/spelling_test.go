package gradebook

import (
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"raftviz/cluster/say"
)

func keysOf(names ...string) []Key {
	return say.Each(names, func(name string) Key { return Key{"key of " + name, name} })
}

func TestANameFitsTheOnlyStudentWithItsWords(t *testing.T) {
	keys := keysOf("Roy, Ada", "Jürgen Müller", "Eva Schroeder", "Seán O'Neil", "Łukasz Strauß", "Søren Işık", "张三", "Li Nan",
		"Xu Yu", "Li, Wei", "Wei, Li", "Jan Bär", "Jan Baer", "s12", "राम", "?", "a b c d e f g h i")
	for name, want := range map[string]string{
		"roy-ada": "Roy, Ada", "Ada Roy": "Roy, Ada", "ada.roy": "Roy, Ada", "royada": "Roy, Ada", "Ａｄａ Róy": "Roy, Ada",
		"Mueller Juergen": "Jürgen Müller", "jurgen-mueller": "Jürgen Müller", "Schro\u0308der Eva": "Eva Schroeder",
		"oneil sean": "Seán O'Neil", "Sean Oʼneil": "Seán O'Neil", "lukasz strauss": "Łukasz Strauß", "ISIK SOEREN": "Søren Işık",
		"三 张": "张三", "li-wei": "Li, Wei", "jan baer": "Jan Baer",
		// These fit no student, or several.
		"Ada": "", "Ada Ada": "", "Lin An": "", "Xue Yue": "", "liwei": "", "Baer Jan": "", "s1-2": "", "रीम": "", "!": "",
		"i h g f e d c b a": "",
	} {
		if want == "" {
			want = name
		}
		for _, place := range []string{"hw/NAME.raft", "hw/NAME/a.raft", "hw/a.raft|NAME", "hw/NAME_7_assignsubmission_file/a"} {
			file := strings.Replace(place, "NAME", name, 1)
			if got := authorsIn(file, keys)[0]; got != want {
				t.Errorf("%s: the student is %s, want %s", file, got, want)
			}
		}
		if got := authorsIn("hw/week5+"+name+"+votes.raft", keys)[0]; want != name && got != want {
			t.Errorf("%s among other words: the student is %s, want %s", name, got, want)
		}
	}
}

func TestANoteNamesAFileWhoseNameAndHeaderDisagree(t *testing.T) {
	const conflict = " is named after Cora Vik, but its header says Ada Roy; it counts for "
	for file, want := range map[string]string{
		"hw/cora-vik.raft|Roy Ada":                              conflict + "Ada Roy",
		"hw/week5-vik-cora.raft||key of Ada Roy":                conflict + "Ada Roy",
		"hw/cora-vik/ada-roy.raft|Ada Roy":                      conflict + "Ada Roy",
		"hw/ada-roy/cora-vik.raft|Ada Roy":                      conflict + "Ada Roy",
		"hw/Cora Vik_7_assignsubmission_file/a||key of Ada Roy": conflict + "Cora Vik",
		"hw/ada-roy.raft|Roy Ada":                               "",
		"hw/ada-roy+cora-vik.raft|Ada Roy":                      "",
		"hw/cora-vik.raft":                                      "",
	} {
		files, got := parseFiles(file), ""
		for _, note := range newClass(files, keysOf("Ada Roy", "Cora Vik")).Notes {
			if rest, ok := strings.CutPrefix(note, filepath.Clean(files[0].Path)); ok {
				got += rest
			}
		}
		if got != want {
			t.Errorf("%s: the note is %q, want %q", file, got, want)
		}
	}
}

func TestSharedNamesAreThoseOfDifferentKeys(t *testing.T) {
	keys := []Key{{"1", "Ada Roy"}, {"2", "roy, ada"}, {"3", "Ben"}, {"3", "Ben"}, {"4", ""}, {"5", ""}, {"6", "?"}, {"7", "?"}, {"8", "?"}}
	if got := SharedNames(keys); !slices.Equal(got, []string{"?", "Ada Roy"}) {
		t.Errorf("the shared names are %q", got)
	}
}

func TestTheExactSpellingDecidesBetweenTwoStudents(t *testing.T) {
	got := authorsIn("hw/resent/j-doe.raft, hw/resent/J. Doe.raft, hw/a/a", keysOf("J Doe", "J. Doe"))
	if !slices.Equal(got, []string{"J Doe", "J. Doe", "a"}) {
		t.Errorf("the students are %q", got)
	}
}
