package main

import (
	"bytes"
	"encoding/json"
	"fmt"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"raftviz/cluster/labtest"
)

// correctedFields are the fields that are empty on purpose, because the value in f015e866 was wrong. The key is the
// beginning of a line in filled.txt.
var correctedFields = map[string]string{
	// No line shows that the fault has ended. f015e866 gave the time of its last symptom.
	"lease incidents[lease]":                     "end",
	"network-cut-refused incidents[network-cut]": "end",
	"network-one-way incidents[network-one-way]": "end",
	"split-votes incidents[killed]":              "end",
	// The members that came back were restarted, and these incidents have the fields.
	"rolling-restart incidents[stopped]": "end newLeader newTerm",
}

// Each line of filled.txt names an input, an object in its JSON, and the fields in it that were not empty in a release.
func TestReleasedFieldsStayFilled(t *testing.T) {
	t.Parallel()
	if commit, dir, ok := strings.Cut(*release, "="); ok {
		text := filledFieldsOf(t, filepath.Join(dir, "raftviz")).String()
		if err := os.WriteFile(filepath.Join("testdata/released", commit, "filled.txt"), []byte(text), 0o644); err != nil {
			t.Fatal(err)
		}
		return
	}
	labtest.OnlyLong(t)
	now := filledFieldsOf(t, "raftviz")
	for _, dir := range releases(t) {
		if filepath.Base(dir) == "d5b0543" {
			continue // it has no open and no grade
		}
		for line := range strings.Lines(releasedText(t, dir, "filled.txt")) {
			object, fields, _ := strings.Cut(line, ": ")
			for _, field := range strings.Fields(fields) {
				corrected := filepath.Base(dir) == "f015e866" && slices.Contains(strings.Fields(correctedFields[object]), field)
				if !now[object][field] && !corrected {
					t.Errorf("%s: %s has a value in %s, and is empty", object, field, filepath.Base(dir))
				}
			}
		}
	}
}

// filledFields has the paths of the fields that are not empty, for each object in an output.
type filledFields map[string]map[string]bool

// filledFieldsOf runs a program on scripts, and on the logs of incidents. It leaves out the same incidents in other
// versions of etcd.
func filledFieldsOf(t *testing.T, program string) filledFields {
	inputs := map[string][]string{
		"run":     {"run", "../../cluster/testdata/scripts/commands_example.raft"},
		"explore": {"explore", "--violate", "apply-before-commit", "--workers", "1", "--out", filepath.Join(t.TempDir(), "found.raft")},
		"grade":   {"grade", "testdata/released/goal.raft", "testdata/released/student.raft"},
	}
	incidents := labtest.Glob(t, "../../cluster/evidence/testdata/incidents/*")
	for _, dir := range incidents {
		if !strings.Contains(filepath.Base(dir), "-3.") {
			inputs[filepath.Base(dir)] = []string{"open", dir}
		}
	}
	all := filledFields{}
	for name, args := range inputs {
		output := nameFinder{T: t, program: program}.output(append(args, "--json")...)
		for d := json.NewDecoder(bytes.NewReader(output)); d.More(); {
			var value any
			if err := d.Decode(&value); err != nil {
				t.Fatalf("%s: %v", name, err)
			}
			all.add(name, "", value)
		}
	}
	return all
}

// add adds the fields of a value at a path in an object. The incidents with one cause are an object of their own. false
// is no empty value, but an answer.
func (all filledFields) add(object, path string, value any) {
	switch value := value.(type) {
	case map[string]any:
		if cause, ok := value["cause"]; ok {
			object, path = fmt.Sprintf("%s %s[%s]", object, path, cause), ""
		}
		for name, field := range value {
			all.add(object, strings.TrimPrefix(path+"."+name, "."), field)
		}
	case []any:
		for _, element := range value {
			all.add(object, path, element)
		}
	case string, float64:
		if value == "" || value == 0.0 {
			return
		}
		if all[object] == nil {
			all[object] = map[string]bool{}
		}
		all[object][path] = true
	}
}

func (all filledFields) String() string {
	var text strings.Builder
	for _, object := range slices.Sorted(maps.Keys(all)) {
		fmt.Fprintf(&text, "%s: %s\n", object, strings.Join(slices.Sorted(maps.Keys(all[object])), " "))
	}
	return text.String()
}
