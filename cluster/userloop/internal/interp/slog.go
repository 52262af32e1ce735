package interp

import (
	"bytes"
	"context"
	"fmt"
	"log/slog"
	"strings"
)

// slogPackage returns the compiled part of package log/slog: its values. The loggers and handlers are in sources/slog.txt.
func slogPackage() Package {
	p := Package{
		"Attr": (*slog.Attr)(nil), "Value": (*slog.Value)(nil), "Kind": (*slog.Kind)(nil), "Record": (*slog.Record)(nil),
		"Level": (*slog.Level)(nil), "LevelVar": (*slog.LevelVar)(nil), "NewRecord": slog.NewRecord,
		"LevelDebug": slog.LevelDebug, "LevelInfo": slog.LevelInfo, "LevelWarn": slog.LevelWarn, "LevelError": slog.LevelError,

		"Any": slog.Any, "Bool": slog.Bool, "Duration": slog.Duration, "Float64": slog.Float64,
		"Group": slog.Group, "GroupAttrs": slog.GroupAttrs, "Int": slog.Int, "Int64": slog.Int64,
		"String": slog.String, "Time": slog.Time, "Uint64": slog.Uint64,

		"AnyValue": slog.AnyValue, "BoolValue": slog.BoolValue, "DurationValue": slog.DurationValue, "Float64Value": slog.Float64Value,
		"GroupValue": slog.GroupValue, "IntValue": slog.IntValue, "Int64Value": slog.Int64Value,
		"StringValue": slog.StringValue, "TimeValue": slog.TimeValue, "Uint64Value": slog.Uint64Value,
	}
	for kind := slog.KindAny; kind <= slog.KindLogValuer; kind++ {
		p["Kind"+kind.String()] = kind
	}
	return p
}

// LogValue gives slog the result of the file's method LogValue, or else the text of the value.
func (b boxed) LogValue() slog.Value {
	if result, ok := b.callIfItHas("LogValue", "[] [log/slog.Value]"); ok {
		return result.(slog.Value)
	}
	return slog.StringValue(fmt.Sprintf("%+v", b))
}

// logFormat makes the lines of a handler with slog's own code, so they cost a loop no statements.
type logFormat struct {
	handler slog.Handler
	// line is the handler's writer. It is empty between two calls.
	line *bytes.Buffer
}

// newLogFormat returns the format of slog's JSON handler, or of its text handler. replace can be nil.
func newLogFormat(asJSON bool, replace func(groups []string, a slog.Attr) slog.Attr) *logFormat {
	line, options := new(bytes.Buffer), &slog.HandlerOptions{ReplaceAttr: replace}
	if asJSON {
		return &logFormat{slog.NewJSONHandler(line, options), line}
	}
	return &logFormat{slog.NewTextHandler(line, options), line}
}

func (f *logFormat) WithAttrs(attrs []slog.Attr) *logFormat {
	return &logFormat{f.handler.WithAttrs(attrs), f.line}
}

func (f *logFormat) WithGroup(name string) *logFormat {
	return &logFormat{f.handler.WithGroup(name), f.line}
}

// Line returns the line of a record, without its end.
func (f *logFormat) Line(r slog.Record) string {
	defer f.line.Reset()
	_ = f.handler.Handle(context.Background(), r) // a buffer does not fail
	return strings.TrimSuffix(f.line.String(), "\n")
}

// PlainLine is Line as slog's default handler writes it: "INFO message key=value". f must be the format of a text handler.
func (f *logFormat) PlainLine(r slog.Record) string {
	level, message := r.Level.String(), r.Message
	r.Message = ""
	return level + " " + message + strings.TrimPrefix(f.Line(r), "level="+level+` msg=""`)
}
