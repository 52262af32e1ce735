package can

import (
	"os"
	"testing"

	"raftviz/cluster/labtest"
)

func TestMain(m *testing.M) { os.Exit(labtest.MainInMemory(m)) }
