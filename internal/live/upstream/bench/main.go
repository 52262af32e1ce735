// Bench compares raftviz with etcd's raftexample, and with other builds. Each round starts three
// processes of each program in turn, and clients that send the next PUT as soon as the last one is
// answered. It runs in internal/live/upstream:
//
//	go run ./bench [OTHER-RAFTVIZ...]
package main

import (
	"context"
	"errors"
	"flag"
	"fmt"
	"os"
	"os/signal"
	"path/filepath"
	"syscall"

	"raftviz/internal/live/upstream"
)

// settings are the flags.
type settings struct {
	seconds, connections, rounds int
	screen                       bool
}

func main() {
	var s settings
	flag.IntVar(&s.seconds, "seconds", 10, "how long each cluster is written to")
	flag.IntVar(&s.connections, "connections", 16, "keep-alive connections, each with one PUT at a time")
	flag.IntVar(&s.rounds, "rounds", 10, "how often each program is measured")
	flag.BoolVar(&s.screen, "screen", true, "raftviz draws its screen, in a terminal of 120x40")
	flag.Parse()

	ctx, stop := signal.NotifyContext(context.Background(), os.Interrupt, syscall.SIGTERM)
	defer stop()
	if err := run(ctx, s, flag.Args()); err != nil {
		stop()
		fmt.Fprintln(os.Stderr, "bench:", err)
		os.Exit(1)
	}
}

// run measures all rounds and prints the table.
func run(ctx context.Context, s settings, builds []string) error {
	if s.seconds < 1 || s.connections < 1 || s.rounds < 1 {
		return errors.New("-seconds, -connections and -rounds are 1 or more")
	}
	dir, err := os.MkdirTemp("", "raftviz-bench-")
	if err != nil {
		return err
	}
	defer func() { _ = os.RemoveAll(dir) }()
	all, err := contenders(dir, builds)
	if err != nil {
		return err
	}

	heading(s)
	for round := range s.rounds {
		for turn := range all {
			c := all[(round+turn)%len(all)] // each one is the first equally often
			r, err := measure(ctx, s, upstream.Programs{c.kind: c.path}, filepath.Join(dir, "cluster"), c.kind)
			if err != nil {
				return err
			}
			r.round, r.program = fmt.Sprint(round+1), c.name
			fmt.Println(r)
			c.results = append(c.results, r)
		}
	}
	summary(all)
	return nil
}

// contender is a program, with its result of each round.
type contender struct {
	name, path string
	kind       upstream.Kind
	results    []result
}

// contenders builds raftviz and raftexample in dir. It returns them in this order, and then the other builds of raftviz.
func contenders(dir string, builds []string) ([]*contender, error) {
	raftviz, err := upstream.BuildRaftviz(dir)
	if err != nil {
		return nil, err
	}
	example, err := upstream.BuildUpstream(dir)
	if err != nil {
		return nil, err
	}
	all := []*contender{{name: "raftviz", path: raftviz, kind: upstream.Raftviz}, {name: "upstream", path: example, kind: upstream.Upstream}}
	for _, build := range builds {
		path, err := filepath.Abs(build)
		if err != nil {
			return nil, err
		}
		all = append(all, &contender{name: build, path: path, kind: upstream.Raftviz})
	}
	return all, nil
}
