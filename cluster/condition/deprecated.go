package condition

// This file keeps the names of release d5b0543 working.

// Deprecated: Use the error of [Compile], which checks the length.
const MaxLength = maxLength
