// Package chronicle is the old import path of ui/summary and cluster/moment. It keeps programs for release 0.1.0 working.
//
// Deprecated: Use packages ui/summary and cluster/moment.
package chronicle

import (
	"raftviz/cluster/moment"
	"raftviz/ui/summary"
)

// Deprecated: Use the types of package summary.
type (
	Chronicle = summary.Summary
	Fate      = summary.Fate
	Operation = summary.Operation
	Refusal   = summary.Refusal
)

// Deprecated: Use the constants of package summary.
const (
	Pending      = summary.Pending
	Acknowledged = summary.Acknowledged
	Lost         = summary.Lost
	Refused      = summary.Refused
)

// Deprecated: Use [moment.Kind].
type Kind = moment.Kind

// Deprecated: Use the constants of package moment.
const (
	Committed   = moment.Committed
	Snapshotted = moment.Snapshotted
	Mended      = moment.Mended
	Faulted     = moment.Faulted
	Configured  = moment.Configured
	Restarted   = moment.Restarted
	Elected     = moment.Elected
	Crashed     = moment.Crashed
	Violated    = moment.Violated
	Kinds       = moment.Kinds
)
