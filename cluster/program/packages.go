package program

import (
	"errors"
	"fmt"
	"go/ast"
	"go/constant"
	"go/parser"
	"go/token"
	"go/types"
	"io"
	"maps"
	"path"
	"reflect"
	"slices"
	"strconv"
	"strings"
	"sync"

	"go.etcd.io/etcd/raft/v3"
	"go.etcd.io/etcd/raft/v3/raftpb"

	"raftviz/cluster/say"
)

const (
	raftPath = "go.etcd.io/etcd/raft/v3"
	// labPath is the package of the functions that a rewritten loop calls.
	labPath = "raftviz"
)

// packages returns all that a loop can import. A nil pointer stands for a type, and another pointer for a variable.
func (r *Process) packages() map[string]map[string]any {
	panics := func(value any) {
		r.fail(say.Errorf("panic: %v", say.Cut(say.Printable(strings.TrimSpace(fmt.Sprint(value))), 200)))
	}
	all := map[string]map[string]any{
		raftPath: {
			"Ready": (*raft.Ready)(nil), "SoftState": (*raft.SoftState)(nil), "StateType": (*raft.StateType)(nil), "ReadState": (*raft.ReadState)(nil),
			"IsEmptySnap": raft.IsEmptySnap, "IsEmptyHardState": raft.IsEmptyHardState, "IsResponseMsg": raft.IsResponseMsg,
			"IsLocalMsg": raft.IsLocalMsg, "MustSync": raft.MustSync, "DescribeReady": raft.DescribeReady, "None": raft.None,
			"StateFollower": raft.StateFollower, "StateCandidate": raft.StateCandidate,
			"StateLeader": raft.StateLeader, "StatePreCandidate": raft.StatePreCandidate,
		},
		raftPath + "/raftpb": {
			"Entry": (*raftpb.Entry)(nil), "HardState": (*raftpb.HardState)(nil), "Snapshot": (*raftpb.Snapshot)(nil),
			"Message": (*raftpb.Message)(nil), "MessageType": (*raftpb.MessageType)(nil), "EntryType": (*raftpb.EntryType)(nil),
			"ConfChange": (*raftpb.ConfChange)(nil), "ConfChangeV2": (*raftpb.ConfChangeV2)(nil), "ConfState": (*raftpb.ConfState)(nil),
			"SnapshotMetadata": (*raftpb.SnapshotMetadata)(nil),
			"EntryNormal":      raftpb.EntryNormal, "EntryConfChange": raftpb.EntryConfChange, "EntryConfChangeV2": raftpb.EntryConfChangeV2,
		},
		"fmt": {
			"Sprint": fmt.Sprint, "Sprintf": fmt.Sprintf, "Sprintln": fmt.Sprintln, "Errorf": fmt.Errorf,
			"Print":   func(a ...any) (int, error) { return r.print(fmt.Sprint(a...)) },
			"Println": func(a ...any) (int, error) { return r.print(fmt.Sprintln(a...)) },
			"Printf":  func(f string, a ...any) (int, error) { return r.print(fmt.Sprintf(f, a...)) },
			"Fprint":  fmt.Fprint, "Fprintln": fmt.Fprintln, "Fprintf": fmt.Fprintf,
		},
		"os":      {"Stdout": new(io.Writer(output{r})), "Stderr": new(io.Writer(output{r}))},
		"log":     {},
		"errors":  {"New": errors.New, "Is": errors.Is},
		"strconv": {"Itoa": strconv.Itoa},
		"strings": {"Join": strings.Join, "Contains": strings.Contains, "HasPrefix": strings.HasPrefix, "HasSuffix": strings.HasSuffix},
		labPath: {
			"Node": func() *node { return &node{r} }, "At": r.at, "Receive": r.receive, "Allocate": r.allocate, "Panic": panics,
			"Print": func(a ...any) { _, _ = r.print(fmt.Sprintln(a...)) },
			"Text":  func(s string) string { r.allocate(len(s), 1); return s },
		},
	}
	for number, name := range raftpb.MessageType_name {
		all[raftPath+"/raftpb"][name] = raftpb.MessageType(number)
	}
	for name, f := range map[string]func(any){"Print": func(a any) { _, _ = r.print(fmt.Sprintln(a)) }, "Fatal": panics, "Panic": panics} {
		all["log"][name] = func(a ...any) { f(fmt.Sprint(a...)) }
		all["log"][name+"ln"] = func(a ...any) { f(fmt.Sprintln(a...)) }
		all["log"][name+"f"] = func(format string, a ...any) { f(fmt.Sprintf(format, a...)) }
	}
	return all
}

// output is the standard output of a loop.
type output struct{ r *Process }

func (o output) Write(b []byte) (int, error) { return o.r.print(string(b)) }

func packageName(of string) string { return path.Base(strings.TrimSuffix(of, "/v3")) }

// generics has functions with the type parameter E, which the interpreter lacks. A loop gets a copy for each type. Those
// with a capital letter are the package slices.
var generics = map[string]string{
	"min":          "(x E, s ...E) E { for _, e := range s { if e < x { x = e } }; return x }",
	"max":          "(x E, s ...E) E { for _, e := range s { if e > x { x = e } }; return x }",
	"notNil":       `(p E) E { if p == nil { raftviz.Panic("nil pointer dereference") }; return p }`,
	"Clone":        "(s []E) []E { return append(s[:0:0], s...) }",
	"Concat":       "(all ...[]E) []E { var r []E; for _, s := range all { r = append(r, s...) }; return r }",
	"Contains":     "(s []E, x E) bool { for _, e := range s { if e == x { return true } }; return false }",
	"ContainsFunc": "(s []E, f func(E) bool) bool { for _, e := range s { if f(e) { return true } }; return false }",
	"IndexFunc":    "(s []E, f func(E) bool) int { for i, e := range s { if f(e) { return i } }; return -1 }",
	"DeleteFunc":   "(s []E, f func(E) bool) []E { r := s[:0]; for _, e := range s { if !f(e) { r = append(r, e) } }; copy(s[len(r):], make([]E, len(s))); return r }",
	"Reverse":      "(s []E) { for i, e := range append(s[:0:0], s...) { s[len(s)-1-i] = e } }",
}

// library describes the packages to go/types, which cannot read their source without a Go installation.
type library struct {
	packages map[string]*types.Package
	named    map[reflect.Type]types.Type
}

var theLibrary = sync.OnceValue(func() *library {
	l := &library{map[string]*types.Package{}, map[reflect.Type]types.Type{reflect.TypeFor[error](): types.Universe.Lookup("error").Type()}}
	all := new(Process).packages()
	for at := range all {
		l.packages[at] = types.NewPackage(at, packageName(at))
	}
	for at, p := range l.packages {
		for name, value := range all[at] {
			p.Scope().Insert(l.object(p, name, reflect.ValueOf(value)))
		}
		p.MarkComplete()
	}
	source, set := "package slices", token.NewFileSet()
	for name, text := range generics {
		source += "\nfunc " + name + "[E any]" + text
	}
	f, _ := parser.ParseFile(set, "", source, 0)
	l.packages["slices"], _ = (&types.Config{IgnoreFuncBodies: true}).Check("slices", set, []*ast.File{f}, nil)
	return l
})

func (l *library) Import(at string) (*types.Package, error) {
	if p := l.packages[at]; p != nil && at != labPath {
		return p, nil
	}
	allowed := slices.DeleteFunc(slices.Sorted(maps.Keys(l.packages)), func(s string) bool { return s == labPath })
	return nil, say.Errorf("the import %q is not allowed; allowed are %s", at, strings.Join(allowed, ", "))
}

func (l *library) object(p *types.Package, name string, v reflect.Value) types.Object {
	switch {
	case v.Kind() == reflect.Func:
		return types.NewFunc(0, p, name, l.signature(nil, v.Type()))
	case v.Kind() != reflect.Pointer:
		return types.NewConst(0, p, name, l.of(v.Type()), constant.MakeInt64(v.Convert(reflect.TypeFor[int]()).Int()))
	case v.IsNil():
		return l.of(v.Type().Elem()).(*types.Named).Obj()
	}
	return types.NewVar(0, p, name, l.of(v.Type().Elem()))
}

// of converts a type.
func (l *library) of(t reflect.Type) types.Type {
	if known := l.named[t]; known != nil {
		return known
	}
	if t.PkgPath() == "" {
		return l.underlying(t)
	}
	p := l.packages[t.PkgPath()]
	named := types.NewNamed(types.NewTypeName(0, p, t.Name(), nil), nil, nil)
	l.named[t] = named
	named.SetUnderlying(l.underlying(t))
	for m := range reflect.PointerTo(t).Methods() {
		named.AddMethod(types.NewFunc(0, p, m.Name, l.signature(types.NewVar(0, p, "", named), m.Type)))
	}
	return named
}

func (l *library) underlying(t reflect.Type) types.Type {
	switch t.Kind() {
	case reflect.Pointer:
		return types.NewPointer(l.of(t.Elem()))
	case reflect.Slice:
		return types.NewSlice(l.of(t.Elem()))
	case reflect.Chan:
		return types.NewChan(types.RecvOnly, l.of(t.Elem()))
	case reflect.Func:
		return l.signature(nil, t)
	case reflect.Interface:
		return types.NewInterfaceType(nil, nil).Complete()
	case reflect.Struct:
		var fields []*types.Var
		for f := range t.Fields() {
			if f.IsExported() {
				fields = append(fields, types.NewField(0, nil, f.Name, l.of(f.Type), f.Anonymous))
			}
		}
		return types.NewStruct(fields, nil)
	}
	return types.Universe.Lookup(t.Kind().String()).Type()
}

// signature converts the type of a function. That of a method begins with the receiver.
func (l *library) signature(receiver *types.Var, t reflect.Type) *types.Signature {
	variable := func(t reflect.Type) *types.Var { return types.NewVar(0, nil, "", l.of(t)) }
	in, out := say.Each(slices.Collect(t.Ins()), variable), say.Each(slices.Collect(t.Outs()), variable)
	if receiver != nil {
		in = in[1:]
	}
	return types.NewSignatureType(receiver, nil, nil, types.NewTuple(in...), types.NewTuple(out...), t.IsVariadic())
}
