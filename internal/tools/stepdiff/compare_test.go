package main

import (
	"bytes"
	"strings"
	"testing"

	"raftviz/cluster/labtest"
	"raftviz/cluster/view"
)

func TestOnlyAnAddedFieldOrAnotherVerdictIsNoDifference(t *testing.T) {
	steps := func(texts ...string) outcome { return outcome{Steps: bytes.Fields([]byte(strings.Join(texts, " ")))} }
	violated := func(o outcome) outcome {
		o.IsViolated = true
		return o
	}
	for name, test := range map[string]struct {
		was, now   outcome
		want       string
		isRejudged bool
	}{
		"an added field":       {steps(`{"a":1}`), steps(`{"a":1,"b":2}`), "", false},
		"a lost field":         {steps(`{"a":1}`), steps(`{}`), "step 0: .a was 1, and is now <nil>", false},
		"another value":        {steps(`{}`, `{"a":[{"b":1}]}`), steps(`{}`, `{"a":[{"b":2}]}`), "step 1: .a[0].b was 1, and is now 2", false},
		"a longer list":        {steps(`{"a":[1]}`), steps(`{"a":[1,2]}`), "step 0: .a was [1], and is now [1 2]", false},
		"a key in the store":   {steps(`{"Store":{}}`), steps(`{"Store":{"x":"1"}}`), "step 0: .Store was map[], and is now map[x:1]", false},
		"a further step":       {steps(`{}`), steps(`{}`, `{}`), `"" made 1 steps, and now makes 2`, false},
		"an error":             {steps(), outcome{Error: "no"}, `the error of "" was "", and is now "no"`, false},
		"a new violation":      {steps(`{}`, `{}`), violated(steps(`{}`)), "", true},
		"one in the last step": {violated(steps(`{}`)), steps(`{}`), "", true},
		"one in another step":  {steps(`{"a":1}`), violated(steps(`{"a":2}`)), "step 0: .a was 1, and is now 2", false},
	} {
		var r result
		if r.add(test.was, test.now); r.difference != test.want || r.isRejudged != test.isRejudged {
			t.Errorf("%s: got %q and %v, want %q and %v", name, r.difference, r.isRejudged, test.want, test.isRejudged)
		}
	}
}

func TestABuildEqualsItselfUnlessItsRunsAreChangedOrCutOff(t *testing.T) {
	t.Chdir("../../..")
	labtest.ReplayInMemory(func() {
		var runs, out bytes.Buffer
		if err := recordAll(header{FirstSeed: 1, Scripts: labtest.Size(1, 30), Texts: true, EventKinds: view.NumEventKinds()}, &runs); err != nil {
			t.Fatal(err)
		}
		if err := compareAll(bytes.NewReader(runs.Bytes()), &out); err != nil {
			t.Errorf("%v\n%s", err, &out)
		}
		changed := bytes.Replace(runs.Bytes(), []byte(`"kind":"take"`), []byte(`"kind":"tick"`), 1)
		if err := compareAll(bytes.NewReader(changed), &out); err == nil || !strings.Contains(out.String(), ".kind was tick, and is now take\n    cluster seed=1") {
			t.Errorf("a changed step gives the error %v, and the output\n%s", err, &out)
		}
		if err := compareAll(bytes.NewReader(runs.Bytes()[:1000]), &out); err == nil {
			t.Error("runs that are cut off give no error")
		}
	})
}
