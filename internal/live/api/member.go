package api

import (
	"context"
)

// adviser is a Member that can say what lets a refused request succeed.
type adviser interface {
	// Advise returns a sentence about a request with an HTTP method, "" for none.
	Advise(ctx context.Context, method string, refusal error) string
}
