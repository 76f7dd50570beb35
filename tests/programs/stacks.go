// Does what the first line on stdin names, for GoTraceTest. That test finds lines by the comments at their ends.
package main

import (
	"bufio"
	"fmt"
	"os"
	"sync"
	"sync/atomic"
	"time"
)

func main() {
	in := bufio.NewScanner(os.Stdin)
	in.Scan()
	map[string]func(){"queues": queues, "locks": locks, "chance": chance, "places": places, "loop": loop}[in.Text()]()
	in.Scan() // input
}

// Values pass through each kind of channel, with and without select, while either side waits for the other.
func queues() {
	for size := 0; size <= 2; size += 2 {
		plain, selected := make(chan string, size), make(chan string, size)
		go func() { // start
			for text := range plain {
				fmt.Println(text) // write
			}
		}()
		go func() { // start
			for {
				select {
				case text := <-selected:
					fmt.Println(text) // write
				case <-time.After(time.Hour):
				}
			}
		}()
		for _, queue := range []chan string{plain, selected} {
			for round := 0; round < 4; round++ {
				queue <- "first"  // first
				queue <- "second" // second
				select {          // third
				case queue <- "third":
				case <-time.After(time.Hour):
				}
			}
		}
	}
}

func locks() {
	var abandoned, twice, contended sync.Mutex
	var shared, written sync.RWMutex
	full := make(chan int)
	read := func() { shared.RLock(); shared.RUnlock() }
	steps := []func(){
		read,
		func() { abandoned.Lock() },    // abandons
		func() { abandoned.Lock() },    // finds abandoned
		func() { shared.RLock() },      // leaves reading
		read,
		func() { shared.Lock() },       // finds reader
		func() { written.Lock() },      // leaves writing
		func() { written.RLock() },     // finds writer
		func() { full <- 1 },           // sends
		func() { time.Sleep(1 << 60) }, // sleeps
		func() {
			twice.Lock() // once
			twice.Lock() // twice
		},
	}
	for _, step := range steps {
		go step()
		time.Sleep(time.Millisecond)
	}

	// The goroutine that gets the lock last is not the one that asked for it last.
	contended.Lock()
	go func() {
		contended.Lock() // overtaken
		<-make(chan int) // receives
	}()
	time.Sleep(time.Microsecond)
	contended.Unlock()
	contended.Lock()
	contended.Unlock()
	time.Sleep(time.Millisecond)
	go func() { contended.Lock() }() // finds overtaken
}

// Prints what depends on the runtime's random numbers, and on stalls.
func chance() {
	var lock sync.Mutex
	for worker := 0; worker < 3; worker++ {
		go func(worker int) {
			heads, tails := make(chan int, 1), make(chan int, 1)
			for round := 0; round < 100; round++ {
				lock.Lock()
				for key := range map[int]bool{1: true, 2: true, 3: true} {
					fmt.Print(key)
				}
				lock.Unlock()
				lock.Lock()
				select {
				case heads <- 1:
					fmt.Println(" heads", worker, <-heads, time.Now().Nanosecond())
				case tails <- 1:
					fmt.Println(" tails", worker, <-tails, time.Now().Nanosecond())
				}
				lock.Unlock()
			}
		}(worker)
	}
}

// Prints the time after each of several places that may stall.
func places() {
	var lock sync.RWMutex
	lock.RLock()
	fmt.Println(time.Now().Nanosecond())
	lock.RLock()
	fmt.Println(time.Now().Nanosecond())
	lock.RLock()
	fmt.Println(time.Now().Nanosecond())
	lock.RLock()
	fmt.Println(time.Now().Nanosecond())
	lock.RLock()
	fmt.Println(time.Now().Nanosecond())
	lock.RLock()
	fmt.Println(time.Now().Nanosecond())
	lock.RLock()
	fmt.Println(time.Now().Nanosecond())
	lock.RLock()
	fmt.Println(time.Now().Nanosecond())
}

func loop() {
	spin() // calls
}

var isDone atomic.Bool

//go:noinline
func spin() {
	for !isDone.Load() { // spins
	}
}
