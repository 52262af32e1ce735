package interp

import (
	"bytes"
	_ "embed"
	"errors"
	"fmt"
	"sort"
	"strconv"
	"strings"

	"raftviz/cluster/say"
)

// standard returns the compiled part of Go's library. Nothing in it reads a clock, a file or the network.
func standard() map[string]Package {
	return map[string]Package{
		"fmt": {
			"Sprint": sprint, "Sprintln": fmt.Sprintln, "Sprintf": (*Machine).sprintf, "Errorf": (*Machine).errorf,
			"Print":    func(m *Machine, a ...any) (int, error) { return m.write(stream{}, sprint(a...)) },
			"Println":  func(m *Machine, a ...any) (int, error) { return m.write(stream{}, fmt.Sprintln(a...)) },
			"Printf":   func(m *Machine, f string, a ...any) (int, error) { return m.write(stream{}, m.sprintf(f, a...)) },
			"Fprint":   func(m *Machine, w any, a ...any) (int, error) { return m.write(w, sprint(a...)) },
			"Fprintln": func(m *Machine, w any, a ...any) (int, error) { return m.write(w, fmt.Sprintln(a...)) },
			"Fprintf":  func(m *Machine, w any, f string, a ...any) (int, error) { return m.write(w, m.sprintf(f, a...)) },
		},
		"log": logPackage(),
		"os": {
			"Stdout": new(any(stream{})), "Stderr": new(any(stream{})),
			"Exit": func(m *Machine, status int) { m.Fail(say.Errorf("the loop has called os.Exit(%d)", status)) },
		},
		"errors":  {"New": errors.New, "Is": errors.Is, "Unwrap": errors.Unwrap},
		"bytes":   {"Equal": bytes.Equal, "Clone": bytes.Clone, "HasPrefix": bytes.HasPrefix},
		"strconv": {"Itoa": strconv.Itoa, "Quote": strconv.Quote},
		"strings": {
			"Join": strings.Join, "Contains": strings.Contains, "HasPrefix": strings.HasPrefix, "HasSuffix": strings.HasSuffix,
			"TrimSpace": strings.TrimSpace,
		},
		"sort": {
			"Slice":       func(x any, less func(i, j int) bool) { sort.Slice(Unboxed(x), less) },
			"SliceStable": func(x any, less func(i, j int) bool) { sort.SliceStable(Unboxed(x), less) },
			"Search":      sort.Search,
		},
	}
}

func logPackage() Package {
	p := Package{}
	print := func(m *Machine, text string) { m.Print(strings.TrimSuffix(text, "\n") + "\n") }
	stop := func(m *Machine, text string) { m.panics(text) }
	for name, do := range map[string]func(*Machine, string){"Print": print, "Fatal": stop, "Panic": stop} {
		p[name] = func(m *Machine, a ...any) { do(m, sprint(a...)) }
		p[name+"ln"] = func(m *Machine, a ...any) { do(m, fmt.Sprintln(a...)) }
		p[name+"f"] = func(m *Machine, format string, a ...any) { do(m, m.sprintf(format, a...)) }
	}
	return p
}

// stream stands for os.Stdout and os.Stderr.
type stream struct{}

func (m *Machine) write(to any, text string) (int, error) {
	if to == (stream{}) {
		m.Print(text)
		return len(text), nil
	}
	m.refuse(say.Word("printing to anything but os.Stdout or os.Stderr"))
	return 0, nil
}

var (
	//go:embed sources/cmp.txt
	cmpSource string
	//go:embed sources/slices.txt
	slicesSource string
	//go:embed sources/sync.txt
	syncSource string
)

// standardSources is the interpreted part of Go's library. A package can import those before it.
var standardSources = []string{cmpSource, slicesSource, syncSource}
