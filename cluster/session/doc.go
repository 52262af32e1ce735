// Package session runs command lines on clusters, and can go back to earlier steps. Scripts and the
// screen run their commands through a Session.
//
// A session has branches. Each branch is a cluster.Lab and the commands that made it. The session
// shows one step of the current branch, usually the newest. A command that only reads gets the
// shown step. If an older step is shown, a command that acts on the cluster starts a new branch:
// the session replays the commands up to that step on a new Lab.
//
// "undo" and "load" replay commands in the same way.
//
// # Pins
//
// A command's text does not always determine its steps: it can be stopped early, a file can be edited, and a condition can
// be corrected. So the session keeps its number of steps, as in "first 9 settle", and a pin with the text of a loop or the
// steps of "until".
//
// # Breakpoints
//
// A breakpoint compares a step only with the one before, so "continue" and "rewind" stop at the same steps. Package
// stoppoint has those that name a message, a field, a stage or a line. The parser tries them only if a text is no
// condition.
//
// # Repeating a branch
//
// "rerun" and "seeds" repeat the commands of a branch on a Lab with other settings (repetition.go). There, another node
// may lead. A command keeps words such as "leader", and package command resolves them each time it runs.
//
// A command that a key has made names its nodes by number, and has the pin [ByKey]. A replay uses these numbers. A
// repetition uses the nodes that have the same roles: after "crash 3" on the leader, it crashes its own leader. The same
// work can take another number of steps there, so it does not repeat "step 5" by count, but runs as far as these steps had
// come.
//
// # Shelves
//
// A [Shelf] has the commands of each branch as text, so that a session can be restored without its clusters. A lesson
// names steps only by branch and number, so it continues on the restored session.
package session
