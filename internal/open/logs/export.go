package logs

import (
	"bytes"
	"cmp"
	"encoding/csv"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"regexp"
	"slices"
	"strings"

	"go.yaml.in/yaml/v4"

	"raftviz/cluster/say"
	"raftviz/internal/open/unpack"
)

// lists are the keys under which the JSON documents of log stores have their records.
const lists = "rawResponse hits events logEvents results entries data result streams values"

var (
	isList = setOf(lists)
	// preamble matches comments, a command and the fence of Markdown above a document.
	preamble      = regexp.MustCompile("^\\s*((```|#|//|\\$ ).*\n\\s*)*")
	documentStart = regexp.MustCompile(`^\s*(\[\s*[\[{"]|\{\s*\n)`)
	listStart     = regexp.MustCompile(`"(` + strings.ReplaceAll(lists, " ", "|") + `)": ?\[\s*([\[{]|$)`)
)

// export reads a file whose records are not lines: a table, a JSON document, or YAML.
type export struct {
	*scanner
	// pending has the bytes that a decoder has read after offset, which is in the line with this number.
	pending bytes.Buffer
	offset  int64
	number  int
	// comma separates the values. valueWeight is the number of quarters of a line that each counts for the Budget.
	comma       byte
	valueWeight int
	// refused is the error of the Budget. All further reads return it, because a decoder can ignore one.
	refused error
}

// findExport returns the function that reads an export with this beginning, nil if it is not an export.
func (s *scanner) findExport(start []byte) func() error {
	x := &export{scanner: s, number: 1, comma: ',', valueWeight: 1}
	rows := bytes.SplitN(start, []byte("\n"), 11)
	skip := len(preamble.Find(start[:min(len(start), 1000)]))
	first, _, _ := bytes.Cut(start[skip:], []byte("\n"))
	looksLikeJSON := documentStart.Match(head(start[skip:])) || hasPrefix(first, "{") && !hasPrefix(first, etcdJSON) && listStart.Match(first)
	if looksLikeJSON && beginsAsJSON(start[skip:]) {
		x.number += bytes.Count(start[:skip], []byte("\n"))
		_, _ = s.in.Discard(skip) // these bytes are in the buffer
		return x.readJSON
	}
	if hasPrefix(start, "---") && index(start, "\ninsertId: ") > 0 {
		return x.readYAML
	}
	for i, row := range rows[:len(rows)-1] { // a title can be above the header
		for _, comma := range ",;\t|" {
			if bytes.IndexByte(row, ':') < 0 && slices.ContainsFunc(bytes.Split(row, []byte{byte(comma)}), isTextColumn) &&
				(bytes.ContainsRune(row, comma) || i == 0 && !bytes.ContainsAny(row, ";\t|.")) {
				return func() error { return x.readTable(comma, i+1) }
			}
		}
	}
	return nil
}

// beginsAsJSON reports whether the first value of a text has no error in its first lines. A banner such as "[[ launcher ]]"
// has one, at the latest in the lines of the log after it.
func beginsAsJSON(text []byte) bool {
	const checkedBytes = 4096
	err := json.NewDecoder(bytes.NewReader(text[:min(len(text), checkedBytes)])).Decode(new(json.RawMessage))
	return !errors.As(err, new(*json.SyntaxError))
}

func isTextColumn(name []byte) bool {
	return index(name, "_source") >= 0 || new(record).set(nil, name, name)
}

// Read gives the file to a decoder, and keeps it from collecting a record without end.
func (x *export) Read(b []byte) (int, error) {
	if x.pending.Len() > maxRecordBytes {
		return 0, unpack.Limit(say.New("it has a record of more than %d MB", maxRecordBytes>>20))
	}
	if x.refused != nil {
		return 0, x.refused
	}
	n, err := x.in.Read(b[:min(len(b), bufferBytes)])
	x.pending.Write(b[:n])
	values := bytes.Count(b[:n], []byte{x.comma}) + bytes.Count(b[:n], []byte("\n"))
	x.refused = x.countLines(values * x.valueWeight / 4)
	return n, err
}

// advance notes that the decoder is done with the bytes before the offset.
func (x *export) advance(offset int64) {
	x.number += bytes.Count(x.pending.Next(int(offset-x.offset)), []byte("\n"))
	x.offset = offset
}

// add adds the lines of a record, which is a JSON object. It ignores objects without a text.
func (x *export) add(object []byte, number int) error {
	var r record
	r.read(nil, object, 0)
	prefix := x.appendEnvelope(nil, &r)
	text := r.appendText(nil)
	if err := x.countLines(1 + bytes.Count(text, []byte("\n"))); err != nil {
		return err
	}
	for line := range bytes.Lines(text) {
		if err := x.rewrite(append(prefix, trim(line)...), number); err != nil {
			return err
		}
	}
	return nil
}

func (x *export) readTable(comma rune, headerLine int) error {
	x.comma = byte(comma)
	table := csv.NewReader(x)
	table.Comma, table.LazyQuotes, table.FieldsPerRecord, table.TrimLeadingSpace = comma, true, -1, comma != '\t'
	var header []string
	for {
		row, err := table.Read()
		if err != nil {
			return err
		}
		x.advance(table.InputOffset())
		number, _ := table.FieldPos(0)
		if number <= headerLine {
			header = row
			continue
		}
		if last := len(header) - 1; len(row) > len(header) && last >= 0 && isTextColumn([]byte(header[last])) {
			row[last] = strings.TrimRight(strings.Join(row[last:], string(comma)), string(comma)) // a text without quotes
		}
		var object []byte
		for i, cell := range row[:min(len(row), len(header))] {
			key := []byte(strings.TrimSpace(header[i]))
			if cell = strings.TrimSpace(cell); strings.HasPrefix(cell, `{"`) && !new(record).set(nil, key, key) {
				object = append(appendKey(object, key), cell...)
			} else if cell != "" && cell != "-" {
				object = append(appendKey(object, key), quote(cell)...)
			}
		}
		if err := x.add(object, number); err != nil {
			return err
		}
	}
}

// quote returns a value as JSON, nil if that is impossible.
func quote(value any) []byte {
	b, _ := json.Marshal(value)
	return b
}

// readYAML reads the output of "gcloud logging read".
func (x *export) readYAML() error {
	x.valueWeight = 4 // YAML is read much more slowly than JSON
	for d := yaml.NewDecoder(x); ; x.pending.Reset() {
		var node yaml.Node
		var entry any
		if err := d.Decode(&node); err != nil {
			return cmp.Or(x.refused, err) // the decoder keeps only the text of a reader's error
		}
		if hasLargeMapping(&node) {
			return unpack.Limit(say.New("it has a record with more than %d fields", maxYAMLFields))
		}
		if err := node.Decode(&entry); err != nil {
			return errors.New(strings.Join(strings.Fields(err.Error()), " "))
		}
		if err := x.add(quote(entry), node.Line); err != nil {
			return err
		}
	}
}

// maxYAMLFields limits a mapping, because the decoder compares each of its keys with all others.
const maxYAMLFields = 1000

func hasLargeMapping(n *yaml.Node) bool {
	return n.Kind == yaml.MappingNode && len(n.Content)/2 > maxYAMLFields || slices.ContainsFunc(n.Content, hasLargeMapping)
}

func (x *export) readJSON() error {
	for d := json.NewDecoder(x); d.More(); {
		if next := bytes.TrimSpace(x.pending.Bytes()); !hasPrefix(next, "{") && !(documentStart.Match(head(next)) && beginsAsJSON(next)) {
			break // log lines can follow the output of another command
		}
		if err := x.walk(d, "", nil, 0); err == io.EOF {
			return io.ErrUnexpectedEOF
		} else if err != nil {
			return err
		}
	}
	return x.readRows(io.MultiReader(&x.pending, x.in), func(row []byte, number int, _ int64) error {
		return x.rewrite(row, x.number+number-1)
	})
}

// walk reads the next value, which has this key. around has the earlier fields of the object that has the value.
func (x *export) walk(d *json.Decoder, key string, around []byte, depth int) error {
	open, err := d.Token()
	x.advance(d.InputOffset())
	if _, ok := open.(json.Delim); !ok {
		return err
	}
	var fields []byte
	first, isObject := x.number, open == json.Delim('{')
	for d.More() {
		name := ""
		if isObject {
			token, err := d.Token()
			if err != nil {
				return err
			}
			name, _ = token.(string)
		}
		if depth < maxDepth && (isList[name] || !isObject && (key == "result" || key == "streams")) {
			if err := x.walk(d, name, fields, depth+1); err != nil {
				return err
			}
			continue
		}
		var raw json.RawMessage
		if err := d.Decode(&raw); err != nil {
			return err
		}
		x.advance(d.InputOffset() - int64(len(raw)))
		var value bytes.Buffer
		_ = json.Compact(&value, raw) // Decode has checked it
		if !isObject {
			if err := x.add(asObject(value.Bytes(), around), x.number); err != nil {
				return err
			}
		} else if len(fields)+len(raw) < 4*maxLineBytes {
			fields = append(appendKey(fields, []byte(name)), value.Bytes()...)
		}
	}
	if _, err := d.Token(); err != nil {
		return err
	}
	x.advance(d.InputOffset())
	return x.add(fields, first)
}

// asObject returns an element of a list of records as an object.
func asObject(element, around []byte) (object []byte) {
	var insights []struct{ Field, Value string }
	var loki []json.RawMessage
	switch {
	case element[0] == '"':
		return append([]byte(`"line":`), element...)
	case hasPrefix(element, "[{") && json.Unmarshal(element, &insights) == nil:
		for _, f := range insights {
			object = append(appendKey(object, []byte(f.Field)), quote(f.Value)...)
		}
		return object
	case element[0] == '[' && json.Unmarshal(element, &loki) == nil && len(loki) >= 2:
		return fmt.Appendf(nil, `"tsNs":%s,"log":%s%s`, loki[0], loki[1], around[:min(len(around), 4096)])
	}
	return element
}
