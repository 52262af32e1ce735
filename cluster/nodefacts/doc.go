// Package nodefacts derives facts from one view: quorums, timers, pending messages and changes that are not applied. The
// explanations and the estimate share them.
//
// All times are ticks from now. The time of something that never happens is Forever.
package nodefacts
