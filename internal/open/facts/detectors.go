package facts

import (
	"slices"

	"raftviz/internal/open/evidence"
)

// Set is a set of kinds of facts. The times, the lives, the histories and the timeout are always derived.
type Set uint8

// The kinds of facts, and the fields and methods that need them.
const (
	Configs  Set = 1 << iota // Changes, Votes, and the configurations, Added and Removed of a History
	Leaders                  // Leaders, Searches, LeaderOf
	Traffic                  // Messages, SameClock
	Breaks                   // Breaks, Outages, BreaksTo, Contact
	Barriers                 // TLSFaults, WrongAddresses, Moves, Barred
	Downs                    // Downs, Life.Witness
	Stalls                   // Stalls, Absent
	Alarms                   // Alarms

	Everything = Configs | Leaders | Traffic | Breaks | Barriers | Downs | Stalls | Alarms
)

// detector derives one kind of facts. It reads only the lines and the kinds that it needs.
type detector struct {
	gives, needs Set
	run          func(*Facts)
}

// detectors has each detector after those that it needs.
var detectors = []detector{
	{gives: Configs, run: func(f *Facts) {
		f.findConfigs()
		f.Changes = f.findChanges()
	}},
	{gives: Leaders, run: func(f *Facts) { f.Leaders, f.Searches = f.findLeaders() }},
	{gives: Traffic, run: func(f *Facts) {
		f.Messages = f.findMessages()
		f.clock = f.compareClocks()
		f.skew = f.estimateSkews()
	}},
	{gives: Breaks, needs: Configs | Traffic, run: func(f *Facts) {
		f.contact, f.Breaks = f.findContacts(), f.findBreaks()
		for _, b := range f.Breaks {
			f.breaks.Add(b.Peer, Span{b.From, max(b.To, f.nextTime[b.Line])}, b)
		}
		f.Outages = f.findOutages()
	}},
	{gives: Barriers, needs: Breaks, run: func(f *Facts) {
		f.TLSFaults = f.findTLSFaults()
		f.WrongAddresses, f.Moves = f.findAddresses()
		f.addBarriers()
	}},
	{gives: Downs, needs: Configs | Traffic | Breaks | Barriers, run: func(f *Facts) {
		f.Downs = f.checkDowns(slices.Concat(f.endedLives(), f.unloggedEnds(), f.neverSeen()))
		for _, d := range f.Downs {
			f.absent.Add(d.Member, d.Span, true)
		}
	}},
	{gives: Stalls, needs: Configs | Leaders | Traffic | Breaks | Barriers | Downs, run: func(f *Facts) {
		f.Stalls = f.findStalls()
		f.addPauses()
	}},
	{gives: Alarms, run: func(f *Facts) { f.Alarms = f.findAlarms() }},
}

// Of derives all facts.
func Of(e *evidence.Evidence) *Facts { return Only(e, Everything) }

// Only derives some kinds of facts, and those that they need.
func Only(e *evidence.Evidence, wanted Set) *Facts {
	for _, d := range slices.Backward(detectors) {
		if wanted&d.gives != 0 {
			wanted |= d.needs
		}
	}
	f := &Facts{Evidence: e, Timeout: Second}
	f.index()
	f.OtherProgram = f.isOtherProgram()
	f.findLives()
	f.estimateTimeout()
	f.findHistories()
	for _, d := range detectors {
		if wanted&d.gives != 0 {
			d.run(f)
		}
	}
	return f
}
