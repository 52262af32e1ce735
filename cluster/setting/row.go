// Package setting has the Settings of a cluster, and one row for each. The defaults, the validation, the arguments of the command
// "cluster" and the table in docs/versions.md all read the rows.
package setting

import (
	"reflect"
	"slices"
	"strings"

	"raftviz/cluster/say"
	"raftviz/cluster/view"
)

// Row describes one setting.
type Row struct {
	// Key is its name in commands, and Field its name in Settings. Raft is its name in raft.Config, "" for none.
	Key, Field, Raft string
	// Usage stands for the value in the command's usage. Without it, each saved session has the setting, also at its
	// default. Older releases could not read such a file, so a new row needs a Usage.
	Usage string
	// Default is nil if the zero value means that the setting is left out.
	Default any
	// Min and Max are the range of a number. It must also be less than the setting with the key Below, if there is one.
	Min, Max int
	Below    string
	// Choices are the values of a text.
	Choices []string
	// Since is the first version of raft that allows another value than zero.
	Since view.RaftVersion
	// OfLab is set if the setting also holds for a user's program, which decides the others itself.
	OfLab bool
	// OfExample is set if raftviz can set it in its copy of raftexample.
	OfExample bool
	Doc       say.Word
}

// Find returns the row with a key, nil if there is none.
func Find(key string) *Row {
	if i := slices.IndexFunc(Rows, func(r *Row) bool { return r.Key == key }); i >= 0 {
		return Rows[i]
	}
	return nil
}

// In returns the row's field.
func (r *Row) In(settings *Settings) reflect.Value {
	field := reflect.ValueOf(settings).Elem().FieldByName(r.Field)
	if !field.IsValid() {
		panic("Settings has no field " + r.Field + " for the setting " + r.Key)
	}
	return field
}

// Set sets the row's field. A number can have any type.
func (r *Row) Set(settings *Settings, value any) {
	field := r.In(settings)
	field.Set(reflect.ValueOf(value).Convert(field.Type()))
}

// Check returns an error if the row does not allow its value.
func (r *Row) Check(settings *Settings) error {
	value := r.In(settings)
	if r.Choices != nil && !slices.Contains(r.Choices, value.String()) {
		return say.Errorf("cluster: %s=%s is unknown; allowed is %s", r.Key, value.String(), strings.Join(r.Choices, ", "))
	}
	isLeftOut := r.Default == nil && value.IsZero()
	if r.Max == 0 || isLeftOut {
		return nil
	}
	high := int64(r.Max)
	if r.Below != "" {
		high = min(high, number(Find(r.Below).In(settings))-1)
	}
	if n := number(value); n < int64(r.Min) || n > high {
		return say.Errorf("cluster: %s=%d is out of range; %d-%d is allowed", r.Key, n, r.Min, high)
	}
	return nil
}

func number(v reflect.Value) int64 {
	if v.CanUint() {
		return int64(v.Uint())
	}
	return v.Int()
}

// The limits of the commands "clock" and "slow-disk". The time of two fsyncs must fit into view.Node.FsyncLeft.
const (
	MaxClockPercent = 1000
	MaxFsyncTicks   = 100
)
