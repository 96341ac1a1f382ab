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
	// Such a loop reads for a millisecond, and sleeps until the next one. After ten seconds it counts as endless.
	clockLoopSleepsMax = 5_000
)

// A clockLoop is a goroutine that has waited for nothing but the clock since the first of its sleeps.
type clockLoop struct{ sleeps, wokenInStep int }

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
		s.sleepInClockLoop()
	}
}

// sleepInClockLoop lets the simulator catch up. The node gets its messages meanwhile.
func (s *scheduler) sleepInClockLoop() {
	goroutine := s.Running()
	loop := s.clockLoops[goroutine]
	if loop.wokenInStep != s.steps {
		loop.sleeps = 0
	}
	if loop.sleeps >= clockLoopSleepsMax {
		s.reportLoop("a goroutine has read the clock for ten seconds without a pause")
	}
	time.Sleep(clockReadTime)
	s.clockLoops[goroutine] = clockLoop{loop.sleeps + 1, s.steps}
}
