package gradebook

import (
	"fmt"
	"math/rand/v2"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"raftviz/cluster/labtest"
	"raftviz/cluster/say"
)

// parseFiles reads a list of "path|student|key". The first folder of a path is the given one.
func parseFiles(list string) (files []File) {
	for file := range strings.SplitSeq(list, ", ") {
		fields := strings.Split(file+"||", "|")
		root, _, _ := strings.Cut(file, "/")
		files = append(files, File{Path: filepath.FromSlash(fields[0]), Root: root, Student: fields[1], Key: fields[2]})
	}
	return files
}

var classKeys = []Key{{"k1", "Anna Li"}, {"k2", "Ben"}, {"k3", "Anna Li"}, {"a", ""}}

func TestEachFileBelongsToItsStudent(t *testing.T) {
	for files, want := range map[string]string{
		"hw/anna.raft, hw/anna (1).RAFT.txt, hw/anna-task2.raft, hw/anna-2.raft": "anna, anna, anna, anna-2",
		"hw/anna/1.raft, hw/anna/old/1.raft, hw/bob/1.raft":                      "anna, anna, bob",
		"hw/zip/week5/anna/1.raft, hw/zip/week5/bob/1.raft":                      "anna, bob",
		"hw/late/Dan.raft, hw/Late 2/mei/Task 1/a.raft":                          "Dan, mei",
		"anna/me.raft, bob/task1.raft, bob/Carl.raft, hw/me.raft, ./hw.raft":     "anna, bob, Carl, me, hw",
		"home/anna-li.raft, hw/1.raft|Anna Li|k1":                                "Anna Li, Anna Li",
		"hw/1.raft|ANNA LI, hw/2.raft|Anna Li, hw/3.raft|anna_ li\u200b":         "Anna Li, Anna Li, Anna Li",
		"hw/Zoe\u0308.raft, hw/1.raft|zoë, hw/2.raft|Li Nan, hw/3.raft|Lin An":   "zoë, zoë, Li Nan, Lin An",
		"hw/1.raft|Li|k1, hw/2.raft|Li|k2, hw/a/3.raft|Li":                       "Li, Li, Li",
		"hw/1.raft|Ana|k1, hw/2.raft|Anna|k1, hw/ben.raft|-|k1":                  "Ana, Anna, ben",
		"hw/张三_7_assignsubmission_file_/a, hw/张三_8_assignsubmission_file_a.raft": "张三 (7), 张三 (8)",
		"hw/Bob_7_assignsubmission_file/a.raft, hw/Bob.raft":                     "Bob (7), Bob (no number)",
		"hw/Bob_7_assignsubmission_file/copied.raft|Anna|k1":                     "Bob",
		"hw/lianna_12_34567_a.raft, hw/lianna_LATE_12_34568_b.raft":              "lianna, lianna",
		"hw/Week 5_ali_attempt_2026-03-01-10-11-12_a.raft, hw/ali.raft":          "ali, ali",
		"hw/\xd5\xc5.raft, hw/\xcd\xf5.raft":                                     `\xd5\xc5, \xcd\xf5`,
	} {
		if got := strings.Join(newClass(parseFiles(files), nil).Authors, ", "); got != want {
			t.Errorf("%s: the students are %s, want %s", files, got, want)
		}
	}
}

func TestTheTeachersKeysGiveTheNames(t *testing.T) {
	for files, want := range map[string]string{
		"hw/1.raft|Ana|k1, hw/2.raft|Ben|k3, hw/3.raft|Carl|a":                    "Anna Li, Anna Li, key-ca978112",
		"hw/1.raft|BEN|k9, hw/2.raft|Carl|k9":                                     "Ben, Carl",
		"hw/cs101/anna_li/raft/1.raft, hw/resent/ben.raft, hw/ben/Anna Li.raft":   "Anna Li, Ben, Ben",
		"hw/Ben_7_assignsubmission_file/copied.raft|Anna Li|k1, hw/1.raft|Ben|k2": "Ben, Ben",
	} {
		if got := strings.Join(newClass(parseFiles(files), classKeys).Authors, ", "); got != want {
			t.Errorf("%s: the students are %s, want %s", files, got, want)
		}
	}
	twice := newClass(parseFiles("hw/1.raft|Ben|k1"), []Key{{"k1", "Anna"}, {"k1", "Ben"}})
	if got := fmt.Sprint(twice.Authors, twice.Students); got != "[Anna] [Anna Ben]" {
		t.Errorf("with one key on two lines, the author and the rows are %s", got)
	}
}

func TestOneNameOfTheKeysInTheNameOfAFileIsItsStudent(t *testing.T) {
	keys := []Key{{"k1", "Anna Li"}, {"k2", "Li"}, {"k3", "Li Wei"}, {"k4", "O'Neil, Bob"}, {"k5", "Anna Li"}, {"k6", "?"}, {"k7", "राम"},
		{"k8", "J. Doe"}, {"k9", "J Doe"}, {"k0", "7"}}
	for file, want := range map[string]string{
		"anna-li-week5-task1.raft": "Anna Li", "task2-anna-li.raft": "Anna Li", "resent/Week5.ANNA.LI+2.raft": "Anna Li",
		"week5-li.raft": "Li", "li-week5-li.raft": "Li", "hw_li_wei.raft": "Li Wei", "o-neil-bob+votes.raft": "O'Neil, Bob",
		"li/from-anna-li.raft": "Li", "from-anna-li.raft|Carl": "Carl", "j-doe.raft": "J Doe", "राम-1.raft": "राम",
		// These have no name, or several.
		"lin-week5.raft": "lin-week5", "li2.raft": "li2", "रामा.raft": "रामा", "!.raft": "!", "carl (7).raft": "carl",
		"anna-li-wei.raft": "anna-li-wei", "li-and-anna-li.raft": "li-and-anna-li", "j-doe-1.raft": "j-doe-1",
		"anna-li-and-li.raft": "anna-li-and-li",
	} {
		if got := newClass(parseFiles("hw/"+file), keys).Authors[0]; got != want {
			t.Errorf("%s: the student is %s, want %s", file, got, want)
		}
	}
}

func TestNotesSayWhatWasJoinedIgnoredOrGuessed(t *testing.T) {
	const advice = "; give different people different names"
	ben := []Key{{"k2", "Ben"}}
	for _, tt := range []struct {
		files string
		keys  []Key
		want  []string
	}{
		{"hw/1.raft|Li|k1, hw/2.raft|Li|k1, hw/3.raft|Li, hw/4.raft|Ben|k2", nil, nil},
		{"hw/1.raft|Ben|k2", ben, nil},
		{"hw/li.raft, hw/ben/a.raft", nil, []string{"names that are guessed from files: li", "names that are guessed from folders: ben"}},
		{"hw/1.raft|Li|k1, hw/2.raft|Li|k2", nil, []string{"Li: one row joins the keys k1, k2" + advice}},
		{"hw/1.raft|Li, hw/2.raft|LI", nil, []string{`Li: one row joins the spellings "LI", "Li"` + advice}},
		{"a/1.raft|Li, b/1.raft|Li", nil, []string{"Li: one row joins the folders a, b; " + askForList}},
		{"hw/1.raft|Li|k1, hw/2.raft|Ben|k1", nil, []string{"several students have the key k1: Li, Ben"}},
		{"./li_1_1000_a, ./li_2_1001_a", nil, []string{"students with the same name, whom a platform's numbers keep apart: li (1), li (2)"}},
		{"./Ben_1_1000_a||k2, ./Ben_2_1001_a||k2", ben, []string{"Ben: one row joins the numbers 1, 2" + advice}},
		{"./1.raft|Li|k2", ben, []string{filepath.FromSlash("./1.raft") + " counts for Ben; the name Li in its header is ignored"}},
		{"hw/1.raft|Li", ben, []string{"students without a file: Ben", "names that are not in the file of keys: Li"}},
		{"hw/week5-ben.raft", ben, []string{"names that are guessed from files: Ben", "students with a file that has none of their keys: Ben"}},
		{"hw/1.raft|Ben", ben, []string{"students with a file that has none of their keys: Ben"}},
	} {
		if got := newClass(parseFiles(tt.files), tt.keys).Notes; !slices.Equal(got, tt.want) {
			t.Errorf("%s: the notes are %q, want %q", tt.files, got, tt.want)
		}
	}
}

// attempt is a file with its points for one task.
type attempt struct {
	File
	task, points int
}

func pick[T any](r *rand.Rand, from ...T) T { return from[r.IntN(len(from))] }

// nextAttempt returns a new file, or a copy of an earlier one with another path, name, key or result.
func nextAttempt(r *rand.Rand, earlier []attempt) attempt {
	name := func() string { return pick(r, "Anna Li", "anna-li", "ANNA  LI", "Ben", "ben", "张三", "late") }
	path := ""
	for range r.IntN(4) {
		export := fmt.Sprintf("%s_%d_assignsubmission_file", name(), r.IntN(2))
		path = filepath.Join(path, pick(r, name(), name(), export, "late", "cs101", "task 1"))
	}
	root := pick(r, "hw", "hw", "Ben")
	path = filepath.Join(root, path, pick(r, name(), "week5-"+name(), name()+"+"+name(), "a", "task1")+pick(r, ".raft", " (1).raft", "-task2.raft"))
	fresh := attempt{File{Path: path, Root: root, Student: pick(r, "", name()), Key: pick(r, "", "k1", "k2", "k3", "k9", "a")}, r.IntN(3), r.IntN(2)}
	if len(earlier) == 0 {
		return fresh
	}
	copied := pick(r, earlier...)
	copied.Path, copied.Root = fresh.Path, fresh.Root
	renamed, rekeyed, failed := copied, copied, copied
	renamed.Student, rekeyed.Key, failed.points = fresh.Student, fresh.Key, 0
	return pick(r, fresh, copied, renamed, rekeyed, failed)
}

func bookOf(attempts []attempt, keys []Key) (*Book, Class) {
	class := newClass(say.Each(attempts, func(a attempt) File { return a.File }), keys)
	b := New(make([]string, 3))
	for _, student := range class.Students {
		b.Add(student, 0, nil)
	}
	for i, a := range attempts {
		b.Add(class.Authors[i], a.task, []int{a.points})
	}
	return b, class
}

// keepsRow reports whether a book still has a student with at least their points. The row can have another spelling, or a
// platform's number. A row with the plain name must be theirs.
func keepsRow(b *Book, student string, points int) bool {
	rows := slices.DeleteFunc(b.Students(), func(row string) bool { return folded(row) != folded(student) })
	if len(rows) == 0 {
		rows = slices.DeleteFunc(b.Students(), func(row string) bool { return !strings.HasPrefix(folded(row), folded(student)+" (") })
	}
	return slices.ContainsFunc(rows, func(row string) bool { return b.Total(row) >= points })
}

func TestAddingAFileNeverLowersPointsOrRemovesARow(t *testing.T) {
	for seed := range uint64(labtest.Size(30, 200)) {
		r := rand.New(rand.NewPCG(seed, 0))
		keys := pick(r, nil, classKeys)
		var attempts []attempt
		before, _ := bookOf(nil, keys)
		for range 10 {
			attempts = slices.Insert(attempts, r.IntN(len(attempts)+1), nextAttempt(r, attempts))
			after, class := bookOf(attempts, keys)
			for _, student := range before.Students() {
				if !keepsRow(after, student, before.Total(student)) {
					t.Fatalf("seed %d: %s had %d points; the rows are now %v for %v", seed, student, before.Total(student), after.rows, attempts)
				}
			}
			if names := distinct(say.Each(after.Students(), folded)); len(names) != len(class.Students) {
				t.Fatalf("seed %d: the students %q do not have one row and one name each", seed, class.Students)
			}
			before = after
		}
	}
}
