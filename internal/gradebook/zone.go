package gradebook

import (
	"regexp"
	"slices"
	"strings"
	"time"
	_ "time/tzdata" // a teacher's machine can lack the zones

	"golang.org/x/text/cases"
	"golang.org/x/text/language"

	"raftviz/cluster/say"
)

// maxOffsetHours is the largest distance of a zone from UTC.
const maxOffsetHours = 14

var (
	// latinWord matches a word, or a name with slashes such as "America/Port-au-Prince".
	latinWord = regexp.MustCompile(`(?i)\b[a-z][a-z_]*((/[a-z][\w+-]*)+|\b)`)
	dateWord  = regexp.MustCompile(`(?i)^(at|of|(jan|feb|mar|apr|may|jun|jul|aug|sep|oct|nov|dec|mon|tue|wed|thu|fri|sat|sun)[a-z]*)$`)
	// abbreviation matches a name such as "CEST" or "ChST".
	abbreviation = regexp.MustCompile(`^[A-Z][A-Za-z]{0,3}[A-Z]$`)

	// abbreviations has the hours east of UTC for the abbreviations of the zone database. Those with several usual meanings
	// are in ambiguous. PST and CDT mean the zones of North America.
	abbreviations = map[string]float64{
		"AOE": -12, // anywhere on earth
		"SST": -11, "HST": -10, "HDT": -9, "AKST": -9, "AKDT": -8, "PST": -8, "PDT": -7, "MST": -7, "MDT": -6, "CDT": -5,
		"EST": -5, "EDT": -4, "AST": -4, "ADT": -3, "NST": -3.5, "NDT": -2.5,
		"WEST": 1, "BST": 1, "WAT": 1, "CEST": 2, "MEST": 2, "CAT": 2, "SAST": 2, "EEST": 3, "EAT": 3, "IDT": 3, "MSK": 3,
		"PKT": 5, "WIB": 7, "WITA": 8, "HKT": 8, "AWST": 8, "WIT": 9, "JST": 9, "KST": 9, "ACST": 9.5, "AEST": 10, "CHST": 10,
		"ACDT": 10.5, "AEDT": 11, "NZST": 12, "NZDT": 13,
	}
	ambiguous = []string{"CST", "IST"}
	// regions has the short names that stand for both summer and winter time.
	regions = map[string]string{"ET": "America/New_York", "CT": "America/Chicago", "MT": "America/Denver", "PT": "America/Los_Angeles"}
)

// FormatMoment returns a text that ParseMoment reads as the same moment. It adds the abbreviation of the zone only if that
// alone has the same meaning.
func FormatMoment(t time.Time, local *time.Location) string {
	text := t.Format("Monday 2006-01-02 15:04:05 UTC-07:00")
	name, _ := t.Zone()
	if !abbreviation.MatchString(name) || name == "UTC" {
		return text
	}
	if read, err := ParseMoment(t.Format(time.DateTime)+" "+name, local); err != nil || !read.Equal(t) {
		return text
	}
	return text + " (" + name + ")"
}

// cutZoneName returns a text without the words that are no part of a date, and these words. They are the name of its zone.
func cutZoneName(text string) (rest, name string) {
	var words []string
	rest = latinWord.ReplaceAllStringFunc(text, func(word string) string {
		if dateWord.MatchString(word) {
			return word
		}
		words = append(words, word)
		return " "
	})
	return rest, strings.Join(words, " ")
}

// findZone returns the zone for the groups of offsetPattern, or else for a name. local is the moment in the default zone.
func findZone(offset []string, name string, local time.Time) (*time.Location, error) {
	zone := zoneNamed(name, local)
	if offset != nil && (zone != nil || abbreviation.MatchString(name)) {
		return zoneAt(offset)
	}
	switch {
	case zone != nil:
		return zone, nil
	case slices.Contains(ambiguous, strings.ToUpper(name)):
		return nil, say.Errorf("the zone %q has several meanings", name)
	}
	return nil, say.Errorf("the zone %q is unknown", name)
}

func zoneAt(offset []string) (*time.Location, error) {
	hours, minutes := number(offset[2]), number(offset[3])
	if hours > maxOffsetHours || minutes >= 60 {
		return nil, say.Errorf("the zone %q is unknown", strings.TrimSpace(offset[0]))
	}
	sign := number(offset[1] + "1")
	return time.FixedZone("", sign*(hours*hourSeconds+minutes*60)), nil
}

// zoneNamed returns nil for an unknown name. An abbreviation such as CST has several meanings, so the local one comes first.
func zoneNamed(name string, local time.Time) *time.Location {
	upper := strings.ToUpper(name)
	localName, _ := local.Zone()
	switch upper {
	case "Z", "UTC", "GMT":
		return time.UTC
	case "", strings.ToUpper(localName):
		return local.Location()
	}
	if zone := loadZone(name); zone != nil {
		return zone
	}
	if otherSeason, seconds := local.AddDate(0, 6, 0).Zone(); upper == otherSeason {
		return time.FixedZone(name, seconds)
	}
	if hours, ok := abbreviations[upper]; ok {
		return time.FixedZone(name, int(hours*hourSeconds))
	}
	return nil
}

// loadZone looks a name up in the zone database, also "europe/berlin" and "America/New York".
func loadZone(name string) *time.Location {
	upper := strings.ToUpper(name)
	if region, ok := regions[upper]; ok {
		name = region
	}
	withCapitals := cases.Title(language.English).String(strings.ReplaceAll(name, "_", " "))
	for _, spelling := range []string{name, upper, withCapitals} {
		if zone, err := time.LoadLocation(strings.ReplaceAll(spelling, " ", "_")); err == nil {
			return zone
		}
	}
	return nil
}
