package main

import (
	"slices"
	"testing"

	"github.com/spf13/cobra"

	"raftviz/ui/lang"
)

func TestEachGuessedFlagExists(t *testing.T) {
	commands := commandsFrom(newRoot(lang.English))
	for name := range guessedFlags {
		if !slices.ContainsFunc(commands, func(c *cobra.Command) bool { return c.Flag(name) != nil }) {
			t.Errorf("no command has --%s", name)
		}
	}
}
