package interp

import (
	"cmp"
	"go/ast"
	"go/constant"
	"go/types"
	"reflect"
	"unsafe"

	"golang.org/x/tools/go/ssa"
	"golang.org/x/tools/go/types/typeutil"

	"raftviz/cluster/say"
)

// Code is a compiled file. It is immutable, so several machines can run it at once.
type Code struct {
	// inits initialise the package variables, those of the library first.
	inits []*function
	entry *function
	// parameter is the type of the entry's parameter.
	parameter reflect.Type
}

// function is a function of the file, or of a source of the library.
type function struct {
	// blocks has the instructions of each basic block. The last one of a block jumps or returns.
	blocks [][]instruction
	// registers is the number of values in a frame. The parameters and the free variables come first.
	registers int
}

// frame is a call of a function that has not returned.
type frame struct {
	*Machine
	registers []reflect.Value
	// block is the current block, and previous the one before it.
	block, previous int
	deferred        []func()
	returned        bool
	results         []reflect.Value
}

type (
	instruction func(*frame)
	// expression computes a value from the registers.
	expression func(*frame) reflect.Value
)

// call runs the function. It has the arguments, and then the free variables.
func (fn *function) call(m *Machine, args []reflect.Value) []reflect.Value {
	if m.depth++; m.depth > maxDepth {
		m.refuse(say.Word("such a deep recursion"))
	}
	line, inLibrary := m.line, m.inLibrary
	m.inLibrary = false
	f := &frame{Machine: m, registers: make([]reflect.Value, fn.registers)}
	m.keep(unsafe.Pointer(f), recordBytes+fn.registers*registerBytes, 0)
	copy(f.registers, args)
	for !f.returned {
		for _, do := range fn.blocks[f.block] {
			do(f)
		}
	}
	if m.depth--; m.depth > 0 { // the end of the entry keeps its line
		m.line = line
	}
	m.inLibrary = inLibrary
	return f.results
}

// compiler compiles the functions that the entry can reach.
type compiler struct {
	layouts
	file    *File
	program *ssa.Program
	// functions has each function that is needed. Those in open are not compiled yet.
	functions map[*ssa.Function]*function
	open      []*ssa.Function
	globals   map[*ssa.Global]*global
	// boxes has the *boxType of each type that needs one.
	boxes typeutil.Map
	// received has the results of isReceived.
	received map[reflect.Type]*bool
	// registers belongs to the current function, and line is that of the current statement.
	registers map[ssa.Value]int
	line      int
}

// Compile compiles a file without Errors, for a call of the function `entry`, which has one parameter. An error is an
// *Unsupported in the returned line.
func (f *File) Compile(entry *types.Func) (code *Code, line int, err error) {
	c := &compiler{layouts: layouts{library: f.library}, file: f, functions: map[*ssa.Function]*function{}, globals: map[*ssa.Global]*global{}}
	c.received = map[reflect.Type]*bool{}
	defer func() {
		switch value := recover().(type) {
		case nil:
		case *Unsupported:
			code, line, err = nil, c.line, value
		default:
			code, line, err = nil, c.line, &Unsupported{say.Word("this statement")}
		}
	}()
	c.line = f.Line(entry.Pos())
	code = &Code{}
	for _, p := range c.build() {
		code.inits = append(code.inits, c.function(p.Func("init")))
	}
	code.entry = c.function(c.program.FuncValue(entry))
	code.parameter = c.of(entry.Signature().Params().At(0).Type())
	for i := 0; i < len(c.open); i++ {
		c.compile(c.open[i])
	}
	return code, 0, nil
}

// build makes the instructions of the file and the library. In the naive form, each variable is in memory, so that no
// register outlives its statement: see order.go.
func (c *compiler) build() []*ssa.Package {
	c.program = ssa.NewProgram(c.file.Set, ssa.NaiveForm|ssa.BareInits|ssa.InstantiateGenerics)
	var built []*ssa.Package
	for _, s := range c.library.sources {
		built = append(built, c.program.CreatePackage(s.pkg, []*ast.File{s.file}, s.info, true))
	}
	for _, p := range c.library.compiledParts {
		c.program.CreatePackage(p, nil, nil, true)
	}
	for _, p := range c.library.packages {
		c.program.CreatePackage(p, nil, nil, true)
	}
	main := c.program.CreatePackage(c.file.Package, []*ast.File{c.file.Syntax}, c.file.Info, false)
	built = append(built, main)
	for _, p := range built {
		p.Build()
	}
	return built
}

// function returns a function that is complete at the end of Compile.
func (c *compiler) function(fn *ssa.Function) *function {
	if c.functions[fn] == nil {
		c.functions[fn], c.open = &function{}, append(c.open, fn)
	}
	return c.functions[fn]
}

func (c *compiler) compile(fn *ssa.Function) {
	c.registers = map[ssa.Value]int{}
	for _, p := range fn.Params {
		c.register(p)
	}
	for _, v := range fn.FreeVars {
		c.register(v)
	}
	home := cmp.Or(fn.Origin(), fn).Package() // nil for a wrapper of a method
	isOwn := home != nil && home.Pkg == c.file.Package
	out := c.functions[fn]
	for _, b := range fn.Blocks {
		var block []instruction
		for i, in := range b.Instrs {
			if isOwn && in.Pos().IsValid() {
				c.line = c.file.Line(in.Pos())
			}
			if do := c.instruction(in); do != nil {
				block = append(block, do)
			}
			if check := c.orderCheck(b.Instrs, i); isOwn && check != nil {
				block = append(block, check)
			}
		}
		out.blocks = append(out.blocks, block)
	}
	out.registers = len(c.registers)
}

func (c *compiler) register(v ssa.Value) int {
	if _, ok := c.registers[v]; !ok {
		c.registers[v] = len(c.registers)
	}
	return c.registers[v]
}

// operand returns the value of an operand, nil for none.
func (c *compiler) operand(v ssa.Value) expression {
	switch v := v.(type) {
	case nil:
		return nil
	case *ssa.Const:
		value := c.constant(v)
		return func(*frame) reflect.Value { return value }
	case *ssa.Global:
		return c.global(v).address
	case *ssa.Function:
		return c.closure(v, nil)
	}
	i := c.register(v)
	return func(f *frame) reflect.Value { return f.registers[i] }
}

// operands returns the values of several operands in a new slice.
func (c *compiler) operands(list []ssa.Value) func(*frame) []reflect.Value {
	all := say.Each(list, c.operand)
	return func(f *frame) []reflect.Value {
		values := make([]reflect.Value, len(all))
		for i, get := range all {
			values[i] = get(f)
		}
		return values
	}
}

func (c *compiler) constant(k *ssa.Const) reflect.Value {
	v := reflect.New(c.of(k.Type())).Elem()
	switch {
	case k.Value == nil: // the zero value
	case v.CanInt():
		v.SetInt(k.Int64())
	case v.CanUint():
		v.SetUint(k.Uint64())
	case v.CanFloat():
		v.SetFloat(k.Float64())
	case v.CanComplex():
		v.SetComplex(k.Complex128())
	case v.Kind() == reflect.Bool:
		v.SetBool(constant.BoolVal(k.Value))
	case k.Value.Kind() == constant.String:
		v.SetString(constant.StringVal(k.Value))
	default:
		v.SetString(string(rune(k.Int64())))
	}
	return v
}

// global is a package variable. Each machine has its own, also of those in the library.
type global struct {
	// first is the value before the initialisation.
	first reflect.Value
}

func (c *compiler) global(v *ssa.Global) *global {
	if c.globals[v] == nil {
		t := c.of(v.Type()).Elem()
		c.globals[v] = &global{reflect.Zero(t)}
		if compiled, ok := c.library.values[v.String()]; ok {
			c.globals[v].first = as(compiled.Elem(), t)
		}
	}
	return c.globals[v]
}

func (g *global) address(f *frame) reflect.Value {
	pointer, ok := f.globals[g]
	if !ok {
		pointer = clone(g.first).Addr()
		f.globals[g] = pointer
	}
	return pointer
}
