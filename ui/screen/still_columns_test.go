package screen

import (
	"fmt"
	"math/rand/v2"
	"regexp"
	"strings"
	"testing"

	"raftviz/cluster/labtest"
	"raftviz/ui/frame"
	"raftviz/ui/grid"
)

// This file has the law of fixed places for the heads of the tables in views 3 to 9.

// stillHeads has a pattern for each head. Its group must begin in the same cell whenever the screen has it.
var stillHeads = map[frame.Page][]string{
	frame.LogsPage:      {`n1 . .*?(n2) `, `n2 . .*?(n3) `},
	frame.SpaceTimePage: {`(step) +tick .*n1`, `step +tick .*(n3) `},
	frame.ProgressPage:  {`member +(state)`, `member +state +(match)`, `node +role .*(commit)`},
	frame.KeyValuePage:  {`key .* (n3) `, `(request) +on `, `request +on .*(outcome)`},
	frame.DiskPage:      {`# +(record) +content`, `record +content +(bytes)`, `vote +(commit) +log up to`},
	frame.EventsPage:    {`│ +step +(tick) `},
	frame.InsidePage:    {`^│ +ListenAndServe +(listens)`},
}

// findHead returns the cell in which the group of a pattern first begins, "" if no row matches.
func findHead(screen, pattern string) string {
	head := regexp.MustCompile(pattern)
	for y, row := range strings.Split(screen, "\n")[1:] {
		if at := head.FindStringSubmatchIndex(row); at != nil && strings.HasPrefix(row, "│") {
			return fmt.Sprint(grid.Width(row[:at[2]]), ",", y+1)
		}
	}
	return ""
}

func TestAStepMovesNoColumnInViews3To9(t *testing.T) {
	for page, patterns := range stillHeads {
		for j, size := range stillSizes {
			for round := range labtest.Size(1, 8) {
				seed := int(page) + j + round*int(frame.Pages)
				t.Run(fmt.Sprintf("%v/%dx%d/%d", page, size[0], size[1], seed), func(t *testing.T) {
					t.Parallel()
					s := openStill(t, seed, size)
					s.Press("1", fmt.Sprint(int(page)+1))
					checkHeads(s, uint64(seed), labtest.Size(10, 30), patterns)
				})
			}
		}
	}
}

// checkHeads runs random commands, and compares the heads of all screens that have the same number of nodes.
func checkHeads(s *screen, seed uint64, commands int, patterns []string) {
	type key struct {
		pattern string
		nodes   int
	}
	type sight struct{ cell, screen string }
	r, first := rand.New(rand.NewPCG(seed, 0)), map[key]sight{}
	for range commands {
		s.Enter(randomCommand(r))
		s.M.Overlay = nil
		s.M.Status.Clear() // a long result would cover a head
		screen := s.M.View()
		for _, pattern := range patterns {
			k, now := key{pattern, len(s.M.Viewer.View().Nodes)}, sight{findHead(screen, pattern), screen}
			old, isKnown := first[k]
			if isKnown && now.cell != "" && old.cell != now.cell {
				s.T.Fatalf("%q is at %s in\n%s\nand at %s in\n%s", pattern, old.cell, old.screen, now.cell, screen)
			}
			if now.cell != "" {
				first[k] = now
			}
		}
	}
	if len(first) == 0 {
		s.T.Fatalf("the screen has none of %q:\n%s", patterns, s.M.View())
	}
}
