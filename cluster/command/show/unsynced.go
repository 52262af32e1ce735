package show

import (
	"slices"

	"raftviz/cluster/record"
	"raftviz/cluster/say"
	"raftviz/cluster/view"
)

// markUnsynced says in the field with a name if the saved commit index of a node would not survive a crash or a power loss.
// It changes the fields, and returns them.
func markUnsynced(p say.Printer, n *view.Node, fields []record.Field, name string) []record.Field {
	i := slices.IndexFunc(fields, func(f record.Field) bool { return f.Name == name })
	if i < 0 || n.Disk == nil {
		return fields
	}
	switch saved, killed, powerLost := n.Disk.Commit, n.Remains(false).Commit, n.Remains(true).Commit; {
	case killed < saved:
		fields[i].Value = p.Sprintf("%d (only buffered; a crash leaves %d)", saved, killed)
	case powerLost < saved:
		fields[i].Value = p.Sprintf("%d (not fsynced; a power loss leaves %d)", saved, powerLost)
	}
	return fields
}
