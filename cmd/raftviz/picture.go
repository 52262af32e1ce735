package main

import (
	"bytes"
	"cmp"
	"fmt"
	"math"
	"path/filepath"
	"time"

	"github.com/spf13/cobra"

	"raftviz/cluster/disk"
	"raftviz/cluster/say"
	"raftviz/cluster/view"
	"raftviz/ui/lang"
	"raftviz/ui/pictures"
)

// picture has the values of the flags of the commands that draw pictures.
type picture struct {
	look
	size, out string
	// inputs are the files that out must not replace.
	inputs []string
	pictures.Picture
}

// pictureFlags adds the flags that all these commands have. output is the help of --output. If p has a size, it is the
// default.
func (p *picture) pictureFlags(in lang.Language, c *cobra.Command, output string) {
	p.look.flags(in, c)
	flags := c.Flags()
	flags.StringVar(&p.size, "size", cmp.Or(p.size, "120x40"), in.T("draw a screen of `COLUMNSxROWS`"))
	flags.StringVarP(&p.out, "output", "o", "", output)
	if err := c.MarkFlagRequired("output"); err != nil {
		panic(err) // the flag does not exist
	}
}

// fileFlags adds the flags of a command that writes a single file.
func (p *picture) fileFlags(in lang.Language, c *cobra.Command) {
	p.pictureFlags(in, c, in.T("write to `FILE`"))
	numberFlag(c.Flags(), &p.Node, "node", 0, 1, view.MaxNodes, in.T("select node `N` (default: the one that acted last)"))
}

// read reads the configuration file and the flags. script is the path of the script, "" for none.
func (p *picture) read(c *cobra.Command, script string) error {
	if _, err := p.look.read(c); err != nil {
		return err
	}
	p.Script, p.inputs = script, []string{script}
	limitMemory()
	return p.readSize()
}

// readSize sets the appearance and the size of the picture.
func (p *picture) readSize() error {
	p.Picture.Appearance = p.look.Appearance
	var rest string
	if n, _ := fmt.Sscanf(p.size, "%dx%d%s", &p.Width, &p.Height, &rest); n != 2 {
		return say.Errorf("--size %q is not a size; write COLUMNSxROWS, like 120x40", p.size)
	}
	return nil
}

// save draws the screen at a step, and writes the picture.
func (p *picture) save(at int) error {
	text, err := p.Screenshot(at, p.out)
	if err != nil {
		return err
	}
	return p.write([]byte(text))
}

func newScreenshot(in lang.Language) *cobra.Command {
	var p picture
	var at int
	c := &cobra.Command{
		Use:        "screenshot SCRIPT|- -o FILE.svg|FILE.txt",
		SuggestFor: []string{"svg", "png", "picture", "image", "render", "export"},
		Short:      in.T("run a script, and save the screen as a picture or as text"),
		Long: in.T("raftviz screenshot runs a script, and draws the screen after the last step, or after the step that --at\n" +
			"names. It needs no terminal. The same script always gives the same bytes.\n\n" +
			"A violated safety property is no error: the picture shows it, and the exit status is 0. The exit status\n" +
			"is 1 if an expectation failed, or if the condition of a command \"until\" did not become true. It is 2 if\n" +
			"the script or the flags are wrong. If it is 1 or 2, no file is written."),
		Example: "  raftviz screenshot figure8.raft --view logs --size 80x24 -o figure8.svg",
		Args:    oneArgument(1, "scripts", "screenshot FILE -o OUT"),
		RunE: func(c *cobra.Command, args []string) error {
			if err := p.read(c, args[0]); err != nil {
				return err
			}
			return p.save(at)
		},
	}
	p.fileFlags(in, c)
	numberFlag(c.Flags(), &at, "at", pictures.Newest, 0, math.MaxInt32, in.T("show step `STEP` (default: the newest)"))
	c.Flag("at").DefValue = "0" // so that the help does not show pictures.Newest
	return c
}

func newRecord(in lang.Language) *cobra.Command {
	var p picture
	var pace time.Duration
	c := &cobra.Command{
		Use:        "record SCRIPT|- -o FILE.cast|FILE.svg",
		SuggestFor: []string{"cast", "gif", "video", "asciinema", "animate"},
		Short:      in.T("record the screen while a script runs, as asciicast v2 or as a moving SVG picture"),
		Long: in.T("raftviz record runs a script, and records the screen during and after each command. asciinema can play\n" +
			"the recording (asciicast v2). raftviz record needs no terminal. The same script always gives the same\n" +
			"bytes.\n\n" +
			"A violated safety property is no error: the recording shows it, and the exit status is 0. The exit\n" +
			"status is 1 if an expectation failed, or if the condition of a command \"until\" did not become true. It\n" +
			"is 2 if the script or the flags are wrong. If it is 1 or 2, no file is written."),
		Example: "  raftviz record figure8.raft --pace 2s -o figure8.cast && asciinema play figure8.cast",
		Args:    oneArgument(1, "scripts", "record FILE -o OUT"),
		RunE: func(c *cobra.Command, args []string) error {
			if err := p.read(c, args[0]); err != nil {
				return err
			}
			if pace < 10*time.Millisecond || pace > time.Hour {
				return say.Errorf("--pace %v is out of range; allowed are 10ms to 1h", pace)
			}
			record := p.Record
			if ext := filepath.Ext(p.out); ext == ".svg" {
				record = p.RecordSVG
			} else if ext != ".cast" {
				return say.Errorf("%q has the extension %q; allowed are .cast and .svg", p.out, ext)
			}
			var cast bytes.Buffer
			if err := record(&cast, pace); err != nil {
				return err
			}
			return p.write(cast.Bytes())
		},
	}
	p.fileFlags(in, c)
	numberFlag(c.Flags(), &p.From, "from", 0, 0, math.MaxInt32, in.T("begin the recording at this `STEP`"))
	c.Flags().DurationVar(&pace, "pace", time.Second, in.T("show the result of each command for this `DURATION`"))
	return c
}

// write writes the output file.
func (p *picture) write(data []byte) error {
	endsItself.Store(true) // so that a signal leaves no fragment beside the file
	return disk.WriteOutput(p.out, data, append(p.inputs, p.look.path())...)
}
