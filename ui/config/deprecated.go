package config

// This file keeps the names of release d5b0543 working.

// Deprecated: Use [StateFile].
func StateDir() string { return StateFile("") }

// Deprecated: Use [Action.Line] or [Shown].
func Written(key string) string { return withSpace(key) }
