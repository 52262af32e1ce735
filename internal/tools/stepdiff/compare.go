package main

import (
	"bytes"
	"encoding/json"
	"fmt"
	"maps"
	"reflect"
	"slices"
)

// result says how the new build has repeated a script.
type result struct {
	// lines ends with the line at which the comparison has ended.
	lines      []string
	equalSteps int
	// difference is "" for none.
	difference string
	// isRejudged is set if a safety check has ended a line in only one build, after equal steps. A corrected check is no
	// break, but the rest of the script cannot be compared.
	isRejudged bool
}

// repeat plays the lines of the old build, up to the first difference.
func repeat(h header, old []outcome) (r result) {
	p := newPlayer(h)
	defer p.session.Close()
	for _, was := range old {
		r.add(was, p.play(was.Line))
		if r.difference != "" || r.isRejudged {
			break
		}
	}
	return r
}

// add compares the outcomes of a line.
func (r *result) add(was, now outcome) {
	r.lines = append(r.lines, was.Line)
	for i := range min(len(was.Steps), len(now.Steps)) {
		if d := compareSteps(was.Steps[i], now.Steps[i]); d != "" {
			r.difference = fmt.Sprintf("step %d: %s", r.equalSteps, d)
			return
		}
		r.equalSteps++
	}
	isAsLong := len(was.Steps) == len(now.Steps)
	shorter := was
	if len(now.Steps) < len(was.Steps) {
		shorter = now
	}
	switch {
	case isAsLong && was.IsViolated != now.IsViolated, !isAsLong && shorter.IsViolated:
		r.isRejudged = true
	case !isAsLong:
		r.difference = fmt.Sprintf("%q made %d steps, and now makes %d", was.Line, len(was.Steps), len(now.Steps))
	case was.Error != now.Error:
		r.difference = fmt.Sprintf("the error of %q was %q, and is now %q", was.Line, was.Error, now.Error)
	}
}

// compareSteps describes the first difference between two steps in JSON, "" for none.
func compareSteps(was, now []byte) string {
	if bytes.Equal(was, now) {
		return ""
	}
	return compareValues("", decode(was), decode(now))
}

func decode(text []byte) (value any) {
	decoder := json.NewDecoder(bytes.NewReader(text))
	decoder.UseNumber()
	if err := decoder.Decode(&value); err != nil {
		panic(err)
	}
	return value
}

// compareValues describes the first difference below a path, "" for none. A field that only the new build has is none.
func compareValues(path string, was, now any) string {
	switch was := was.(type) {
	case map[string]any:
		if now, ok := now.(map[string]any); ok && path != ".Store" { // the keys of the store are no fields
			for _, key := range slices.Sorted(maps.Keys(was)) {
				if d := compareValues(path+"."+key, was[key], now[key]); d != "" {
					return d
				}
			}
			return ""
		}
	case []any:
		if now, ok := now.([]any); ok && len(now) == len(was) {
			for i := range was {
				if d := compareValues(fmt.Sprintf("%s[%d]", path, i), was[i], now[i]); d != "" {
					return d
				}
			}
			return ""
		}
	}
	if reflect.DeepEqual(was, now) {
		return ""
	}
	return fmt.Sprintf("%s was %v, and is now %v", path, was, now)
}
