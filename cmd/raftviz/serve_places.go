package main

import (
	"bufio"
	"fmt"
	"os"

	"raftviz/cluster/say"
	"raftviz/ui"
)

// This file lets a teacher who does not present give a student their place back.

// offerPlaces answers the lines that the teacher types, until the process ends.
func (s *serve) offerPlaces(hall *ui.Hall) {
	if s.AuthorizedKeys != "" || classesDir() == "" || !canAsk() {
		return
	}
	fmt.Fprintln(os.Stderr, s.T("to give a student their place back, press enter"))
	failReadsInBackground()
	go func() {
		for lines := bufio.NewScanner(os.Stdin); lines.Scan(); {
			s.givePlace(hall, say.Narrow(lines.Text()))
		}
	}()
}

// givePlace gives a place back if the line has two numbers. Otherwise it lists the places.
func (s *serve) givePlace(hall *ui.Hall, line string) {
	var from, to int
	if _, err := fmt.Sscanf(line+"\n", "%d %d\n", &from, &to); err == nil {
		answer := s.F("student %d now has the place of student %d", to, from)
		if err := hall.GivePlace(from, to); err != nil {
			answer = s.Say(err)
		}
		fmt.Fprintln(os.Stderr, answer)
		return
	}
	places := hall.DescribePlaces()
	if len(places) == 0 {
		fmt.Fprintln(os.Stderr, s.T("each saved place has its student"))
		return
	}
	for _, place := range places {
		fmt.Fprintln(os.Stderr, "  "+s.Say(place))
	}
	fmt.Fprintln(os.Stderr, s.T("type the number of a place, and the number that the student now has in the top row of their screen, such as: 3 12"))
}
