//go:build linux

package sshserver

import (
	"fmt"
	"testing"
	"time"
)

// BenchmarkVote lets a whole class change its vote at once. It measures the time from a student's key to their receipt.
func BenchmarkVote(b *testing.B) {
	for _, students := range []int{30, 240} { // a server takes 250
		b.Run(fmt.Sprint("students=", students), func(b *testing.B) { voteAtOnce(b, students) })
	}
}

func voteAtOnce(b *testing.B, students int) {
	p := newPresenter(b)
	first := connect(b, p.address, "student")
	first.wait("you: student")
	for _, text := range []string{"2 of 15", "5 answer"} {
		p.press(toNextStep)
		first.wait(text)
	}
	clients, watchers := make([]*client, students), make([]*watcher, students)
	for i := range students {
		watchers[i] = newWatcher()
		watchers[i].want("ten more ticks?")
		c, err := open(b, p.address, "student", watchers[i].saw)
		if err != nil {
			b.Fatal(err)
		}
		clients[i] = c
		<-watchers[i].shown
	}
	var times []time.Duration
	used := processorTime(b, p.cmd.Process.Pid)
	for round := 0; b.Loop(); round++ {
		option, begin := fmt.Sprint(1+round%2), time.Now()
		for i, c := range clients {
			watchers[i].want("you chose answer " + option)
			c.press(option)
		}
		for _, w := range watchers {
			times = append(times, (<-w.shown).Sub(begin))
		}
	}
	used = processorTime(b, p.cmd.Process.Pid) - used
	b.ReportMetric(percentile(times, 50), "ms/median")
	b.ReportMetric(percentile(times, 99), "ms/99%")
	b.ReportMetric(float64(used.Milliseconds())/float64(len(times)), "server-ms/vote")
	p.quit()
}
