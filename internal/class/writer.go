package class

import (
	"bytes"
	"encoding/json"
	"time"

	"raftviz/cluster/say"
	"raftviz/cluster/userfile"
	"raftviz/internal/class/classfile"
)

// This file writes the files of a class, and knows which of them are not saved.

// writer writes one file when its content has changed.
type writer struct {
	hall *Hall
	file classfile.File
	// content is that of the last write.
	content []byte
}

// failure says since when a file lacks changes, and why.
type failure struct {
	since time.Time
	cause error
	// warning is what the teacher has got.
	warning *say.Text
}

func (w *writer) write(value any) error {
	content, err := json.Marshal(value)
	if err != nil {
		return err
	}
	if bytes.Equal(content, w.content) {
		return nil
	}
	if err := w.file.Write(content); err != nil {
		return err
	}
	w.content = content
	return nil
}

// report tells the teacher when the writes begin to fail, and when they work again.
func (w *writer) report(err error) {
	h := w.hall
	h.mu.Lock()
	defer h.mu.Unlock()
	before, hasFailed := h.failures[w.file]
	switch {
	case err != nil && !hasFailed:
		cause := userfile.Cause(err)
		h.failures[w.file] = failure{time.Now(), cause, say.New("the class is not saved: %s", say.OfError(cause))}
		h.Warn(h.failures[w.file].warning)
	case err == nil && hasFailed:
		delete(h.failures, w.file)
		if h.warning.get() == before.warning { // another problem stays
			h.Warn(h.firstFailure().warning)
		}
	}
}

// firstFailure returns the oldest failure that lasts, zero for none. The caller holds h.mu.
func (h *Hall) firstFailure() (first failure) {
	for _, f := range h.failures {
		if first.cause == nil || f.since.Before(first.since) {
			first = f
		}
	}
	return first
}

// unsavedSince returns the time of the oldest failure that lasts, zero for none.
func (h *Hall) unsavedSince() time.Time {
	h.mu.Lock()
	defer h.mu.Unlock()
	return h.firstFailure().since
}

// awaitLastSave notes that a seat closes, until the result is called. A server does not wait for ever for that.
func (h *Hall) awaitLastSave() (ended func()) {
	h.mu.Lock()
	defer h.mu.Unlock()
	if h.closing++; h.closing == 1 {
		h.closingSince = time.Now()
	}
	return func() {
		h.mu.Lock()
		defer h.mu.Unlock()
		h.closing--
	}
}

// CheckSaved returns an error if a change of the class is not saved. It says since when.
func (h *Hall) CheckSaved() error {
	h.mu.Lock()
	defer h.mu.Unlock()
	first := h.firstFailure()
	if first.cause == nil && h.closing > 0 && h.files != "" {
		first = failure{since: h.closingSince, cause: say.Errorf("the screens of a student have not ended")}
	}
	if first.cause == nil {
		return nil
	}
	return say.Errorf("the class is not saved since %s: %w", first.since.Format("15:04"), first.cause)
}
