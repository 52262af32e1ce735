package gradebook

import (
	"fmt"
	"strings"
	"testing"

	"raftviz/cluster/say"
)

// matchList returns for whom each file counts, and then the rows. "?" marks a doubt.
func matchList(t *testing.T, text, paths string) string {
	t.Helper()
	list, err := ParseList("list", text, nil)
	if err != nil {
		t.Fatal(err)
	}
	files := parseFiles(paths)
	people, _ := ChooseStudents(files, list.People, nil)
	class := MatchClass(files, people, nil)
	for i := range class.Doubts {
		class.Authors[i] += "?"
	}
	return strings.Join(class.Authors, ", ") + fmt.Sprintf(" of %d", len(class.Students))
}

func TestAPreferredFirstNameAloneIsADoubt(t *testing.T) {
	const students = "\nAlexander Petrov,Alexander\nAlexandra Kim,Alex\nWei Li,Toby\nJan Novak,Max\nMaximilian Roth,\nYu Chen,Amy Chen\n"
	for _, heading := range []string{"Preferred Name", "preferred_first_name"} {
		for path, want := range map[string]string{
			"hw/alex.raft":            "?",
			"hw/toby.raft":            "Wei Li?",
			"hw/a.raft|Toby":          "Wei Li?",
			"hw/alexander.raft":       "Alexander Petrov?",
			"hw/alex-kim.raft":        "Alexandra Kim",
			"hw/Kim, Alex/a":          "Alexandra Kim",
			"hw/amy-chen.raft":        "Yu Chen",
			"hw/Wei Li/toby":          "Wei Li",
			"hw/Wei Li/alex-kim.raft": "?",
			"hw/Maximilian Roth_7_assignsubmission_file/max.raft": "Maximilian Roth",
			"hw/Week 5_toby_attempt_2027-03-25-16-42-07_a.raft":   "Wei Li?",
		} {
			path = strings.ReplaceAll(path, ", ", ",") // a comma and a blank separate files
			if got := matchList(t, "Name,"+heading+students, path); got != want+" of 6" {
				t.Errorf("with %q, %s counts for %q, want %q", heading, path, got, want)
			}
		}
	}
	if got := matchList(t, "Name,Preferred login\nWei Li,toby\n", "hw/toby.raft"); got != "Wei Li of 1" {
		t.Errorf("a preferred login gives %q", got)
	}
}

func TestAHeadingThatOnlyEndsInIDNeedsValuesThatLookLikeIDs(t *testing.T) {
	for column, isID := range map[string]bool{
		"ID Al Bo": true, "NetID Al Bo": true, "OrgDefinedId Al Bo": true, "student_id Al Bo": true, "Identifier Al Bo": true,
		"netid ali bst": true, "UID 1001 1002": true, "NETID ALI BST": true,
		"Resident Yes No": false, "Resident Berlin Paris": false, "Paid yes no": false, "VALID TRUE FALSE": false,
		"Hybrid remote remote": false, "Paid 2027-03-01 2027-03-02": false, "Aid 0 1": false,
	} {
		cells := strings.Fields(column)
		list, err := ParseList("list", fmt.Sprintf("Name,%s\nAnna Li,%s\nBob Stone,%s\n", cells[0], cells[1], cells[2]), nil)
		if err != nil || (list.People[1].IDs != nil) != isID {
			t.Errorf("the column %q gives %s (%v)", column, describePeople(list.People), err)
		}
	}
}

func TestAGroupedNumberFitsAsItIsWrittenAndJoined(t *testing.T) {
	for id, joined := range map[string]string{"301 234 567": "301234567", "1.234.567": "1234567", "1'234'567": "1234567"} {
		for _, headings := range []string{"Name;Student ID\n", ""} {
			for _, name := range []string{id, joined} {
				if got := matchList(t, headings+"Bob Wu;"+id, "hw/"+name+".raft"); got != "Bob Wu of 1" {
					t.Errorf("with the ID %s, %s.raft counts for %q", id, name, got)
				}
			}
		}
	}
}

func TestTheFilesShowWhetherRepeatedHeadingsHaveMoreStudents(t *testing.T) {
	const adjoining, apart = "Name,Email,Name,Email\nAda Roy,a@x.edu,Max Power,m@x.edu\n", "Name,,Name\nAda Roy,,Max Power\n"
	for _, c := range []struct{ list, paths, want string }{
		{adjoining, "hw/Max Power/ada-roy.raft, hw/Max Power/a@x.edu.raft", "Ada Roy, Ada Roy of 1"},
		{adjoining, "hw/ada-roy.raft", "Ada Roy of 1"},
		{adjoining, "hw/ada-roy.raft, hw/max-power.raft", "Ada Roy, Max Power of 2"},
		{apart, "hw/ada-roy.raft", "Ada Roy of 2"},
		{apart, "hw/Max Power/ada-roy.raft, hw/Max Power/roy-ada.raft", "Ada Roy, Ada Roy of 1"},
		{"Name,Name\nAda Roy,Max Power\nBen Wu,\n", "hw/ada-roy.raft", "Ada Roy of 3"},
	} {
		if got := strings.ReplaceAll(matchList(t, c.list, c.paths), "?", ""); got != c.want {
			t.Errorf("%q with %s gives %q, want %q", c.list, c.paths, got, c.want)
		}
	}
	list, _ := ParseList("list", adjoining, nil)
	if _, notes := ChooseStudents(nil, list.People, nil); !strings.Contains(fmt.Sprint(notes), "Max Power") {
		t.Errorf("the notes are %q", notes)
	}
}

func TestRoundedIDsAreNamedAndNotUsed(t *testing.T) {
	for _, text := range []string{"Name,ID\nWei Li,2.02701E+11\nWei Li,2.02701E+11\n", "Wei Li;2,02701E+11\nWei Li;2E+11\n"} {
		list, err := ParseList("list", text, nil)
		if notes := say.English(say.Join(list.Notes, "\n")); err != nil || describePeople(list.People) != "Wei Li; Wei Li" || !strings.Contains(notes, "lost digits") {
			t.Errorf("%q gives %s (%v) with the notes %s", text, describePeople(list.People), err, notes)
		}
	}
	if _, err := ParseList("list", "ID\n2.02701E+11\n", nil); !strings.Contains(fmt.Sprint(err), "lost digits") {
		t.Errorf("the error is %v", err)
	}
}
