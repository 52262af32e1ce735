package proof

import (
	"reflect"

	"raftviz/cluster/setting"
)

// scope is a set of kinds of proof.
type scope uint8

const (
	aboutLeader scope = 1 << iota // a node is not the next leader
	aboutEntry                    // an entry never has some term
	aboutBoth   = aboutLeader | aboutEntry
)

// coveredSettings names the proofs that hold with any value of a setting. A setting that is not listed allows a proof only
// at its default. For example, raft does not keep the paper's assumptions with async or novalidation.
var coveredSettings = map[string]scope{
	// The model reads the members from the view, and both versions of raft have the same rules for votes and logs.
	"nodes": aboutBoth, "names": aboutBoth, "voters": aboutBoth, "learners": aboutBoth, "raft": aboutBoth,
	// The model has no time.
	"seed": aboutBoth, "election": aboutBoth, "heartbeat": aboutBoth, "delay": aboutBoth, "linger": aboutBoth,
	// These only prevent elections, proposals or messages, or end a leadership.
	"prevote": aboutBoth, "checkquorum": aboutBoth, "stepdown": aboutBoth, "noforwarding": aboutBoth,
	"uncommitted": aboutBoth, "inflight": aboutBoth, "inflightbytes": aboutBoth,
	// In the model, a node can get any prefix of a log, in any form.
	"msgsize": aboutBoth, "snapshot": aboutBoth, "catchup": aboutBoth,
	// These change no log.
	"readonly": aboutBoth, "committedsize": aboutBoth,
	// The first snapshot has term 1, which has had no election. So a new leader can continue the last term of its log.
	"index": aboutLeader,
}

// scopeOf returns the proofs that hold with the settings.
func scopeOf(settings *setting.Settings) scope {
	allowed := aboutBoth
	for _, row := range setting.Rows {
		if !hasDefault(row, settings) {
			allowed &= coveredSettings[row.Key]
		}
	}
	return allowed
}

func hasDefault(row *setting.Row, settings *setting.Settings) bool {
	value := row.In(settings)
	if row.Default == nil {
		return value.IsZero()
	}
	return value.Equal(reflect.ValueOf(row.Default).Convert(value.Type()))
}
