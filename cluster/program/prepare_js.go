package program

// The page has no interpreter, which would make its download too large.
func compile(_, _ string) (*Program, error) { return nil, ErrUnsupported }

type (
	arguments struct{}
	ending    struct{}
)
