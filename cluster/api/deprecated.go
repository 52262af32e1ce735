package api

import (
	"context"
	"log"
	"net/http"
)

// This file keeps the names of release d5b0543 working.

// Deprecated: Use [Listen] and [Ports.Serve].
func NewServer(ctx context.Context, h http.Handler, errors *log.Logger) *http.Server {
	return newServer(ctx, h, errors)
}
