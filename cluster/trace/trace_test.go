package trace_test

import (
	"testing"

	"raftviz/cluster/internal/casetest"
	"raftviz/cluster/labtest"
)

func TestMain(m *testing.M) { labtest.MainInMemory(m) }

func TestEachRequestHasItsStory(t *testing.T) { casetest.RunCommands(t) }
