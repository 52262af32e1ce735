package repair

import (
	"fmt"
	"slices"
	"strings"

	"raftviz/cluster/say"
	"raftviz/cluster/view"
)

// variable is a variable of the shell that the operator sets.
type variable struct {
	name    string
	meaning *say.Text
	// fallback is the value without the variable, "" if the plan needs it.
	fallback string
	// host is the only host that needs the variable, 0 for all hosts.
	host view.NodeID
}

// hostVariables returns the variables that describe a host.
func hostVariables(sources []Source) []variable {
	dataDir := say.New("the data directory; copy and move a --wal-dir with it")
	if HasSeparateWAL(sources) {
		dataDir = say.New("the data directory")
	}
	return []variable{
		{name: "DATA_DIR", meaning: dataDir},
		{name: "WAL_DIR", meaning: say.New("the value of --wal-dir, or else DATA_DIR/member/wal")},
		{name: "BACKUP", meaning: say.New("another directory, with room for the copies")},
		{name: "STOP", meaning: say.New("a command that stops etcd if it runs, and waits for that")},
		{name: "FLAGS", meaning: say.New("the other flags of etcd: listen URLs, certificates")},
	}
}

// word returns the value for the shell, which fails if a needed variable is empty.
func (v variable) word() string {
	if v.fallback != "" {
		return `"${` + v.name + ":-" + v.fallback + `}"`
	}
	return `"${` + v.name + `:?}"`
}

// use adds a variable to those of the plan, and returns its value for the shell.
func (w *writer) use(v variable) string {
	if !slices.ContainsFunc(w.variables, func(other variable) bool { return other.name == v.name }) {
		w.variables = append(w.variables, v)
	}
	return v.word()
}

// backup returns the folder that an action restores. Each has its own variable, so that all can be set before step 1.
func (w *writer) backup(a *Action) string {
	v := variable{name: "FROM", host: w.host(a.Member)}
	w.restores++
	if w.restores > 1 {
		v.name = fmt.Sprint("FROM_", w.restores)
	}
	v.meaning = say.New("only on %v: the folder member of %s", v.host, a.Dir)
	return w.use(v)
}

// declare lists the variables that the steps use, and writes the commands that check them.
func (w *writer) declare(steps string) {
	used := slices.DeleteFunc(w.variables, func(v variable) bool { return !strings.Contains(steps, "${"+v.name+":") })
	var everywhere []string
	for _, v := range used {
		w.comment(say.New("  %s  %s", fmt.Sprintf("%-8s", v.name), v.meaning))
		if v.fallback == "" && v.host == 0 {
			everywhere = append(everywhere, v.word())
		}
	}
	w.comment(say.New("Before step 1, run this on each host. It fails if a variable is missing:"))
	w.text.WriteString(": " + strings.Join(everywhere, " \\\n  ") + "\n")
	for _, v := range used {
		if v.host != 0 {
			w.comment(say.New("Also run this on %v:", v.host))
			w.text.WriteString(": " + v.word() + "\n")
		}
	}
}
