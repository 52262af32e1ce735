package diagnose

import (
	"testing"

	"raftviz/cluster/labtest"
)

func TestMain(m *testing.M) { labtest.Main(m) }
