package host

import (
	"strings"
	"testing"

	"raftviz/cluster/debuggee"
)

func TestEachProcessGetsItsArguments(t *testing.T) {
	const peers = "http://127.0.0.1:101,http://127.0.0.1:103"
	for _, tt := range []struct {
		own   string
		joins bool
		want  string
	}{
		{"", false, "--id 2 --cluster " + peers + " --port 104"},
		{"-v --log=n{id}", true, "--id 2 --cluster " + peers + " --port 104 --join=true -v --log=n2"},
		{"-at :{peerport} {peers} -new={join}", false, "-at :103 " + peers},
		{"{id} {peers} -new {join}", false, "2 " + peers + " -new false"},
		{"{peers}", false, "arguments with {peers} replace the usual ones, so they also need {id} and {port}"},
		{"{ID}", false, "the placeholder {ID} is unknown; allowed are {id}, {join}, {peerport}, {peers}, {port}"},
	} {
		all, err := Arguments(strings.Fields(tt.own))
		h := &Host{Config: Config{Arguments: all}, ports: ports{first: 100}}
		got := strings.Join(h.argumentsOf(debuggee.Place{ID: 2, LastPeer: 2, Joins: tt.joins}), " ")
		if err != nil {
			got = err.Error()
		}
		if got != tt.want {
			t.Errorf("%q gives %q, want %q", tt.own, got, tt.want)
		}
	}
}
