package session_test

import (
	"errors"
	"strings"
	"testing"

	"raftviz/cluster/labtest"
	"raftviz/cluster/say"
	"raftviz/cluster/session"
)

func TestForecastLeavesTheLabAndTheResultOfCheck(t *testing.T) {
	t.Parallel()
	for _, tt := range labtest.Sample([]struct {
		name, script, ending string
		stop                 error
	}{
		{"healthy", "run 1", "n1 leads and reaches a quorum", nil},
		{"no leader", "crash 1", "after 12 ticks, n2 is elected, and new puts commit", nil},
		{"in the past", "crash 2; crash 3; crash 1; back 1", "after 100 ticks, n1 still leads term 2, without a quorum", nil},
		{"stopped", "run 100; link all loss=1%", "there is no forecast: stopped", errors.New("stopped")},
		{"too long", "run 1300; crash 1", "there is no forecast: there is no replay after step 20000", nil},
	}, 3) {
		t.Run(tt.name, func(t *testing.T) {
			s := session.New("")
			defer s.Close()
			for _, line := range labtest.Lines("settle; campaign 1; settle; " + tt.script) {
				if _, err := s.Do(line); err != nil {
					t.Fatal(err)
				}
			}
			s.Progress(func(int, int) error { return tt.stop })
			steps := s.Lab().Len()
			output, err := s.Do("check")
			got := strings.Join(strings.Fields(say.English(output)), " ")
			if err != nil || s.Lab().Len() != steps || !strings.HasSuffix(got, tt.ending) {
				t.Errorf("check has made %d steps, and returned %q, %v; want the ending %q", s.Lab().Len()-steps, got, err, tt.ending)
			}
		})
	}
}
