package view

import (
	"fmt"
	"math"
	"slices"
	"testing"
)

func TestNodeIDsArePrintedAsEtcdPrintsThem(t *testing.T) {
	for _, tt := range []struct {
		id            NodeID
		name, command string
	}{
		{2, "n2", "2"},
		{12, "c", "0xc"},
		{0x4fa144323b14869d, "4fa144323b14869d", "4fa144323b14869d"},
		{math.MaxUint64, "ffffffffffffffff", "ffffffffffffffff"},
	} {
		if got := fmt.Sprintf("%v %s %d", tt.id, tt.id, tt.id); got != tt.name+" "+tt.name+" "+tt.command {
			t.Errorf("%#x is printed as %q", uint64(tt.id), got)
		}
		if got := fmt.Sprintf("%-20v|%x", tt.id, tt.id); got != fmt.Sprintf("%-20s|%x", tt.name, uint64(tt.id)) {
			t.Errorf("%#x is printed as %q with a width and in hex", uint64(tt.id), got)
		}
		if got, ok := ReadNodeID(tt.command); tt.id > MaxNodes && (!ok || got != tt.id) {
			t.Errorf("%q is read as %v, %v", tt.command, got, ok)
		}
	}
}

func TestFindKnowsEveryWordForAMember(t *testing.T) {
	v := &View{
		Nodes: []*Node{{ID: 2}, {ID: 0x4fa144323b14869d}, {ID: 0x4fb0000000000000}, {ID: 0xf000000000000000}},
		Names: Names{0x4fa144323b14869d: "gamma", 0x4fb0000000000000: "default", 0xf000000000000000: "default"},
	}
	for word, want := range map[string]NodeID{
		"gamma": 0x4fa144323b14869d, "4fa144323b14869d": 0x4fa144323b14869d, "4fa": 0x4fa144323b14869d, "0x4FA1": 0x4fa144323b14869d,
		"1": 0x4fa144323b14869d, "2": 2, "n2": 2, "3": 0x4fb0000000000000, "4": 0xf000000000000000,
		"4f": 0, "f": 0, "default": 0, "5": 0, "n1": 0, "": 0, "0x": 0,
	} {
		if got := v.Find(word); got != want {
			t.Errorf("Find(%q) = %v, want %v", word, got, want)
		}
	}
	for _, n := range v.Nodes {
		if got := v.Numbered(v.Number(n.ID)); got != n.ID {
			t.Errorf("%v has number %d, which is the number of %v", n.ID, v.Number(n.ID), got)
		}
		if got := v.Find(v.Word(n.ID)); got != n.ID {
			t.Errorf("the word for %v is %q, which means %v", n.ID, v.Word(n.ID), got)
		}
	}
	if got := v.Unused(); !slices.Equal(got, []NodeID{5, 6, 7, 8, 9}) {
		t.Errorf("the unused IDs are %v", got)
	}
}

func TestTwoQuorumsOverlapAndNoSmallerGroupsDo(t *testing.T) {
	for voters := 1; voters <= MaxNodes; voters++ {
		if size := Quorum(voters); 2*size <= voters || 2*(size-1) > voters {
			t.Errorf("a quorum of %d voters has %d", voters, size)
		}
	}
}
