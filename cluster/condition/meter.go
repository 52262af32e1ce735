package condition

import (
	"errors"
	"reflect"
	"slices"
	"strconv"

	"github.com/expr-lang/expr"
	"github.com/expr-lang/expr/ast"
	"github.com/expr-lang/expr/builtin"
	"github.com/expr-lang/expr/checker"
	"github.com/expr-lang/expr/compiler"
	"github.com/expr-lang/expr/conf"
	"github.com/expr-lang/expr/file"
	"github.com/expr-lang/expr/optimizer"
	"github.com/expr-lang/expr/parser"
	"github.com/expr-lang/expr/vm"

	"raftviz/cluster/say"
)

// compile is expr.Compile for a program that pays for its work from b. It adds the payments after the check of types,
// so that they change no error and no result. The program reads its names from r, and fails at an unknown value.
func (b *budget) compile(text string, r *reader, options ...expr.Option) (*vm.Program, error) {
	config := conf.CreateNew()
	for _, option := range append(r.options(), options...) {
		option(config)
	}
	for name := range config.Disabled {
		delete(config.Builtins, name)
	}
	tree, err := parser.ParseWithConfig(text, config)
	if err != nil {
		return nil, err
	}
	if sizeOf(tree.Node) > maxSize {
		return nil, errComplex
	}
	ast.Walk(&tree.Node, visitor(func(n ast.Node) { allowShadowing(n, config) }))
	if _, err := new(checker.Checker).PatchAndCheck(tree, config); err != nil {
		return nil, err
	}
	if err := optimizer.Optimize(&tree.Node, config); err != nil {
		if at, ok := errors.AsType[*file.Error](err); ok {
			err = at.Bind(tree.Source)
		}
		return nil, err
	}
	m := &meter{budget: b, config: config, sizes: map[ast.Node]int{}}
	ast.Walk(&tree.Node, m)
	for _, n := range m.nodes {
		m.charge(n)
	}
	r.guard(m, &tree.Node)
	ast.Walk(&tree.Node, stabilizer{r, m})
	return compiler.Compile(tree, config)
}

// maxSize limits sizeOf for a condition.
const maxSize = 20_000

var errComplex = say.Errorf("the condition is nested too deeply; give its parts names with let")

// sizeOf estimates the work of compiling an expression. It stops counting above maxSize. The size of a short text can
// be exponential, because expr visits some operands more than once.
func sizeOf(n ast.Node) (size int) {
	defer func() {
		if size > maxSize {
			_ = recover()
		}
	}()
	ast.Walk(&n, (*sizer)(&size))
	return size
}

type sizer int

// Visit implements ast.Visitor. Only a panic can end ast.Walk.
func (s *sizer) Visit(n *ast.Node) {
	var again []ast.Node
	switch n := (*n).(type) {
	case *ast.CallNode: // the checker visits the arguments for each signature
		again = n.Arguments
	case *ast.BuiltinNode:
		again = slices.Repeat(n.Arguments, max(len(builtinOf(n).Types)-1, 0))
	case *ast.BinaryNode:
		if n.Operator == "in" { // the optimizer makes two comparisons of x in 1..9
			again = []ast.Node{n.Left}
		}
	}
	if *s++; *s > maxSize {
		panic(errComplex)
	}
	for _, operand := range again {
		ast.Walk(&operand, s)
	}
}

func builtinOf(n *ast.BuiltinNode) *builtin.Function { return builtin.Builtins[builtin.Index[n.Name]] }

// meter adds calls to a checked expression, which pay from a budget. Each iteration pays for its operators. Each text,
// list or map pays its whole size when an operation reads it, or when it becomes an element. So no value is much
// larger than the budget.
type meter struct {
	*budget
	config *conf.Config
	// nodes has each node of the expression once, inner nodes first. sizes has sizeOf for the bodies of predicates.
	nodes []ast.Node
	sizes map[ast.Node]int
}

// Visit implements ast.Visitor. It only collects the nodes, because several parents can share one.
func (m *meter) Visit(node *ast.Node) {
	if _, seen := m.sizes[*node]; seen {
		return
	}
	m.sizes[*node] = 0
	switch n := (*node).(type) {
	case *ast.PredicateNode:
		m.sizes[n] = sizeOf(n.Node)
	case *ast.BuiltinNode: // the optimizer moves the body of map(filter(…)) to a field that ast.Walk skips
		m.sizes[n] = sizeOf(n.Map)
		ast.Walk(&n.Map, m)
	}
	m.nodes = append(m.nodes, *node)
}

// charge makes the operation n pay for its operands.
func (m *meter) charge(n ast.Node) {
	switch n := n.(type) {
	case *ast.PredicateNode:
		m.iterate(&n.Node, m.sizes[n])
	case *ast.BuiltinNode:
		m.chargeBuiltin(n)
	case *ast.BinaryNode:
		switch {
		case n.Operator == "??", n.Left.Nature().Nil, n.Right.Nature().Nil:
		case n.Operator == "in" && n.Right.Type().Kind() == reflect.Map:
			m.reads(&n.Left)
		default:
			m.reads(&n.Left, &n.Right)
			m.prepay(n.Operator, &n.Left, &n.Right)
			if n.Operator == ".." {
				n.Right.SetLocation(n.Location()) // the error of the payment has the column of the operator
			}
		}
	case *ast.CallNode:
		m.reads(pointers(n.Arguments)...)
	case *ast.ArrayNode:
		m.reads(pointers(n.Nodes)...)
	case *ast.PairNode:
		m.reads(&n.Key, &n.Value)
	case *ast.MemberNode:
		if _, isName := n.Property.(*ast.StringNode); !isName {
			m.reads(&n.Property)
		}
	}
}

func (m *meter) chargeBuiltin(n *ast.BuiltinNode) {
	args := pointers(n.Arguments)
	if len(args) == 0 {
		return
	}
	if n.Map != nil {
		m.iterate(&n.Map, m.sizes[n])
	}
	switch kind := n.Arguments[0].Type().Kind(); {
	case builtinOf(n).Predicate && len(args) > 1: // the iterations pay
	case n.Name == "len" && (kind == reflect.Slice || kind == reflect.Map):
	default:
		m.reads(args...)
		m.prepay(n.Name, args...)
	}
}

// iterate makes the body of a predicate pay for its operators and its result.
func (m *meter) iterate(body *ast.Node, size int) {
	m.observe(body, func(result any) {
		m.spend(size+1, 0)
		m.read(reflect.ValueOf(result), 0)
	})
}

// reads makes operands pay their size. Numbers and truth values have none.
func (m *meter) reads(operands ...*ast.Node) {
	for _, operand := range operands {
		if kind := (*operand).Type().Kind(); kind > reflect.Float64 && kind != reflect.Func {
			m.observe(operand, func(value any) { m.read(reflect.ValueOf(value), 0) })
		}
	}
}

// prepay calls the operation's function in prepaid, if it has one, when the last operand is known.
func (m *meter) prepay(operation string, operands ...*ast.Node) {
	pay := prepaid[operation]
	if pay == nil {
		return
	}
	values := make([]any, len(operands))
	for i, operand := range operands {
		m.observe(operand, func(value any) {
			if values[i] = value; i == len(values)-1 {
				pay(m.budget, values)
			}
		})
	}
}

// observe replaces an expression by a call that gives its value to f, and returns the value.
func (m *meter) observe(n *ast.Node, f func(value any)) {
	m.replace(n, *n, func(args ...any) (any, error) {
		f(args[0])
		return args[0], nil
	})
}

// replace replaces an expression by a call of f, whose result has the same type.
func (m *meter) replace(n *ast.Node, argument ast.Node, f func(args ...any) (any, error)) {
	name := "added " + strconv.Itoa(len(m.config.Functions))
	m.config.Functions[name] = &builtin.Function{Name: name, Func: f}
	call := &ast.CallNode{Callee: &ast.IdentifierNode{Value: name}, Arguments: []ast.Node{argument}}
	call.SetNature(*(*n).Nature())
	ast.Patch(n, call)
}

func pointers(nodes []ast.Node) (to []*ast.Node) {
	for i := range nodes {
		to = append(to, &nodes[i])
	}
	return to
}
