//go:build linux

package sshserver

import (
	"bytes"
	"fmt"
	"io"
	"os"
	"slices"
	"strconv"
	"sync"
	"sync/atomic"
	"testing"
	"time"
)

// The presenter switches between two views. Each has a text that the other one does not have.
var (
	viewKeys  = []string{"2", "1"}
	viewTexts = []string{"The loop · a model", "┏"}
)

// The benchmarks would wait for ever for a text that the screen has lost.
func TestTheViewsHaveTheTextsThatTheBenchmarksAwait(t *testing.T) {
	t.Parallel()
	p := newPresenter(t)
	c := connect(t, p.address, "student")
	c.wait("What you will see")
	for i, key := range viewKeys {
		p.press(key)
		c.wait(viewTexts[i])
	}
}

// watcher notes when a text appears in the output of a terminal.
type watcher struct {
	// wanted is the text, "" for none.
	mu     sync.Mutex
	wanted string
	last   []byte // the end of the output, because a text can come in two pieces
	shown  chan time.Time
}

func newWatcher() *watcher { return &watcher{shown: make(chan time.Time, 1)} }

func (w *watcher) want(text string) {
	w.mu.Lock()
	defer w.mu.Unlock()
	w.wanted, w.last = text, nil
}

func (w *watcher) saw(piece []byte) {
	w.mu.Lock()
	defer w.mu.Unlock()
	if w.wanted == "" {
		return
	}
	w.last = append(w.last, piece...)
	if bytes.Contains(w.last, []byte(w.wanted)) {
		w.wanted = ""
		w.shown <- time.Now()
	}
	w.last = slices.Clone(w.last[max(len(w.last)-64, 0):])
}

// percentile returns a percentile of times in milliseconds.
func percentile(all []time.Duration, percent int) float64 {
	slices.Sort(all)
	return float64(all[(len(all)-1)*percent/100].Microseconds()) / 1000
}

// memory returns the memory of a process in KB.
func memory(b *testing.B, process int) float64 {
	text, err := os.ReadFile(fmt.Sprintf("/proc/%d/status", process))
	if err != nil {
		b.Fatal(err)
	}
	_, rest, _ := bytes.Cut(text, []byte("VmRSS:"))
	n, err := strconv.Atoi(string(bytes.Fields(rest)[0]))
	if err != nil {
		b.Fatal(err)
	}
	return float64(n)
}

// processorTime returns the processor time that a process has used.
func processorTime(b *testing.B, process int) time.Duration {
	text, err := os.ReadFile(fmt.Sprintf("/proc/%d/stat", process))
	if err != nil {
		b.Fatal(err)
	}
	fields := bytes.Fields(text[bytes.LastIndexByte(text, ')')+1:])
	user, _ := strconv.Atoi(string(fields[11]))
	system, _ := strconv.Atoi(string(fields[12]))
	return time.Duration(user+system) * 10 * time.Millisecond // a tick of the kernel
}

// BenchmarkFollowers has 200 students who follow a lesson. It measures the time from the presenter's key to the change on
// each of their screens, and the memory of the server for each of them.
func BenchmarkFollowers(b *testing.B) { follow(b, func(*presenter, int) {}).quit() }

// BenchmarkFollowersWhileAStepPlays measures the same while a step of the lesson plays. The keys come at different times
// between two of its pictures.
func BenchmarkFollowersWhileAStepPlays(b *testing.B) {
	p := follow(b, func(p *presenter, round int) {
		if round == 0 {
			p.press(" ")
		}
		p.press("@")
		time.Sleep(time.Second + time.Duration(round%10)*100*time.Millisecond)
	})
	p.press("P")
	time.Sleep(2 * time.Second) // the presenter's process fails if a timer of the step outlives its screen
	p.quit()
}

// follow measures a class of followers. It calls prepare before each key. The caller must quit the presenter.
func follow(b *testing.B, prepare func(p *presenter, round int)) *presenter {
	const students = 200
	p := newPresenter(b)
	first := connect(b, p.address, "student")
	first.wait("What you will see")
	before := memory(b, p.cmd.Process.Pid)
	watchers := make([]*watcher, students)
	for i := range watchers {
		watchers[i] = newWatcher()
		watchers[i].want("What you will see")
		if _, err := open(b, p.address, "student", watchers[i].saw); err != nil {
			b.Fatal(err)
		}
	}
	for _, w := range watchers {
		<-w.shown
	}
	var times []time.Duration
	used := processorTime(b, p.cmd.Process.Pid)
	b.ResetTimer()
	for i := range b.N {
		prepare(p, i)
		for _, w := range watchers {
			w.want(viewTexts[i%2])
		}
		begin := time.Now()
		p.press(viewKeys[i%2])
		for _, w := range watchers {
			times = append(times, (<-w.shown).Sub(begin))
		}
	}
	b.StopTimer()
	b.ReportMetric(percentile(times, 50), "ms/median")
	b.ReportMetric(percentile(times, 99), "ms/99%")
	b.ReportMetric(float64((processorTime(b, p.cmd.Process.Pid)-used).Milliseconds())/float64(b.N), "server-ms/op")
	b.ReportMetric((memory(b, p.cmd.Process.Pid)-before)/students, "KB/student")
	return p
}

// BenchmarkPresenterWhileOthersPlay measures how long the presenter's screen needs to answer a key, alone and while the
// clusters of 30 students run at full speed.
func BenchmarkPresenterWhileOthersPlay(b *testing.B) {
	for _, students := range []int{0, 30} {
		b.Run(fmt.Sprintf("students=%d", students), func(b *testing.B) { presentWhileOthersPlay(b, students) })
	}
}

func presentWhileOthersPlay(b *testing.B, students int) {
	p := newPresenter(b)
	connect(b, p.address, "student").wait("What you will see")
	var stop atomic.Bool
	for range students {
		c := connect(b, p.address, "student")
		c.wait("What you will see")
		c.press("a")
		c.wait("yours, student")
		go func() {
			for err := error(nil); err == nil && !stop.Load(); time.Sleep(time.Second) {
				// If the cluster has reached its limit, a new one takes its place.
				_, err = io.WriteString(c.keys, "\x1b:cluster\r:run 10000\r:delete-branch main\r:delete-branch seed-1\r")
			}
		}()
	}
	w := newWatcher()
	saw := w.saw
	p.seen.Store(&saw)
	var times []time.Duration
	b.ResetTimer()
	for i := range b.N {
		w.want(viewTexts[i%2])
		begin := time.Now()
		p.press(viewKeys[i%2])
		times = append(times, (<-w.shown).Sub(begin))
		time.Sleep(time.Duration(150+i%10*5) * time.Millisecond) // the students' commands run again after 100 ms
	}
	b.StopTimer()
	stop.Store(true)
	b.ReportMetric(percentile(times, 50), "ms/median")
	b.ReportMetric(percentile(times, 99), "ms/99%")
	b.ReportMetric(memory(b, p.cmd.Process.Pid)/1024, "MB")
}
