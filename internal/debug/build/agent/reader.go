//go:build unix && go1.26

package agent

import (
	"reflect"
	"runtime/debug"
	"slices"

	"raftviz/cluster/debuggee/wire"
)

// reader reads the program's memory at one moment. Go ends a process that reads a map while another goroutine writes it, and
// the agent does not know the program's locks. But its caller has linesMu, so each other goroutine can at most finish its
// present statement. The reader does not touch what those statements can write, and calls no function of the user. A library
// can write any map, so maps have a further guard: see copyFromMap.
type reader struct {
	// written has the Writes of these statements.
	written []string
	// isBlocked is set if the present value has a part that they can write.
	isBlocked bool
	// isAtRest is set at the end of a command.
	isAtRest bool
}

func newReader() *reader {
	r := &reader{}
	for _, f := range frames {
		if f.writes != nil && !f.isSuspended {
			r.written = append(r.written, f.writes.Writes...)
		}
	}
	return r
}

// mayRead reports whether it is safe to read a variable, a field or wire.Elements.
func (r *reader) mayRead(name string) bool {
	r.isBlocked = r.isBlocked || r.isWritten(name)
	return !r.isBlocked
}

func (r *reader) isWritten(name string) bool {
	return slices.Contains(r.written, name) || slices.Contains(r.written, wire.Anything)
}

// try calls read, and reports whether all that it wanted could be read. A path through nil or beyond the end of a slice panics.
func (r *reader) try(read func()) (isRead bool) {
	defer debug.SetPanicOnFault(debug.SetPanicOnFault(true)) // a slice can be in a mapped file that is closed
	defer func() {
		_ = recover()
		isRead = !r.isBlocked
	}()
	r.isBlocked = false
	read()
	return
}

// describe returns the text of the value that find returns.
func (r *reader) describe(find func() reflect.Value) (text string) {
	if !r.try(func() { text = r.topText(find()) }) {
		return wire.Unreadable
	}
	return text
}

func (r *reader) locals(s *site, addresses []any) []string {
	texts := make([]string, s.Locals, s.Locals+len(s.Operands))
	for i := range texts {
		texts[i] = r.describe(func() reflect.Value { return r.follow(&wire.Path{Root: i}, s, addresses) })
	}
	return texts
}

// operands takes what it can from the result of locals, which can be nil.
func (r *reader) operands(s *site, addresses []any, locals []string) []string {
	texts := make([]string, len(s.Operands))
	for i := range texts {
		if p := &s.Operands[i]; p.Parts == nil && p.Root < len(locals) {
			texts[i] = locals[p.Root]
		} else {
			texts[i] = r.describe(func() reflect.Value { return r.follow(p, s, addresses) })
		}
	}
	return texts
}

// channelAt returns the zero Value unless a path leads to a channel. The path can be nil.
func (r *reader) channelAt(p *wire.Path, s *site, addresses []any) (channel reflect.Value) {
	r.try(func() {
		if p == nil {
			return
		}
		if v := r.follow(p, s, addresses); v.Kind() == reflect.Chan {
			channel = v.Convert(v.Type()) // a copy, because the variable can change
		}
	})
	return channel
}

// lookForMap notes whether a site has a map as an operand, which a library could write.
func (r *reader) lookForMap(s *site, addresses []any) {
	s.isSeen = true
	for i := range s.Operands {
		isRead := r.try(func() {
			s.usesMap = s.usesMap || indirect(r.follow(&s.Operands[i], s, addresses)).Kind() == reflect.Map
		})
		s.isSeen = s.isSeen && isRead
	}
}

// missing stands for the element of a key that a map lacks.
type missing struct{}

// follow returns the value of a path, the zero Value if there is none or if it is blocked. It needs no guard for the element of a
// map, because the line itself uses that element.
func (r *reader) follow(p *wire.Path, s *site, addresses []any) reflect.Value {
	if !r.mayRead(s.Variables[p.Root]) {
		return reflect.Value{}
	}
	v := reflect.ValueOf(addresses[p.Root]).Elem()
	for _, part := range p.Parts {
		v = indirect(v)
		switch {
		case part.Field != "" && v.Kind() == reflect.Struct && r.mayRead(part.Field):
			v = v.FieldByName(part.Field)
		case part.Field != "" || !v.IsValid() || !r.mayRead(wire.Elements):
			return reflect.Value{}
		case part.Key == nil:
			v = elementOf(v, reflect.ValueOf(part.Index))
		default:
			v = elementOf(v, r.follow(part.Key, s, addresses))
		}
	}
	return v
}

// indirect follows pointers and interfaces. It gives up after some, because they can form a cycle.
func indirect(v reflect.Value) reflect.Value {
	for i := 0; i < maxDepth && (v.Kind() == reflect.Pointer || v.Kind() == reflect.Interface); i++ {
		v = v.Elem()
	}
	return v
}

func elementOf(v, key reflect.Value) reflect.Value {
	if v.Kind() != reflect.Map {
		return v.Index(int(key.Convert(reflect.TypeOf(0)).Int()))
	}
	if element := v.MapIndex(exported(key).Convert(v.Type().Key())); element.IsValid() {
		return element
	}
	return reflect.ValueOf(missing{})
}

// exported returns the same value in a form that reflect takes as a key, also if it is in a private field.
func exported(v reflect.Value) reflect.Value {
	if v.CanAddr() {
		return reflect.NewAt(v.Type(), v.Addr().UnsafePointer()).Elem()
	}
	return v
}
