package truth

import (
	"cmp"
	"fmt"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"raftviz/cluster/record"
	"raftviz/cluster/view"
	"raftviz/ui/internal/views/entrytable"
)

// A test of package readycause compares a step's places and waiting reads with raft. These checks rely on it.

func init() {
	speakers = append(speakers, &speaker{
		name: "places of the entries", source: []string{"ui/internal/views/entrytable/"}, steps: paneSteps, speak: speakOfPlaces,
		checks: placesInMemoryChecks().and(placesOnDiskChecks(), wording(", ", "░ snapshot", "✗ replaced"),
			elsewhere("The places of this node's entries are unknown.")),
	})
}

func speakOfPlaces(m *moment) {
	for _, n := range m.v.Nodes {
		if !n.Starting() {
			m.drawPane(topic{asked: fmt.Sprint("places of ", n.ID), id: n.ID}, m.paneFrame(n.ID), 120, 7, entrytable.Draw)
		}
	}
}

// crashed returns the subject after a crash. how is "" or "power".
func (s *statement) crashed(how string) *view.Node { return s.afterCrashOfAll(how).view().Node(s.id) }

// lastEntrySurvives reports whether the subject's last entry is in its log or its snapshot after a crash.
func (s *statement) lastEntrySurvives() bool {
	last := s.subject().Log.Last()
	return last <= s.crashed("").Log.Compacted || !s.isLostInCrash(s.subject(), last)
}

// hasDamagedFiles reports whether a crash leaves a log that cannot be read, and so cannot be compared.
func (s *statement) hasDamagedFiles() bool { return s.crashed("").Disk.Killed.Damaged }

func placesInMemoryChecks() checks {
	ofRaft := func(holds func(s *statement, r record.Node) bool) check {
		return fact(func(s *statement) bool { return holds(s, record.NodeOf(s.subject())) })
	}
	return checks{
		"where %v's entries are": fact(func(s *statement) bool { return s.nodeID(0) == s.id }),
		"commit":                 fact(func(s *statement) bool { return s.hasRowOfPlaces(fmt.Sprint("commit ", s.subject().Commit)) }),
		"applied": fact(func(s *statement) bool {
			return s.hasRowOfPlaces(fmt.Sprint("applied ", s.subject().Applied)) == s.subject().Up
		}),
		"lost with the process": fact(func(s *statement) bool { return !s.subject().Up }),
		"snapshot %v": ofRaft(func(s *statement, r record.Node) bool {
			return r.UnstableSnapshot == s.number(1) && s.subject().Log.Term(s.number(1)) == s.number(0)
		}),
		"raft has counted up to %d": ofRaft(func(s *statement, r record.Node) bool {
			return r.Applied != s.number(0) && r.RaftApplied == s.number(0)
		}),
		"%v is not saved yet": ofRaft(func(s *statement, r record.Node) bool { return r.Last == s.number(1) && !s.lastEntrySurvives() }),
		"saved, but still unstable": ofRaft(func(s *statement, r record.Node) bool {
			return r.Unstable > 0 && (s.lastEntrySurvives() || s.hasDamagedFiles())
		}),
		"saved; waits for Advance": prediction(func(s *statement) bool {
			b := s.branch()
			b.do("ready %d", s.id)
			after := b.view().Node(s.id)
			hasAdvanced := after.Up && after.Ready == nil
			isStable := record.NodeOf(after).UnstableOffset > s.subject().Log.Last()
			return (s.lastEntrySurvives() || s.hasDamagedFiles()) && (isStable || !hasAdvanced)
		}),
	}
}

func placesOnDiskChecks() checks {
	return checks{
		"these survive a crash": prediction(drawsWALAfterCrash), "a restart reads this": fact(drawsWALAfterCrash),
		"a crash resets it to %d": prediction(func(s *statement) bool {
			return s.subject().Commit != s.number(0) && (s.crashed("").Commit == s.number(0) || s.hasDamagedFiles())
		}),
		"not enough for a restart": prediction(func(s *statement) bool {
			return s.hasDamagedFiles() || s.crashed("").Commit > s.crashed("").Log.Last()
		}),
		"snapshot awaits HardState": prediction(func(s *statement) bool { return s.crashed("").Log.Compacted < s.subject().Disk.Snapshot }),
		"not all is fsynced": prediction(func(s *statement) bool {
			killed, unpowered := s.crashed("").Log, s.crashed("power").Log
			return unpowered.Term(killed.Last()) != killed.Term(killed.Last()) || unpowered.Compacted < killed.Compacted
		}),
	}
}

// hasRowOfPlaces reports whether a row of the pane begins with some words.
func (s *statement) hasRowOfPlaces(words string) bool {
	return slices.ContainsFunc(s.pane().rows, func(row []rune) bool { return strings.HasPrefix(strings.TrimLeft(string(row), "» ")+" ", words+" ") })
}

// placeCell matches a cell of a place: its left edge, and then "2/5", "1-4" or "5".
var placeCell = regexp.MustCompile(`([▐\[✗░])(?:(\d+)/|(\d+)-)?(\d+)`)

// drawsWALAfterCrash compares the row of the WAL with the log that the files have after a crash.
func drawsWALAfterCrash(s *statement) bool {
	const walRow = 2
	log, last := s.crashed("").Log, uint64(0)
	number := func(text string) uint64 { n, _ := strconv.ParseUint(text, 10, 64); return n }
	for _, cell := range placeCell.FindAllStringSubmatch(string(s.pane().rows[walRow]), -1) {
		edge, term, first := cell[1], cell[2], number(cmp.Or(cell[3], cell[4]))
		if hasGap := last > 0 && first != last+1; hasGap {
			return false
		}
		last = number(cell[4])
		isInSnapshot := edge == "░"
		if isInSnapshot != (first <= log.Compacted) || isInSnapshot != (last <= log.Compacted) || term != "" && number(term) != log.Term(last) {
			return false
		}
	}
	return last == log.Last() || s.hasDamagedFiles()
}

// waitingReadChecks has the texts of the progress pane about reads.
func waitingReadChecks() checks {
	const byKey, byContext = "read %s via %v", "request %s via %v"
	// read returns the read whose name was printed last, or the one after it.
	read := func(s *statement, ahead int) view.WaitingRead {
		all := s.subject().WaitingReads()
		return slices.Concat(all.Queued.Oldest, all.Postponed.Oldest)[s.countEarlier(byKey, byContext)-1+ahead]
	}
	return checks{
		byKey: fact(func(s *statement) bool {
			return slices.ContainsFunc(s.v.Requests, func(r *view.Request) bool {
				return fmt.Sprint(r.ID) == read(s, 1).Context && r.Key == s.text(0) && r.Node == s.nodeID(1)
			})
		}),
		"; reads: %d": fact(func(s *statement) bool {
			reads := s.after("%v leads term %d: see below").node(0).WaitingReads()
			return reads.Queued.Len+reads.Postponed.Len == s.int(0)
		}),
		byContext: fact(func(s *statement) bool { return read(s, 1).Context == s.text(0) && read(s, 1).From == s.nodeID(1) }),
		", index %d: acknowledged by %s": fact(func(s *statement) bool {
			voters := s.v.Where(func(n *view.Node) bool {
				return s.subject().Config.IsVoter(n.ID) && slices.Contains(read(s, 0).Acks, n.ID)
			})
			return read(s, 0).Index == s.number(0) && spacedIDs(voters) == s.text(1)
		}),
		", needs %d of %s": fact(func(s *statement) bool {
			return slices.ContainsFunc([][]view.NodeID{s.halfOfLeader(0), s.halfOfLeader(1)}, func(half []view.NodeID) bool {
				silent := slices.DeleteFunc(slices.Clone(half), func(id view.NodeID) bool { return slices.Contains(read(s, 0).Acks, id) })
				return spacedIDs(silent) == s.text(1) && len(silent)-s.int(0) == (len(half)-1)/2
			})
		}),
		": postponed for the first commit of term %d": general("releasePendingReadIndexMessages", func(s *statement) bool {
			return s.subject().Term == s.number(0) && read(s, 0).Index == 0
		}),
		"; %d more behind it": fact(func(s *statement) bool {
			queue := s.subject().WaitingReads().Queued
			if read(s, 0).Index == 0 {
				queue = s.subject().WaitingReads().Postponed
			}
			return len(queue.Oldest)+s.int(0) == queue.Len
		}),
	}.and(wording("reads"))
}
