package act

import (
	"slices"

	"raftviz/cluster/safety"
	"raftviz/cluster/say"
	"raftviz/cluster/sim"
	"raftviz/cluster/view"
)

// Check checks whether the clients' puts and reads are linearizable. The lab does not do this after
// each step. If there are new violations, Check records a step and returns a *safety.Violated.
//
// It is an error if any member runs in another process, because the times of the requests there are
// unknown.
func Check(c *sim.Cluster) error {
	if apart(c) {
		return say.Errorf("check: the times of requests in other processes are not known; all nodes must run in this process")
	}
	found := unchecked(c, c.Log.History.Len()-1)
	if len(found) == 0 {
		return nil
	}
	c.Log.Violate(found)
	if err := c.Log.Record(view.Step{Kind: view.KindNote}); err != nil {
		return err
	}
	return c.Mode.AfterStep(&safety.Violated{Violation: found[0]})
}

// CheckedView returns the view of step number `at`, with the violations that Check would add there. It makes no step.
func CheckedView(c *sim.Cluster, at int) *view.View {
	v := c.Log.History.Step(at).View
	v.Violations = append(slices.Clip(v.Violations), unchecked(c, at)...)
	return &v
}

// unchecked returns the violations of linearizability up to step number `at` that the step does not have.
func unchecked(c *sim.Cluster, at int) []*view.Violation {
	known := c.Log.History.Step(at).Violations
	return slices.DeleteFunc(CheckLinearizable(c, at), func(v *view.Violation) bool {
		return slices.ContainsFunc(known, func(k *view.Violation) bool { return k.String() == v.String() })
	})
}

// CheckLinearizable returns a violation for each key whose puts and reads up to step number `at` are not
// linearizable. It returns nil if any member runs in another process. For a user's program, it leaves out the keys
// that it cannot judge: see Unjudged.
func CheckLinearizable(c *sim.Cluster, at int) []*view.Violation {
	if apart(c) {
		return nil
	}
	return serviceOf(c).CheckLinearizable(at)
}

// Unjudged says why CheckLinearizable cannot judge the answers of a user's program for some key. It returns nil if there is no
// such key, and for another cluster.
func Unjudged(c *sim.Cluster, at int) *say.Text { return serviceOf(c).Unjudged(at) }

// Operations returns the number of puts and reads that CheckLinearizable checks. It is 0 if any member
// runs in another process.
func Operations(c *sim.Cluster, at int) int {
	if apart(c) {
		return 0
	}
	return c.Log.Safety.Operations(at)
}

// apart reports whether any member runs in another process. It is safe to call at any time.
func apart(c *sim.Cluster) bool { return c.Log.View().HasRemote() }
