package prompt

import (
	"errors"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"raftviz/cluster/disk"
)

// History has the lines that were typed at the prompt, oldest first. After an error, it stops using its file.
type History struct {
	lines []string
	// file keeps the lines for the next run of the program. "" keeps none.
	file string
}

// maxHistory is the number of lines that are kept.
const maxHistory = 500

// Load reads the lines of earlier runs. It cuts a long file to its last lines.
func (h *History) Load(file string) (err error) {
	defer h.check(&err)
	h.file = file
	data, err := os.ReadFile(file)
	if file == "" || errors.Is(err, fs.ErrNotExist) {
		return nil
	}
	h.lines = slices.DeleteFunc(strings.Split(string(data), "\n"), func(l string) bool { return l == "" })
	if err != nil || len(h.lines) <= maxHistory {
		return err
	}
	h.lines = h.lines[len(h.lines)-maxHistory:]
	return disk.Replace(file, []byte(strings.Join(h.lines, "\n")+"\n"), 0o600)
}

// Add adds a line, also to the file. It does nothing if the last line is the same.
func (h *History) Add(line string) (err error) {
	defer h.check(&err)
	if n := len(h.lines); n > 0 && h.lines[n-1] == line {
		return nil
	}
	h.lines = append(h.lines, line)
	h.lines = h.lines[max(len(h.lines)-maxHistory, 0):]
	if h.file == "" {
		return nil
	}
	if err := os.MkdirAll(filepath.Dir(h.file), 0o700); err != nil {
		return err
	}
	f, err := os.OpenFile(h.file, os.O_APPEND|os.O_CREATE|os.O_WRONLY, 0o600)
	if err != nil {
		return err
	}
	_, err = f.WriteString(line + "\n")
	return errors.Join(err, f.Close())
}

// beginningWith returns the lines that begin with a text, newest first, without repetitions.
func (h *History) beginningWith(text string) []string {
	var lines []string
	for _, l := range slices.Backward(h.lines) {
		if strings.HasPrefix(l, text) && !slices.Contains(lines, l) {
			lines = append(lines, l)
		}
	}
	return lines
}

func (h *History) check(err *error) {
	if *err != nil {
		h.file = ""
	}
}
