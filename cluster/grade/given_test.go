package grade

import "testing"

func TestOnlyTheGoalGivesLogs(t *testing.T) {
	t.Parallel()
	const logs, solution = "given logs=1,2 | 1 | -\ngiven 2 log=1 term=2\n", "campaign 1\nsettle\n"
	for _, mark := range []string{"student\n", ""} {
		goal := open(t, logs+mark+"expect node(3).last >= 2\n")
		for text, want := range map[string]string{
			solution:                 "",
			logs + solution:          "",
			"given logs=1|1|1":       "line 1: given: the goal does not allow this command",
			"given 3 log=1,2":        "line 1: given: the goal does not allow this command",
			logs + "given 3 log=1,2": "line 3: given: the goal does not allow this command",
		} {
			if r := goal.Run(write(t, text), 1000); r.Error != want || r.Reached != (want == "") {
				t.Errorf("%q has the result %+v, want the error %q", text, r, want)
			}
		}
	}
}
