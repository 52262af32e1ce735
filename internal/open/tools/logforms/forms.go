package logforms

import (
	"encoding/json"
	"fmt"
	"maps"
	"slices"
	"strings"
	"time"

	"go.yaml.in/yaml/v4"
)

// All has all forms.
var All = []Form{
	{"hosts", false, in("*/var/log/etcd.log", text(plain))},
	{"must-gather", false, mustGather},
	{"pods", false, pods},
	{"kind", false, in("*/containers/etcd-*_kube-system_etcd-"+strings.Repeat("5e", 32)+".log", text(cri))},
	{"tar", false, archive("must-gather.tar.gz", Tar, mustGather)},
	{"zip", false, archive("logs.zip", Zip, pods)},
	{"tar-in-zip", false, archive("case.zip", Zip, archive("nodes.tgz", Tar, pods))},

	{"kibana-csv", false, in("discover.csv", newestFirst(table(`"@timestamp","kubernetes.pod.name",message`, func(l line) []string {
		return []string{l.at.Format(kibanaTime), l.pod(), l.text}
	})))},
	{"kibana-text", false, in("discover.txt", newestFirst(text(func(l line) string {
		return l.at.Format(kibanaTime) + "\t" + l.pod() + "\t" + l.text
	})))},
	{"elastic-json", false, in("search.json", newestFirst(document(`{"took":3,"hits":{"max_score":null,"hits":*}}`, elastic)))},
	{"elastic-lines", false, in("dump.ndjson", jsonLines(elastic))},
	{"loki-json", false, in("query.json", newestFirst(lokiStreams))},
	{"loki-lines", false, in("logcli.jsonl", newestFirst(jsonLines(func(l line) any {
		return object{"labels": object{"pod": l.pod()}, "line": l.text, "timestamp": l.iso()}
	})))},
	{"loki-text", false, in("logcli.txt", newestFirst(text(func(l line) string {
		return fmt.Sprintf(`%s {pod=%q, stream="stderr"} %s`, l.at.Format(time.RFC3339), l.pod(), l.text)
	})))},
	{"grafana-json", false, in("explore.json", newestFirst(document("*", func(l line) any {
		return object{"line": l.text, "timestamp": fmt.Sprint(l.at.UnixNano()), "fields": object{"pod": l.pod()}}
	})))},
	{"grafana-csv", false, in("explore.csv", newestFirst(table("\ufeff"+`"labels","Time","Line","tsNs"`, func(l line) []string {
		return []string{fmt.Sprintf(`{"pod":%q}`, l.pod()), l.at.Format(time.DateTime), l.text, fmt.Sprint(l.at.UnixNano())}
	})))},
	{"grafana-text", false, in("*.txt", newestFirst(text(func(l line) string {
		return fmt.Sprintf("%d\t%s\t%s", l.at.UnixMilli(), l.iso(), l.text)
	})))},
	{"cloudwatch-json", false, in("events.json", document(`{"events":*,"searchedLogStreams":[]}`, func(l line) any {
		return object{"logStreamName": l.pod(), "timestamp": l.at.UnixMilli(), "message": l.text}
	}))},
	{"cloudwatch-insights", false, in("results.json", newestFirst(document(`{"results":*,"status":"Complete"}`, func(l line) any {
		message := must(json.Marshal(object{"log": l.text, "kubernetes": object{"pod_name": l.pod()}}))
		return []object{{"field": "@timestamp", "value": l.at.Format(time.DateTime + ".000")}, {"field": "@message", "value": string(message)}}
	})))},
	{"cloudwatch-csv", false, in("events.csv", table("timestamp,message,logStreamName", func(l line) []string {
		return []string{fmt.Sprint(l.at.UnixMilli()), l.text + "\n", l.pod()}
	}))},
	{"cloudwatch-text", false, in("events.txt", text(func(l line) string {
		return fmt.Sprintf("EVENTS\t%056d\t%d\t%s\t%s\t%d", l.at.UnixNano(), l.at.UnixMilli()+4000, l.pod(), l.text, l.at.UnixMilli())
	}))},
	{"cloudwatch-tail", false, in("tail.txt", text(func(l line) string {
		return l.at.Format("2006-01-02T15:04:05.000000-07:00 ") + l.pod() + " " + l.text
	}))},
	{"google-json", false, in("downloaded-logs.json", newestFirst(document("*", google)))},
	{"google-yaml", false, in("gcloud.txt", newestFirst(text(func(l line) string {
		return "---\ninsertId: x1\n" + string(must(yaml.Marshal(google(l))))
	})))},
	{"google-csv", false, in("downloaded-logs.csv", newestFirst(googleTable))},

	{"talosctl", false, in("all.log", text(func(l line) string { return l.member + ": " + l.text }))},
	{"stern", false, in("all.log", text(func(l line) string { return "\x1b[32m" + l.pod() + "\x1b[0m etcd " + l.text }))},
	{"k0s", false, in("*.log", text(func(l line) string {
		return l.journal("k0s") + fmt.Sprintf("time=%q level=info msg=%q component=etcd stream=stderr", l.at.Format(time.DateTime), l.text)
	}))},
	{"pd", true, in("*/pd.log", logger(pd))},
	{"swarm", true, in("*.log", logger(func(l line) string {
		return l.journal("dockerd") + fmt.Sprintf("time=%q level=%s msg=%q module=raft node.id=%s", l.iso(), l.fields["level"], l.fields["msg"], l.member)
	}))},
	{"fabric", true, in("*.log", logger(func(l line) string {
		return fmt.Sprintf("\x1b[34m%s 00a1 %.4s\x1b[0m [orderer.consensus.etcdraft] Step -> %s channel=orders node=1", l.at.Format(fabricTime), l.level(), l.fields["msg"])
	}))},
	{"fabric-1.4", true, in("*.log", logger(func(l line) string {
		return fmt.Sprintf("%s [orderer.consensus.etcdraft] Step -> %.4s 0a1 %s channel=orders node=1", l.at.Format(fabricTime), l.level(), l.fields["msg"])
	}))},

	{"journal-newest-first", false, in("all.log", newestFirst(text(journal)))},
	{"journal-json", false, in("all.json", jsonLines(func(l line) any {
		return object{"MESSAGE": l.text, "_HOSTNAME": l.member, "SYSLOG_IDENTIFIER": "etcd", "_PID": "7", "__REALTIME_TIMESTAMP": fmt.Sprint(l.at.UnixMicro())}
	}))},
	{"journal-chinese", false, in("*.log", text(func(l line) string { return fmt.Sprintf("%2d月", l.at.Month()) + journal(l)[3:] }))},
	{"grep-colours", false, in("*.log", text(func(l line) string {
		return strings.ReplaceAll(l.text, "le", "\x1b[01;31m\x1b[Kle\x1b[m\x1b[K")
	}))},
	{"wrapped", false, in("*.log", text(func(l line) string {
		var rows []string
		for row := range slices.Chunk([]rune(l.text), 120) {
			rows = append(rows, string(row))
		}
		return strings.Join(rows, "\n")
	}))},
	{"cut", true, in("*.log", text(func(l line) string {
		if row := []rune(journal(l)); len(row) > 240 {
			return string(row[:239]) + ">"
		}
		return journal(l)
	}))},
}

const (
	kibanaTime = "Jan 2, 2006 @ 15:04:05.000"
	fabricTime = "2006-01-02 15:04:05.000 MST"
)

var (
	pods       = in("var/log/pods/kube-system_etcd-*_0c1f/etcd/0.log", text(cri))
	mustGather = in("must-gather.local.1/image/namespaces/openshift-etcd/pods/etcd-*/etcd/etcd/logs/current.log",
		text(func(l line) string { return l.iso() + " " + l.text }))
)

func plain(l line) string   { return l.text }
func cri(l line) string     { return l.iso() + " stderr F " + l.text }
func journal(l line) string { return l.journal("etcd") + l.text }

func (l line) journal(program string) string {
	return l.at.Format("Jan 02 15:04:05 ") + l.member + " " + program + "[7]: "
}

func (l line) level() string { return strings.ToUpper(fmt.Sprint(l.fields["level"])) }

// value returns a field as text, "" if the line does not have it.
func (l line) value(key string) string {
	if s, ok := l.fields[key].(string); ok || l.fields[key] == nil {
		return s
	}
	return string(must(json.Marshal(l.fields[key])))
}

// logger writes the JSON lines in another format. Other lines, such as panics, do not pass through a logger.
func logger(f func(line) string) content {
	return text(func(l line) string {
		if l.fields == nil {
			return l.text
		}
		return f(l)
	})
}

func pd(l line) string {
	at := l.at.In(time.FixedZone("", 8*3600)).Format("2006/01/02 15:04:05.000 -07:00")
	s := fmt.Sprintf("[%s] [%s] [%s] [%q]", at, l.level(), l.value("caller"), l.fields["msg"])
	for _, key := range slices.Sorted(maps.Keys(l.fields)) {
		switch value := l.value(key); {
		case slices.Contains([]string{"ts", "level", "caller", "msg", "logger"}, key):
		case strings.ContainsAny(value, " \n\"[]="):
			s += fmt.Sprintf(" [%s=%q]", key, value)
		default:
			s += fmt.Sprintf(" [%s=%s]", key, value)
		}
	}
	return s
}

func elastic(l line) any {
	return object{"_index": "logs", "sort": []int64{l.at.UnixMilli()}, "_source": object{
		"@timestamp": l.iso(), "message": l.text, "log": object{"offset": 1}, "agent": object{"name": "filebeat"},
		"kubernetes": object{"pod": object{"name": l.pod()}},
	}}
}

func lokiStreams(all []line) string {
	values := map[string][][]string{}
	for _, l := range all {
		values[l.pod()] = append(values[l.pod()], []string{fmt.Sprint(l.at.UnixNano()), l.text})
	}
	var streams []object
	for _, pod := range slices.Sorted(maps.Keys(values)) {
		streams = append(streams, object{"stream": object{"pod": pod}, "values": values[pod]})
	}
	return string(must(json.Marshal(object{"status": "success", "data": object{"resultType": "streams", "result": streams}})))
}

func google(l line) any {
	entry := object{"timestamp": l.iso(), "severity": "ERROR", "resource": object{"labels": object{"pod_name": l.pod()}}}
	if l.fields != nil {
		entry["jsonPayload"] = l.fields
	} else {
		entry["textPayload"] = l.text
	}
	return entry
}

// googleTable has a column for each field of the JSON lines.
func googleTable(all []line) string {
	fields := object{"msg": nil}
	for _, l := range all {
		maps.Copy(fields, l.fields)
	}
	keys := slices.Sorted(maps.Keys(fields))
	header := "jsonPayload." + strings.Join(keys, ",jsonPayload.") + ",resource.labels.pod_name,textPayload,timestamp"
	return table(header, func(l line) (row []string) {
		for _, key := range keys {
			row = append(row, l.value(key))
		}
		if l.fields != nil {
			l.text = ""
		}
		return append(row, l.pod(), l.text, l.iso())
	})(all)
}
