// Package truth is the judge of what raftviz says about a lab. It has only tests.
//
// A speaker is a part of raftviz that makes sentences, such as the command why or the header. The judge asks each
// speaker about steps of many runs, and hears each printed text as a format with arguments (say.Printed). The speaker's
// table has a check for each format:
//
//   - A fact about the past or the present is compared with the recorded steps. The check shares no code with the
//     sentence: it does not call the speaker's package, View.Obstacle, View.Committed or their relatives.
//   - A prediction is tried on a branch.
//   - A general statement about Raft names the function of raft, or the section of the paper, that it rests on.
//
// The rows of an answer must also agree with each other, and with the header: see agreement_test.go.
//
// The runs come from seeds (generate_test.go), and from the scripts in testdata. A test fails if a statement is false,
// or if the source of a speaker has a text without a check. `make truth` also fails for a check that no run reaches.
//
// A long test also asks some speakers about processes of the small node, as in "raftviz debug": see program_test.go.
//
// A false statement is printed with a script that ends in its step. These flags help to mend it:
//
//	go test ./ui/internal/truth -run TestEachStatementIsTrue -speaker why -seeds 1000-1999 -v
//
// This folder is also a group. A package belongs here if it helps tests to check what raftviz says. It may import no other
// group, except in its tests.
package truth
