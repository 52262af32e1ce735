package programsearch

import (
	"os"
	"testing"

	"raftviz/cluster/labtest"
)

func TestMain(m *testing.M) { os.Exit(labtest.Main(m)) }
