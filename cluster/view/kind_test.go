package view

import "testing"

func TestKnownFactsDoNotChangeTheKindOfANode(t *testing.T) {
	t.Parallel()
	const ofProgram = FactApplied | FactDisk | FactStore | FactStages
	type answers struct{ isRecorded, showsSaves, hidesApplying, hidesStore, hidesTerm bool }
	tests := []struct {
		name string
		node Node
		want answers
	}{
		{"an own node", Node{}, answers{showsSaves: true}},
		{"a member in a log", Node{Kind: NodeFromFiles, Unknown: ^FactUp}, answers{isRecorded: true}},
		{"a data directory", Node{Kind: NodeFromFiles, Unknown: FactRole}, answers{isRecorded: true, showsSaves: true}},
		{"a recorded node without a kind", Node{Unknown: FactDisk}, answers{isRecorded: true}},
		{"a recorded program", Node{Kind: RecordedProgram, Unknown: ofProgram}, answers{isRecorded: true}},
		{"a program", Node{Kind: SteppedProgram, Unknown: ofProgram},
			answers{showsSaves: true, hidesApplying: true, hidesStore: true}},
		{"a program with a known store", Node{Kind: SteppedProgram, Unknown: ofProgram &^ FactStore},
			answers{showsSaves: true, hidesApplying: true}},
		{"a program that has ended", Node{Kind: SteppedProgram, Unknown: FactTerm}, answers{showsSaves: true, hidesTerm: true}},
	}
	for _, tt := range tests {
		n := &tt.node
		got := answers{n.IsRecorded(), n.showsSaves(), n.HidesApplying(), n.HidesStore(), n.HidesTerm()}
		if got != tt.want {
			t.Errorf("%s: got %+v, want %+v", tt.name, got, tt.want)
		}
	}
}
