// Package dialog has the dialogs of the screen: a pager for long texts, and the form for a put.
//
// A dialog changes only itself. It gets each key together with its action in the screen's table of keys, nil for
// none, and returns what the screen must do.
package dialog

// Result says what the screen must do after a key.
type Result uint8

const (
	Handled   Result = iota // The dialog has used the key, and stays open.
	Ignored                 // The key means nothing to the dialog.
	Closed                  // The user has closed the dialog.
	Copy                    // The user wants Pager.Plain in the clipboard.
	Submitted               // The user wants to run the command of Form.Put.
)

// Size is the room for the text of a dialog, in cells.
type Size struct{ Width, Rows int }
