package upstream

import (
	"fmt"
	"math/rand/v2"
	"net"
	"sync"
)

// triedPorts has the ports that freePorts has tried. A port looks unused until its node starts, and while it is down.
var triedPorts sync.Map

// freePorts returns n unused ports, and none of them twice. They are below the range for outgoing connections, because
// such a connection could take the port while its node is down.
func freePorts(n int) ([]int, error) {
	var ports []int
	for try := 0; len(ports) < n; try++ {
		if try == 1000 {
			return nil, fmt.Errorf("ports: %d of %d found free", len(ports), n)
		}
		port := 10000 + rand.IntN(20000)
		if _, wasTried := triedPorts.LoadOrStore(port, true); wasTried {
			continue
		}
		// raftexample listens for clients on every address.
		l, err := net.Listen("tcp", fmt.Sprint(":", port))
		if err != nil {
			continue
		}
		_ = l.Close()
		ports = append(ports, port)
	}
	return ports, nil
}
