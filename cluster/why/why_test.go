package why_test

import (
	"testing"

	"raftviz/cluster/internal/casetest"
	"raftviz/cluster/labtest"
)

func TestMain(m *testing.M) { labtest.MainInMemory(m) }

func TestWhy(t *testing.T) { casetest.RunCommands(t) }
