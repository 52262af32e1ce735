// Package lang is the old import path of cluster/say and ui/lang. It keeps programs for release 0.1.0 working.
//
// Deprecated: Use packages cluster/say and ui/lang. The texts of this package are in English.
package lang

import "raftviz/cluster/say"

// Deprecated: Use a language's code.
type Language = string

// Deprecated: Use English.Code of package ui/lang.
const English = "en"

// Deprecated: Use Chinese.Code of package ui/lang.
const Chinese = "zh"

// Deprecated: Use Languages of package ui/lang.
func Languages() []Language { return []Language{English, Chinese} }

// Deprecated: Use [say.Errorf].
func E(format string, args ...any) error { return say.Errorf(format, args...) }

// Deprecated: Use [say.New].
func F(format string, args ...any) string { return say.New(format, args...).String() }

// Deprecated: Use [say.Word].
func T(text string) string { return say.Word(text).String() }

// Deprecated: Use [say.Word].
func Mark(text string) string { return text }

// Deprecated: Use [say.FirstWord].
func FirstWord(text string) string { return say.FirstWord(text) }

// Deprecated: Use [say.Ideographic].
func Ideographic(r rune) bool { return say.Ideographic(r) }

// Deprecated: Use [say.Joined].
func Joined(before, after rune) bool { return say.Joined(before, after) }

// Deprecated: Use [say.Unbroken].
func Unbroken(word string) string { return say.Unbroken(word) }

// Deprecated: Use [say.WrapHanging].
func Wrap(text string, columns int) string { return say.WrapHanging(text, columns, 0) }
