package interp

import (
	"go/token"
	"go/types"
	"reflect"
	"unsafe"

	"golang.org/x/tools/go/ssa"

	"raftviz/cluster/say"
)

// instruction compiles an instruction. It returns nil if there is nothing to do.
func (c *compiler) instruction(in ssa.Instruction) instruction {
	if place, ok := markedPlace(in); ok {
		return c.marker(place)
	}
	if onlyServesTheMarker(in) {
		return nil
	}
	if v, ok := in.(ssa.Value); ok {
		i, value := c.register(v), c.expression(v)
		switch v.(type) {
		case *ssa.Alloc, *ssa.MakeSlice, *ssa.MakeMap, *ssa.MakeChan, *ssa.MakeClosure, *ssa.MakeInterface, *ssa.Convert:
			return func(f *frame) { f.registers[i] = f.keepNew(value(f)) }
		}
		return func(f *frame) { f.registers[i] = value(f) }
	}
	return c.statement(in)
}

// marker compiles the call of the marker for one of File.Places.
func (c *compiler) marker(place int) instruction {
	s := c.file.Places[place]
	if isCase(s) { // it does not count as a statement, so that saved sessions keep their time slices
		return func(f *frame) { f.reach(place) }
	}
	line := c.file.Line(s.Pos())
	c.line = line
	return func(f *frame) {
		f.reach(place)
		f.at(line)
	}
}

// markedPlace returns the index in File.Places for a call of the marker.
func markedPlace(in ssa.Instruction) (place int, ok bool) {
	call, ok := in.(*ssa.Call)
	if !ok || call.Call.StaticCallee() == nil || call.Call.StaticCallee().Name() != marker {
		return 0, false
	}
	return int(call.Call.Args[0].(*ssa.MakeInterface).X.(*ssa.Const).Int64()), true
}

func onlyServesTheMarker(in ssa.Instruction) bool {
	argument, ok := in.(*ssa.MakeInterface)
	if ok && len(*argument.Referrers()) == 1 {
		_, ok = markedPlace((*argument.Referrers())[0])
		return ok
	}
	return false
}

// statement compiles an instruction that has no value.
func (c *compiler) statement(in ssa.Instruction) instruction {
	switch in := in.(type) {
	case *ssa.Store:
		address, value, shared := c.operand(in.Addr), c.operand(in.Val), canRace(in, in.Addr)
		return func(f *frame) {
			to := f.pointee(address(f))
			if shared {
				f.access(address(f).UnsafePointer(), to.Type().Size(), writing)
			}
			to.Set(as(value(f), to.Type()))
		}
	case *ssa.MapUpdate:
		table, key, value := c.operand(in.Map), c.operand(in.Key), c.operand(in.Value)
		return func(f *frame) {
			m := table(f)
			f.accessContent(m, writing)
			before, entryBytes := m.Len(), 2*int(m.Type().Key().Size()+m.Type().Elem().Size()) // a map can be half empty
			m.SetMapIndex(as(key(f), m.Type().Key()), as(value(f), m.Type().Elem()))
			f.keep(m.UnsafePointer(), (m.Len()-before)*entryBytes, m.Len()*entryBytes)
		}
	case *ssa.Jump:
		to := in.Block().Succs[0].Index
		return func(f *frame) { f.previous, f.block = f.block, to }
	case *ssa.If:
		return c.branch(in)
	case *ssa.Return:
		results := c.operands(in.Results)
		return func(f *frame) { f.results, f.returned = results(f), true }
	case *ssa.Panic:
		value := c.operand(in.X)
		return func(f *frame) {
			f.beforeExit()
			f.panics(value(f).Interface())
		}
	case *ssa.Defer:
		return c.deferCall(in)
	case *ssa.RunDefers:
		return (*frame).runDeferred
	case *ssa.Go:
		bind := c.boundCall(&in.Call)
		return func(f *frame) { f.start(bind(f), f.Release()) }
	case *ssa.Send:
		return c.send(in)
	}
	panic(&Unsupported{say.Word("this statement")})
}

func (c *compiler) branch(in *ssa.If) instruction {
	condition, then, otherwise := c.operand(in.Cond), in.Block().Succs[0].Index, in.Block().Succs[1].Index
	return func(f *frame) {
		f.previous, f.block = f.block, otherwise
		if condition(f).Bool() {
			f.block = then
		}
	}
}

// expression compiles an instruction that has a value.
func (c *compiler) expression(v ssa.Value) expression {
	switch v := v.(type) {
	case *ssa.Call:
		return c.call(v)
	case *ssa.BinOp:
		return c.binary(v)
	case *ssa.UnOp:
		return c.unary(v)
	case *ssa.Phi:
		return c.phi(v)
	case *ssa.Extract:
		all := c.operand(v.Tuple)
		return func(f *frame) reflect.Value { return all(f).Interface().([]reflect.Value)[v.Index] }
	case *ssa.MakeClosure:
		return c.closure(v.Fn.(*ssa.Function), v.Bindings)
	case *ssa.MakeInterface:
		return c.makeInterface(v)
	case *ssa.TypeAssert:
		return c.typeAssert(v)
	case *ssa.ChangeInterface:
		return c.operand(v.X)
	case *ssa.ChangeType:
		x, t := c.operand(v.X), c.of(v.Type())
		return func(f *frame) reflect.Value { return as(x(f), t) }
	case *ssa.Convert:
		x, t := c.operand(v.X), c.of(v.Type())
		return func(f *frame) reflect.Value { return x(f).Convert(t) }
	case *ssa.SliceToArrayPointer:
		return c.sliceToArray(v)
	case *ssa.Select:
		return c.selectCase(v)
	case *ssa.Range:
		x := c.operand(v.X)
		return func(f *frame) reflect.Value { return reflect.ValueOf(f.iterate(x(f))) }
	case *ssa.Next:
		return c.next(v)
	}
	return c.memory(v)
}

// phi compiles the result of && and ||.
func (c *compiler) phi(v *ssa.Phi) expression {
	from := map[int]expression{}
	for i, b := range v.Block().Preds {
		from[b.Index] = c.operand(v.Edges[i])
	}
	return func(f *frame) reflect.Value { return from[f.previous](f) }
}

// memory compiles an instruction that makes memory, or finds a part of it.
func (c *compiler) memory(v ssa.Value) expression {
	switch v := v.(type) {
	case *ssa.Alloc:
		return c.alloc(v)
	case *ssa.MakeSlice:
		return c.makeSlice(v)
	case *ssa.MakeMap:
		t := c.of(v.Type())
		return func(*frame) reflect.Value { return reflect.MakeMap(t) }
	case *ssa.MakeChan:
		size, t := c.operand(v.Size), c.of(v.Type())
		return func(f *frame) reflect.Value {
			f.allocate(integer(size(f)), int(t.Elem().Size()))
			return reflect.MakeChan(t, integer(size(f)))
		}
	case *ssa.FieldAddr:
		x, t := c.operand(v.X), c.of(v.Type()).Elem()
		offset := c.of(v.X.Type().Underlying().(*types.Pointer).Elem()).Field(v.Field).Offset
		return func(f *frame) reflect.Value { return reflect.NewAt(t, unsafe.Add(addressOf(f.pointee(x(f))), offset)) }
	case *ssa.Field:
		x, t, offset := c.operand(v.X), c.of(v.Type()), c.of(v.X.Type()).Field(v.Field).Offset
		return func(f *frame) reflect.Value { return reflect.NewAt(t, unsafe.Add(addressOf(x(f)), offset)).Elem() }
	case *ssa.IndexAddr:
		x, index, t := c.operand(v.X), c.operand(v.Index), c.of(v.Type())
		return func(f *frame) reflect.Value { return as(f.element(f.sequence(x(f)), index(f)).Addr(), t) }
	case *ssa.Index:
		x, index, t := c.operand(v.X), c.operand(v.Index), c.of(v.Type())
		return func(f *frame) reflect.Value { return as(f.element(x(f), index(f)), t) }
	case *ssa.Lookup:
		return c.lookup(v)
	case *ssa.Slice:
		return c.slice(v)
	}
	panic(&Unsupported{say.Word("this statement")})
}

// sequence returns the array of a pointer to an array. It returns a slice or a string as it is.
func (m *Machine) sequence(x reflect.Value) reflect.Value {
	if x.Kind() == reflect.Pointer {
		return m.pointee(x)
	}
	return x
}

func (c *compiler) alloc(v *ssa.Alloc) expression {
	t := c.of(v.Type()).Elem()
	isMake := v.Comment == "makeslice" // with a constant size
	return func(f *frame) reflect.Value {
		if isMake {
			f.allocate(1, int(t.Size()))
		}
		return reflect.New(t)
	}
}

func (c *compiler) makeSlice(v *ssa.MakeSlice) expression {
	length, capacity, t := c.operand(v.Len), c.operand(v.Cap), c.of(v.Type())
	return func(f *frame) reflect.Value {
		n, room := integer(length(f)), integer(capacity(f))
		f.allocate(n, 0)
		if f.allocate(room, int(t.Elem().Size())); n > room {
			f.panics("make with a length above the capacity")
		}
		return reflect.MakeSlice(t, n, room)
	}
}

// load compiles a read of memory.
func (c *compiler) load(v *ssa.UnOp) expression {
	address, t, shared := c.operand(v.X), c.of(v.Type()), canRace(v, v.X)
	onlyLength := t.Kind() == reflect.Array && len(*v.Referrers()) == 0 // in "for i := range *p", Go does not read *p
	return func(f *frame) reflect.Value {
		if onlyLength && address(f).IsNil() {
			f.refuse(say.Word("this statement"))
		}
		memory := f.pointee(address(f))
		f.scheduler.read(memory)
		if shared && !onlyLength {
			f.access(address(f).UnsafePointer(), t.Size(), reading)
		}
		return clone(as(memory, t))
	}
}

func (c *compiler) lookup(v *ssa.Lookup) expression {
	table, key, t := c.operand(v.X), c.operand(v.Index), c.of(v.X.Type().Underlying().(*types.Map).Elem())
	return func(f *frame) reflect.Value {
		m, value := table(f), reflect.Zero(t)
		f.accessContent(m, reading)
		found := m.MapIndex(as(key(f), m.Type().Key()))
		if found.IsValid() {
			value = as(found, t)
		}
		if v.CommaOk {
			return tuple(value, reflect.ValueOf(found.IsValid()))
		}
		return value
	}
}

func (c *compiler) slice(v *ssa.Slice) expression {
	x, t := c.operand(v.X), c.of(v.Type())
	lowBound, highBound, maxBound := c.operand(v.Low), c.operand(v.High), c.operand(v.Max)
	return func(f *frame) reflect.Value {
		s := f.sequence(x(f))
		room := s.Len()
		if s.Kind() == reflect.Slice {
			room = s.Cap()
		}
		low, high, limit := lowBound.or(f, 0), highBound.or(f, s.Len()), maxBound.or(f, room)
		if inOrder := 0 <= low && low <= high && high <= limit; !inOrder || limit > room {
			f.Fail(errOutOfRange)
		}
		if s.Kind() == reflect.String {
			return as(s.Slice(low, high), t)
		}
		return as(s.Slice3(low, high, limit), t)
	}
}

// or returns the value of an integer that can be left out.
func (e expression) or(f *frame, otherwise int) int {
	if e == nil {
		return otherwise
	}
	return integer(e(f))
}

func (c *compiler) sliceToArray(v *ssa.SliceToArrayPointer) expression {
	x, t := c.operand(v.X), c.of(v.Type())
	return func(f *frame) reflect.Value {
		if x(f).Len() < t.Elem().Len() {
			f.Fail(errOutOfRange)
		}
		return reflect.NewAt(t.Elem(), x(f).UnsafePointer())
	}
}

func (c *compiler) unary(v *ssa.UnOp) expression {
	switch v.Op {
	case token.MUL:
		return c.load(v)
	case token.ARROW:
		return c.receive(v)
	}
	x, t := c.operand(v.X), c.of(v.Type())
	return func(f *frame) reflect.Value { return negate(v.Op, x(f), t) }
}
