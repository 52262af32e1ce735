package raftrec

import (
	"cmp"
	"path/filepath"
	"slices"

	"raftviz/cluster/say"
	"raftviz/cluster/view"
	"raftviz/internal/open/evidence"
)

// groupsOf returns a number for the raft group of each member. Members are in one group if a configuration or a message
// connects them. A member that knows no configuration yet, and has heard nobody, counts for the first group.
func groupsOf(runs [][]Record) map[view.NodeID]int {
	neighbours, hasConfig := map[view.NodeID][]view.NodeID{}, map[view.NodeID]bool{}
	var ids []view.NodeID
	for _, run := range runs {
		id := run[0].ID
		ids = append(ids, id)
		for other := range peersIn(run) {
			neighbours[id], neighbours[other] = append(neighbours[id], other), append(neighbours[other], id)
		}
		hasConfig[id] = hasConfig[id] || slices.ContainsFunc(run, func(r Record) bool { return r.Config != nil && len(r.Config.Voters) > 0 })
	}
	slices.Sort(ids)
	groups, count := map[view.NodeID]int{}, 0
	for _, id := range ids {
		if _, seen := groups[id]; seen || !hasConfig[id] {
			continue
		}
		for queue := []view.NodeID{id}; len(queue) > 0; queue = queue[1:] {
			if _, seen := groups[queue[0]]; !seen {
				groups[queue[0]], queue = count, append(queue, neighbours[queue[0]]...)
			}
		}
		count++
	}
	return groups
}

// firstLocalTarget is the lowest of the IDs that raft uses for its storage threads.
const firstLocalTarget = ^view.NodeID(1)

// peersIn returns the members in the configurations and messages of a run.
func peersIn(run []Record) map[view.NodeID]bool {
	peers := map[view.NodeID]bool{}
	add := func(ids ...view.NodeID) {
		for _, id := range ids {
			if id != 0 && id < firstLocalTarget {
				peers[id] = true
			}
		}
	}
	for i := range run {
		r := &run[i]
		if c := r.Config; c != nil {
			add(slices.Concat(c.Voters, c.Outgoing, c.Learners)...)
		}
		if r.Kind == Stepped {
			add(r.Message.From)
		}
		if r.Ready != nil {
			for _, m := range r.Messages {
				add(m.To)
			}
		}
	}
	return peers
}

// byGroup splits values by the raft group of their records. Each group keeps the order of its values.
func byGroup[T any](values []T, records func(T) []Record) (split [][]T) {
	groups := groupsOf(say.Each(values, records))
	for _, v := range values {
		n := groups[records(v)[0].ID]
		for len(split) <= n {
			split = append(split, nil)
		}
		split[n] = append(split[n], v)
	}
	return split
}

// checkGroups checks each raft group alone, because each has its own log and terms. It returns the result of the first
// group with a finding, or else of the first group.
func checkGroups(groups [][]Member, progress func(float64)) (shown *evidence.Program) {
	var all []evidence.Group
	for n, members := range groups {
		p := checkGroup(members, func(share float64) { progress((float64(n) + share) / float64(len(groups))) })
		all = append(all, evidence.Group{Files: say.Each(members, fileOf), Findings: len(p.Findings)})
		if shown == nil || len(shown.Findings) == 0 && len(p.Findings) > 0 {
			shown = p
		}
	}
	shown.Groups = all
	return shown
}

func fileOf(m Member) string { return filepath.Base(m.Records[0].Source.File) }

// newestClusters returns the runs of the newest cluster of each raft group, sorted by time.
func newestClusters(runs [][]Record) (all [][]Record, problems []evidence.Problem) {
	for _, group := range byGroup(runs, func(run []Record) []Record { return run }) {
		newest := newestCluster(group)
		if len(newest) < len(group) {
			problems = append(problems, evidence.Problem{
				File: newest[0][0].Source.File, Offset: newest[0][0].Source.Offset,
				Text: say.New("The program has started a new cluster here. The older ones are not shown."),
			})
		}
		all = append(all, newest...)
	}
	slices.SortStableFunc(all, func(a, b []Record) int { return cmp.Compare(a[0].Time, b[0].Time) })
	return all, problems
}
