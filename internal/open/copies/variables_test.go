package copies

import (
	"os/exec"
	"regexp"
	"slices"
	"strings"
	"testing"

	"raftviz/cluster/session"
	"raftviz/internal/open/evidence"
)

func planFrom(t *testing.T, e *evidence.Evidence, commands string) string {
	t.Helper()
	l, err := Start(e, 1, State{})
	if err != nil {
		t.Fatal(err)
	}
	s := session.Copied(l, nil)
	defer s.Close()
	return plan(t, s, commands)
}

func withoutClientURLs(e *evidence.Evidence) *evidence.Evidence {
	for _, m := range e.Members {
		for id, described := range m.Data.Etcd.Members {
			described.ClientURLs = nil
			m.Data.Etcd.Members[id] = described
		}
	}
	return e
}

func TestAPlanFindsClientURLsThatTheDatabaseLacks(t *testing.T) {
	if text := planFrom(t, read(t, newerDatabase), "stop ash; restart ash alone; run 40"); strings.Contains(text, "CLIENT_URL") {
		t.Errorf("the data directories have the URL:\n%s", text)
	}
	dir := backup(t, "stalled-leader-with-data")
	if got, want := planFrom(t, withoutClientURLs(read(t, dir)), "run 40"), planFrom(t, read(t, dir), "run 40"); got != want {
		t.Errorf("with the URLs from the logs, the plan is\n%s\nwant\n%s", got, want)
	}
}

func TestAPlanListsAndChecksItsVariablesBeforeItsFirstStep(t *testing.T) {
	sh, err := exec.LookPath("sh")
	if err != nil {
		t.Skip(err)
	}
	dir := withoutLogs(t)
	t.Chdir(dir)
	s, _ := lab(t, dir)
	for want, text := range map[int]string{
		10: planFrom(t, withoutClientURLs(read(t, dir)), "run 60; add 4; run 20; stop alpha"),
		6:  plan(t, s, "stop alpha; stop beta; restore alpha alpha; restore beta beta; run 60"),
	} {
		header, steps, _ := strings.Cut(text, "\n# 1. ")
		needed := map[string]bool{}
		var env []string
		for _, m := range regexp.MustCompile(`\$\{([A-Z]\w+):(.)`).FindAllStringSubmatch(steps, -1) {
			needed[m[1]], env = m[2] == "?", append(env, m[1]+"=x")
		}
		if len(needed) != want {
			t.Errorf("the variables are %v, want %d", needed, want)
		}
		needed["nothing"] = false
		for name, isNeeded := range needed {
			cmd := exec.Command(sh, "-c", header)
			cmd.Env = slices.DeleteFunc(slices.Clone(env), func(v string) bool { return v == name+"=x" })
			if err := cmd.Run(); (err != nil) != isNeeded || name != "nothing" && !strings.Contains(header, "#   "+name+" ") {
				t.Errorf("without %s, the error is %v, and the header is\n%s", name, err, header)
			}
		}
	}
}
