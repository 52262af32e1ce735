package main

import (
	"raftviz/cluster"
	"raftviz/cluster/api"
	"raftviz/cluster/command"
	"raftviz/cluster/command/show"
	"raftviz/cluster/condition"
	"raftviz/cluster/disk"
	"raftviz/cluster/explore"
	"raftviz/cluster/history"
	"raftviz/cluster/lang"
	"raftviz/cluster/live"
	"raftviz/cluster/node"
	"raftviz/cluster/report"
	"raftviz/cluster/rule"
	"raftviz/cluster/script"
	"raftviz/cluster/trace"
	"raftviz/cluster/view"
	"raftviz/ui/chronicle"
	"raftviz/ui/config"
	"raftviz/ui/filter"
	"raftviz/ui/frame"
	"raftviz/ui/frametest"
	"raftviz/ui/glossary"
	"raftviz/ui/layout"
	"raftviz/ui/majority"
	"raftviz/ui/paint"
	"raftviz/ui/theme"
	"raftviz/walkthrough"
)

// These are the names of release d5b0543 that the files deprecated.go keep.
var _ = []any{
	new(cluster.Witness), new(cluster.Witnessed), cluster.ErrTold, cluster.MaxInflightMsgs, (*cluster.Lab).First,
	(*cluster.Lab).Witness, (*cluster.Lab).Ask, (*cluster.Lab).Clock, (*cluster.Lab).Expelled, (*cluster.Lab).Lookup,
	(*cluster.Lab).Received, (*cluster.Lab).Reconfigure, (*cluster.Lab).Reported, (*cluster.Lab).Turn,
	(*cluster.Lab).Pause, (*cluster.Lab).Resume, (*cluster.Lab).Paused,
	api.NewServer,
	(*command.Command).Sets, command.Whole, (*command.Spec).Acts, command.Groups, command.InGroup, new(command.Part),
	(*command.Args).Part, new(command.Span), (*command.Args).Span, (*command.Args).Changes, (*command.Args).Condition,
	(*command.Args).Groups, (*command.Args).Link, (*command.Args).Nodes, (*command.Args).Percent,
	(*command.Args).Place, (*command.Args).Property, (*command.Args).Rule, (*command.Args).Stage, (*command.Args).Uint,
	(*command.Args).Which,
	show.Links,
	condition.MaxLength,
	disk.MaxData, (*disk.Directory).List, (*disk.Files).List,
	explore.FaultNames,
	(*history.History).Walk,
	(*live.Cluster).Describe,
	node.MaxInflightMsgs, (*node.Node).Break, node.Bootstrap, node.Restart, node.FromSnapshot, node.Sources,
	new(report.Configuration), new(report.Disk), new(report.Entry), new(report.Event), new(report.Final),
	new(report.Link), new(report.LinkRule), new(report.Links), new(report.Message), new(report.Node),
	new(report.Progress), new(report.Request), new(report.Step), new(report.View), new(report.Violation),
	new(report.WholeNode), report.ExitHeld, report.ExitWrong, report.EventName, report.StepOf, report.ViewOf,
	(*rule.Rule).CaughtBy,
	script.Read, script.ReadText, script.Text,
	(*trace.Copy).Empty, trace.Put,
	new(view.What), view.Whats, (*view.Node).Elsewhere, (*view.View).Apart, (*view.View).Client, (*view.View).Known,
	(*view.Request).Says, (*view.Violation).English, (*view.Violation).Says, (*view.Event).English,
	view.DescribeConfChange, view.DescribeEntries, view.DescribeEntry, view.ParseProperty, view.ParseStage,
	new(lang.Language), lang.English, lang.Chinese, lang.Languages, lang.E, lang.F, lang.T, lang.Mark, lang.FirstWord,
	lang.Ideographic, lang.Joined, lang.Unbroken, lang.Wrap,
	new(chronicle.Chronicle), new(chronicle.Fate), new(chronicle.Operation), new(chronicle.Refusal), chronicle.Pending,
	chronicle.Acknowledged, chronicle.Lost, chronicle.Refused, new(chronicle.Kind), chronicle.Committed,
	chronicle.Snapshotted, chronicle.Mended, chronicle.Faulted, chronicle.Configured, chronicle.Restarted,
	chronicle.Elected, chronicle.Crashed, chronicle.Violated, chronicle.Kinds,
	new(layout.Layout), new(layout.Page), new(layout.Pane), new(layout.Screen), layout.MinWidth, layout.MinHeight,
	layout.LoopRows, layout.Cluster, layout.Ready, layout.Logs, layout.SpaceTime, layout.Progress, layout.KeyValue,
	layout.Disk, layout.Events, layout.Pages, layout.NoPane, layout.NodesPane, layout.MessagesPane, layout.StagesPane,
	layout.FieldsPane, layout.SourcePane, layout.LogsPane, layout.SpaceTimePane, layout.ProgressPane,
	layout.ConfigPane, layout.StoresPane, layout.OperationsPane, layout.FilesPane, layout.RecoveryPane,
	layout.EventsPane, layout.TimelinePane, layout.Panes, layout.Boxes, layout.Compute, layout.LessonWidth,
	layout.PageNames, layout.ParsePage,
	theme.Text, theme.Dim, theme.Faint, theme.Strong, theme.Title, theme.Accent, theme.AccentStrong, theme.Good,
	theme.Warn, theme.Bad, theme.Key, theme.Leader, theme.Candidate, theme.Append, theme.Vote, theme.Heartbeat,
	theme.Snapshot, theme.Command, theme.Cursor, theme.Auto, theme.NoColor, new(theme.Theme), theme.Allowed,
	theme.Dark, theme.Light, theme.Names, theme.Named, theme.Term, theme.TermFilled, theme.Themes,
	config.StateDir, config.Written,
	(*filter.Found).At, (*filter.Found).Len, (*filter.Found).Scan,
	new(frame.Thing), new(frame.Spot), new(frame.Phrases), (*frame.Frame).Hand, (*frame.Frame).InHand,
	(*frame.Frame).Spot, (*frame.Frame).SpotAside, (*frame.Frame).SpotAt,
	frametest.Chinese, frametest.Things,
	glossary.All,
	new(majority.Ack), majority.Agree, (*majority.Half).Has, (*majority.Half).Lacks, (*majority.Half).Missing,
	new(paint.Standing), paint.StandingOf, paint.Digits, paint.Entries, paint.KindStyle, paint.Names, paint.Node,
	paint.Say,
	(*walkthrough.Presentation).Tell, walkthrough.Now,
}
