package can

import (
	"fmt"
	"slices"
	"strings"

	"raftviz/cluster/command"
	"raftviz/cluster/condition"
	"raftviz/cluster/explore/internal/engine"
	"raftviz/cluster/internal/proof"
	"raftviz/cluster/say"
	"raftviz/cluster/view"
)

// detour is a change to the premise of a question, which a script makes before the condition comes true.
type detour struct {
	what *say.Text
	// before is the condition that forbids it. It is "" if the commands in without must be forbidden instead.
	before, without string
	// mayBeNeeded is set if the condition may contradict that limit. The remark then does not advise it.
	mayBeNeeded bool
}

// memberCommands propose a change of the members.
const memberCommands = "add,remove,change,leave-joint"

// limit returns the words of "can" that forbid the detour.
func (d detour) limit() string {
	if d.before != "" {
		return "before " + d.before
	}
	return "without=" + d.without
}

func (d detour) tell(l *say.Lines) {
	if d.mayBeNeeded {
		l.Paragraph(d.what)
		return
	}
	l.Paragraph(say.New("%s To forbid that, ask with:", d.what))
	l.Append(say.Line("  %s", d.limit()))
}

// detours returns the detours of a replay.
func (r *replay) detours() (all []detour) {
	if what := r.changeOfMembers(); what != nil {
		all = append(all, detour{what: what, without: memberCommands})
	}
	if what := r.repeatedPut(); what != nil {
		all = append(all, detour{what: what, without: "put"})
	}
	if winner := r.winner(); winner != 0 {
		all = append(all, r.detourOfWinner(winner)...)
	}
	return all
}

// repeatedPut tells a put of the script that the condition can take for one from before the question, nil for none.
func (r *replay) repeatedPut() *say.Text {
	earlier, own := putsOf(r.earlierLines), putsOf(r.lines)
	for _, wanted := range r.clues.writes {
		fits := func(w write) bool { return w == wanted || w.key == wanted.key && wanted.value == "" }
		if slices.ContainsFunc(earlier, fits) && slices.ContainsFunc(own, fits) {
			return say.New("The script puts %s again, as a new request. It does not show that the earlier put can take effect.", wanted.key)
		}
	}
	return nil
}

// putsOf returns what the puts among some lines write.
func putsOf(texts []string) (all []write) {
	put := command.SpecOf("put")
	for _, l := range engine.ParseAll(texts) {
		if l.Whole().Spec == put {
			all = append(all, write{engine.Arg[string](l, "KEY"), engine.Arg[string](l, "VALUE")})
		}
	}
	return all
}

// changeOfMembers tells the last change of the members that the script has proposed and a node has applied, nil for none.
// It is no detour if the condition has come true by such a change.
func (r *replay) changeOfMembers() (what *say.Text) {
	if slices.ContainsFunc(r.steps[r.toGoal-1].Events, func(e view.Event) bool { return e.Kind == view.ConfigChanged }) {
		return nil
	}
	// proposed is the first index that an entry of the script's changes can have, and applied that of the newest one.
	var proposed, applied uint64
	for i, s := range r.steps[:r.toGoal-1] {
		for _, e := range s.Events {
			if e.Kind == view.ConfigProposed && proposed == 0 {
				proposed = r.before(i).Node(e.Node).Log.Last() + 1
			}
			entry := e.Entry()
			if e.Kind == view.ConfigChanged && proposed != 0 && entry.Index >= max(proposed, applied+1) {
				applied, what = entry.Index, r.sayMembers(s.View.Node(e.Node).Config)
			}
		}
	}
	return what
}

func (r *replay) sayMembers(c *view.Config) *say.Text {
	if promoted := r.from.Where(func(n *view.Node) bool { return n.Learner && c.IsVoter(n.ID) }); len(promoted) > 0 {
		return say.New("The script first promotes %s from learner to voter.", sayNodes(promoted))
	}
	return say.New("The script first changes the members: %s.", c)
}

// winner returns the node whose election has made the condition true, 0 for none. An election that violates a property does
// not count, because it needs an earlier leader by its nature.
func (r *replay) winner() view.NodeID {
	goal := r.steps[r.toGoal-1]
	if len(goal.Violations) > len(r.before(r.toGoal-1).Violations) {
		return 0
	}
	return winnerIn(goal)
}

func winnerIn(s *view.Step) view.NodeID {
	for i := range s.Events {
		if isWin(&s.Events[i]) {
			return s.Events[i].Node
		}
	}
	return 0
}

// detourOfWinner returns one detour if another node has led before the winner, or the winner's log was repaired.
func (r *replay) detourOfWinner(id view.NodeID) []detour {
	earlier, isRepaired := r.earlierLeader(id), r.isRepaired(id)
	noOtherLeader := "leader != 0"
	if present := r.from.Leaders(); len(present) > 0 {
		noOtherLeader = fmt.Sprintf("leader not in [0, %s]", strings.Join(say.Each(present, r.number), ", "))
	}
	// A condition that asks for more, such as entries of two terms, can need an earlier leader.
	asksOnlyWhoLeads := proof.HoldsIfLeads(r.from, r.Wanted.String(), id)
	isSecond := earlier != 0 && asksOnlyWhoLeads
	switch {
	case isSecond && isRepaired:
		what := say.New("%v does not win with its present log: %v leads first, and the log changes.", id, earlier)
		return []detour{{what: what, before: noOtherLeader}}
	case isSecond:
		what := say.New("%v is not the next leader in this script: %v leads first.", id, earlier)
		return []detour{{what: what, before: noOtherLeader}}
	case isRepaired:
		what := say.New("%v does not win with its present log: the script first repairs it.", id)
		return []detour{{what: what, before: r.logChanges(id), mayBeNeeded: !asksOnlyWhoLeads}}
	}
	return nil
}

// earlierLeader returns the first node that wins before the goal, 0 for none. The winner and the present leaders do not count.
func (r *replay) earlierLeader(winner view.NodeID) view.NodeID {
	for _, s := range r.steps[:r.toGoal-1] {
		if id := winnerIn(s); id != 0 && id != winner && !slices.Contains(r.from.Leaders(), id) {
			return id
		}
	}
	return 0
}

// isRepaired reports whether a node's log was older than another one at the question, and is newer than that before the goal.
func (r *replay) isRepaired(id view.NodeID) bool {
	n := r.from.Node(id)
	if n == nil {
		return false
	}
	isBehind := slices.ContainsFunc(r.from.Nodes, func(other *view.Node) bool { return other.Log.NewerThan(n.Log) })
	return isBehind && r.before(r.toGoal-1).Node(id).Log.NewerThan(n.Log)
}

// logChanges returns a condition that holds when the end of a node's log is not that of the question.
func (r *replay) logChanges(id view.NodeID) string {
	log, number := r.from.Node(id).Log, r.number(id)
	changes := fmt.Sprintf("node(%s).last != %d", number, log.Last())
	if last := log.Entry(log.Last()); last != nil {
		changes += fmt.Sprintf(" || entry(%s, %d).term != %d", number, last.Index, last.Term)
	}
	return changes
}

// number returns the number of a member in conditions.
func (r *replay) number(id view.NodeID) string { return fmt.Sprint(r.from.Number(id)) }

// effortWithoutDetours is small, because there is an answer already.
var effortWithoutDetours = effort{work: 20_000}

// searchWithout searches again, with the limits that forbid some detours. It returns nil if there are none, or if it finds
// nothing.
func (in *inquiry) searchWithout(detours []detour) (*engine.Attempt[outcome], error) {
	if len(detours) == 0 {
		return nil, nil
	}
	strict := &inquiry{Question: in.Question, from: in.from, clues: in.clues, faults: in.faults, kept: in.kept, tried: in.tried, tries: in.tries}
	for _, d := range detours {
		if err := strict.forbid(d); err != nil {
			return nil, err
		}
	}
	strict.weighMoves()
	t, err := strict.search(effortWithoutDetours)
	in.tries = strict.tries
	return t, err
}

// forbid adds the limit that the remark on a detour names.
func (in *inquiry) forbid(d detour) (err error) {
	if d.before != "" {
		in.detourBegins, err = condition.Compile(d.before)
		return err
	}
	admitted, limits := in.Admits, engine.Parse("can true "+d.limit()).Args
	in.Admits = func(c command.Command, faults int) bool {
		return command.Admit(limits, c, faults) == nil && (admitted == nil || admitted(c, faults))
	}
	return nil
}
