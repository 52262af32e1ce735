package host

import (
	"fmt"
	"math/rand/v2"
	"net"

	"raftviz/cluster/say"
	"raftviz/cluster/view"
)

// A node needs its ports again after a crash. So they are below those that systems give to outgoing connections. They also
// have the same number of digits, so that entries and snapshots have the same size in each run.
const (
	firstPort, blocks = 30000, 120
	blockSize         = 1 + 2*view.MaxNodes
)

// ports is a block of ports for one cluster.
type ports struct {
	first int
	// claim listens on the first one, so that no other raftviz takes the block.
	claim net.Listener
}

func (p ports) peerPort(id view.NodeID) int   { return p.first + 2*int(id) - 1 }
func (p ports) clientPort(id view.NodeID) int { return p.first + 2*int(id) }

// reservePorts returns a block in which nobody listens.
func reservePorts() (p ports, err error) {
	for _, block := range rand.Perm(blocks) {
		p.first = firstPort + block*blockSize
		if p.claim, err = listen(p.first); err != nil {
			continue
		}
		if err = p.checkFree(); err == nil {
			return p, nil
		}
		_ = p.claim.Close()
	}
	return p, say.Errorf("127.0.0.1 has too few free ports: %w", err)
}

func (p ports) checkFree() error {
	for port := p.first + 1; port < p.first+blockSize; port++ {
		listener, err := listen(port)
		if err != nil {
			return err
		}
		_ = listener.Close()
	}
	return nil
}

func listen(port int) (net.Listener, error) { return net.Listen("tcp", fmt.Sprint("127.0.0.1:", port)) }
