// A node's clock: the date at which it begins, and the time that passes while a goroutine runs.

package kit

import (
	"fmt"
	"strconv"
	"strings"
	"time"
)

// StartDate is a setting of every adapter: the day on which each run begins, at midnight in UTC, as YYYYMMDD. The
// default is 20200101. For certificates that are valid only later, put +start_date=20270101 behind the core, or give it
// the value Range(20270101, 20270101) in [Core.Settings].
const StartDate = "start_date"

const (
	firstStartDate, lastStartDate = 20200101, 21991231
	clockReadTime                 = time.Microsecond
	// More reads of the clock in one step are a loop that waits for it.
	usualClockReadsMax = 10_000
)

func (n *Node) startDate() time.Time {
	number := n.Number(StartDate, firstStartDate)
	date, err := time.Parse("20060102", strconv.Itoa(number))
	if err != nil || number < firstStartDate || number > lastStartDate {
		exitBeyondLimit(fmt.Sprintf("%s is %d, expected a date from %d to %d", StartDate, number,
			firstStartDate, lastStartDate))
	}
	return date
}

// explained adds the way out to the error of a certificate that begins after the run's date.
func explained(err error) string {
	if text := err.Error(); !strings.Contains(text, "x509: certificate has expired or is not yet valid") {
		return text
	}
	return fmt.Sprintf("%v (+%s=YYYYMMDD behind the core sets the date at which a run begins)", err, StartDate)
}

// ReadsClock lets time pass within a step. Only the reads in a server's own packages count at once, because a logger
// reads the clock only in runs that keep a log.
func (s *scheduler) ReadsClock(pc uintptr) {
	s.clockReads++
	if s.clockReads <= usualClockReadsMax && !(s.node.process.isWholeServer && s.IsCore(pc)) {
		return
	}
	ahead := time.Duration(s.AdvanceClock(int64(clockReadTime)))
	if ahead >= time.Millisecond && !s.node.isStarting && s.IsCore(pc) {
		// The simulator catches up, and the node gets its messages meanwhile.
		time.Sleep(clockReadTime)
	}
}
