//go:build unix && go1.26

package agent

import (
	"reflect"
	"slices"
	"strings"

	"raftviz/cluster/debuggee/wire"
)

// This file reads the variables that outlast the calls.

// root is a variable of a package, or the newest receiver of a type.
type root struct {
	name string
	// target is what value has pointed to at the last look, or else value.
	value, target reflect.Value
	isGlobal      bool
	instance      int
}

var (
	roots []*root
	// ownPackages has the import paths of the user's module.
	ownPackages []string
	// listedLasting is the last result of listLasting. shownStructs has the structs whose fields it has.
	listedLasting []lasting
	shownStructs  []reflect.Value
	sentLasting   []wire.Variable
)

// Own names the packages of the user's module.
func Own(paths ...string) {
	linesMu.Lock()
	defer linesMu.Unlock()
	ownPackages = paths
	clear(knownFields)
}

// Global gets the address of a variable of such a package.
func Global(name string, address any) {
	linesMu.Lock()
	defer linesMu.Unlock()
	roots = append(roots, &root{name: name, value: reflect.ValueOf(address).Elem(), isGlobal: true})
	listedLasting = nil
}

// noteReceiver gets the address of a method's receiver.
func noteReceiver(name string, address any) {
	pointer := reflect.ValueOf(address).Elem()
	if pointer.Kind() != reflect.Pointer || pointer.Elem().Kind() != reflect.Struct {
		return
	}
	i := slices.IndexFunc(roots, func(r *root) bool { return r.name == name && !r.isGlobal })
	if i < 0 {
		roots = append(roots, &root{name: name, value: pointer.Elem()})
	} else if !isSameStruct(roots[i].value, pointer.Elem()) {
		roots[i].value = pointer.Elem()
		roots[i].instance++
	}
}

func isSameStruct(a, b reflect.Value) bool {
	return a.Type() == b.Type() && a.UnsafeAddr() == b.UnsafeAddr()
}

func isRoot(v reflect.Value) bool {
	return slices.ContainsFunc(shownStructs, func(shown reflect.Value) bool { return isSameStruct(shown, v) })
}

// globalName returns " = store" for a pointer to the struct of such a variable of a package, and else "".
func globalName(v reflect.Value) string {
	if v.Kind() != reflect.Pointer || !isRoot(v.Elem()) {
		return ""
	}
	for _, r := range roots {
		if r.isGlobal && r.target.CanAddr() && isSameStruct(r.target, v.Elem()) {
			return " = " + r.name
		}
	}
	return ""
}

// lasting is a variable that is not read yet. guards are the names through which it is reached.
type lasting struct {
	wire.Variable
	value  reflect.Value
	guards [2]string
}

// find returns the zero Value if the variable is blocked.
func (r *reader) find(l *lasting) reflect.Value {
	if r.mayRead(l.guards[0]) && r.mayRead(l.guards[1]) {
		return l.value
	}
	return reflect.Value{}
}

// listLasting returns the plain variables. A struct of the user has one for each field, under the first root that has it.
func (r *reader) listLasting() []lasting {
	isSame := len(listedLasting) > 0
	for _, root := range roots {
		v := root.value
		if v.Kind() == reflect.Pointer && !r.isWritten(root.ownName()) {
			v = v.Elem()
		}
		isSame, root.target = isSame && v == root.target, v
	}
	if !isSame {
		listedLasting, shownStructs = nil, nil
		for _, root := range roots {
			listedLasting = append(listedLasting, root.variables()...)
		}
		listedLasting = slices.DeleteFunc(listedLasting, func(l lasting) bool { return !isPlain(l.value.Type()) })
	}
	return listedLasting
}

func (r *root) ownName() string { return r.name[strings.LastIndexByte(r.name, '.')+1:] }

// variables also adds the root's struct to shownStructs.
func (r *root) variables() (all []lasting) {
	v := r.target
	if v.Kind() != reflect.Struct || !isOwn(v.Type()) {
		return []lasting{{wire.Variable{Name: r.name}, r.value, [2]string{r.ownName(), r.ownName()}}}
	}
	if isRoot(v) {
		return nil
	}
	shownStructs = append(shownStructs, v)
	for i, f := range structFields(v.Type()) {
		if !f.isPrivate {
			all = append(all, lasting{wire.Variable{Name: r.name + "." + f.name, Instance: r.instance}, v.Field(i), [2]string{r.ownName(), f.name}})
		}
	}
	return all
}

// changedLasting returns all lasting variables, nil if they are as they were at its last call.
func (r *reader) changedLasting() *[]wire.Variable {
	all := r.listLasting()
	now := make([]wire.Variable, 0, len(all))
	for i := range all {
		l := &all[i]
		if l.Text = r.describe(func() reflect.Value { return r.find(l) }); !strings.HasPrefix(l.Text, wire.Opaque) {
			now = append(now, l.Variable)
		}
	}
	if slices.Equal(now, sentLasting) {
		return nil
	}
	sentLasting = now
	return &now
}
