package view

// ReadyPart is a part of a Ready. Its value is raft's name for the field, which is never translated.
type ReadyPart string

// The parts of a Ready, in the order of raft.Ready.
const (
	PartSoftState        ReadyPart = "SoftState"
	PartHardState        ReadyPart = "HardState"
	PartReadStates       ReadyPart = "ReadStates"
	PartEntries          ReadyPart = "Entries"
	PartSnapshot         ReadyPart = "Snapshot"
	PartCommittedEntries ReadyPart = "CommittedEntries"
	PartMessages         ReadyPart = "Messages"
	PartResponses        ReadyPart = "Responses" // those in the MsgStorageAppend, with AsyncStorageWrites
	PartMustSync         ReadyPart = "MustSync"
)
