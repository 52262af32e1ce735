package setting

import (
	"strings"
	"testing"
)

func TestValidateNamesTheFirstWrongSetting(t *testing.T) {
	for want, change := range map[string]func(*Settings){
		"nodes=0 is out of range; 1-9":       func(s *Settings) { s.Nodes = 0 },
		"heartbeat=10 is out of range; 1-9":  func(s *Settings) { s.Heartbeat = s.Election },
		"needs checkquorum=true":             func(s *Settings) { s.ReadOnly = "lease" },
		"raft 3.5 has no AsyncStorageWrites": func(s *Settings) { s.Async = true },
		`has "a" twice`:                      func(s *Settings) { s.Names = []string{"a", "a"} },
	} {
		s := Defaults()
		if err := s.Validate(); err != nil {
			t.Fatal(err)
		}
		change(&s)
		if err := s.Validate(); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("the error is %v, want one with %q", err, want)
		}
	}
}
