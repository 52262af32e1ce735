package class

import (
	"testing"

	"raftviz/ui/internal/screen/screentest"
)

func TestMain(m *testing.M) { screentest.Run(m) }
