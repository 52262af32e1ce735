package main

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"math"
	"os"
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"raftviz/cluster/fromcopies"
	"raftviz/cluster/say"
	"raftviz/cluster/script"
	"raftviz/cluster/session"
	"raftviz/cluster/transcript"
	"raftviz/internal/open/copies"
	"raftviz/internal/open/datadir"
	"raftviz/internal/open/evidence"
	"raftviz/ui/lang"
	"raftviz/ui/screen"
)

// repair has the values of the flags of "raftviz open" for a lab.
type repair struct {
	lab bool
	// restored has the names or IDs of the members whose data directories are old copies.
	restored []string
	// restart is set if all members restart, even if the logs say that some kept running.
	restart bool
	strict  bool
	script  string
	seed    uint64
}

func (r *repair) flags(in lang.Language, c *cobra.Command) {
	flags := c.Flags()
	flags.BoolVar(&r.lab, "lab", false, in.T("start a lab from copies of the data directories, in which you can try a repair"))
	flags.StringSliceVar(&r.restored, "restored", nil, in.T("with --lab: `MEMBER` was restored from an old copy while the others kept running"))
	flags.BoolVar(&r.restart, "restart-all", false, in.T("with --lab: restart all members; without this flag, only the members run that ran at the end of the logs, if any did"))
	flags.BoolVar(&r.strict, "strict-reconfig-check", true, in.T("with --lab: refuse membership changes that endanger the quorum, as etcd does"))
	flags.StringVar(&r.script, "run", "", in.T("with --lab: run the commands in `FILE`, print their output, and open no screen"))
	numberFlag(flags, &r.seed, "seed", 1, 0, math.MaxUint64, in.T("with --lab: use the random seed `N`"))
	c.PreRunE = func(*cobra.Command, []string) error {
		switch {
		case !r.lab && (r.script != "" || len(r.restored) > 0 || r.restart || flags.Changed("seed")):
			return say.Errorf("open: --restored, --restart-all, --run and --seed need the flag --lab")
		case !r.lab && !r.strict:
			return say.Errorf("open: --strict-reconfig-check needs the flag --lab")
		case r.restart && len(r.restored) > 0:
			return say.Errorf("open: --restored and --restart-all cannot be used together, because --restored means that the others kept running")
		}
		return nil
	}
}

// tryRepair starts a lab from copies of the data directories. Then it runs the script, or opens the screen if there is
// none.
func (o *opening) tryRepair(ctx context.Context, e *evidence.Evidence) (err error) {
	state, err := o.repair.state(e)
	if err != nil {
		return err
	}
	lab, err := copies.Start(e, o.repair.seed, state)
	if err != nil {
		return withNames{say.Errorf("open: %w", err), e.Names().Printer()}
	}
	on := session.Copied(lab, func(dir string) (*fromcopies.Copy, error) {
		return copies.Read(dir, datadir.Options{Values: o.Values, Decoder: o.Decoder})
	})
	if o.repair.script == "" {
		return runScreen(ctx, screen.Options{Appearance: o.Appearance, Session: on})
	}
	on.Keep(session.ScriptSteps)
	defer func() { err = errors.Join(err, on.Close()) }()
	if note := state.Note(); note != nil && len(o.repair.restored) == 0 {
		fmt.Fprintln(os.Stderr, o.F("%s; --restart-all restarts all members", lab.View().Names.Printer().Say(note)))
	}
	s, err := script.OpenFor(lab.View(), o.repair.script, os.Stdin)
	if err != nil {
		return err
	}
	ctx, stop := untilInterrupted(ctx)
	defer stop()
	err = transcript.Run(ctx, s, on, os.Stdout, readable())
	if at, ok := errors.AsType[*script.Error](err); ok {
		return &script.Error{Name: at.Name, Line: at.Line, Err: withNames{at.Err, lab.View().Names.Printer()}}
	}
	return err
}

// state returns which members run when the lab starts. The flags decide. Without them, the logs do.
func (r *repair) state(e *evidence.Evidence) (s copies.State, err error) {
	if !r.restart {
		s = copies.Logged(e)
	}
	s.NoStrictCheck = !r.strict
	if len(r.restored) == 0 {
		return s, nil
	}
	s.Restored = nil
	for _, name := range r.restored {
		at := slices.IndexFunc(e.Members, func(m *evidence.Member) bool { return name == m.Name || name == m.ID.String() })
		if at < 0 {
			return s, say.Errorf("open: --restored: there is no member %s; the members are %s", name, strings.Join(say.Each(e.Members, nameOf), ", "))
		}
		s.Restored = append(s.Restored, e.Members[at].ID)
	}
	return s, nil
}

// withNames is an error whose text has the names of the members instead of their IDs.
type withNames struct {
	error
	say.Printer
}

func (w withNames) Error() string { return w.Say(w.error) }
func (w withNames) Unwrap() error { return w.error }

// nameOf returns the member's name, or its ID if it has none.
func nameOf(m *evidence.Member) string { return cmp.Or(m.Name, m.ID.String()) }
