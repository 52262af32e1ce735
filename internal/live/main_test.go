package live

import (
	"testing"

	"go.uber.org/goleak"

	"raftviz/cluster/labtest"
)

// TestMain also checks that no goroutine continues after its cluster is closed.
func TestMain(m *testing.M) { goleak.VerifyTestMain(packageTests{m}) }

type packageTests struct{ *testing.M }

func (t packageTests) Run() int { return labtest.Main(t.M) }
