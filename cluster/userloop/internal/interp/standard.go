package interp

import (
	"bytes"
	"context"
	"embed"
	"errors"
	"fmt"
	"io"
	"math"
	"reflect"
	"sort"
	"strconv"
	"strings"

	"raftviz/cluster/say"
)

//go:embed sources
var sourceFiles embed.FS

// standardSources are the packages of Go's library with an interpreted part. It can import the compiled parts, and the
// packages before it.
var standardSources = strings.Fields("cmp iter io math errors sort slices maps sync sync/atomic os fmt log time context log/slog")

// standard returns the compiled part of Go's library. Nothing in it reads a clock, a file or the network.
func standard() map[string]Package {
	return map[string]Package{
		machinePath: machinePackage(),
		"time":      timePackage(),
		"log/slog":  slogPackage(),
		"fmt":       {"Sprint": sprint, "Sprintln": fmt.Sprintln, "Sprintf": sprintf, "Errorf": errorf},
		"os":        {"Exit": (*Machine).exit},
		"io":        {"EOF": &io.EOF},
		"context":   {"Canceled": &context.Canceled, "DeadlineExceeded": &context.DeadlineExceeded},
		"runtime":   {"Gosched": (*Machine).endSlice},
		"errors":    {"New": errors.New, "Is": errors.Is, "Unwrap": errors.Unwrap},
		"math": {
			"Abs": math.Abs, "Ceil": math.Ceil, "Floor": math.Floor, "Max": math.Max,
			"Min": math.Min, "Round": math.Round, "Sqrt": math.Sqrt,
		},
		"bytes": {
			"Equal": bytes.Equal, "Clone": bytes.Clone, "Compare": bytes.Compare, "Contains": bytes.Contains,
			"HasPrefix": bytes.HasPrefix, "HasSuffix": bytes.HasSuffix, "TrimSpace": bytes.TrimSpace, "NewBuffer": bytes.NewBuffer,
			"NewBufferString": bytes.NewBufferString,
			"Buffer":          (*bytes.Buffer)(nil),
		},
		"strconv": {
			"Itoa": strconv.Itoa, "Atoi": strconv.Atoi, "Quote": strconv.Quote, "FormatBool": strconv.FormatBool,
			"FormatInt": strconv.FormatInt, "FormatUint": strconv.FormatUint, "ParseInt": strconv.ParseInt, "ParseUint": strconv.ParseUint,
		},
		"strings": {
			"Join": (*Machine).join, "Contains": strings.Contains, "HasPrefix": strings.HasPrefix, "HasSuffix": strings.HasSuffix,
			"Compare": strings.Compare, "Count": strings.Count, "Cut": strings.Cut, "EqualFold": strings.EqualFold,
			"Fields": strings.Fields, "Index": strings.Index, "ReplaceAll": (*Machine).replaceAll, "Split": strings.Split,
			"ToLower": strings.ToLower, "ToUpper": strings.ToUpper, "Trim": strings.Trim, "TrimLeft": strings.TrimLeft,
			"TrimRight": strings.TrimRight, "TrimPrefix": strings.TrimPrefix, "TrimSuffix": strings.TrimSuffix, "TrimSpace": strings.TrimSpace,
			"Builder": (*strings.Builder)(nil), "Repeat": (*Machine).repeat,
		},
		"sort": {"Slice": sorting(sort.Slice), "SliceStable": sorting(sort.SliceStable), "Search": sort.Search},
	}
}

// machinePath is the package that only standardSources can import.
const machinePath = "machine"

func machinePackage() Package {
	return Package{
		"Print": func(m *Machine, text string) { m.Print(text) },
		// Yield lets other goroutines run before a synchronisation, and Wait does so until something has changed.
		"Yield": func(m *Machine) { m.scheduler.beforeSync() },
		"Wait":  (*Machine).wait,
		// All that a goroutine does before Release happens before a later Acquire of the same pointer.
		"Release": func(m *Machine, pointer any) {
			m.synchronise()
			m.releaseTo(reflect.ValueOf(Unboxed(pointer)))
		},
		"Acquire": func(m *Machine, pointer any) {
			m.synchronise()
			m.acquireFrom(reflect.ValueOf(Unboxed(pointer)))
		},
		"StartTimer": (*Machine).startTimer, "StopTimer": (*Machine).stopTimer, "Causes": causes,
		"LogFormat": (*logFormat)(nil), "NewLogFormat": newLogFormat,
		"Sort":   func(n int, less func(i, j int) bool, swap func(i, j int)) { sort.Sort(sortable{n, less, swap}) },
		"Stable": func(n int, less func(i, j int) bool, swap func(i, j int)) { sort.Stable(sortable{n, less, swap}) },
	}
}

func (m *Machine) exit(status int) {
	m.beforeExit()
	m.Fail(say.Errorf("the loop has called os.Exit(%d)", status))
}

func (m *Machine) repeat(s string, count int) string {
	if count < 0 {
		m.panics("strings: negative Repeat count")
	}
	m.allocate(count, len(s))
	return strings.Repeat(s, count)
}

func (m *Machine) join(parts []string, separator string) string {
	size := 0
	for _, part := range parts {
		size += len(part) + len(separator)
	}
	m.reserve(size)
	return strings.Join(parts, separator)
}

func (m *Machine) replaceAll(s, old, with string) string {
	m.reserve(strings.Count(s, old) * len(with))
	return strings.ReplaceAll(s, old, with)
}

// grow is the method Grow of strings.Builder and bytes.Buffer.
func (m *Machine) grow(buffer interface{ Grow(int) }, bytes int) {
	m.reserve(bytes)
	buffer.Grow(bytes)
}

// sorting adapts sort.Slice or sort.SliceStable.
func sorting(do func(any, func(i, j int) bool)) any {
	return func(m *Machine, x any, less func(i, j int) bool) {
		m.accessContent(reflect.ValueOf(Unboxed(x)), writing)
		do(Unboxed(x), less)
	}
}

// sortable is a sort.Interface of the file.
type sortable struct {
	length int
	less   func(i, j int) bool
	swap   func(i, j int)
}

func (s sortable) Len() int           { return s.length }
func (s sortable) Less(i, j int) bool { return s.less(i, j) }
func (s sortable) Swap(i, j int)      { s.swap(i, j) }
