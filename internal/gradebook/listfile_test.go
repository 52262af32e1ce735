package gradebook

import (
	"fmt"
	"strings"
	"testing"

	"raftviz/cluster/say"
)

// describePeople returns "Anna Li=ali; Ben".
func describePeople(people []Person) string {
	return strings.Join(say.Each(people, func(p Person) string { return strings.Join(append([]string{p.Name}, p.IDs...), "=") }), "; ")
}

func TestAClassListIsReadAsTeachersHaveIt(t *testing.T) {
	for want, texts := range map[string][]string{
		"Anna Li; José García": {
			"Anna Li\nJosé García",
			"#,Name,Group\n1,Anna Li,A\n2,José García,B\n",
			"Nr,Name\n1,Anna Li\n#,Eva Kern\n2,José García\n",
			"#,Name\n#,Eva Kern\n1,Anna Li\n2,José García\n",
			"#,Eva Kern\n1,Anna Li\n#,Tom Kern\n2,José García\n",
			"Nr,Name\n#,Anna Li\n#,José García\n",
			"Anna Li,Student\nJosé García,Student\n",
			"Students\nFirst name,Last name\nAnna,Li\nJosé,García\n",
			"# week 5\nStudents:\n\n  Anna\u00a0Li \n\nJosé  García\n\n",
			"Name\nAnna Li\nJosé García\nTotal: 2\n",
			"1. Anna Li\n2. José García\n",
			"1,Anna,Li\n2,José,García\n",
			"Anna\tLi\nJosé\tGarcía\n",
			"sep=;\nName;Vorname\nLi;Anna\n;\nName;Vorname\nGarcía;José\n",
			"Class list, spring\n\nSURNAME , first_name,Group\n\"Li\", \"Anna\",A\nGarcía,José\n",
			"```\nName,Surname\nAnna,Li\nJosé,García\n```\n",
			"Full name|Last name\nAnna Li|Li\nJosé García|García\n",
		},
		"Li, Anna; García, José": {"Li, Anna\nGarcía, José\n", "Student\nLi, Anna\n\"García, José\"\n"},
		"Anna Li=ali; David Roy=dr": {
			"Name,,Student ID\nFirst,Last,\nAnna,Li,ali\nDavid,Roy,dr\n",
			"Name,,Login\nLast,First,(short)\nLi,Anna,ali\nRoy,David,dr\n",
			"Person,,Matrikelnummer\nVorname,Nachname,\nAnna,Li,ali\nDavid,Roy,dr\n",
			"Students by number,,\n,Name,Login\n1,Anna Li,ali\n2,David Roy,dr\n",
			"Anna,Li,ali\nDavid,Roy,dr\n",
			"Anna Li (ali)\nDavid Roy <dr>\n",
			"Username,Last Name,First Name,End-of-Line Indicator\n#ali,Li,Anna,#\n#dr,Roy,David,#\n#ali,Li,Anna,#\n",
		},
		"Anna Li=a@example.edu": {"Anna Li a@example.edu", "First name,Last name,Contact\nAnna,Li,a@example.edu"},
		"Li, Anna=5511=0071": {
			"Student,ID,SIS User ID,\"Week 5\n(12)\"\n    Points Possible,,,2\n\"Li, Anna\",5511,=\"0071\",1\n\"Student, Test\",9,,\n",
		},
		"张三=2021001": {"2021001 张三", "2021001张三", "2.021.001;张三", "2.021001E+06;张三", "序号,学号,姓名\n1,2021001,张三", "名,姓,学号\n三,张,2021001"},
		"Anna Li=a@x.edu; Ben Roy=b@x.edu": {
			"Anna Li,a@x.edu,Student\nBen Roy,b@x.edu,Student\n",
			"Name,Email,,Name,Email\nAnna Li,a@x.edu,,Ben Roy,b@x.edu\n",
			"Name,Email,Tutor email\nAnna Li,a@x.edu,t@x.edu\nBen Roy,b@x.edu,a@x.edu\n",
			"Naam,E-mailadres,Rol\nAnna Li,a@x.edu,Student\nBen Roy,b@x.edu,Docent\n",
			"Last Name,First Name,Email Address,Week 5\nDate,,,21-Mar-2027\nPoints,,,2\nLi,Anna,a@x.edu,\nRoy,Ben,b@x.edu,\n",
		},
		"Sum Wing; Li Anna":             {"Sum,Wing\nLi,Anna\nSum,2\n"},
		"Anna Maria Li":                 {"Name,First name\nAnna Maria Li,Anna Maria\n"},
		"Yang Li=yl9":                   {"identifier,github_username,name\nYang Li,yl9,Leo\n"},
		"Participant 41=Participant 41": {"Identifier,Status,Grade\nParticipant 41,Submitted,\n"},
		"David; Sid":                    {"David\nSid\n"},
		"Wei Zhang; Wei Zhang":          {"Wei Zhang\nWei Zhang\n"},
		"Student 1; Student 2":          {"Student 1\nStudent 2\n"},
		"ali=ali; dr=dr":                {"Login\nali\ndr\n"},
		"a@example.edu=a@example.edu":   {"a@example.edu\n", "Email\na@example.edu\n"},
	} {
		for _, text := range texts {
			if list, err := ParseList("list", text, nil); err != nil || describePeople(list.People) != want {
				t.Errorf("%q has %q (%v), want %q", text, describePeople(list.People), err, want)
			}
		}
	}
}

func TestAnUnclearClassListIsRefused(t *testing.T) {
	for text, want := range map[string]string{
		"":                                   "list: the list has no student",
		"First name,Last name\n":             "list: the list has no student",
		"ssh-ed25519 AAAAC3 Anna Li\n":       "list: the file has SSH keys",
		"Name,Login\n\"Anna Li,ali\nBen,b\n": "list:2: a quotation mark is not closed",
		"Ben\nAnna,Li,Physics\n":             "list:2: it is unclear which cells are the name",
		"Imię,Adres\nAnna,a@example.edu\n":   "list:1: the headings are unknown",
	} {
		if _, err := ParseList("list", text, nil); !strings.HasPrefix(fmt.Sprint(err), want) {
			t.Errorf("%q gives %v, want %s", text, err, want)
		}
	}
}

func FuzzParseList(f *testing.F) {
	f.Add("First name;Last name;Login\nAnna;Li;ali\n", "hw/Li_Anna_ali_7/a.raft")
	f.Add("Anna Li\nAnna Li\n(\n", "hw/anna-li.raft")
	f.Fuzz(func(t *testing.T, text, path string) {
		list, err := ParseList("list", text, nil)
		people := list.People
		if err != nil || len(path) > 255 {
			return
		}
		class := MatchClass([]File{{Path: "hw/" + strings.ReplaceAll(path, ".", "_") + "x", Root: "hw"}}, people, nil)
		if len(distinct(class.Students)) != len(people) {
			t.Errorf("%d people have the rows %q", len(people), class.Students)
		}
	})
}
