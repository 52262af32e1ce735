package datadir

import (
	"bufio"
	"context"
	"encoding/hex"
	"errors"
	"io"
	"os/exec"
	"strings"

	"github.com/kballard/go-shellquote"
	"go.etcd.io/etcd/raft/v3/raftpb"

	"raftviz/cluster/say"
	"raftviz/kv"
)

// decode replaces the data of all normal entries by the texts of the user's decoder. If the decoder fails, the other
// entries are shown as without a decoder.
func (r *reader) decode() error {
	var entries []*raftpb.Entry
	for i := range r.Data.Records {
		for k := range r.Data.Records[i].Entries {
			if e := &r.Data.Records[i].Entries[k]; e.Type == raftpb.EntryNormal && len(e.Data) > 0 {
				entries = append(entries, e)
			}
		}
	}
	decoded, err := Decode(r.ctx, r.options.Decoder, entries)
	if err != nil && r.ctx.Err() == nil {
		r.problem("", 0, say.New("The decoder %q has failed after %d of %d entries: %v.", r.options.Decoder, decoded, len(entries), err))
	}
	if !r.options.Values {
		for _, e := range entries[decoded:] {
			e.Data = kv.Hide(nil, e.Data)
		}
	}
	return r.ctx.Err()
}

// Decode replaces the data of entries by the texts that a command prints for them: see Options.Decoder. It returns the
// number of replaced entries. If the command fails before the last entry, it also returns an error.
func Decode(ctx context.Context, decoder string, entries []*raftpb.Entry) (decoded int, err error) {
	words, err := shellquote.Split(decoder)
	if err != nil || len(words) == 0 {
		return 0, say.Errorf("it is not a command")
	}
	command := exec.CommandContext(ctx, words[0], words[1:]...)
	in, err := command.StdinPipe()
	if err != nil {
		return 0, err
	}
	out, err := command.StdoutPipe()
	if err != nil {
		return 0, err
	}
	var stderr strings.Builder
	command.Stderr = &stderr
	if err := command.Start(); err != nil {
		return 0, err
	}
	// The loop below changes Entry.Data while the goroutine still writes, so the goroutine gets its own list.
	go write(in, say.Each(entries, func(e *raftpb.Entry) []byte { return e.Data }))
	lines := bufio.NewReader(out)
	for decoded < len(entries) {
		line, err := lines.ReadString('\n')
		if err != nil && line == "" {
			break
		}
		e := entries[decoded]
		e.Data = kv.HideAs(nil, e.Data, describe(strings.TrimRight(line, "\r\n")))
		decoded++
	}
	_, _ = io.Copy(io.Discard, lines)
	err = command.Wait()
	if text := strings.TrimSpace(stderr.String()); text != "" && decoded < len(entries) {
		return decoded, errors.New(text[strings.LastIndexByte(text, '\n')+1:]) // the last line of a stack trace says why
	}
	if err == nil && decoded < len(entries) {
		err = say.Errorf("it has printed too few lines")
	}
	return decoded, err
}

// write writes the data of each entry as one line, and closes the writer.
func write(to io.WriteCloser, data [][]byte) {
	defer to.Close()
	b := bufio.NewWriter(to)
	var line []byte
	for _, d := range data {
		line = append(hex.AppendEncode(line[:0], d), '\n')
		if _, err := b.Write(line); err != nil {
			return // the decoder has ended
		}
	}
	_ = b.Flush()
}

// describe returns the text in a line of the decoder: "OK|text", "ERROR|text", or only a text.
func describe(line string) string {
	status, text, found := strings.Cut(line, "|")
	switch {
	case !found:
		return line
	case status == "OK":
		return text
	}
	return status + ": " + text
}
