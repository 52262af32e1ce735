package record_test

import (
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"strings"
	"testing"

	"raftviz/cluster/record"
	"raftviz/cluster/session"
	"raftviz/cluster/view"
)

// WriteView encodes a view in pieces. Its output must be that of encoding/json for the whole view.
func TestWriteViewWritesTheSameBytesAsEncodingJSON(t *testing.T) {
	s := session.New("")
	defer s.Close()
	for _, line := range []string{
		"cluster nodes=3", "settle", "campaign 1", "put b <1>", "settle", `put '"log":[' '"kv":{'`, "put a 2",
		"put a\u2028&é 3", "run 9", "crash 2", "remove 3", "settle",
	} {
		if _, err := s.Do(line); err != nil {
			t.Fatalf("%s: %v", line, err)
		}
		v := s.Lab().View()
		var got strings.Builder
		if err := record.WriteView(&got, v); err != nil {
			t.Fatal(err)
		}
		if want := encodeWhole(t, v); got.String() != want {
			t.Errorf("after %s, WriteView writes\n%s\nwant\n%s", line, &got, want)
		}
	}
}

// encodeWhole returns a view as encoding/json writes it.
func encodeWhole(t *testing.T, v *view.View) string {
	t.Helper()
	var out strings.Builder
	encoder := json.NewEncoder(&out)
	encoder.SetEscapeHTML(false)
	if err := encoder.Encode(record.Of(v)); err != nil {
		t.Fatal(err)
	}
	return out.String()
}

func TestWriteViewReturnsTheErrorOfTheClient(t *testing.T) {
	s := session.New("")
	defer s.Close()
	if _, err := s.Do("cluster nodes=3"); err != nil {
		t.Fatal(err)
	}
	client, to := io.Pipe()
	client.Close()
	if err := record.WriteView(to, s.Lab().View()); !errors.Is(err, io.ErrClosedPipe) {
		t.Errorf("the error is %v", err)
	}
}

// slowWriter calls beforeFirst before the first write.
type slowWriter struct {
	strings.Builder
	beforeFirst func()
}

func (w *slowWriter) Write(p []byte) (int, error) {
	if w.Len() == 0 {
		w.beforeFirst()
	}
	return w.Builder.Write(p)
}

// The cluster changes while a slow client receives the view.
func TestSlowClientGetsTheViewThatItRequested(t *testing.T) {
	s := session.New("")
	defer s.Close()
	do := func(line string) {
		if _, err := s.Do(line); err != nil {
			t.Fatalf("%s: %v", line, err)
		}
	}
	do("cluster nodes=3")
	lab := s.Lab()
	lab.Keep(40)
	put := func(value string) {
		for i := range 20 {
			do(fmt.Sprintf("put key%d %s", i, value))
			do("settle")
		}
	}
	do("settle")
	do("campaign 1")
	do("settle")
	put(strings.Repeat("old", 100)) // more bytes than WriteView writes at once
	v := lab.View()
	want := encodeWhole(t, v)
	got := &slowWriter{beforeFirst: func() { put("new"); put("newer") }}
	if err := record.WriteView(got, v); err != nil {
		t.Fatal(err)
	}
	if lab.Oldest() <= v.Step {
		t.Fatalf("the lab still has step %d, so the test does not show that WriteView works without it", v.Step)
	}
	if got.String() != want {
		t.Errorf("the client gets\n%s\nwant\n%s", got, want)
	}
}
