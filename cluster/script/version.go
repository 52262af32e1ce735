package script

import (
	"regexp"
	"slices"
	"strings"

	"raftviz/cluster/command"
	"raftviz/cluster/setting"
	"raftviz/cluster/view"
)

// UseRaft sets the versions of raft on which the script runs. It replaces the version that Parse has chosen for a test
// scenario, but not one that the script's command "cluster" names. It does nothing if versions is empty.
func (s *Script) UseRaft(versions view.Versions) {
	first := slices.IndexFunc(s.Lines, func(l Line) bool { return l.Command.StartsCluster() || needsCluster(l) })
	if len(versions) == 0 || first < 0 {
		return
	}
	if !s.Lines[first].Command.StartsCluster() {
		s.Lines = slices.Insert(s.Lines, first, Line{Command: command.Setup(setting.Defaults())})
	}
	settings := command.Settings(s.Lines[first].Command.Args)
	if len(settings.Raft) == 0 || s.scenario != nil {
		if slices.Max(versions) != view.Raft35 {
			s.text = "" // the script no longer repeats a saved session
		}
		settings.Raft = versions
		s.Lines[first].Command = command.Setup(settings)
	}
}

// needsRaft37 reports whether a scenario shows that it was written for a newer raft than 3.5.
func needsRaft37(all []directive) bool {
	if slices.ContainsFunc(all, usesNewerFeature) {
		return true
	}
	quiet := false
	for _, d := range all {
		switch {
		case d.name == "log-level":
			quiet = d.values["0"] == "none"
		case d.name == "campaign" && becameCandidate.MatchString(d.output):
			return !countedVote.MatchString(d.output) // from 3.6 on, a candidate counts its own vote at Advance
		case d.name == "stabilize" && quiet:
			return strings.TrimSpace(d.output) == "ok" // 3.5 prints "ok (quiet)"
		}
	}
	return false
}

var (
	becameCandidate = regexp.MustCompile(`became (pre-)?candidate`)
	countedVote     = regexp.MustCompile(`received Msg(Pre)?VoteResp`)
)

// usesNewerFeature reports whether raft 3.5 cannot run a directive.
func usesNewerFeature(d directive) bool {
	isNewer := func(option string) bool {
		r := setting.Find(renamedOptions[option])
		return r != nil && r.Since > view.Raft35 && d.values[option] == "true"
	}
	return d.name == "forget-leader" || slices.ContainsFunc(d.options, isNewer)
}
