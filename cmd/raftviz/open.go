package main

import (
	"bufio"
	"cmp"
	"context"
	"os"

	"github.com/spf13/cobra"

	"raftviz/cluster/say"
	"raftviz/cluster/transcript"
	"raftviz/internal/open/diagnose"
	"raftviz/internal/open/evidence"
	"raftviz/internal/open/load"
	"raftviz/internal/open/reportview"
	"raftviz/ui/frame"
	"raftviz/ui/lang"
	"raftviz/ui/pictures"
	"raftviz/ui/screen"
	"raftviz/ui/screen/exit"
)

// opening has the values of the flags of "raftviz open".
type opening struct {
	look
	load.Options
	report, json, fail bool
	repair             repair
	// picture is the file for a picture of the first screen, and size the size of that screen.
	picture, size string
}

func newOpen(in lang.Language) *cobra.Command {
	var o opening
	c := &cobra.Command{
		Use:        "open FILE|DIR...",
		SuggestFor: []string{"analyze", "analyse", "inspect", "diagnose", "logs", "log", "wal", "import", "etcd"},
		Short:      in.T("show what happened in a real cluster, from its log files and data directories"),
		Long: in.T("raftviz open reads the log files and the data directories of the members of a real cluster. It does\n"+
			"not change them. It shows each change of leader and each time without a leader, and explains why this\n"+
			"happened. See docs/open.md.") + "\n\n" +
			in.T("It also checks recordings of your own program against the Ready contract. See docs/open.md."),
		Args: func(_ *cobra.Command, args []string) error {
			if len(args) == 0 {
				return say.Errorf("open: no files are given; give the log files or data directories of the members, or - for standard input")
			}
			return nil
		},
		RunE: func(c *cobra.Command, paths []string) error {
			if _, err := o.look.read(c); err != nil {
				return err
			}
			if o.fail && (o.picture != "" || o.repair.lab) {
				return say.Errorf("open: --fail works only with --report and --json")
			}
			wantsPictureOfLab := o.picture != "" && o.repair.lab && o.repair.script == ""
			if wantsPictureOfLab && exit.CheckTerminal(exit.InsteadOfRecording) != nil { // on a terminal, the lab opens
				return say.Errorf("open: --screenshot shows the files, and does not work with --lab")
			}
			if !o.repair.lab && !c.Flags().Changed("view") {
				o.View = frame.ReportPage.String()
			}
			return o.open(c.Context(), paths)
		},
	}
	flags := c.Flags()
	flags.BoolVar(&o.Values, "values", false, in.T("show the values of keys, which may be secrets"))
	flags.StringVar(&o.Decoder, "decoder", "", in.T("describe the entries of your own program with `COMMAND`, which works like a decoder of etcd-dump-logs"))
	flags.StringVar(&o.Since, "since", "", in.T("read only the log lines from `TIME` on: 16:37, 2026-12-17 or 2026-12-17T16:37:19, in UTC"))
	flags.StringVar(&o.Until, "until", "", in.T("read only the log lines up to `TIME`"))
	flags.BoolVar(&o.report, "report", false, in.T("print the report as text, and open no screen"))
	flags.BoolVar(&o.json, "json", false, in.T("print the report as one JSON object, and open no screen"))
	flags.BoolVar(&o.fail, "fail", false, in.T("print the report, and exit with status 1 if it has a finding"))
	o.repair.flags(in, c)
	flags.StringVar(&o.picture, "screenshot", "", in.T("save the first screen as a picture or as text in `FILE`.svg or .txt, and open no screen"))
	flags.StringVar(&o.size, "size", "120x40", in.T("draw a screen of `COLUMNSxROWS` for --screenshot"))
	o.screenFlags(in, c)
	c.Flag("view").DefValue = frame.ReportPage.String()
	return c
}

// open reads the files. Then it does what the flags ask for: it opens the screen, prints the report, saves a picture or
// starts a lab.
func (o *opening) open(ctx context.Context, paths []string) (err error) {
	onScreen := !o.report && !o.json && !o.fail && o.picture == "" && !o.repair.lab
	if onScreen {
		if err := exit.CheckTerminal(exit.InsteadOfRecording); err != nil {
			return err // reading the files can take long, so this comes first
		}
	}
	e, err := o.readFiles(ctx, paths)
	if err != nil {
		return err
	}
	defer func() { err = cmp.Or(err, load.Close(e)) }()
	switch {
	case o.repair.lab:
		return o.tryRepair(ctx, e)
	case onScreen:
		return runScreen(ctx, screen.Options{Appearance: o.Appearance, Recording: reportview.Of(e)})
	case o.picture != "":
		p := picture{look: o.look, size: o.size, out: o.picture, Picture: pictures.Picture{Recording: reportview.Of(e)}}
		p.inputs = paths
		for _, f := range e.Files { // also those in folders
			p.inputs = append(p.inputs, f.Path)
		}
		if err := p.readSize(); err != nil {
			return err
		}
		return p.save(pictures.Newest)
	}
	r := diagnose.Of(e)
	if err := o.print(r); err != nil || !o.fail || !r.Failed() {
		return err
	}
	return &exit.Error{Code: transcript.ExitUnmet}
}

// readFiles reads the files. It shows the progress if this takes long.
func (o *opening) readFiles(ctx context.Context, paths []string) (*evidence.Evidence, error) {
	bar := newBar(1, inBytes, "reading")
	o.Progress = func(done, total int64) {
		bar.ChangeMax64(total)
		_ = bar.Set64(done)
	}
	e, err := load.Open(ctx, paths, o.Options)
	_ = bar.Clear()
	return e, err
}

// print writes the report to standard output.
func (o *opening) print(r *diagnose.Report) error {
	to := bufio.NewWriter(os.Stdout)
	if o.json {
		return cmp.Or(r.WriteJSON(to), to.Flush())
	}
	_, err := to.WriteString(say.Printable(o.Say(r)))
	return cmp.Or(err, to.Flush())
}
