package host

import (
	"fmt"
	"path"
	"slices"
	"strings"
)

// maxFrames limits the frames of a stack that a message has.
const maxFrames = 8

// frame is a call in a stack trace.
type frame struct{ function, file, line string }

// userStack returns a goroutine's stack trace in one line, with the innermost call first. It has the frames in the user's
// files, and the function of a library that the innermost of them has called.
func userStack(trace string, shownNames map[string]string) string {
	frames := framesOf(trace)
	innermost := slices.IndexFunc(frames, func(f frame) bool { return shownNames[f.file] != "" })
	if innermost < 0 {
		return ""
	}
	var calls []string
	if innermost > 0 && !frames[innermost-1].isOfRaftviz() {
		calls = append(calls, frames[innermost-1].function)
	}
	for _, f := range frames {
		if shown := shownNames[f.file]; shown != "" {
			calls = append(calls, fmt.Sprintf("%s (%s:%s)", strings.TrimPrefix(f.function, "main."), shown, f.line))
		}
	}
	if len(calls) > maxFrames {
		calls = append(calls[:maxFrames], "…")
	}
	return strings.Join(calls, " ← ")
}

// isOfRaftviz reports whether the build has added the frame's file to a library.
func (f frame) isOfRaftviz() bool { return strings.HasPrefix(path.Base(f.file), "raftviz_") }

// framesOf reads a stack trace, in which the line with a call's place follows the line with its function.
func framesOf(trace string) (frames []frame) {
	trace, _, _ = strings.Cut(trace, "\ncreated by ")
	lines := strings.Split(trace, "\n")
	for i, line := range lines[1:] {
		function, _, isCall := strings.CutLast(lines[i], "(")
		if place := tracePlace.FindStringSubmatch(line); place != nil && isCall && function != "" {
			frames = append(frames, frame{path.Base(function), place[1], place[2]})
		}
	}
	return frames
}
