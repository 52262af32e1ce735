package host

import (
	"cmp"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"os"
	"os/exec"
	"path/filepath"
	"strconv"
	"syscall"
	"time"

	"raftviz/cluster/debuggee"
	"raftviz/cluster/debuggee/wire"
	"raftviz/cluster/say"
	"raftviz/internal/debug/procgroup"
)

// process is the running program of one node. It implements debuggee.Pipe.
type process struct {
	host            *Host
	place           debuggee.Place
	cmd             *exec.Cmd
	group           *procgroup.Group
	commands, notes *os.File
	notesIn         patientReader
	// unread limits what decoder reads for one command.
	unread  io.LimitedReader
	decoder *json.Decoder
	output  *output
	started time.Time
}

const (
	// maxNoteBytes limits the notes of one command.
	maxNoteBytes = 256 << 20
	// maxSilence is longer than all waits of the agent together.
	maxSilence = time.Minute
)

func (h *Host) startProcess(place debuggee.Place, dir string) (*process, error) {
	readCommands, commands, err1 := os.Pipe()
	notes, writeNotes, err2 := os.Pipe()
	printed, writeOutput, err3 := os.Pipe()
	inherited := []*os.File{readCommands, writeNotes, writeOutput} // in the order of wire.CommandsFD
	defer closeAll(inherited...)

	cmd := h.command(place, dir, writeOutput)
	cmd.ExtraFiles = inherited
	// With one thread, goroutines mostly run in the same order. A higher GOTRACEBACK would show the agent Go's own goroutines.
	cmd.Env = append(cmd.Env, "GOMAXPROCS=1", "GOTRACEBACK=single")
	cmd.Env = append(cmd.Env, wire.LinesVariable+"="+strconv.FormatBool(h.RecordsLines))
	thresholds := "" // it also replaces a variable of the user
	if t := place.Thresholds; t.AreSet() {
		thresholds = fmt.Sprint(t.Snapshot, t.CatchUp)
	}
	cmd.Env = append(cmd.Env, debuggee.ThresholdsVariable+"="+thresholds)
	cmd.Env = append(cmd.Env, fmt.Sprintf("%s=%d %d", wire.HaltVariable, place.Halt.Place, place.Halt.Count))
	var g *procgroup.Group
	err := cmp.Or(err1, err2, err3)
	if err == nil {
		g, err = procgroup.Start(cmd)
	}
	if err != nil {
		closeAll(commands, notes, printed)
		return nil, err
	}
	p := &process{host: h, place: place, cmd: cmd, group: g, commands: commands, notes: notes, notesIn: patientReader{from: notes}, output: readOutput(printed, h)}
	p.unread.R, p.decoder, p.started = &p.notesIn, json.NewDecoder(&p.unread), time.Now()
	return p, nil
}

// command returns the command that runs a node in a folder.
func (h *Host) command(place debuggee.Place, dir string, output *os.File) *exec.Cmd {
	cmd := exec.CommandContext(h.ctx, h.Executable, h.argumentsOf(place)...)
	cmd.Args[0] = "program" // its path differs in each run
	cmd.Dir, cmd.Stdout, cmd.Stderr = dir, output, output
	cmd.Env = append(cmd.Environ(), "TMPDIR="+filepath.Dir(h.dir))
	return cmd
}

func closeAll(files ...*os.File) {
	for _, f := range files {
		_ = f.Close()
	}
}

// Exchange implements debuggee.Pipe.
func (p *process) Exchange(c wire.Command) ([]*wire.Note, error) {
	if c.Kind == wire.Start {
		c.Port, c.PatienceMillis = p.host.clientPort(p.place.ID), int(p.host.Patience.Milliseconds())
	}
	_ = p.commands.SetDeadline(time.Now().Add(maxSilence))
	p.notesIn.left = maxSilence
	hadEnded := errors.Is(json.NewEncoder(p.commands).Encode(c), syscall.EPIPE) && c.Kind != wire.Start
	notes, err := p.readNotes() // also a process that has ended can have left notes
	if err != nil {
		p.Kill()
	}
	for _, line := range p.output.take() {
		notes = append(notes, &wire.Note{Kind: wire.Output, Text: line})
	}
	if err == nil {
		return notes, nil
	}
	err = p.whyEnded(err)
	if exit, hasExited := errors.AsType[*debuggee.Exit](err); hasExited && hadEnded && !exit.IsClean {
		exit.RealSeconds = max(int(time.Since(p.started).Seconds()), 1)
	}
	return notes, err
}

// readNotes reads up to the note Done.
func (p *process) readNotes() (all []*wire.Note, err error) {
	p.unread.N = maxNoteBytes
	for {
		n := new(wire.Note)
		if err := p.decoder.Decode(n); err != nil || n.Kind == wire.Done {
			return all, err
		}
		if len(all) == maxNotes {
			return nil, errTooMuch
		}
		if n.Kind == wire.Stack {
			n.Text = userStack(n.Text, p.host.ShownNames)
		} else {
			n.Text = p.host.portNames.Replace(n.Text)
		}
		for i := range n.Logs {
			n.Logs[i].Text = p.host.sameInEachRun(n.Logs[i].Text)
		}
		all = append(all, n)
	}
}

// maxNotes limits the calls in one step.
const maxNotes = 100_000

var errTooMuch = say.Errorf("raftviz has killed the program, because it made over %d calls or passed over %d MiB in one step", maxNotes, maxNoteBytes>>20)

// whyEnded explains the error of readNotes.
func (p *process) whyEnded(err error) error {
	switch {
	case p.host.ctx.Err() != nil:
		return p.host.ctx.Err()
	case os.IsTimeout(err):
		return say.Errorf("raftviz has killed the program, because it did not react for a minute")
	case p.unread.N == 0 || err == errTooMuch:
		return errTooMuch
	case err != io.EOF && err != io.ErrUnexpectedEOF:
		return err
	}
	return p.output.exit(p.cmd.ProcessState)
}

// Kill implements debuggee.Pipe.
func (p *process) Kill() {
	if p.cmd.ProcessState != nil {
		return
	}
	p.group.End(p.cmd)
	closeAll(p.commands, p.notes)
	p.output.finish()
}
