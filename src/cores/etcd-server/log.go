// Puts etcd's log into the trace, and its fatal errors into the report of the crash.

package main

import (
	"fmt"
	"regexp"
	"slices"
	"strings"

	"go.etcd.io/etcd/server/v3/embed"
	"go.uber.org/zap"
	"go.uber.org/zap/zapcore"

	"kraftbed/kit"
)

type logger struct{ *store }

// events are rare things that a member logs. A sweep counts them.
var events = map[string]kit.Event{
	"applied snapshot":                 kit.Sometimes("a member installs a snapshot"),
	"finished scheduled compaction":    kit.Sometimes("a compaction ends"),
	"resume scheduled compaction":      kit.Sometimes("a start resumes a compaction"),
	"finished defragmenting directory": kit.Sometimes("a defragmentation ends"),
	"repaired":                         kit.Sometimes("a start repairs the WAL"),
	"promote member":                   kit.Sometimes("a member applies the promotion of a learner"),
}

// Raft begins some messages with the member's id, but known findings are recognised by the beginning of a crash.
var memberID = regexp.MustCompile("^[0-9a-f]{12,16} ")

func logTo(s *store) func(*embed.Config) error {
	return embed.NewZapLoggerBuilder(zap.New(logger{s}))
}

func (l logger) Enabled(level zapcore.Level) bool  { return level >= zap.InfoLevel }
func (l logger) With([]zapcore.Field) zapcore.Core { return l }
func (l logger) Sync() error                       { return nil }

func (l logger) Check(entry zapcore.Entry, checked *zapcore.CheckedEntry) *zapcore.CheckedEntry {
	return checked.AddCore(entry, l)
}

func (l logger) Write(entry zapcore.Entry, fields []zapcore.Field) error {
	// The process ends here. A panic would first run etcd's deferred functions, which its Fatal does not.
	if entry.Level >= zap.PanicLevel {
		l.cureCrash(entry.Message)
		l.node.Crash(memberID.ReplaceAllString(describe(entry, fields), ""))
	}
	if l.node.IsOn("log") {
		l.node.Quietly(func() { l.node.Logf("%s", describe(entry, fields)) })
	}
	event, isCounted := events[entry.Message]
	event.HappensIf(isCounted)
	l.verifyAt(entry.Message, fields)
	l.cureAt(entry.Message, fields)
	return nil
}

// field returns the zero field if the line has none with this key.
func field(fields []zapcore.Field, key string) (found zapcore.Field) {
	if at := slices.IndexFunc(fields, func(f zapcore.Field) bool { return f.Key == key }); at >= 0 {
		return fields[at]
	}
	return found
}

func describe(entry zapcore.Entry, fields []zapcore.Field) string {
	encoder := zapcore.NewJSONEncoder(zapcore.EncoderConfig{EncodeDuration: zapcore.StringDurationEncoder})
	line, err := encoder.EncodeEntry(entry, fields)
	if err != nil {
		return fmt.Sprint(entry.Message, " ", err)
	}
	return strings.TrimSuffix(entry.Message+" "+strings.TrimSpace(line.String()), " {}")
}
