// Package explain is the group of the packages that explain a run: its causes, its forecast, and its totals.
//
// A package belongs here if it reads many steps, or replays them, to answer a question of the user. It may import the groups
// model, lab and input.
package explain
