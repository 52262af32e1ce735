package kv

import (
	"encoding/binary"
	"fmt"
	"hash/maphash"
	"strconv"
	"strings"
	"unicode/utf8"
)

// A stand-in replaces data that must not be shown, or that raftviz cannot decode. It consists of standInMark, a
// checksum of the data in eight bytes, and the text that is shown instead of the data.
//
// Because of the checksum, two stand-ins are equal if and only if the data is equal. The checksum depends on a random
// number, which is different in each process. So nobody can find out the data by comparing checksums.
const standInMark = "\x00\xffkv"

const standInHead = len(standInMark) + 8

// unknown is the stand-in for a value that no entry has. It is shown as Unknown.
const unknown = standInMark + "\x00\x00\x00\x00\x00\x00\x00\x00" + Unknown

// Unknown is the value in a State for a key that was changed by an entry without the new value. An example is a
// transaction of etcd with a condition.
const Unknown = "(unknown)"

var seed = maphash.MakeSeed()

// textOf returns the text of a stand-in. It returns any other value unchanged.
func textOf(value string) string {
	if len(value) >= standInHead && value[:len(standInMark)] == standInMark {
		return value[standInHead:]
	}
	return value
}

func isStandIn(data []byte) bool {
	return len(data) >= standInHead && string(data[:len(standInMark)]) == standInMark
}

// StandInText returns the text of a stand-in, such as "(12 bytes)". It returns "" for other data.
func StandInText(data []byte) string {
	if !isStandIn(data) {
		return ""
	}
	return string(data[standInHead:])
}

// appendHead appends the beginning of the stand-in for data. The caller must append the text.
func appendHead(dst, data []byte) []byte {
	if len(data) == 0 { // without the random seed, the stand-in is the same in each process
		return append(dst, unknown[:standInHead]...)
	}
	dst = append(dst, standInMark...)
	return binary.LittleEndian.AppendUint64(dst, maphash.Bytes(seed, data))
}

// appendStandIn appends the stand-in for a value to dst. Its text is "(12 bytes)". If the value is a stand-in already,
// it is appended unchanged.
func appendStandIn(dst, value []byte) []byte {
	if isStandIn(value) {
		return append(dst, value...)
	}
	dst = append(appendHead(dst, value), '(')
	dst = strconv.AppendInt(dst, int64(len(value)), 10)
	return append(dst, bytesSuffix(len(value))...)
}

func bytesSuffix(n int) string {
	if n == 1 {
		return " byte)"
	}
	return " bytes)"
}

// standInSize returns the size of the stand-in for a value.
func standInSize(value []byte) int {
	if isStandIn(value) {
		return len(value)
	}
	digits := 1
	for n := len(value); n >= 10; n /= 10 {
		digits++
	}
	return standInHead + 1 + digits + len(bytesSuffix(len(value)))
}

// HideValue returns a stand-in for the value of a key. A State shows it as "(12 bytes)". Equal values have equal
// stand-ins.
func HideValue(value []byte) string {
	if len(value) == 0 {
		return ""
	}
	return string(appendStandIn(nil, value))
}

// Hide appends the data of a normal entry to dst. It replaces each value of a key and each password by a stand-in,
// which Describe and State show as "(12 bytes)". If the data is not from raftexample, raftviz or etcd, the stand-in
// shows its size and its first characters. Equal entries are still equal after Hide. Hide does not keep or change data.
func Hide(dst, data []byte) []byte {
	if len(data) == 0 || isStandIn(data) {
		return append(dst, data...)
	}
	if _, ok := request(data); ok {
		return hideRequest(dst, data)
	}
	if isOldRequest(data) {
		return hideOld(dst, data)
	}
	if p, err := decode(data); err == nil {
		p.Val = HideValue([]byte(p.Val))
		return append(dst, p.Encode()...)
	}
	return append(appendHead(dst, data), preview(data, len(data))...)
}

// HidePart does the same as Hide if only the beginning of the data is known. size is the size of the complete data in
// bytes. The stand-in shows the size and the first characters.
func HidePart(dst, data []byte, size int) []byte {
	return append(appendHead(dst, data), preview(data, size)...)
}

// HideAs appends a stand-in for the data of an entry to dst. Describe returns the text for it. Use it if another
// program has described the entry.
func HideAs(dst, data []byte, text string) []byte { return append(appendHead(dst, data), text...) }

// Opaque reports whether raftviz cannot decode the data of an entry. A stand-in is not opaque.
func Opaque(data []byte) bool {
	if _, ok := request(data); ok || len(data) == 0 || isStandIn(data) || isOldRequest(data) {
		return false
	}
	_, err := decode(data)
	return err != nil
}

// maxPreview is the maximum number of characters in a preview.
const maxPreview = 24

// preview returns the size and the first characters of data: `(120 bytes: {"op":"set")`.
func preview(data []byte, size int) string {
	var b strings.Builder
	count := 0
	for rest := data[:min(len(data), 256)]; len(rest) > 0 && count < maxPreview; count++ {
		r, n := utf8.DecodeRune(rest)
		rest = rest[n:]
		if r == utf8.RuneError || !strconv.IsPrint(r) {
			r = '.'
		}
		b.WriteRune(r)
	}
	text := strings.Trim(b.String(), ".")
	words := fmt.Sprintf("%d%s", size, strings.TrimSuffix(bytesSuffix(size), ")"))
	if text == "" {
		return "(" + words + ")"
	}
	return "(" + words + ": " + text + ")"
}
