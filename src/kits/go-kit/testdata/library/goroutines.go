// Timers, contexts and synchronization.

package main

import (
	"context"
	"iter"
	"reflect"
	"runtime"
	"slices"
	"sync"
	"time"
)

var initTime = time.Now()

func timers(network) {
	var order []int
	fast, slow := time.NewTicker(moment), time.NewTicker(2*moment)
	defer fast.Stop()
	defer slow.Stop()
	for range 50 {
		cases := []reflect.SelectCase{receive(fast.C), receive(slow.C)}
		for range 20 {
			cases = append(cases, receive(time.After(moment)))
		}
		chosen, _, _ := reflect.Select(cases)
		select {
		case <-time.After(moment):
			order = append(order, chosen)
		case <-time.After(moment):
		case <-slow.C:
		}
	}
	choice("select", order, time.Since(initTime))
	inAnyOrder("AfterFunc", 300, func(done func()) { time.AfterFunc(time.Hour, done).Reset(moment) })()
}

func receive(channel <-chan time.Time) reflect.SelectCase {
	return reflect.SelectCase{Dir: reflect.SelectRecv, Chan: reflect.ValueOf(channel)}
}

func contexts(network) {
	for _, children := range []int{9, 1000} {
		parent, cancel := context.WithCancel(context.Background())
		wait := inAnyOrder("children", children, func(done func()) {
			child, stop := context.WithTimeout(parent, time.Hour)
			context.AfterFunc(child, func() { stop(); done() })
		})
		cancel()
		wait()
	}
}

var timerPool = sync.Pool{New: func() any { return time.NewTimer(time.Hour) }}

func goroutines(network) {
	var lock sync.RWMutex
	isOpen, opened := false, sync.NewCond(lock.RLocker())
	wait := inAnyOrder("Cond", 300, func(done func()) {
		go func() {
			runtime.LockOSThread()
			lock.RLock()
			defer lock.RUnlock()
			for !isOpen {
				opened.Wait()
			}
			done()
		}()
	})
	lock.Lock()
	isOpen = true
	time.Sleep(2 * moment)
	lock.Unlock()
	opened.Broadcast()
	wait()

	used := map[*time.Timer]bool{}
	for range 50 {
		timer := timerPool.Get().(*time.Timer)
		timer.Reset(0)
		<-timer.C
		used[timer] = true
		timerPool.Put(timer)
	}
	result("Pool reuses", len(used) < 50)

	next, stop := iter.Pull(func(yield func([]int) bool) {
		for yield(slices.Repeat([]int{1}, 10)) {
			runtime.GC()
		}
	})
	defer stop()
	for range 3 {
		value, _ := next()
		result("Pull", value)
	}
}

// inAnyOrder begins tasks. The returned function waits for them, and prints the order in which they have ended.
func inAnyOrder(name string, count int, begin func(done func())) func() {
	ended := make(chan int)
	for i := range count {
		begin(func() { ended <- i })
	}
	return func() {
		order := make([]int, count)
		for i := range order {
			order[i] = <-ended
		}
		choice(name, order)
		slices.Sort(order)
		result(name, len(slices.Compact(order)))
	}
}
