// Command probe is the core of the kit's tests. The value of an append names an action, which logs what it sees.
package main

import (
	"fmt"
	"io"
	"log"
	"math/rand/v2"
	"os"
	"reflect"
	"runtime"
	"sync"
	"sync/atomic"
	"time"

	"kraftbed/kit"
)

type probe struct {
	*kit.Node
	mu   sync.Mutex
	view kit.View
}

var earlyLogger = log.New(os.Stdout, "", 0)

var shared = make(chan int)

func init() { fmt.Println("from init") }

func main() {
	kit.Main(kit.Core{Name: "probe", Version: "1"}, func(n *kit.Node) *probe {
		return &probe{Node: n, view: kit.View{Role: kit.Follower, Leader: kit.None, Vote: kit.None}}
	})
}

func (p *probe) View() kit.View {
	p.mu.Lock()
	defer p.mu.Unlock()
	return p.view
}

func (p *probe) Append(action []byte) (uint64, error) {
	actions[string(action)](p)
	return 1, nil
}

var actions = map[string]func(*probe){
	"race":    race,
	"panic":   func(*probe) { panic("on purpose") },
	"fatal":   func(*probe) { log.Fatal("on purpose") },
	"unlock":  func(p *probe) { p.mu.Unlock() },
	"lock":    func(p *probe) { p.mu.Lock() },
	"count":   func(*probe) { log.Print(runtime.NumGoroutine()) },
	"close":   func(*probe) { close(make(chan int)) },
	"select":  func(*probe) { reflect.Select([]reflect.SelectCase{{Dir: reflect.SelectDefault}}) },
	"address": func(p *probe) { log.Printf("%T %[1]v", p.Listen().Addr()) },
	"print":   printLines,
	"wait":    wait,
	"poll":    poll,
	"spin":    spin,
	"write":   write,
	"read":    read,
	"contend": contend,
	"receive": func(*probe) { <-shared },
	"offer":   func(*probe) { log.Print(reflect.ValueOf(shared).TrySend(reflect.ValueOf(1))) },

	"under a mutex":    underMutex,
	"under an RWMutex": underRWMutex,
	"after TryLock":    afterTryLock,
	"after Cond.Wait":  afterCondWait,
	"in a locked loop": inLockedLoop,
	"never unlock":     neverUnlock,
	"lead briefly":     leadBriefly,
	"apply elsewhere":  applyElsewhere,
	"ask late":         askLate,
	"deadlock":         deadlock,
	"call":             func(p *probe) { log.Print(kit.Method[int, int]{Name: "Ping"}.Call(p.Node, 1, 0)) },
}

// contend has several goroutines wait for each of many mutexes, for a millisecond.
func contend(*probe) {
	var group sync.WaitGroup
	defer group.Wait()
	for range 1000 {
		var mutex sync.Mutex
		mutex.Lock()
		time.AfterFunc(time.Millisecond, mutex.Unlock)
		for range 3 {
			group.Go(func() {
				mutex.Lock()
				defer mutex.Unlock()
			})
		}
	}
}

// race shows the order of goroutines, of select and of maps, and random numbers.
func race(p *probe) {
	var group sync.WaitGroup
	names, addresses := map[string]int{}, map[*int]bool{}
	for i := range 20 {
		group.Go(func() {
			runtime.GC()
			p.mu.Lock()
			defer p.mu.Unlock()
			names[fmt.Sprint(i)], addresses[&i] = rand.N(100), true
			select {
			case <-time.After(0):
				log.Print(i)
			case <-time.After(0):
			}
		})
	}
	group.Wait()
	for name, number := range names {
		log.Print(name, " ", number)
	}
	for address := range addresses {
		log.Print(*address)
	}
}

func poll(p *probe) {
	for p.View().Role != kit.Leader {
	}
}

func spin(*probe) {
	for isDone := new(atomic.Bool); !isDone.Load(); {
	}
}

func wait(*probe) {
	reader, writer, err := os.Pipe()
	if err != nil {
		panic(err)
	}
	defer writer.Close()
	log.Print(reader.Read(make([]byte, 1)))
}

func printLines(*probe) {
	fmt.Print("one ")
	fmt.Println("line")
	earlyLogger.Print("from an early logger")
	os.Stdout.WriteString("without an end")
}

func write(p *probe) {
	conn, err := p.Dial(1, time.Minute)
	if err != nil {
		panic(err)
	}
	defer conn.Close()
	for digit := range 10 {
		fmt.Fprint(conn, digit)
	}
}

func read(p *probe) {
	conn, err := p.Listen().Accept()
	if err != nil {
		panic(err)
	}
	text, err := io.ReadAll(conn)
	log.Println(string(text), err)
}
