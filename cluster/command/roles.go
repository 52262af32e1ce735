package command

import (
	"cmp"
	"maps"
	"strings"

	"raftviz/cluster"
	"raftviz/cluster/say"
	"raftviz/cluster/view"
)

// The words "leader", "follower" and "crashed-node" stand for a node that is only known when the command runs. Until then, the arguments
// have a placeholder for its ID. So each type that reads nodes also reads roles.

// role is a word for a node.
type role struct {
	word string
	// placeholder is an ID in hex.
	placeholder string
	// find returns the node, or 0. absence says why there is none.
	find    func(*view.View) view.NodeID
	absence say.Word
}

var roles = []role{
	{"leader", "fffffffe1eade400", (*view.View).Leader, say.Word(`no node leads at this step; "until leader != 0" waits for one`)},
	{"follower", "fffffffef0110e40", findFollower, say.Word("no follower is up at this step")},
	{crashedWord, "fffffffec4a54ed0", findCrashed, say.Word("no node is down at this step")},
}

const crashedWord = "crashed-node"

// rolesKey is set in Args that have a placeholder. No Param has it.
const rolesKey = "roles"

// findFollower returns the first follower that is up and no learner, 0 for none.
func findFollower(v *view.View) view.NodeID {
	return firstNode(v, func(n *view.Node) bool { return n.Up && n.Role == view.Follower && !n.Learner })
}

// findCrashed returns the first node that is down and was not removed, 0 for none.
func findCrashed(v *view.View) view.NodeID {
	return firstNode(v, func(n *view.Node) bool { return n.Down() && !n.Starting() && !n.Removed })
}

// firstNode returns the first node that fits, 0 for none.
func firstNode(v *view.View, fits func(*view.Node) bool) view.NodeID { return cmp.Or(v.Where(fits)...) }

// takesRoles is false for the commands that describe a cluster before its first election.
func (s *Spec) takesRoles() bool { return !s.Does(startsCluster, GivesState) }

// HasRole reports whether the command names a node by its role.
func (c Command) HasRole() bool { return c.Whole().Args[rolesKey] != nil }

// ResolveRoles returns the command with the nodes that have its roles in v.
func (c Command) ResolveRoles(v *view.View) (_ Command, err error) {
	whole := c.Whole()
	whole.Args, err = whole.Spec.resolveRoles(whole.Args, func() *view.View { return v })
	if p, isPart := c.Args[partUsage].(part); isPart {
		return whole.First(p.steps), err
	}
	return whole, err
}

// insertPlaceholders replaces the roles in a word, such as "leader->2".
func insertPlaceholders(word string) string {
	return aMember.ReplaceAllStringFunc(word, func(member string) string {
		for _, r := range roles {
			if r.word == member {
				return r.placeholder
			}
		}
		return member
	})
}

// restoreRoles is the inverse of insertPlaceholders.
func restoreRoles(text string) string {
	for _, r := range roles {
		text = strings.ReplaceAll(text, r.placeholder, r.word)
	}
	return text
}

// readWithRoles is Type.read. Words that are right as they stand, as in "why leader", keep their meaning.
func (r *argReader) readWithRoles(t *Type, words []string) (value any, n int, err error) {
	value, n, err = t.read(words)
	if err == nil || !t.names || !r.spec.takesRoles() {
		return value, n, err
	}
	if value, n, err := t.read(say.Each(words, insertPlaceholders)); err == nil {
		r.args[rolesKey] = true
		return value, n, nil
	}
	return value, n, err
}

// resolveRolesFirst wraps Run and Look, so that the functions of a row never see a placeholder.
func (s *Spec) resolveRolesFirst() {
	if run := s.Run; run != nil {
		s.Run = func(l *cluster.Lab, a Args) error {
			a, err := s.resolveRoles(a, l.View)
			if err != nil {
				return err
			}
			return run(l, a)
		}
	}
	if look := s.Look; look != nil {
		s.Look = func(l *cluster.Lab, at int, a Args) (say.Sayer, error) {
			a, err := s.resolveRoles(a, func() *view.View { return &l.Step(at).View })
			if err != nil {
				return nil, err
			}
			return look(l, at, a)
		}
	}
}

// resolveRoles returns the arguments with the present nodes in place of the roles. It calls now only if there is a role.
func (s *Spec) resolveRoles(a Args, now func() *view.View) (Args, error) {
	if a[rolesKey] == nil {
		return a, nil
	}
	resolved := maps.Clone(a)
	delete(resolved, rolesKey)
	for _, p := range s.Params {
		if !p.Type.names {
			continue
		}
		text := p.Type.write(a[p.key()])
		if word := restoreRoles(text); p.Type == offNode && word != text && word != crashedWord && now().Names.Find(word) == 0 {
			return a, say.Errorf("%s: %s means a node that is up; write crashed-node for one that is down", s.Name, word)
		}
		withNodes, err := insertNodes(text, now())
		if err != nil {
			return a, say.Errorf("%s: %w", s.Name, err)
		}
		if withNodes == text {
			continue
		}
		words := strings.Fields(withNodes)
		if resolved[p.key()], _, err = p.Type.read(words); err != nil {
			return a, say.Errorf("%s: %w", s.Name, say.Errorf("%s %w", p.subject(words), err))
		}
	}
	return resolved, nil
}

// insertNodes replaces the placeholders in a text. A node that is called like a role comes first.
func insertNodes(text string, v *view.View) (string, error) {
	for _, r := range roles {
		id := cmp.Or(v.Names.Find(r.word), r.find(v))
		if id == 0 && strings.Contains(text, r.placeholder) {
			return "", say.Errorf("%s", r.absence)
		}
		text = strings.ReplaceAll(text, r.placeholder, writeNode(id))
	}
	return text, nil
}
