// Finds an endless loop in the code of a node, and ends the process with the place of that loop.

package protocol

import (
	"fmt"
	"os"
	"path"
	"runtime"
	"runtime/debug"
	"slices"
	"strings"
	"sync/atomic"
	"syscall"
	"time"
)

const (
	// StepTimeMax is the CPU time after which a step counts as an endless loop.
	StepTimeMax = 5 * time.Second
	// StackBytesMax makes an endless recursion overflow its stack long before that time.
	StackBytesMax = 64 << 20

	exitSpins      = 76
	mainGoroutine  = 1
	sampleCount    = 40
	sampleInterval = time.Millisecond
	dumpBytesMax   = 64 << 20
	shownFramesMax = 8
)

// Watched returns a function for [Serve] that ends the process if an answer takes [StepTimeMax]. The main goroutine
// must call it.
func Watched(answer func(*Message)) func(*Message) {
	debug.SetMaxStack(StackBytesMax)
	var edges atomic.Uint64 // Odd during an answer.
	go func() {
		seen, since := uint64(0), CPUTime()
		for range time.Tick(time.Second) {
			if now := edges.Load(); now != seen || now%2 == 0 {
				seen, since = now, CPUTime()
			} else if CPUTime()-since >= StepTimeMax {
				ExitInLoop(mainGoroutine, fmt.Sprintf("one step has used %v of CPU time", StepTimeMax))
			}
		}
	}()
	return func(m *Message) {
		edges.Add(1)
		answer(m)
		edges.Add(1)
	}
}

// ExitInLoop ends the process, so that the run fails with these words and with the place of the goroutine's loop.
func ExitInLoop(goroutine uint64, words string) {
	// The loop is in the innermost function that every sample has.
	dump := make([]byte, dumpBytesMax)
	stack := stackOf(goroutine, dump)
	common := ownFrames(stack)
	for range sampleCount {
		time.Sleep(sampleInterval)
		common = sharedCallers(common, ownFrames(stackOf(goroutine, dump)))
	}
	fmt.Fprintf(os.Stderr, "%s\n%s, in %s\n", stack, words, DescribeFrames(common, shownFramesMax))
	os.Exit(exitSpins)
}

// CPUTime is that of the whole process.
func CPUTime() time.Duration {
	var usage syscall.Rusage
	if err := syscall.Getrusage(syscall.RUSAGE_SELF, &usage); err != nil {
		panic(fmt.Errorf("cannot read the CPU time: %w", err))
	}
	return time.Duration(usage.Utime.Nano() + usage.Stime.Nano())
}

// PlaceOf names the innermost functions of another goroutine.
func PlaceOf(goroutine uint64) string {
	return DescribeFrames(ownFrames(stackOf(goroutine, make([]byte, dumpBytesMax))), shownFramesMax)
}

// DescribeFrames has the form in which the simulator's reports recognise a stack.
func DescribeFrames(frames []runtime.Frame, count int) string {
	var names []string
	for _, frame := range frames[:min(count, len(frames))] {
		names = append(names, fmt.Sprintf("%s (%s:%d)", path.Base(frame.Function), path.Base(frame.File), frame.Line))
	}
	if names == nil {
		return "the kit"
	}
	return strings.Join(names, ", from ")
}

// IsOwn is false for the frames of Go's standard library and of the kit.
func IsOwn(frame runtime.Frame) bool {
	// A closure of the kit has the name of the function into which it was inlined.
	if folder := path.Dir(frame.File); folder == path.Dir(ownFile) || folder == path.Dir(path.Dir(ownFile)) {
		return false
	}
	root, _, isNested := strings.Cut(frame.Function, "/")
	if isNested && strings.Contains(root, ".") {
		return true
	}
	root, _, _ = strings.Cut(root, ".")
	info, hasInfo := debug.ReadBuildInfo()
	isRoot := func(module *debug.Module) bool {
		return strings.FieldsFunc(module.Path+".go", func(c rune) bool { return c == '.' || c == '/' })[0] == root
	}
	return root == "main" || hasInfo && (isRoot(&info.Main) || slices.ContainsFunc(info.Deps, isRoot))
}

var _, ownFile, _, _ = runtime.Caller(0)

// stackOf returns Go's text for the stack, with two lines for each frame.
func stackOf(goroutine uint64, dump []byte) string {
	_, stack, _ := strings.Cut("\n"+string(dump[:runtime.Stack(dump, true)]), fmt.Sprintf("\ngoroutine %d [", goroutine))
	stack, _, _ = strings.Cut(stack, "\n\n")
	_, stack, _ = strings.Cut(stack, "\n")
	return strings.TrimSpace(stack)
}

func ownFrames(stack string) (frames []runtime.Frame) {
	stack, _, _ = strings.Cut(stack, "\ncreated by ")
	lines := strings.Split(stack, "\n")
	for i, line := range lines[1:] {
		arguments, colon := strings.LastIndex(lines[i], "("), strings.LastIndex(line, ":")
		if !strings.HasPrefix(line, "\t") || arguments < 0 || colon < 0 {
			continue
		}
		frame := runtime.Frame{Function: lines[i][:arguments], File: line[1:colon]}
		if _, err := fmt.Sscan(line[colon+1:], &frame.Line); err == nil && IsOwn(frame) {
			frames = append(frames, frame)
		}
	}
	return frames
}

// sharedCallers keeps the outer frames of the first stack whose functions the second stack has in the same places.
func sharedCallers(first, second []runtime.Frame) []runtime.Frame {
	i, j := len(first), len(second)
	for i > 0 && j > 0 && first[i-1].Function == second[j-1].Function {
		i, j = i-1, j-1
		if first[i].Line != second[j].Line {
			break
		}
	}
	return first[i:]
}
