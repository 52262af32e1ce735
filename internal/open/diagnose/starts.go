package diagnose

import (
	"path"
	"slices"

	"raftviz/cluster/say"
	"raftviz/internal/open/evidence"
	"raftviz/internal/open/facts"
)

// duplicateStarts finds the processes that failed while nothing showed the end of the member's earlier process. The
// error is the evidence, as for failedProcesses.
func duplicateStarts(h *history) (all []Incident) {
	for _, first := range h.Lives {
		for _, p := range first.Duplicates {
			line := h.failureLine(p)
			if line == facts.None {
				continue
			}
			in := h.failedProcess(p, line)
			if endWasSeen := first.Witness != nil && first.Witness.From < p.From && !h.CanBeLater(first.Witness.Line); !endWasSeen {
				h.describeDuplicate(&in, p, line)
			}
			all = append(all, in)
		}
	}
	return all
}

func (h *history) describeDuplicate(in *Incident, p *facts.Life, line int) {
	first, id := p.Beside, p.Member
	clause := say.New("%s", h.reason(line))
	if f := h.failureAt(line); f != nil {
		clause = in.hedged(f.clause)
	}
	in.Headline = say.New("a second process of %v could not start at %v: %s", id, h.clock(in.Begin), clause)
	if in.untimed {
		in.Headline = say.New("a second process of %v could not start after %v: %s", id, h.clock(in.Begin), clause)
	}
	in.weight, in.span, in.Fix, in.destructive = warning, p.Span, nil, nil
	in.suspects, in.unfit = nil, nil
	later, _ := slices.BinarySearch(first.Lines, p.Lines[0])
	if later < len(first.Lines) && first.Verbose {
		in.Because = append(in.Because, Reason{say.New("the first process still wrote a line at %v", h.at(first.Lines[later])), h.source(first.Lines[later])})
		in.End, in.status = p.To, over
	} else {
		in.Because = append(in.Because, Reason{say.New("no line says that the first process had ended"), h.source(first.Lines[later-1])})
	}
	if stillWaits := p.End == facts.None; stillWaits || in.status == ongoing {
		in.End, in.status = 0, unsettled
	}
}

// otherDir is a start with another data directory than the one that has the member's files.
type otherDir struct {
	// right and wrong are the lines with the two paths.
	right, wrong int
}

// findOtherDirs returns the processes that began an empty data directory, or went on with it, although the log shows
// no fault of the one that the member had before.
func (h *history) findOtherDirs() map[*facts.Life]otherDir {
	found := map[*facts.Life]otherDir{}
	for _, first := range h.Lives {
		if first.Previous == nil {
			h.addOtherDirs(found, first)
		}
	}
	return found
}

// addOtherDirs does this for the processes of one member.
func (h *history) addOtherDirs(found map[*facts.Life]otherDir, first *facts.Life) {
	d := otherDir{facts.None, facts.None}
	for p := first; p != nil; p = p.Next {
		line := h.dataDirLine(p)
		if line == facts.None {
			continue
		}
		hasFiles := h.First(p.Lines, evidence.Restarted, evidence.ForcedNew) != facts.None || h.Text(line).Initialized
		keepsWrongFiles := h.sameDir(line, d.wrong) && !h.HasNewFiles(p)
		switch {
		case d.right != facts.None && !h.sameDir(line, d.right) && (!hasFiles || keepsWrongFiles):
			d.wrong = line
			found[p] = d
		case p.Removed != facts.None || h.blamesFiles(h.failureLine(p)):
			d = otherDir{facts.None, facts.None}
		case p.Ran || hasFiles:
			d = otherDir{line, facts.None}
		}
	}
}

// dataDirLine returns the line with the data directory of a process, or None.
func (h *history) dataDirLine(p *facts.Life) int {
	for _, i := range p.Lines {
		if h.Text(i).DataDir != "" {
			return i
		}
	}
	return facts.None
}

// sameDir reports whether two lines name the same data directory. The second one can be None.
func (h *history) sameDir(a, b int) bool {
	return b != facts.None && path.Clean(h.Text(a).DataDir) == path.Clean(h.Text(b).DataDir)
}

// blamesFiles reports whether the error of a process says that its files are damaged or lost. The line can be None.
func (h *history) blamesFiles(line int) bool {
	if line == facts.None {
		return false
	}
	f := h.failureAt(line)
	return h.Is(line, evidence.CommitLost) && h.RefutesLoss(line) == facts.None || f != nil && f.replace
}

// emptyStarts finds the processes that run without their data, because they have another data directory. It is certain:
// the lines have both paths. failedProcesses has those that failed.
func emptyStarts(h *history) (all []Incident) {
	for _, p := range h.Lives {
		d, ok := h.otherDirs[p]
		if !ok || h.failureLine(p) != facts.None || h.First(p.Lines, evidence.StartedMember) == facts.None {
			continue
		}
		in := Incident{Member: p.Member, Begin: p.From, weight: harmful}
		if next := h.nextGood[p]; next != nil && h.sameDir(d.right, h.dataDirLine(next)) {
			in.End, in.status = next.From, over
		}
		h.describeOtherDir(&in, d)
		in.Headline = say.New("%v started without its data at %v: %s", p.Member, h.clock(in.Begin), otherDirClause)
		if in.status != over {
			in.Fix = append(in.Fix, say.New("keep both directories. The new one can have newer writes"))
		}
		all = append(all, in)
	}
	return all
}

var otherDirClause = say.New("it was started with another --data-dir than before")

func (h *history) describeOtherDir(in *Incident, d otherDir) {
	id, right := in.Member, h.Text(d.right).DataDir
	in.Cause = WrongSettings
	in.Headline = say.New("%v ended at %v: %s", id, h.clock(in.Begin), otherDirClause)
	in.Explanation = say.New("the new directory does not have the member's data. No line says that the files in the old one are lost")
	for _, line := range []int{d.right, d.wrong} {
		in.Because = append(in.Because, Reason{say.New("%v had the data directory %s at %v", id, h.Text(line).DataDir, h.at(line)), h.source(line)})
	}
	if in.status != over {
		in.Fix = texts(say.New("if the change was a mistake, start %v with --data-dir=%s again", id, right))
	}
}
