package gradebook

import (
	"fmt"
	"math/rand/v2"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"raftviz/cluster/say"
)

// exports have an ID in each path, so they tell students with the same name apart.
var exports = []string{
	"{First} {Last}_{id}_assignsubmission_file/{own}", "{last}{first}_{id}_99{id}_{own}", "Quux_5_{login}_attempt_2027-03-20-16-42-07_{own}",
	"{id}-88123 - {First} {Last} - Mar 21, 2027 441 PM/{own}", "{Last}_{First}_{login}_7{id}/{own}", "{Last}, {First}({login})/{own}",
	"quux-{login}/{own}", "{id}-{First} {Last}.zip/{own}", "{login}@example.edu/{own}",
}

// byName have only names.
var byName = []string{"{First} {Last}/{own}", "quux-{first}-{last}", "{own} - {First} {Last}"}

type pupil struct{ first, last, login, id string }

func (p pupil) person() Person {
	return Person{Name: p.first + " " + p.last, IDs: []string{p.login + "@example.edu", p.id}}
}

func (p pupil) file(layout, own string) File {
	lower := func(name string) string { return strings.ToLower(strings.ReplaceAll(name, " ", "-")) }
	path := strings.NewReplacer("{First}", p.first, "{Last}", p.last, "{first}", lower(p.first), "{last}", lower(p.last),
		"{login}", p.login, "{id}", p.id, "{own}", own).Replace(layout)
	if strings.HasPrefix(layout, "{last}{first}") {
		path = strings.ReplaceAll(path, "-", "")
	}
	return File{Path: filepath.Join("hw", path+".raft"), Root: "hw"}
}

// drawPupils returns people with similar logins, names within names, and, if the layout has IDs, the same names.
func drawPupils(r *rand.Rand, layout string) (all []pupil) {
	for len(all) < 12 {
		p := pupil{first: pick(r, "Anna", "Anna Maria", "Jan", "Jana", "Natalie"), last: pick(r, "Li", "Li Berg", "Lin", "Novak"), id: fmt.Sprint(4100 + len(all))}
		p.login = pick(r, "", "", "", "a_") + strings.ToLower(p.first[:1]+p.last[:2]) + pick(r, "", "", "2", "_2", ".3", "-dev")
		isTaken := func(q pupil) bool {
			return p.login == q.login || slices.Contains(byName, layout) && p.person().Name == q.person().Name
		}
		if !slices.ContainsFunc(all, isTaken) {
			all = append(all, p)
		}
	}
	return all
}

func TestNoMarkIsWrongWithoutADoubtAndACompleteExportHasNone(t *testing.T) {
	for seed := range uint64(200) {
		r := rand.New(rand.NewPCG(seed, 0))
		layout, isComplete := pick(r, slices.Concat(exports, byName)...), seed%3 == 0
		pupils := drawPupils(r, layout)
		listed, absent := len(pupils), 0
		if !isComplete {
			listed, absent = listed-3, 2
		}
		files := say.Each(pupils[absent:], func(p pupil) File {
			if !isComplete && r.IntN(5) == 0 { // a copy of another's file
				return p.file(layout, pick(r, pupils...).person().Name)
			}
			return p.file(layout, pick(r, "task1", "my idea", "zork", p.login))
		})
		class := MatchClass(files, say.Each(pupils[:listed], pupil.person), nil)
		truth := append(class.Students, "", "", "")[absent:]
		for i, f := range files {
			doubt, isDoubted := class.Doubts[i]
			if isComplete && isDoubted || class.Authors[i] != truth[i] && !isDoubted {
				t.Errorf("seed %d: %s of %q counts for %q; the doubt is %q", seed, f.Path, truth[i], class.Authors[i], doubt.Reason)
			}
		}
	}
}
