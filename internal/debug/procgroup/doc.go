// Package procgroup runs a command so that neither it nor its children outlive raftviz.
package procgroup
