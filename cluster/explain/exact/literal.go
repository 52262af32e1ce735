package exact

import (
	"fmt"
	"reflect"
	"slices"
	"strings"

	"go.etcd.io/etcd/raft/v3/raftpb"

	"raftviz/cluster/view"
	"raftviz/kv"
)

// This file writes a Ready as Go.

// Literal returns the Ready as a Go expression for the node's version of raft. Like any literal, it leaves out the fields
// that are zero, unless raft points at that zero. A comment marks each value that is unknown.
func (r *Ready) Literal() string {
	l := &literal{Ready: r}
	module := "go.etcd.io/raft/v3"
	if r.node.Raft == view.Raft35 {
		module = "go.etcd.io/etcd/raft/v3"
	}
	fmt.Fprintf(l, "// %s, for %s %v\n", r.sayName(), module, r.node.Raft)
	l.writeValue(reflect.ValueOf(r.values), "", 0)
	return l.String() + "\n"
}

type literal struct {
	*Ready
	strings.Builder
}

const unknownComment = "/* unknown */"

// typeName returns the name of a struct in raft's packages.
func typeName(t reflect.Type) string {
	switch t.Name() {
	case "ready":
		return "raft.Ready"
	case "message":
		return "raftpb.Message"
	case "SoftState", "ReadState":
		return "raft." + t.Name()
	}
	return "raftpb." + t.Name()
}

// hasPointers reports whether a name is that of a protobuf type, or of its field, in the version that has pointers to all of them.
func (l *literal) hasPointers(name string) bool {
	return l.node.Raft == view.Raft37 && strings.HasPrefix(name, "raftpb.")
}

// writeValue writes the value of a field, such as "raftpb.Entry.Term", at a depth of indentation.
func (l *literal) writeValue(v reflect.Value, field string, depth int) {
	switch v.Kind() {
	case reflect.Pointer:
		l.WriteString("&")
		l.writeValue(v.Elem(), field, depth)
	case reflect.Struct:
		name := typeName(v.Type())
		if l.hasPointers(name) || l.node.Raft == view.Raft36 && field == "raftpb.Message.Snapshot" {
			l.WriteString("&")
		}
		l.WriteString(name)
		l.writeFields(v, depth)
	case reflect.Slice:
		l.writeList(v, depth)
	default:
		l.WriteString(l.formatScalar(v, l.hasPointers(field)))
	}
}

func (l *literal) formatScalar(v reflect.Value, isPointer bool) string {
	text := fmt.Sprint(v.Interface())
	switch {
	case v.Type().Name() == "StateType":
		return "raft." + text
	case v.CanInt() && isPointer:
		return "raftpb." + text + ".Enum()"
	case v.CanInt():
		return "raftpb." + text
	case v.CanUint() && threadNames[v.Uint()] != "" && l.node.Threads != nil:
		text = "raft." + threadNames[v.Uint()]
	case v.CanUint() && isPointer:
		text = "uint64(" + text + ")"
	}
	if isPointer {
		return "new(" + text + ")"
	}
	return text
}

func (l *literal) writeList(v reflect.Value, depth int) {
	switch list := v.Interface().(type) {
	case []byte:
		if kv.StandInText(list) != "" {
			l.WriteString("nil " + unknownComment)
		} else {
			fmt.Fprintf(l, "[]byte(%+q)", list)
		}
	case []uint64:
		l.WriteString("[]uint64{" + strings.ReplaceAll(strings.Trim(fmt.Sprint(list), "[]"), " ", ", ") + "}")
	default:
		name := typeName(v.Type().Elem())
		if l.hasPointers(name) {
			name = "*" + name
		}
		l.WriteString("[]" + name + "{")
		for i := range v.Len() {
			l.startLine(depth + 1)
			l.writeFields(v.Index(i), depth+1)
			l.WriteString(",")
		}
		l.startLine(depth)
		l.WriteString("}")
	}
}

// writeFields writes the braces of a struct. The Ready itself has a line for each field.
func (l *literal) writeFields(v reflect.Value, depth int) {
	isReady, separator := v.Type() == reflect.TypeFor[ready](), ""
	l.WriteString("{")
	for field, value := range v.Fields() {
		isUnknown := isReady && l.unknown[view.ReadyPart(field.Name)]
		if !field.IsExported() || isZero(value) && !isUnknown && !l.pointsAtZero(v, field.Name) {
			continue
		}
		if !isReady {
			l.WriteString(separator + field.Name + ": ")
			l.writeValue(value, typeName(v.Type())+"."+field.Name, depth)
			separator = ", "
			continue
		}
		l.startLine(depth + 1)
		if isUnknown {
			l.WriteString("// " + field.Name + " is unknown, at least in part.")
			continue
		}
		l.WriteString(field.Name + ": ")
		l.writeValue(value, "raft.Ready."+field.Name, depth+1)
		l.WriteString(",")
	}
	if m, isMessage := v.Interface().(message); isMessage && (m.isPartial() || m.lacksEntries) {
		l.WriteString(" /* the rest is unknown */")
	}
	if isReady {
		l.startLine(depth)
	}
	l.WriteString("}")
}

// alwaysSet has the fields that raft 3.7 sets in each message of a type, also to zero.
var alwaysSet = map[messageType][]string{
	messageType(raftpb.MsgApp):       {"LogTerm", "Index", "Commit"},
	messageType(raftpb.MsgVote):      {"LogTerm", "Index"},
	messageType(raftpb.MsgPreVote):   {"LogTerm", "Index"},
	messageType(raftpb.MsgHeartbeat): {"Commit"},
}

// pointsAtZero reports whether raft has a pointer in the field of a struct, even if its value is zero.
func (l *literal) pointsAtZero(in reflect.Value, field string) bool {
	if !l.hasPointers(typeName(in.Type())) {
		return false
	}
	m, isMessage := in.Interface().(message)
	set := alwaysSet[m.Type]
	switch {
	case !isMessage:
		return in.Type() == reflect.TypeFor[raftpb.HardState]()
	case m.isPartial():
		return false
	case m.Type == messageType(raftpb.MsgAppResp) && m.Reject:
		set = []string{"LogTerm", "Index", "RejectHint"}
	case m.Type == msgStorageAppend && m.Term != 0:
		set = []string{"Vote", "Commit"}
	}
	return slices.Contains(set, field)
}

func (l *literal) startLine(depth int) { l.WriteString("\n" + strings.Repeat("\t", depth)) }

// isZero is Value.IsZero, but an empty list counts as nil.
func isZero(v reflect.Value) bool {
	return v.IsZero() || v.Kind() == reflect.Slice && v.Len() == 0
}
