// Maps change their layout at 9 and at 897 entries.

package main

import (
	"errors"
	"fmt"
	"io"
	"maps"
	"math"
	"reflect"
	"runtime"
	"slices"
	"strconv"
	"sync"
	"time"
	"unique"
	"weak"
)

func largeMaps(network) {
	useKeys(70_000, func(i int) int { return i })
	useKeys(8000, func(i int) int32 { return int32(i) })
	useKeys(8000, strconv.Itoa)
	notNumbers := map[float64]int{}
	for i := range 2000 {
		notNumbers[math.NaN()] = i
	}
	result("NaN", len(notNumbers))
	defer func() { result("unhashable", recover()) }()
	map[any]int{}[[1]any{[]int{}}] = 1
}

func addressKeys(network) {
	type wide struct {
		name    string
		pointer *int
		_       [20]int
	}
	useKeys(70_000, func(i int) *int { return &i })
	for _, size := range []int{8, 9, 10, 2000} {
		useKeys(size, func(int) chan int { return make(chan int) })
		useKeys(size, func(int) error { return errors.New("equal text") })
		useKeys(size, func(i int) wide { return wide{name: "equal", pointer: &i} })
		useKeys(size, func(i int) [2]any { return [2]any{io.EOF, &i} })
		useKeys(size, func(i int) any { return []any{i, &i, strconv.Itoa(i), wide{pointer: &i}}[i%4] })
		useKeys(size, func(i int) time.Time { return time.Unix(int64(i), 0).In(time.FixedZone("zone", 1)) })
		useKeys(size, func(i int) weak.Pointer[int] { return weak.Make(&i) })
		useKeys(size, unique.Make[int])
	}
}

func useKeys[Key comparable](size int, newKey func(int) Key) {
	keys, plain, shared := make([]Key, size), map[Key]int{}, new(sync.Map)
	for i := range keys {
		keys[i] = newKey(i)
		plain[keys[i]] = i
		plain[keys[i/2]] = i / 2
	}
	cloned := maps.Clone(plain)
	for i, key := range keys[:min(size, 2000)] {
		shared.Store(key, i)
		delete(plain, key)
		if i%3 == 0 {
			shared.Delete(key)
			plain[newKey(size+i)] = i
		}
	}
	sum, order := 0, slices.Collect(maps.Values(plain))
	for _, key := range keys {
		sum += plain[key] + cloned[key]
	}
	for _, value := range shared.Range {
		order = append(order, value.(int))
	}
	for entries := reflect.ValueOf(cloned).MapRange(); entries.Next(); {
		order = append(order, int(entries.Value().Int()))
	}
	clear(cloned)
	maps.Copy(cloned, plain)
	name := fmt.Sprintf("%T of %d", plain, size)
	result(name, sum, len(order), maps.Equal(plain, cloned))
	choice(name, order)
}

var madeAtInit, madeAtFirstUse = hundred(), sync.OnceValue(hundred)

func hundred() map[int]bool { return maps.Collect(slices.All(make([]bool, 100))) }

func ranges(network) {
	choice("package variables", slices.Collect(maps.Keys(madeAtInit)), slices.Collect(maps.Keys(madeAtFirstUse())))
	peers, picked := map[int]bool{1: true, 2: true, 3: true}, map[int]int{}
	for range 1000 {
		for peer := range peers {
			picked[peer]++
			break
		}
		for peer := range maps.Keys(peers) {
			picked[-peer]++
			break
		}
	}
	result("first keys", len(picked))
	choice("first keys", picked)
}

func collector(network) {
	ended, pointers := make(chan int, 200), make([]weak.Pointer[[64]byte], 100)
	for i := range pointers {
		runtime.SetFinalizer(new([64]byte), func(*[64]byte) { ended <- i })
		runtime.AddCleanup(new([64]byte), func(i int) { ended <- i }, i)
		pointers[i] = weak.Make(new([64]byte))
	}
	var isAlive []bool
	for _, pointer := range pointers {
		isAlive = append(isAlive, pointer.Value() != nil && len(slices.Repeat([]byte{1}, 100_000)) > 0)
	}
	runtime.GC()
	time.Sleep(moment)
	choice("collected", len(ended), isAlive)
	result("unique", unique.Make("10") == unique.Make(strconv.Itoa(10)))
}
