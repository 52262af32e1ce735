//go:build !unix

package lessons

import (
	"testing"

	"raftviz/ui/screen/screentest"
)

func TestMain(m *testing.M) { screentest.Run(m) }
