// Package walkthrough reads lessons: Markdown texts with commands that run on a real cluster
// while the lesson is read. docs/lessons.md describes their format.
//
// Parse reads a lesson, Check runs it without a screen, and a Course has the lessons of a folder. The
// program's own course is part of the package, in each language. Package lessons shows lessons.
//
// A lesson can come from an untrusted source. So Parse refuses commands that use files or the network.
package walkthrough
