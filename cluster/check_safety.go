package cluster

import (
	"slices"

	"raftviz/cluster/safety"
	"raftviz/cluster/say"
	"raftviz/cluster/setting"
	"raftviz/cluster/view"
)

// newChecker returns the checker of safety for a cluster with these settings.
func newChecker(s setting.Settings) *safety.Checker {
	return safety.New().WithLeaseReads(s.ReadOnly == "lease")
}

// Check checks whether the clients' puts and reads are linearizable. The lab does not do this after
// each step. If there are new violations, Check records a step and returns a *Violated.
//
// It is an error if any member runs in another process, because the times of the requests there are
// unknown.
func (l *Lab) Check() error {
	if l.apart() {
		return say.Errorf("check: the times of requests in other processes are not known; all nodes must run in this process")
	}
	found := l.unchecked(l.Len() - 1)
	if len(found) == 0 {
		return nil
	}
	l.recorder.Violate(found)
	if err := l.record(view.Step{Kind: view.KindNote}); err != nil {
		return err
	}
	return l.mode.afterStep(&Violated{found[0]})
}

// CheckedView returns the view of step number `at`, with the violations that Check would add there. It makes no step.
func (l *Lab) CheckedView(at int) *view.View {
	v := l.Step(at).View
	v.Violations = append(slices.Clip(v.Violations), l.unchecked(at)...)
	return &v
}

// unchecked returns the violations of linearizability up to step number `at` that the step does not have.
func (l *Lab) unchecked(at int) []*view.Violation {
	known := l.Step(at).Violations
	return slices.DeleteFunc(l.Linearizable(at), func(v *view.Violation) bool {
		return slices.ContainsFunc(known, func(k *view.Violation) bool { return k.String() == v.String() })
	})
}

// Linearizable returns a violation for each key whose puts and reads up to step number `at` are not
// linearizable. It returns nil if any member runs in another process. For a user's program, it leaves out the keys
// that it cannot judge: see Unjudged.
func (l *Lab) Linearizable(at int) []*view.Violation {
	if l.apart() {
		return nil
	}
	if l.processes != nil {
		confirmed, _ := l.processes.judge(at)
		return confirmed
	}
	return l.recorder.Safety.Linearizable(at)
}

// Unjudged says why Linearizable cannot judge the answers of a user's program for some key. It returns nil if there is no
// such key, and for another cluster.
func (l *Lab) Unjudged(at int) *say.Text {
	if l.processes == nil {
		return nil
	}
	_, unjudged := l.processes.judge(at)
	return unjudged
}

// LostCommit returns a violation of durability up to step number `at` that is in no step, nil for none: see
// safety.Checker.LostCommit.
func (l *Lab) LostCommit(at int) *view.Violation { return l.recorder.Safety.LostCommit(at) }

// Operations returns the number of puts and reads that Linearizable checks. It is 0 if any member
// runs in another process.
func (l *Lab) Operations(at int) int {
	if l.apart() {
		return 0
	}
	return l.recorder.Safety.Operations(at)
}

// apart reports whether any member runs in another process. It is safe to call at any time.
func (l *Lab) apart() bool { return l.View().HasRemote() }
