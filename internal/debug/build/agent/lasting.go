//go:build unix && go1.22

package agent

import (
	"reflect"
	"slices"
	"strconv"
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
	// sentMaps has the listed keys of each map, with the texts of their elements.
	sentMaps = map[string]map[string]string{}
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

// changedMaps returns each lasting map that has strings as keys, with its changes since the last call.
func (r *reader) changedMaps() (all []wire.Map) {
	listed := map[string]map[string]string{}
	for _, l := range r.listLasting() {
		t := l.value.Type()
		if t.Kind() != reflect.Map || t.Key().Kind() != reflect.String || !isPlain(t.Elem()) && t.Elem().Kind() != reflect.Interface {
			continue
		}
		m, old := wire.Map{Name: l.Name}, sentMaps[l.Name]
		now := old
		m.IsUnreadable = !r.try(func() {
			if v := r.find(&l); v.IsValid() && r.mayRead(wire.Elements) {
				m.Len, now = v.Len(), r.items(v, old)
			}
		})
		if m.IsUnreadable {
			now = old
		}
		m.Set, m.Deleted = differences(old, now)
		listed[l.Name], all = now, append(all, m)
	}
	sentMaps = listed
	return all
}

// items returns the texts of a map's elements. Of a large map it has those that were listed before, so that they stay the same.
func (r *reader) items(m reflect.Value, old map[string]string) map[string]string {
	now := make(map[string]string, len(old))
	if m.Len() > wire.MaxListedKeys {
		for key := range old {
			if element := m.MapIndex(reflect.ValueOf(key).Convert(m.Type().Key())); element.IsValid() {
				now[key] = r.itemText(element, 0)
			}
		}
	}
	for it := m.MapRange(); len(now) < wire.MaxListedKeys && it.Next(); {
		now[it.Key().String()] = r.itemText(it.Value(), 0)
	}
	return now
}

// differences quotes the keys, because JSON would damage bytes that are no text.
func differences(old, now map[string]string) (set map[string]string, deleted []string) {
	set = map[string]string{}
	for key, text := range now {
		if old[key] != text {
			set[strconv.Quote(key)] = text
		}
	}
	for key := range old {
		if _, stays := now[key]; !stays {
			deleted = append(deleted, strconv.Quote(key))
		}
	}
	return set, deleted
}
