package gradebook

import (
	"path/filepath"
	"slices"
	"strings"
	"testing"
)

var listed = []Person{
	{"José García", []string{"jg@example.edu", "2027"}, 1},
	{"Anna Li", []string{"ali", "1"}, 2},
	{"Anna Meier", []string{"anna"}, 3},
	{"Wei Zhang", []string{"physics", "wz1", "5511"}, 4},
	{"Wei Zhang", []string{"physics", "wz2", "Participant 77", "wei.zhang@example.edu"}, 5},
	{"Wei Li", []string{"wli"}, 6},
	{"Li Wei", []string{"lw", "final", "Toby"}, 7},
	{"Ben", nil, 8},
	{"Ben", nil, 9},
	{"张三", []string{"2021001"}, 10},
}

func TestTheRowsAreExactlyTheClassList(t *testing.T) {
	want := []string{"José García", "Anna Li", "Anna Meier", "Wei Zhang (wz1)", "Wei Zhang (wz2)", "Wei Li", "Li Wei",
		"Ben (line 8)", "Ben (line 9)", "张三"}
	if got := MatchClass(parseFiles("hw/zed.raft"), listed, nil).Students; !slices.Equal(got, want) {
		t.Errorf("the rows are %q", got)
	}
}

func TestAFileBelongsToTheOneStudentWhomItNames(t *testing.T) {
	const nobody, several = "it fits no student of the class list", "it fits several students of the class list: "
	for want, files := range map[string][]string{
		"Anna Li": {
			"hw/a.raft|li anna", "hw/a.raft|ali", "hw/a.raft|Zed|k1", "hw/Anna Li/a.raft|anna@laptop", "hw/Anna Li/anna.raft",
			"hw/2027-03-21/Anna Li/a.raft", "hw/anna-li-2027.raft", "hw/Anna Li Homework/a.raft", "hw/Anna Li.zip/a.raft",
			"hw/Li_Anna_x_5511/a.raft", "hw/lianna_1_2021001_a.raft", "hw/Anna M. Li_7_assignsubmission_file/a.raft|Anna Li",
			"hw/Week 5_x_attempt_2027-03-25-16-42-07_a.raft|Anna Li", "hw/Participant_9_assignsubmission_file/a.raft|Anna Li",
			"Anna Li/a.raft", "hw/lianna_5511_99111_a.raft", "hw/Week 5_ali_attempt_2027-03-25-16-42-07_a.raft",
		},
		"José García":     {"hw/jg/1.raft", "hw/jg@example.edu/a.raft", "hw/GARCIA_JOSE.raft", "hw/2027.raft", "Anna Li/jg.raft"},
		"Anna Meier":      {"hw/Week 5_anna_attempt_2027-03-25-16-42-07_a.raft"},
		"Wei Zhang (wz1)": {"hw/zhangwei_5511_99111_a.raft", "hw/Zhang,Wei(wz1)/a.raft", "hw/wz1/a.raft|Wei Zhang"},
		"Wei Zhang (wz2)": {"hw/Wei Zhang_77_assignsubmission_file/a.raft", "hw/Participant_77_assignsubmission_file/a.raft"},
		"Wei Li":          {"hw/wei-li.raft", "hw/Li_Wei_wli_7001/a.raft", "hw/Wei Li_7_assignsubmission_file/a.raft"},
		"Li Wei":          {"hw/Toby_7_assignsubmission_file/a.raft"},
		"张三":              {"hw/2021001张三/a.raft", "hw/张三_2021001.raft", "hw/2021001.raft", "hw/张三的作业.raft"},

		nobody: {"hw/zed.raft", "hw/1.raft", "hw/zed-2027.raft", "hw/final/b.raft", "hw/jg@example.com/b.raft", "hw/2027-03-21/b.raft"},
		nobody + "; a part of the name fits José García": {"hw/jose.raft"},
		nobody + "; a part of the name fits Anna Li":     {"hw/Anna Li Wang/b.raft", "hw/Anna Li Wang_7_assignsubmission_file_b.raft"},

		several + "José García; Anna Li": {
			"hw/anna-li+jose-garcia.raft", "hw/Anna Li/a.raft|José García", "hw/jg/anna-li.raft", "hw/jg.raft||k1",
			"hw/José García_7_assignsubmission_file/a.raft|Anna Li",
		},
		several + "Wei Zhang (wz1); Wei Zhang (wz2)":                                   {"hw/Wei Zhang/b.raft"},
		several + "Anna Li; Anna Meier":                                                {"hw/anna.raft"},
		several + "Anna Li; 张三":                                                        {"hw/2021001_and_anna_li.raft"},
		"it names Anna Li, but was uploaded by Eva Kern, who is not in the class list": {"hw/Eva Kern_9_assignsubmission_file/anna-li.raft"},
		several + "Wei Li; Li Wei":                                                     {"hw/Li_Wei_x_7001/b.raft"},
		several + "Ben (line 8); Ben (line 9)":                                         {"hw/ben.raft"},
	} {
		for _, file := range files {
			class := MatchClass(parseFiles(file), listed, []Key{{"k1", "Anna Li"}})
			if got := class.Authors[0] + class.Doubts[0]; got != want {
				t.Errorf("%s: got %q, want %q", file, got, want)
			}
		}
	}
}

func TestNoFolderAboveTheGivenOneNamesAStudent(t *testing.T) {
	file := File{Path: filepath.FromSlash("/home/ali/hw/zed.raft"), Root: filepath.FromSlash("/home/ali/hw")}
	if got := MatchClass([]File{file}, listed, nil).Authors[0]; got != "" {
		t.Errorf("the file counts for %s", got)
	}
}

func TestANoteNamesThePlacesOfARowThatCanBeTwoPeople(t *testing.T) {
	for files, want := range map[string]string{
		"hw/Q1/anna-li.raft, hw/Q2/anna-li.raft, hw/late/anna-li.raft": "",
		"hw/north/Anna Li/a.raft, hw/south/Anna Li/a.raft":             "hw/north/Anna Li, hw/south/Anna Li",
		"hw/lianna_1_1000_a.raft, hw/lianna_2_1001_a.raft":             "hw/lianna_1_1000_a.raft, hw/lianna_2_1001_a.raft",
	} {
		notes := filepath.ToSlash(strings.Join(MatchClass(parseFiles(files), listed[1:2], nil).Notes, "\n"))
		if got, _, _ := strings.Cut(strings.TrimPrefix(notes, "Anna Li: one row joins "), ";"); got != want {
			t.Errorf("%s: the notes are %q, want the places %q", files, notes, want)
		}
	}
}
