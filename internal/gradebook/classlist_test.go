package gradebook

import (
	"cmp"
	"path/filepath"
	"slices"
	"strings"
	"testing"
)

var listed = []Person{
	{Name: "José García", IDs: []string{"jg@example.edu", "2027"}, Line: 1},
	{Name: "Anna Li", IDs: []string{"ali", "1"}, Line: 2},
	{Name: "Anna Meier", IDs: []string{"anna"}, Line: 3},
	{Name: "Wei Zhang", IDs: []string{"physics", "wz1", "5511"}, Line: 4},
	{Name: "Wei Zhang", IDs: []string{"physics", "wz2", "Participant 77", "wei.zhang@example.edu"}, Line: 5},
	{Name: "Wei Li", IDs: []string{"wli"}, Line: 6},
	{Name: "Li Wei", IDs: []string{"lw", "final", "Toby"}, Line: 7},
	{Name: "Ben", Line: 8},
	{Name: "Ben", Line: 9},
	{Name: "张三", IDs: []string{"2021001"}, Line: 10},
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
		nobody + "; a part of the name fits José García":                                   {"hw/jose.raft"},
		"it names Anna Li, but was uploaded by Anna Li Wang, who is not in the class list": {"hw/Anna Li Wang_7_assignsubmission_file_b.raft"},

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
			if got := cmp.Or(class.Authors[0], class.Doubts[0].Reason); got != want {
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

func TestAFileCountsIsListedOrCountsForNobody(t *testing.T) {
	people := []Person{
		{Name: "Anna Li", IDs: []string{"ali", "20270101"}}, {Name: "Jan Novak", IDs: []string{"jnovak", "Teilnehmer/in4102"}},
		{Name: "Jana Roth", IDs: []string{"jnovak_2", "20270102"}}, {Name: "Wei Xu", IDs: []string{"70103"}}, {Name: "Xu Wei"},
		{Name: "Ada Maria Roy"},
	}
	const at = "_attempt_2027-03-21-10-59-59_a.raft"
	// The result is that of the first file. "?" marks a doubt.
	for want, cases := range map[string][]string{
		"Anna Li": {
			"hw/hw_1_2027_anna-li.raft", "hw/anna-li-quux.raft, hw/jan-novak-quux.raft", "hw/Anna Li/quux.raft", "hw/quux - Anna Li.raft",
			"hw/Q1/anna-li.raft, hw/Q2/anna-li.raft, hw/late/anna-li.raft", "hw/Eva Kern/ali.raft, hw/Eva Kern/jnovak.raft",
			"hw/Wei Xu/ali.raft, hw/Wei Xu/jnovak.raft", "hw/Anna Li_20270188_assignsubmission_file/Big Plan.raft", "hw/anna+li.raft",
			"hw/lianna_31000001_9001_a, hw/rothjana_31000002_9002_a, hw/novakjan_31000003_9003_a",
		},
		"Jana Roth": {"hw/Week 5_jnovak_2" + at, "hw/jnovak_2/a.raft"},
		"Wei Xu":    {"hw/0070103.raft", "hw/wei-xu.raft, hw/anna-li.raft"},
		"Anna Li?": {
			"hw/anna-li-wang.raft", "hw/Anna Li Wang/b.raft", "hw/ali_2/a.raft", "hw/Week 5_b_ali" + at, "hw/20270101-赵强.raft",
			"hw/anna-li-li.raft", "hw/2027018-anna-li.raft, hw/20270102-jana-roth.raft",
			"hw/Extra Credit/ali.raft, hw/jnovak.raft", "hw/Extra Credit/ali/a.raft, hw/jnovak/a.raft",
			"hw/nsmith/anna-li.raft", "hw/ali.raft|Eva Kern", "hw/anna-li - Eva Kern.raft", "hw/20270188-anna-li.raft",
			"hw/Group A/Anna Li/a.raft, hw/Group B/Anna Li/a.raft", "hw/lianna_1_1000_a.raft, hw/lianna_2_1001_a.raft",
		},
		"Jana Roth?":     {"hw/jnovak_2.raft, hw/ali_2.raft"},
		"Ada Maria Roy?": {"hw/Ada Roy/ada-maria-roy.raft"},
		"Wei Xu?":        {"hw/wei-xu.raft, hw/li-anna.raft"},
		"?": {
			"hw/Natalie Smith_1234_assignsubmission_file/anna-li.raft", "hw/Natalie Smith/anna-li.raft, hw/jnovak/a.raft", "hw/Week 5_jnovak_3" + at,
			"hw/Jan Novak_4103_assignsubmission_file/a.raft", "hw/20270188-anna-li.raft, hw/20270102-jana-roth.raft",
			"hw/DS_Week_5_2027/Eva Kern_9_assignsubmission_file/ali.raft",
			"from Anna Li/nora/a.raft, from Anna Li/jnovak/a.raft", "hw/Week 5_zed" + at + "|Anna Li, hw/Week 5_jnovak" + at,
		},
	} {
		for _, files := range cases {
			class := MatchClass(parseFiles(files), people, nil)
			name, isDoubted := strings.CutSuffix(want, "?")
			if doubt := class.Doubts[0]; class.Authors[0] != name || isDoubted != (len(doubt.Students) > 0) {
				t.Errorf("%s counts for %q with the doubt %q, want %s", files, class.Authors[0], doubt, want)
			}
		}
	}
}
