// Package pane is the group of the packages that compute or draw a part of the picture, such as the ring or the box of a
// tick.
//
// A package belongs here if it turns steps or a frame into cells, and handles no key. Of the other groups, it may import
// only screen/keyaction. The older panes are public, in ui/views.
package pane
