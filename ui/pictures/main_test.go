package pictures

import (
	"testing"

	"raftviz/ui/screen/screentest"
)

func TestMain(m *testing.M) { screentest.Run(m) }
