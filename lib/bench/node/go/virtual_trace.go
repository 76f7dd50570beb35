//go:build faketime && !windows

// Reports what goroutines do, with their stacks, if the simulator asks for that. GoTrace.java reads the reports. This
// file is added to Go's runtime beside virtual_time.go.
//
// A run must be the same with reports and without. So nothing here allocates or draws a random number, and the work is
// done on the system's stack, which never grows.

package runtime

import (
	"internal/abi"
	"internal/goarch"
	"unsafe"
)

const (
	// What stands before each event, like virtualAsks before a question.
	virtualTraces = 0x83 << 24

	// Frames in a stack. A write passes about a dozen in Go's library.
	virtualDepth = 64

	// Of about this many addresses it is known that the simulator has their lines.
	virtualPlaces = 4096

	// The offset of readerCount in a sync.RWMutex, after a Mutex and two semaphores. It is 0 while the lock is free.
	virtualReaderCount = 16
)

// The byte before the first answer, and before every answer if events are reported.
const (
	virtualStayQuiet = iota
	virtualReportEvents
	virtualListGoroutines // no answer follows
)

// The kinds of events, in the order of GoTrace.Kind, which describes them.
const (
	virtualEventPlace = iota
	virtualEventWrite
	virtualEventStart
	virtualEventPut
	virtualEventTake
	virtualEventLock
	virtualEventReadLock
	virtualEventBusyReadLock
	virtualEventWake
	virtualEventState
	virtualEventEnd
	virtualEventSleep
	virtualEventLine
	virtualEventStall
	virtualEventResume
)

// An event is followed by the addresses of its stack, and by its text.
type virtualEvent struct {
	mark      uint32
	kind      int32
	goroutine uint64
	key       uint64
	depth     int32
	size      int32
}

var virtualTrace struct {
	isOn   bool
	places [virtualPlaces]uintptr
	lines  [virtualPlaces]uint64 // those that were reported since the last answer, so that a long loop stays fast
}

// virtualTraceObey reads the byte before an answer, and does what it says.
func virtualTraceObey() {
	var command byte
	for read(0, noescape(unsafe.Pointer(&command)), 1) == -4 /* EINTR */ {
	}
	virtualTrace.isOn = command != virtualStayQuiet
	if command == virtualListGoroutines {
		virtualTraceList()
		exit(0)
	}
	if !virtualTrace.isOn {
		return
	}
	clear(virtualTrace.lines[:])
	virtualTraceQuietly(func() {
		for _, gp := range allgs {
			why := gp.waitreason
			mayAwaitTimer := why == waitReasonSleep || why == waitReasonChanReceive || why == waitReasonSelect
			if readgstatus(gp) == _Gwaiting && mayAwaitTimer {
				virtualTraceReport(virtualEventSleep, gp, 0, "")
			}
		}
	})
}

func virtualTraceList() {
	for _, gp := range allgs {
		if status := readgstatus(gp); status != _Gdead && !isSystemGoroutine(gp, false) {
			state := "running"
			if status == _Gwaiting {
				state = gp.waitreason.String()
			}
			virtualTraceReport(virtualEventState, gp, 0, state)
		}
	}
	virtualTraceEmit(virtualEventEnd, 0, 0, nil, "")
}

// virtualTraceWrite stands in for write, where the syscall package calls it.
//
//go:linkname virtualTraceWrite
//go:nosplit
func virtualTraceWrite(fd uintptr, p unsafe.Pointer, n int32) int32 {
	if virtualTrace.isOn && fd == 1 {
		virtualTraceNote(virtualEventWrite, getg(), 0, *(*string)(unsafe.Pointer(&stringStruct{p, int(n)})))
	}
	return write(fd, p, n)
}

// virtualTraceStart stands in for runqput in a go statement.
func virtualTraceStart(pp *p, started *g, next bool) {
	if starter := getg().m.curg; virtualTrace.isOn && starter != nil {
		virtualTraceNote(virtualEventStart, starter, uintptr(started.goid), "")
	}
	runqput(pp, started, next)
}

// virtualTracePut stands in for typedmemmove, where that fills a slot in a channel's buffer.
//
//go:nosplit
func virtualTracePut(t *_type, slot, value unsafe.Pointer) {
	if virtualTrace.isOn {
		virtualTraceNote(virtualEventPut, getg(), uintptr(slot), "")
	}
	typedmemmove(t, slot, value)
}

// virtualTraceTake stands in for typedmemmove, where that empties a slot.
//
//go:nosplit
func virtualTraceTake(t *_type, value, slot unsafe.Pointer) {
	if virtualTrace.isOn {
		virtualTraceNote(virtualEventTake, getg(), uintptr(slot), "")
	}
	typedmemmove(t, value, slot)
}

// virtualTraceSend stands in for send, which hands a value to a waiting receiver. The channel counts as the slot.
//
//go:nosplit
func virtualTraceSend(c *hchan, receiver *sudog, value unsafe.Pointer, unlock func(), skip int) {
	if virtualTrace.isOn {
		virtualTraceNote(virtualEventPut, getg(), uintptr(unsafe.Pointer(c)), "")
		virtualTraceNote(virtualEventTake, receiver.g, uintptr(unsafe.Pointer(c)), "")
	}
	send(c, receiver, value, unlock, skip+1)
}

// virtualTraceReceive stands in for recv, which takes the value of a waiting sender. If the channel has a buffer, the
// receiver gets the oldest value instead, and the sender's takes over its slot.
//
//go:nosplit
func virtualTraceReceive(c *hchan, sender *sudog, value unsafe.Pointer, unlock func(), skip int) {
	if virtualTrace.isOn && c.dataqsiz == 0 {
		virtualTraceNote(virtualEventPut, sender.g, uintptr(unsafe.Pointer(c)), "")
		virtualTraceNote(virtualEventTake, getg(), uintptr(unsafe.Pointer(c)), "")
	} else if virtualTrace.isOn {
		slot := uintptr(c.buf) + uintptr(c.recvx)*uintptr(c.elemsize)
		virtualTraceNote(virtualEventTake, getg(), slot, "")
		virtualTraceNote(virtualEventPut, sender.g, slot, "")
	}
	recv(c, sender, value, unlock, skip+1)
}

// virtualTraceWake stands in for releaseSudog, which a goroutine calls when it has waited for a semaphore.
//
//go:nosplit
func virtualTraceWake(waiter *sudog) {
	if virtualTrace.isOn {
		virtualTraceNote(virtualEventWake, getg(), 0, "")
	}
	releaseSudog(waiter)
}

// virtualTraceStall reports the stall that the seed has drawn, and returns the length that the simulator has chosen.
//
//go:nosplit
func virtualTraceStall(drawn int64) (chosen int64) {
	virtualTraceNote(virtualEventStall, getg(), uintptr(drawn), "")
	systemstack(func() {
		for read(0, noescape(unsafe.Pointer(&chosen)), int32(unsafe.Sizeof(chosen))) == -4 /* EINTR */ {
		}
	})
	return chosen
}

// virtualTraceSignal stands in for tracebacktrap, which prints the stack that a signal has interrupted. If a function
// begins with inlined code, the compiler puts a no-op before it, with the line of the declaration. A loop can include
// that no-op, so the stack starts at the next instruction, which has the loop's line.
func virtualTraceSignal(pc, sp, lr uintptr, gp *g) {
	if f := findfunc(pc); f.valid() && pc == f.entry() {
		if inlined, _ := pcdatavalue2(f, abi.PCDATA_InlTreeIndex, pc+goarch.PCQuantum); inlined >= 0 {
			pc += goarch.PCQuantum
		}
	}
	tracebacktrap(pc, sp, lr, gp)
}

// virtualTraceNote reports an event. It must not grow the goroutine's stack, because a run without reports would not.
//
//go:nosplit
func virtualTraceNote(kind int32, gp *g, key uintptr, text string) {
	systemstack(func() {
		virtualTraceQuietly(func() {
			if kind == virtualEventLock || kind == virtualEventWake {
				virtualTraceLock(kind, gp)
			} else {
				virtualTraceReport(kind, gp, key, text)
			}
		})
	})
}

// virtualTraceLock reports that the goroutine tries to take a lock, if that is what it does. No caller passes the
// lock's address, but it is the first argument in the frame of the locking method.
func virtualTraceLock(kind int32, gp *g) {
	var u unwinder
	for u.init(gp, unwindSilentErrors); u.valid(); u.next() {
		name := funcname(u.frame.fn)
		isReader := name == "sync.(*RWMutex).RLock"
		if isReader && kind == virtualEventLock {
			kind = virtualEventReadLock
			if lock := *(*unsafe.Pointer)(unsafe.Pointer(u.frame.argp)); lock != nil &&
				*(*int32)(add(lock, virtualReaderCount)) != 0 {
				kind = virtualEventBusyReadLock
			}
		}
		if isReader || name == "sync.(*Mutex).Lock" || name == "sync.(*RWMutex).Lock" {
			virtualTraceReport(kind, gp, *(*uintptr)(unsafe.Pointer(u.frame.argp)), "")
			return
		}
	}
}

// virtualTraceReport writes an event with the stack of a goroutine, and before it the lines of new addresses.
func virtualTraceReport(kind int32, gp *g, key uintptr, text string) {
	var stack [virtualDepth]uintptr
	depth := 0
	if gp.goid != 0 && kind != virtualEventTake && kind != virtualEventWake { // timers run outside of all goroutines
		depth = gcallers(gp, 0, stack[:])
	}
	for _, pc := range stack[:depth] {
		if known := &virtualTrace.places[pc%virtualPlaces]; *known != pc {
			*known = pc
			file, line := funcline1(findfunc(pc-1), pc-1, false)
			virtualTraceEmit(virtualEventPlace, uint64(line), pc, nil, file)
		}
	}
	virtualTraceEmit(kind, gp.goid, key, stack[:depth], text)
}

// virtualTraceEmit bypasses the buffer of the output, because the program asks the simulator when that is full.
func virtualTraceEmit(kind int32, goroutine uint64, key uintptr, stack []uintptr, text string) {
	var report struct {
		event virtualEvent
		stack [virtualDepth]uint64
	}
	report.event = virtualEvent{virtualTraces, kind, goroutine, uint64(key), int32(len(stack)), int32(len(text))}
	for i, pc := range stack {
		report.stack[i] = uint64(pc)
	}
	virtualTraceOutput(unsafe.Pointer(&report), int(unsafe.Sizeof(report.event))+8*len(stack))
	virtualTraceOutput(unsafe.Pointer(unsafe.StringData(text)), len(text))
}

func virtualTraceOutput(p unsafe.Pointer, size int) {
	for from := 0; from < size; {
		if part := write1(1, noescape(add(p, uintptr(from))), int32(size-from)); part > 0 {
			from += int(part)
		} else if part != -4 /* EINTR */ {
			return // the simulator has ended
		}
	}
}

// VirtualLine is called before each statement of a build with probes, and other programs do not contain it.
//
//go:noinline
//go:nosplit
func VirtualLine(file string, line uintptr) {
	name := uint64(uintptr(unsafe.Pointer(unsafe.StringData(file))))
	place := name<<32 | uint64(line)
	if known := &virtualTrace.lines[(virtualMix(name)+place)%virtualPlaces]; virtualTrace.isOn && *known != place {
		*known = place
		virtualTraceNote(virtualEventLine, getg().m.g0, line, file) // no stack is read for g0
	}
}
