package main

import (
	"os"
	"regexp"
	"strings"
	"testing"
)

func TestTheProgramRequiresTheVersionsOfRaftviz(t *testing.T) {
	own, err := os.ReadFile("../../go.mod")
	if err != nil {
		t.Fatal(err)
	}
	versions := regexp.MustCompile(`(?m)^go \S+|^\t\S+ v\S+`)
	has := map[string]bool{}
	for _, line := range versions.FindAllString(string(own), -1) {
		has[line] = true
	}
	required := versions.FindAllString(smallNodeMod, -1)
	if len(required) < 2 {
		t.Fatalf("the test finds only %q", required)
	}
	for _, line := range required {
		if !has[line] {
			t.Errorf("go.mod does not have %q; run make program-module", strings.TrimSpace(line))
		}
	}
}
