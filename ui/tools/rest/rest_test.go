package rest

import (
	"fmt"
	"net"
	"testing"

	"raftviz/cluster/endpoint"
)

func TestAPortAtWhichAProgramAnswersIsNotFree(t *testing.T) {
	other, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	defer other.Close()
	listenAsOnMacOS := func(network, _ string) (net.Listener, error) { return net.Listen(network, "127.0.0.1:0") }
	if isFree(listenAsOnMacOS, "127.0.0.1", other.Addr().(*net.TCPAddr).Port) {
		t.Error("the port counts as free")
	}
}

func TestTheLineOfCurlHasAnAddressThatAClientCanDial(t *testing.T) {
	for listening, want := range map[string]string{
		"0.0.0.0:1": "http://127.0.0.1:1/k", "[::]:1": "http://127.0.0.1:1/k", "127.0.0.2:1": "http://127.0.0.2:1/k", "[::1]:1": `-g "http://[::1]:1/k"`,
	} {
		if got := (Target{address: dialAddress(listening)}).formatURL("k"); got != want {
			t.Errorf("for %s, the line has %s, want %s", listening, got, want)
		}
	}
}

func TestTheUsualTargetIsThatOfRaftexample(t *testing.T) {
	if want := fmt.Sprint("127.0.0.1:", endpoint.DefaultAPIPort(1)); UsualTarget.address != want {
		t.Errorf("the usual address is %s, want %s", UsualTarget.address, want)
	}
}
