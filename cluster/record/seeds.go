package record

// Seeds is a line that "raftviz run --json" prints for the command "seeds".
type Seeds struct {
	Changes   string    `json:"changes" doc:"the settings that differ from those of the script, as in the command"`
	Seeds     []SeedRun `json:"seeds" doc:"the run of each seed"`
	Totals    []Spread  `json:"totals" doc:"each total over the runs that have not stopped early, or only for lack of a leader"`
	WorstSeed int       `json:"worstSeed" doc:"the seed of the worst run"`
}

// SeedRun is the result of one seed.
type SeedRun struct {
	Seed     int      `json:"seed" doc:"the seed"`
	Totals   []Total  `json:"totals" doc:"the totals that the run has"`
	Stopped  string   `json:"stopped,omitempty" doc:"why the run has stopped early"`
	Violated []string `json:"violated,omitempty" doc:"the safety properties that it has violated"`
}

// Total is a figure of one run.
type Total struct {
	Name  string `json:"name" doc:"ticks, elections, splitVotes, leaderless, leaderlessLater, medianWait, longestWait, unansweredPuts, diskBlocked, or endsLeaderless, which is 1 if the ticks without a leader are a lower bound"`
	Value int    `json:"value" doc:"a count, or a time in ticks"`
}

// Spread describes the values of one total over many seeds.
type Spread struct {
	Name      string `json:"name" doc:"the name of the total"`
	Median    int    `json:"median" doc:"the middle value; the higher one if there are two"`
	Worst     int    `json:"worst" doc:"the highest value"`
	WorstSeed int    `json:"worstSeed" doc:"the first seed with that value"`
}
