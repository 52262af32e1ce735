package rule

// Algorithm has the rules of the Raft algorithm. A node that breaks one has a correct Ready loop, but decides differently
// than raft. All and Names do not list these rules.
const Algorithm Set = 1<<VoteForAnyLog | 1<<LongestLogWins | 1<<VoteTwice | 1<<MinorityElect | 1<<NoConsistencyCheck |
	1<<AlwaysTruncate | 1<<AcceptOldTerm | 1<<CommitOldTerm | 1<<FixedTimeout

// Every has the rules of the Ready contract and those of the algorithm.
const Every Set = 1<<count - 1<<SendBeforeSave

// Section returns the section of the Raft paper that has a rule of the algorithm, such as "5.2". It is "" for other rules.
func (r Rule) Section() string { return descriptions[r].section }

// Settings returns the arguments of "cluster" with which a rule of the algorithm shows its Effect, "" for the defaults.
func (r Rule) Settings() string { return descriptions[r].settings }
