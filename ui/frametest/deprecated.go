package frametest

import (
	"testing"

	"raftviz/ui/frame"
	"raftviz/ui/lang"
)

// This file keeps the names of release d5b0543 working.

// Deprecated: Use [Speak].
func Chinese(t testing.TB) { Speak(t, lang.Chinese) }

// Deprecated: Use [Items].
func Things(f *frame.Frame, k frame.Kind) []frame.Item { return Items(f, k) }
