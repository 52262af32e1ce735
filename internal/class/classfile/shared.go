package classfile

// This file has the stored forms of types that belong to other packages. The tags are those of release 0.13.0, and must stay.

// Reached is a stored walkthrough.Reached. A conversion turns one into the other.
type Reached struct {
	Step         int               `json:"Step"`
	Done         bool              `json:"Done"`
	Finished     bool              `json:"Finished"`
	Chosen       map[string]string `json:"Chosen"`
	Earlier      map[string]bool   `json:"Earlier,omitempty"`
	RightChoices map[string]string `json:"RightChoices,omitempty"`
	Right        int               `json:"Right"`
	Answers      map[string]int    `json:"Answers"`
	Solved       map[string]int    `json:"Solved"`
	Seen         []int             `json:"Seen"`
}
