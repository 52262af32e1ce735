package kv

import (
	"fmt"
	"strconv"
	"strings"

	"google.golang.org/protobuf/encoding/protowire"
)

// authNames has the names of etcd's requests about users and roles, by the numbers of their fields.
var authNames = map[protowire.Number]string{
	1000: "auth enable", 1011: "auth disable", 1012: "auth login", 1013: "auth status",
	1100: "user add", 1101: "user delete", 1102: "user get", 1103: "user password", 1104: "user grant-role",
	1105: "user revoke-role", 1106: "user list", 1107: "role list",
	1200: "role add", 1201: "role delete", 1202: "role get", 1203: "role grant-permission", 1204: "role revoke-permission",
}

// describeRequest returns a request of etcd's current API as text.
func describeRequest(r field) string {
	switch m := r.value; r.number {
	case fieldRange:
		return "get " + rangeOf(m).String()
	case fieldPut:
		key := "put " + string(bytesOf(m, 1))
		if integerOf(m, 5) != 0 {
			return key + " with its old value"
		}
		return key + "=" + textOf(string(bytesOf(m, 2)))
	case fieldDelete:
		return "delete " + rangeOf(m).String()
	case fieldTransaction:
		return "transaction" + describeTransaction(m)
	case fieldCompaction:
		return fmt.Sprintf("compact to revision %d", integerOf(m, 1))
	case fieldLeaseGrant:
		return fmt.Sprintf("lease grant %x for %d s", integerOf(m, 2), integerOf(m, 1))
	case fieldLeaseRevoke:
		return fmt.Sprintf("lease revoke %x", integerOf(m, 1))
	case fieldCheckpoint:
		var ids []string
		for f := range fieldsOf(m) {
			ids = append(ids, fmt.Sprintf("%x", integerOf(f.value, 1)))
		}
		return "lease checkpoint " + strings.Join(ids, ", ")
	case fieldAlarm:
		action := []string{"get", "raise", "disarm"}[min(integerOf(m, 1), 2)]
		alarm := []string{"", " NOSPACE", " CORRUPT"}[min(integerOf(m, 3), 2)]
		return "alarm " + action + alarm
	case fieldVersion:
		return "cluster version " + string(bytesOf(m, 1))
	case fieldAttributes:
		return describeMember(currentAttributes(m))
	case fieldDowngrade:
		return "downgrade to " + string(bytesOf(m, 2))
	}
	if name := authNames[r.number]; name != "" {
		// The first field of all these requests is the name of a user or a role.
		return strings.TrimSpace(name + " " + string(bytesOf(r.value, 1)))
	}
	return fmt.Sprintf("etcd's request %d", r.number)
}

func describeMember(name string, urls []string) string {
	return "member " + name + " is at " + strings.Join(urls, ", ")
}

// describeTransaction returns ": put a=1, delete b" or " if mod(a)=5: put a=1, else get a".
func describeTransaction(m []byte) string {
	var conditions, then, otherwise []string
	for f := range fieldsOf(m) {
		switch f.number {
		case comparison:
			conditions = append(conditions, describeComparison(f.value))
		case ifTrue, ifFalse:
			for operation := range fieldsOf(f.value) {
				text := describeRequest(operationOf(operation))
				if f.number == ifTrue {
					then = append(then, text)
				} else {
					otherwise = append(otherwise, text)
				}
			}
		}
	}
	text := ""
	if len(conditions) > 0 {
		text = " if " + strings.Join(conditions, " and ")
	}
	if then == nil {
		then = []string{"nothing"}
	}
	text += ": " + strings.Join(then, ", ")
	if len(conditions) > 0 && otherwise != nil {
		text += ", else " + strings.Join(otherwise, ", ")
	}
	return text
}

// describeComparison returns "mod(a)=5", as etcdctl writes conditions.
func describeComparison(m []byte) string {
	target := min(integerOf(m, 2), 4)
	name := []string{"ver", "create", "mod", "val", "lease"}[target]
	sign := []string{"=", ">", "<", "!="}[min(integerOf(m, 1), 3)]
	r := Range{string(bytesOf(m, 3)), string(bytesOf(m, 64))}
	value := strconv.FormatUint(integerOf(m, []protowire.Number{4, 5, 6, 7, 8}[target]), 10)
	if target == 3 {
		value = textOf(string(bytesOf(m, 7)))
	}
	return name + "(" + r.String() + ")" + sign + value
}

// describeOld returns an entry of etcd's old API as text.
func describeOld(data []byte) string {
	method, path, value := string(bytesOf(data, oldMethod)), string(bytesOf(data, oldPath)), bytesOf(data, oldValue)
	if _, _, ok := MemberName(data); ok {
		return describeMember(attributes(value))
	}
	switch {
	case path == "/0/version":
		return "cluster version " + string(value)
	case method == "PUT" || method == "POST":
		return "v2 " + strings.ToLower(method) + " " + path + "=" + textOf(string(value))
	}
	return strings.TrimSpace("v2 " + strings.ToLower(method) + " " + path)
}
