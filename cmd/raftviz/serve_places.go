package main

import (
	"bufio"
	"fmt"
	"os"
	"time"

	"raftviz/cluster/say"
	"raftviz/internal/class"
	"raftviz/ui/screen/exit"
)

// This file lets a teacher who does not present give a student their place back.

// readInterval is the time between two tries to read the terminal.
const readInterval = 250 * time.Millisecond

// offerPlaces answers the lines that the teacher types, until the process ends.
func (s *serve) offerPlaces(hall *class.Hall) {
	if s.AuthorizedKeys != "" || classesDir() == "" || exit.CheckTerminal(exit.InsteadOfServe) != nil {
		return
	}
	failReadsInBackground()
	go func() {
		for !isInForeground() {
			time.Sleep(readInterval)
		}
		fmt.Fprintln(os.Stderr, s.T("to give a student their place back, press enter"))
		for {
			s.answerLines(hall)
			time.Sleep(readInterval)
		}
	}()
}

// answerLines returns when a read fails: in the background, or after ctrl-d.
func (s *serve) answerLines(hall *class.Hall) {
	warned := ""
	for lines := bufio.NewScanner(os.Stdin); lines.Scan(); {
		warned = s.givePlace(hall, say.Narrow(lines.Text()), warned)
	}
}

// givePlace gives a place back if the line has two numbers. Otherwise it lists the places. It returns the line if the
// teacher must repeat it, and else "". warned is its result for the line before.
func (s *serve) givePlace(hall *class.Hall, line, warned string) string {
	var from, to int
	if _, err := fmt.Sscanf(line+"\n", "%d %d\n", &from, &to); err == nil {
		if hall.IsRestored(to) && line != warned {
			fmt.Fprintln(os.Stderr, s.F("student %d already has a restored place, and this cannot be undone", to))
			fmt.Fprintln(os.Stderr, s.T("to give it anyway, type the same numbers again"))
			return line
		}
		answer := s.F("student %d now has the place of student %d", to, from)
		if err := hall.GivePlace(from, to); err != nil {
			answer = s.Say(err)
		}
		fmt.Fprintln(os.Stderr, answer)
		return ""
	}
	places := hall.DescribePlaces()
	if len(places) == 0 {
		fmt.Fprintln(os.Stderr, s.T("each saved place has its student"))
		return ""
	}
	for _, place := range places {
		fmt.Fprintln(os.Stderr, "  "+s.Say(place))
	}
	fmt.Fprintln(os.Stderr, s.T("type the number of a place, and the number that the student now has in the top row of their screen, such as: 3 12"))
	return ""
}
