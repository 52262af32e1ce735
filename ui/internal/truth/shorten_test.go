package truth

import (
	"errors"
	"flag"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
)

var saveFlag = flag.String("save", "", "a folder that gets a short script for each run with a false statement")

// save writes a script that ends in a false statement. It does so once for each run and speaker.
func save(sp *speaker, s *statement) {
	name := strings.NewReplacer(" ", "-", ":", "").Replace(filepath.Base(s.name) + " " + sp.name)
	path := filepath.Join(*saveFlag, name+".raft")
	if _, err := os.Stat(path); err == nil {
		return
	}
	lines, said := shorten(s.script(s.at), sp, s)
	text := fmt.Sprintf("# %s: %s\n%s\n", said.asked, said, strings.Join(lines, "\n"))
	if err := errors.Join(os.MkdirAll(*saveFlag, 0o755), os.WriteFile(path, []byte(text), 0o644)); err != nil {
		panic(err)
	}
}

// shorten removes each command of a script without which the sentence of a false statement is still false at the end. It
// also returns that last statement.
func shorten(lines []string, sp *speaker, s *statement) ([]string, *statement) {
	for i := len(lines) - 1; i > 0; i-- { // the first line starts the cluster
		shorter := slices.Delete(slices.Clone(lines), i, i+1)
		if still := falseAtEnd(shorter, sp, s.format); still != nil {
			lines, s = shorter, still
		}
	}
	return lines, s
}

// falseAtEnd returns a false statement with a format about the last step of a script. It returns nil if there is none, or if a
// command is not possible.
func falseAtEnd(lines []string, sp *speaker, format string) (found *statement) {
	r := newRun("a shortened script")
	defer r.session.Close()
	for _, text := range lines {
		if err := r.do(text); err != nil && !isViolation(err) {
			return nil
		}
	}
	r.past.Grow(r.lab, r.lab.Len())
	m := r.moment(r.lab.Len() - 1)
	defer m.close()
	m.heard = func(all []*statement) {
		for _, s := range all {
			if found != nil || s.format != format {
				continue
			}
			if holds, _ := sp.checks[format].try(s); !holds && !s.void {
				found = s
			}
		}
	}
	sp.speak(m)
	return found
}
