package main

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"runtime"
	"strconv"
	"sync/atomic"
	"time"

	"github.com/spf13/cobra"

	"raftviz/cluster/command"
	"raftviz/cluster/disk"
	"raftviz/cluster/explore"
	"raftviz/cluster/program"
	"raftviz/cluster/report"
	"raftviz/cluster/say"
	"raftviz/cluster/script"
	"raftviz/cluster/session"
	"raftviz/ui"
	"raftviz/ui/lang"
)

func newLoop(in lang.Language) *cobra.Command {
	c := &cobra.Command{
		Use:   "loop",
		Short: in.T("write a Ready loop in Go, and find out whether it is correct"),
		Long: in.T("With raftviz loop you write the Ready loop of a node yourself, in one Go file. raftviz runs it on every\n" +
			"node of a cluster. This needs no Go compiler and no network. See docs/teaching.md."),
		Example: "  raftviz loop new loop.go\n  raftviz loop check loop.go",
		Args:    noArguments,
		RunE:    func(c *cobra.Command, _ []string) error { return c.Help() },
	}
	c.AddCommand(newLoopNew(in), newLoopCheck(in))
	return c
}

func newLoopNew(in lang.Language) *cobra.Command {
	return &cobra.Command{
		Use:   "new FILE.go",
		Short: in.T("write a file with an empty Ready loop"),
		Long: in.T("raftviz loop new writes a new Go file with an empty Ready loop. The comments in the file say what the\n" +
			"loop can call."),
		Args: oneArgument(1, "files", "loop new FILE.go"),
		RunE: func(_ *cobra.Command, args []string) error {
			if !command.IsLoopFile(args[0]) {
				return say.Errorf("new: %s does not end in .go; a loop is a Go file", args[0])
			}
			if err := program.WriteTemplate(args[0]); err != nil {
				return err
			}
			fmt.Printf("%s has an empty Ready loop; write it, then run: raftviz loop check %s\n", args[0], args[0])
			return nil
		},
	}
}

// task is something that a cluster must be able to do.
type task struct {
	what say.Word
	// commands is a script without its first lines, which start a cluster with the user's loop.
	commands string
}

// tasks are in the order in which a user can build the loop.
var tasks = []task{
	{"the nodes elect a leader", `
until leader != 0 within 100`},
	{"a put is committed, and all nodes apply it", `
campaign 1
until leader == 1 within 100
put x 1
until all(1..3, node(#).kv["x"] == "1") within 100`},
	{"the put is still there after all nodes have lost power", `
campaign 1
until leader == 1 within 100
put x 1
until all(1..3, node(#).kv["x"] == "1") within 100
crash 1 power
crash 2 power
crash 3 power
restart 1
restart 2
restart 3
until all(1..3, node(#).kv["x"] == "1") within 100`},
	{"nodes take snapshots, so that their logs do not grow for ever", `
campaign 1
until leader == 1 within 100
put x 1
put x 2
put x 3
put x 4
put x 5
put x 6
until all(1..3, node(#).first > 1) within 100`},
	{"a snapshot helps a node that was down for too long", `
campaign 1
until leader == 1 within 100
settle
crash 3
put x 1
put x 2
put x 3
put x 4
put x 5
put x 6
until node(1).kv["x"] == "6" && node(1).first > 5 within 100
restart 3
until node(3).kv["x"] == "6" within 100`},
	{"a new member joins", `
campaign 1
until leader == 1 within 100
settle
add 4
until 4 in node(4).voters within 100`},
}

// searchSteps is the number of steps of each cluster with random faults.
const searchSteps = 1000

// loopCheck has the values of the flags of raftviz loop check.
type loopCheck struct {
	// file is the path of the Go file that has the loop.
	file  string
	out   string
	seeds int
	// time is the limit for one cluster.
	time time.Duration
	// child is set in the process that runs the loop.
	child bool
	// to gets the report.
	to io.Writer
}

func newLoopCheck(in lang.Language) *cobra.Command {
	l := loopCheck{to: os.Stdout}
	c := &cobra.Command{
		Use:   "check FILE.go",
		Short: in.T("run a Ready loop in many clusters with faults, and report what breaks"),
		Long: in.T("raftviz loop check runs the Ready loop in FILE on all nodes of a cluster. First the cluster gets a few\n" +
			"simple tasks. Then raftviz runs many clusters with random faults, and crashes nodes between any two calls\n" +
			"of the loop. If something breaks, raftviz prints the shortest run that it can find, and writes it as a\n" +
			"script. The same file always gives the same result.\n\n" +
			"The exit status is 0 if the loop is correct, 1 if something breaks, 2 if the file has an error."),
		Args: oneArgument(1, "files", "loop check FILE.go"),
		RunE: func(c *cobra.Command, args []string) error {
			if l.file = args[0]; !command.IsLoopFile(l.file) {
				return say.Errorf("check: %s does not end in .go; raftviz loop new FILE.go writes a loop", args[0])
			}
			if l.time <= 0 {
				return say.Errorf("check: --time %v is out of range; allowed is more than 0", l.time)
			}
			if err := disk.CheckOutput(l.out, l.file); err != nil {
				return err
			}
			useMemory(explore.Options{Steps: searchSteps, Workers: runtime.NumCPU()}) // before the first cluster
			if l.child {
				return l.runAsChild(c.Context())
			}
			ctx, stop := untilInterrupted(c.Context())
			defer stop()
			return l.runInChild(ctx)
		},
	}
	c.Flags().DurationVar(&l.time, "time", 5*time.Second, in.T("stop if one cluster takes longer than this `DURATION`"))
	c.Flags().BoolVar(&l.child, "child", false, "")
	c.Flags().Lookup("child").Hidden = true
	numberFlag(c.Flags(), &l.seeds, "seeds", 1000, 1, 1_000_000, in.T("run `N` clusters with random faults"))
	c.Flags().StringVar(&l.out, "out", "loop.raft", in.T("write the script that shows the problem to `FILE`, and overwrite the file if it exists"))
	return c
}

// runInChild runs the check in a child process, because the interpreter cannot limit time or memory.
func (l *loopCheck) runInChild(ctx context.Context) error {
	total := l.time * time.Duration(12+l.seeds/40) // about three minutes by default
	err := runChild(ctx, total, l.to, "loop", "check", "--child", "--time", l.time.String(), "--seeds", strconv.Itoa(l.seeds), "--out", l.out, "--", l.file)
	child, exited := errors.AsType[*childError](err)
	switch {
	case errors.Is(err, errTime):
		return say.Errorf("%s: the check takes longer than %v; --time allows more", l.file, total)
	case errors.Is(err, errMemory):
		return say.Errorf("%s: the loop needs more than %d MiB of memory", l.file, memoryLimit()>>20)
	case exited && child.crashed:
		return say.Errorf("%s: the interpreter cannot run this file: %v", l.file, err)
	case exited && child.status == report.ExitUnmet:
		return &ui.ExitError{Code: report.ExitUnmet}
	}
	return err
}

// endedRuns counts the clusters that searches and checks have run to their end.
var endedRuns atomic.Int64

// runAsChild runs the check, and ends the process if no cluster has ended for l.time.
func (l *loopCheck) runAsChild(ctx context.Context) error {
	beChild()
	barOutput = os.Stdout // the parent reads standard error
	go func() {
		const parts = 20 // a suspended process loses only one of them
		for seen, idle := int64(0), 0; idle < parts; idle++ {
			time.Sleep(l.time / parts)
			if now := endedRuns.Load(); now != seen {
				seen, idle = now, -1
			}
		}
		exitWith(exitWrong, fmt.Sprintf("%s: one cluster takes longer than %v; the loop may wait for ever, for example on a nil channel; --time allows more", l.file, l.time))
	}()
	if _, err := program.Load(l.file); err != nil {
		return err
	}
	return l.run(ctx)
}

func (l *loopCheck) run(ctx context.Context) error {
	for _, t := range tasks {
		text := fmt.Sprintf("cluster snapshot=3 catchup=1\nsettle\nloop all %s%s\n", command.LoopText(l.file), t.commands)
		if err := runText(ctx, l.out, text, io.Discard, report.Quiet); err != nil {
			if ctx.Err() != nil || disk.IsMachineError(err) {
				return cmp.Or(ctx.Err(), say.Errorf("check: %w", err))
			}
			return l.broken(ctx, t.what, "# This is not possible: "+string(t.what)+"\n"+text)
		}
		fmt.Fprintln(l.to, "✓", t.what)
	}
	// A single member commits an entry as soon as raft has it. So some mistakes have consequences only there.
	for _, search := range []struct {
		what   say.Word
		nodes  int
		faults explore.Faults
		seeds  int
	}{
		{"a single node loses nothing, whenever it crashes", 1, explore.Crash | explore.Power, l.seeds/10 + 1},
		{"three nodes stay correct with random faults", 3, explore.AllFaults, l.seeds},
	} {
		e := exploration{Options: explore.Options{
			Nodes: search.nodes, Steps: searchSteps, Faults: search.faults, Seed: 1, Seeds: search.seeds, Workers: runtime.NumCPU(),
		}, loop: l.file}
		result, err := e.search(ctx)
		if err != nil {
			return fmt.Errorf("check: %w", err)
		}
		if f := result.Finding; f != nil {
			if f, err = minimise(ctx, f); err != nil {
				return fmt.Errorf("check: %w", err)
			}
			return l.broken(ctx, search.what, f.Script(e.again(f.Seed)))
		}
		if ctx.Err() != nil {
			return ctx.Err()
		}
		fmt.Fprintln(l.to, "✓", search.what)
	}
	fmt.Fprintf(l.to, "%s is correct, as far as %d clusters with random faults can show\n", l.file, l.seeds)
	return nil
}

// broken reports that something does not work. It writes the script that shows this, and prints what happens in it.
func (l *loopCheck) broken(ctx context.Context, what say.Word, text string) error {
	fmt.Fprintf(l.to, "✗ %s\n\n", what)
	if err := disk.WriteOutput(l.out, []byte(text), l.file); err != nil {
		return err
	}
	err := runText(ctx, l.out, text, l.to, readable())
	if err == nil {
		return say.Errorf("check: the loop failed, but the script %s does not show the problem again", l.out)
	}
	fmt.Fprintf(l.to, "\nraftviz --script %s shows the screen at the step that fails\n", l.out)
	return &ui.ExitError{Code: report.ExitUnmet}
}

// runText runs the text of a script, and writes what happens.
func runText(ctx context.Context, name, text string, to io.Writer, f report.Format) error {
	s, err := script.Parse(name, text)
	if err != nil {
		return err
	}
	defer endedRuns.Add(1)
	on := session.New("")
	err = report.Run(ctx, s, on, to, f)
	return errors.Join(err, on.Close())
}
