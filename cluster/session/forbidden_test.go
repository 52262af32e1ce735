package session

import (
	"slices"
	"strings"
	"testing"

	"raftviz/cluster/command"
	"raftviz/cluster/labtest"
	"raftviz/cluster/view"
)

// overlapping has groups of commands that can do the same. Released goals forbid them one by one.
var overlapping = []string{"link cut mend partition isolate heal", "add promote remove change leave-joint", "violate obey raftexample"}

// effectOf describes the first event of a line in a busy cluster. It returns "" if the line has no event there.
func effectOf(t *testing.T, line string) string {
	s := ForGuest(Limits{Steps: 200, Branches: 1, Line: 1000})
	defer s.Close()
	for _, setup := range labtest.Lines(withLeader + "; put x 1; ready 1") {
		mustDo(t, s, setup)
	}
	first := s.Lab().Len()
	if _, err := s.Do(line, WithoutForecast); err != nil { // some commands need a node that is down
		mustDo(t, s, "crash 2")
		first = s.Lab().Len()
		_, _ = s.Do(line, WithoutForecast)
	}
	if s.Lab().Len() == first || len(s.Lab().Step(first).Events) == 0 {
		return ""
	}
	e := s.Lab().Step(first).Events[0]
	if r := e.Request(); r != nil {
		return "request " + r.Kind.String()
	}
	return e.Kind.String()
}

func TestNoAllowedCommandHasTheEffectOfAForbiddenOne(t *testing.T) {
	t.Parallel()
	lines := []string{"http PUT /x?wait=commit 1", "http GET /x?consistency=linearizable", "first 1 http PUT /x 1"}
	for _, spec := range command.Specs() {
		lines = append(lines, spec.Examples...)
	}
	withEffect := map[string][]command.Command{}
	for _, line := range lines {
		c, _ := command.Parse(line)
		if spec := c.Whole().Spec; spec.Run != nil && !spec.OnlyRunsSchedule() && !spec.Does(command.ComparesStores) {
			effect := effectOf(t, line)
			withEffect[effect] = append(withEffect[effect], c)
		}
	}
	delete(withEffect, "")
	delete(withEffect, view.Refused.String())
	forbids := func(a, b command.Command) bool {
		return command.Admit(command.Args{"without": []string{a.Whole().Spec.Name}}, b, 0) != nil
	}
	for effect, commands := range withEffect {
		for i, a := range commands {
			for _, b := range commands[:i] {
				if !forbids(a, b) && !forbids(b, a) && !overlap(a, b) {
					t.Errorf("%q and %q have the effect %q; set actsAs in the newer row", a, b, effect)
				}
			}
		}
	}
}

func overlap(a, b command.Command) bool {
	return slices.ContainsFunc(overlapping, func(group string) bool {
		names := strings.Fields(group)
		return slices.Contains(names, a.Whole().Spec.Name) && slices.Contains(names, b.Whole().Spec.Name)
	})
}

func TestAGoalWithoutPutForbidsOnlyWritesOfKeys(t *testing.T) {
	t.Parallel()
	for line, want := range map[string]bool{"http PUT /x 1": true, "fill 3": false, "http GET /x": false} {
		c, _ := command.Parse(line)
		if err := command.Admit(command.Args{"without": []string{"put"}}, c, 0); (err != nil) != want {
			t.Errorf("%s: the error is %v", line, err)
		}
	}
}
