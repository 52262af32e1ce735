package kv

import (
	"cmp"
	"slices"

	"google.golang.org/protobuf/encoding/protowire"
)

// Values and field numbers of rpc.proto and raft_internal.proto.
const (
	activate, deactivate               = 1, 2
	putLease, ignoreValue, ignoreLease = 3, 5, 6
	fieldAuthOn, fieldAuthOff          = 1000, 1011
)

// apply returns the State after a request, by the rules of etcd's etcdserver/apply.go.
func (d database) apply(r field) *State {
	lease := signedOf(r.value, 1)
	switch {
	case r.number == fieldAlarm:
		a, action := Alarm{integerOf(r.value, 2), integerOf(r.value, 3)}, integerOf(r.value, 1)
		if action == deactivate {
			d.Alarms = slices.DeleteFunc(slices.Clone(d.Alarms), func(b Alarm) bool { return a == b })
		} else if action == activate && a.Type != 0 && !slices.Contains(d.Alarms, a) {
			d.Alarms = append(slices.Clip(d.Alarms), a)
		}
	case r.number == fieldAuthOn, r.number == fieldAuthOff:
		d.Auth = r.number == fieldAuthOn
	case d.alarmed(Corrupt), d.alarmed(NoSpace) && needsSpace(r):
	case r.number == fieldLeaseGrant:
		if id := signedOf(r.value, 2); !d.hasLease(id) {
			d.leases = d.leases.set(Put{Key: pack(id), Val: pack(signedOf(r.value, 1))})
		}
	case r.number == fieldLeaseRevoke && d.hasLease(lease):
		d.revoke(lease)
	case len(writtenKeys(nil, r)) > 0:
		d.write(r)
	}
	return d.state()
}

// applyPut returns the State after a put of the lab's own client.
func (d database) applyPut(p Put) *State {
	d.put(p, 0)
	d.Revision++
	return d.state()
}

func (d *database) alarmed(kind uint64) bool {
	return slices.ContainsFunc(d.Alarms, func(a Alarm) bool { return a.Type == kind })
}

// needsSpace reports whether NOSPACE prevents a request. Both branches of a transaction count.
func needsSpace(r field) bool {
	if r.number == fieldTransaction {
		return slices.ContainsFunc(append(branch(r, ifTrue), branch(r, ifFalse)...), needsSpace)
	}
	return r.number == fieldPut || r.number == fieldLeaseGrant
}

// branch returns the operations in one branch of a transaction.
func branch(transaction field, which protowire.Number) (all []field) {
	for f := range fieldsOf(transaction.value) {
		if operation, _, ok := nextField(f.value); ok && f.number == which {
			all = append(all, operationOf(operation))
		}
	}
	return all
}

func (d *database) hasLease(id int64) bool {
	_, ok := d.leases.stored(pack(id))
	return ok
}

// record returns the zero Record if the key does not exist.
func (d *database) record(key string) Record {
	n, ok := d.numbers.stored(key)
	if !ok {
		return Record{}
	}
	value, _ := d.keys.stored(key)
	return Record{value, unpack(n, 0), unpack(n, 1), unpack(n, 2), unpack(n, 3)}
}

// put writes a key at the next revision.
func (d *database) put(p Put, lease int64) {
	old, next := d.record(p.Key), d.Revision+1
	d.keys = d.keys.set(p)
	d.numbers = d.numbers.set(Put{Key: p.Key, Val: pack(cmp.Or(old.Create, next), next, old.Version+1, lease)})
	if lease != 0 {
		d.leased = d.leased.set(Put{Key: pack(lease) + p.Key})
	}
}

func (d *database) delete(r Range) { d.keys, d.numbers = d.keys.without(r), d.numbers.without(r) }

func (d *database) revoke(lease int64) {
	before, all := d.keys, Range{pack(lease), pack(lease + 1)}
	for _, leased := range d.leased.in(all) {
		if key := leased[len(all.From):]; d.record(key).Lease == lease {
			d.delete(Range{From: key})
		}
	}
	d.leases, d.leased = d.leases.without(Range{From: all.From}), d.leased.without(all)
	if d.keys != before {
		d.Revision++
	}
}

// write applies a put, a delete or a transaction. If one operation fails, nothing changes.
func (d *database) write(r field) {
	operations, known := d.choose(r)
	if !known || d.Auth {
		d.keys, d.Partial = d.keys.applyOperation(r, false), true
		return
	}
	next := *d
	for _, o := range operations {
		if o.number == fieldDelete {
			next.delete(rangeOf(o.value))
		}
		if o.number != fieldPut {
			continue
		}
		p, lease := Put{Key: string(bytesOf(o.value, 1)), Val: string(bytesOf(o.value, 2))}, signedOf(o.value, putLease)
		old, keepValue, keepLease := d.record(p.Key), integerOf(o.value, ignoreValue) != 0, integerOf(o.value, ignoreLease) != 0
		if lease != 0 && !d.hasLease(lease) || (keepValue || keepLease) && old.Version == 0 {
			return
		}
		if keepValue {
			p.Val = old.Value
		}
		if keepLease {
			lease = old.Lease
		}
		next.put(p, lease)
	}
	if next.keys != d.keys {
		next.Revision++
	}
	*d = next
}

// choose returns the operations that a request executes. All conditions see the keys from before the request.
func (d *database) choose(r field) (operations []field, known bool) {
	if r.number != fieldTransaction {
		const revision = 4 // a read fails if its revision is compacted
		return []field{r}, r.number != fieldRange || integerOf(r.value, revision) == 0
	}
	chosen := protowire.Number(ifTrue)
	for f := range fieldsOf(r.value) {
		if f.number != comparison {
			continue
		}
		if holds, known := d.holds(f.value); !known {
			return nil, false
		} else if !holds {
			chosen = ifFalse
		}
	}
	for _, o := range branch(r, chosen) {
		inside, known := d.choose(o)
		if !known {
			return nil, false
		}
		operations = append(operations, inside...)
	}
	return operations, true
}

// holds evaluates a condition (etcdserverpb.Compare). Hidden values have no order.
func (d *database) holds(c []byte) (holds, known bool) {
	const equal, notEqual, ofValue, ofLease = 0, 3, 3, 4
	result, target, value := integerOf(c, 1), integerOf(c, 2), bytesOf(c, 7)
	if d.Partial || result > notEqual || target > ofLease || isStandIn(value) && result != equal && result != notEqual {
		return false, false
	}
	compared := Range{string(bytesOf(c, 3)), string(bytesOf(c, 64))}
	keys := d.keys.in(compared)
	if len(keys) == 0 {
		keys = []string{""} // no key is empty, so this compares the zero Record
	}
	for _, key := range keys {
		r := d.record(key)
		order := cmp.Compare([]int64{r.Version, r.Create, r.Mod, 0, r.Lease}[target], signedOf(c, protowire.Number(4+target)))
		if target == ofValue {
			order = cmp.Compare(r.Value, string(value))
		}
		if target == ofValue && key == "" || ![]bool{order == 0, order > 0, order < 0, order != 0}[result] {
			return false, true
		}
	}
	return true, true
}
