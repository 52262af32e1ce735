package kv

import (
	"bytes"
	"encoding/binary"
	"encoding/gob"
	"slices"

	"google.golang.org/protobuf/encoding/protowire"
)

// Database is what etcd's database has besides keys and leases. A State with a Database applies entries as etcd does.
type Database struct {
	// Applied is the consistent index that the file had. A Store skips the entries up to it.
	Applied  uint64
	Revision int64
	Alarms   []Alarm
	// Auth is set if authentication is on. It is unknown then whether an entry had the permission to write.
	Auth bool
	// Partial is set if keys or revisions are unknown.
	Partial bool
}

// Alarm is an active alarm of etcd (etcdserverpb.AlarmMember).
type Alarm struct{ Member, Type uint64 }

// The types of alarms.
const NoSpace, Corrupt = 1, 2

// DecodeAlarm decodes a key of the bucket "alarm".
func DecodeAlarm(record []byte) Alarm { return Alarm{integerOf(record, 1), integerOf(record, 2)} }

func (a Alarm) String() string {
	if a.Type == NoSpace {
		return "NOSPACE"
	}
	return "CORRUPT"
}

// Disarm returns the entry that ends the alarm.
func (a Alarm) Disarm() []byte { return encodeRequest(fieldAlarm, deactivate, a.Member, a.Type) }

// encodeRequest returns an entry with a request whose first fields have these values.
func encodeRequest(kind protowire.Number, values ...uint64) []byte {
	var m []byte
	for i, v := range values {
		m = protowire.AppendVarint(protowire.AppendTag(m, protowire.Number(i+1), protowire.VarintType), v)
	}
	id := protowire.AppendVarint(protowire.AppendTag(nil, 1, protowire.VarintType), 1)
	return protowire.AppendBytes(protowire.AppendTag(id, kind, protowire.BytesType), m)
}

// Record is the newest revision of a key (mvccpb.KeyValue).
type Record struct {
	Value                       string
	Create, Mod, Version, Lease int64
}

// DecodeRecord decodes a value of the bucket "key". Unless values is set, it hides the value.
func DecodeRecord(m []byte, values bool) Record {
	r := Record{"", signedOf(m, 2), signedOf(m, 3), signedOf(m, 4), signedOf(m, 6)}
	if values {
		r.Value = string(bytesOf(m, 5))
	} else {
		r.Value = HideValue(bytesOf(m, 5))
	}
	return r
}

func signedOf(m []byte, number protowire.Number) int64 { return int64(integerOf(m, number)) }

// pack returns eight bytes for each number, and unpack returns the number at a position.
func pack(numbers ...int64) string {
	b, _ := binary.Append(nil, binary.BigEndian, numbers) // int64 has a fixed size
	return string(b)
}

func unpack(s string, i int) int64 { return int64(binary.BigEndian.Uint64([]byte(s[8*i : 8*i+8]))) }

// database is etcd's state machine. Its States have no database themselves. A copy can be changed.
type database struct {
	Database
	// keys has the values, and numbers has the other fields of each Record, packed.
	keys, numbers *State
	// leases has the packed TTL for the packed ID of each lease. leased has this ID followed by a key, for each key
	// that has had the lease.
	leases, leased *State
}

// State returns a State with the database. leases has the values of the bucket "lease" (leasepb.Lease).
func (d Database) State(records map[string]Record, leases [][]byte) *State {
	db := &database{d, NewState(nil), NewState(nil), NewState(nil), NewState(nil)}
	for key, r := range records {
		mapOf(db.keys.base).Set(key, r.Value)
		mapOf(db.numbers.base).Set(key, pack(r.Create, r.Mod, r.Version, r.Lease))
		if r.Lease != 0 {
			mapOf(db.leased.base).Set(pack(r.Lease)+key, "")
		}
	}
	for _, l := range leases {
		mapOf(db.leases.base).Set(pack(signedOf(l, 1)), pack(signedOf(l, 2)))
	}
	db.Revision = max(db.Revision, 1)
	return db.state()
}

func (d *database) state() *State {
	return &State{base: d.keys.base, puts: slices.Clip(d.keys.puts), db: d}
}

// Database returns the zero value if the State has none.
func (s *State) Database() Database {
	if !s.HasDatabase() {
		return Database{}
	}
	return s.db.Database
}

// HasDatabase reports whether the State stands for a database of etcd. s can be nil.
func (s *State) HasDatabase() bool { return s != nil && s.db != nil }

// Leased reports whether a key is deleted when a lease ends.
func (s *State) Leased(key string) bool {
	return s != nil && s.db != nil && s.db.record(key).Lease != 0
}

// Expired returns the entries that revoke the leases with a TTL of at most this number of seconds.
func (s *State) Expired(seconds int64) (entries [][]byte) {
	if s == nil || s.db == nil || s.db.alarmed(Corrupt) {
		return nil
	}
	for id, ttl := range s.db.leases.All {
		if unpack(ttl, 0) <= seconds {
			entries = append(entries, encodeRequest(fieldLeaseRevoke, uint64(unpack(id, 0))))
		}
	}
	return entries
}

// savedDatabase is the snapshot of a State with a database. Its gob follows standInMark.
type savedDatabase struct {
	Database
	States [4][]Put
}

func (d *database) snapshot() ([]byte, error) {
	saved := savedDatabase{Database: d.Database}
	for i, s := range []*State{d.keys, d.numbers, d.leases, d.leased} {
		mapOf(s.content()).Scan(func(key, value string) bool {
			saved.States[i] = append(saved.States[i], Put{Key: key, Val: value})
			return true
		})
	}
	b := bytes.NewBufferString(standInMark)
	err := gob.NewEncoder(b).Encode(saved)
	return b.Bytes(), err
}

func (s *Store) recoverDatabase(snapshot []byte) error {
	var saved savedDatabase
	if err := gob.NewDecoder(bytes.NewReader(snapshot)).Decode(&saved); err != nil {
		return err
	}
	state := func(i int) *State { return &State{base: NewState(nil).base.with(saved.States[i])} }
	s.state = (&database{saved.Database, state(0), state(1), state(2), state(3)}).state()
	return nil
}
