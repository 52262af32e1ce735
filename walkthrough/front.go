package walkthrough

import (
	"cmp"
	"errors"
	"path"
	"regexp"
	"strings"

	"github.com/pelletier/go-toml/v2"

	"raftviz/cluster/say"
	"raftviz/cluster/script"
)

// fence is the line above and below the front matter.
var fence = regexp.MustCompile(`(?m)^[\t\p{Zs}]*\+\+\+[\t\p{Zs}]*$`)

// front is the front matter of a lesson, in TOML.
type front struct {
	Title    string   `toml:"title"`
	Lang     string   `toml:"lang"`
	Minutes  int      `toml:"minutes"`
	Cluster  string   `toml:"cluster,omitempty"`
	Needs    []string `toml:"needs,omitempty"`
	Withhold bool     `toml:"withhold,omitempty"`
}

const maxMinutes = 240

// split divides a lesson into the front matter and the text after it. In both results, each line has the same
// number as in the file, because empty lines replace the lines that were removed before it.
func split(source string) (matter, body string, err error) {
	fences := fence.FindAllStringIndex(source, 2)
	if len(fences) == 0 || strings.TrimSpace(source[:fences[0][0]]) != "" {
		return "", "", say.Errorf("a lesson begins with its front matter: a line +++, then title, lang, minutes and cluster in TOML, then a line +++")
	}
	if len(fences) == 1 {
		return "", "", say.Errorf("the front matter has no end; it ends with a line +++")
	}
	part := func(from, to int) string {
		return strings.Repeat("\n", strings.Count(source[:from], "\n")) + source[from:to]
	}
	return part(fences[0][1], fences[1][0]), part(fences[1][1], len(source)), nil
}

// front reads the front matter into the lesson.
func (p *parser) front(matter string) {
	if toml.Unmarshal([]byte(matter), new(map[string]any)) != nil {
		matter = say.NarrowCode(matter)
	}
	var f front
	d := toml.NewDecoder(strings.NewReader(matter)).DisallowUnknownFields()
	if err := d.Decode(&f); err != nil {
		p.tomlError(matter, err)
		return
	}
	l := p.lesson
	l.Title, l.Minutes, l.Needs = strings.TrimSpace(f.Title), f.Minutes, f.Needs
	l.Withholds = f.Withhold
	if l.Title == "" {
		p.wrong(1, say.Errorf("title is missing; it says what the lesson is about"))
	}
	if l.Minutes == 0 && lineOf(matter, "minutes") == 1 {
		p.wrong(1, say.Errorf("minutes is missing; it says how long the lesson takes, from 1 to %d", maxMinutes))
	} else if l.Minutes < 1 || l.Minutes > maxMinutes {
		p.wrong(lineOf(matter, "minutes"), say.Errorf("minutes is %d; allowed are 1-%d", l.Minutes, maxMinutes))
	}
	// A locale such as zh_CN is allowed, too.
	l.Language, _, _ = strings.Cut(strings.ReplaceAll(strings.ToLower(f.Lang), "-", "_"), "_")
	if f.Lang == "" {
		p.wrong(lineOf(matter, "lang"), say.Errorf("lang is missing; allowed are en and zh"))
	} else if l.Language != "en" && l.Language != "zh" {
		p.wrong(lineOf(matter, "lang"), say.Errorf("lang is %q; allowed are en and zh", say.Excerpt(f.Lang)))
	}
	at := lineOf(matter, "cluster")
	c, err := p.lines.Parse(strings.TrimSpace("cluster " + f.Cluster))
	p.wrong(at, err)
	l.Cluster = script.Line{Number: at, Command: c}
	if strings.Contains(matter, "#") { // it can have comments
		f.Cluster = strings.TrimSpace(strings.TrimPrefix(c.String(), "cluster"))
		values, _ := toml.Marshal(f) // it has only texts and numbers
		p.publish(1, strings.Count(matter, "\n"), "+++\n"+string(values))
	}
}

// tomlError adds an error of the TOML decoder to the errors of the lesson, with the line where it occurred.
func (p *parser) tomlError(matter string, err error) {
	unknown, hasUnknown := errors.AsType[*toml.StrictMissingError](err)
	at, hasPlace := errors.AsType[*toml.DecodeError](err)
	switch {
	case hasUnknown:
		for _, e := range unknown.Errors {
			row, _ := e.Position()
			p.wrong(row, say.Errorf("unknown setting %s; allowed are title, lang, minutes, cluster, needs, withhold", say.Excerpt(strings.Join(e.Key(), "."))))
		}
	case hasPlace:
		row, _ := at.Position()
		if _, value, _ := strings.Cut(strings.Split(matter, "\n")[row-1], "="); strings.IndexAny(strings.TrimSpace(value), "“”„‘’") == 0 {
			p.wrong(row, say.Errorf(`this quote is curly; write a text between two "`)) // the decoder names only its first byte
			return
		}
		const columns = 160 // the message can contain a key of any length
		p.wrong(row, errors.New(say.English(say.Cut(strings.TrimPrefix(at.Error(), "toml: "), columns))))
	default:
		p.wrong(1, err)
	}
}

// lineOf returns the number of the line with a setting, 1 if it is missing.
func lineOf(matter, setting string) int {
	for i, line := range strings.Split(matter, "\n") {
		if name, _, ok := strings.Cut(line, "="); ok && strings.TrimSpace(name) == setting {
			return i + 1
		}
	}
	return 1
}

// number matches the number before the name in a file's name, such as "03-ready.md".
var number = regexp.MustCompile(`^[0-9]+[-_. ]+`)

// nameOf returns the name of the lesson in a file: "ready" for "course/03-ready.md".
func nameOf(file string) string {
	return cmp.Or(number.ReplaceAllString(stemOf(file), ""), stemOf(file))
}

// stemOf returns the name of a file without its folder and its ending.
func stemOf(file string) string {
	base := path.Base(strings.ReplaceAll(file, `\`, "/"))
	return strings.TrimSuffix(base, path.Ext(base))
}
