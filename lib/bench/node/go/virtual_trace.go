//go:build faketime && !windows

// Reports what goroutines do, with their stacks, if the simulator asks for that. GoTrace.java reads the reports. This
// file is added to Go's runtime beside virtual_time.go.
//
// A run must be the same with reports and without. So nothing here allocates or draws a random number, and the work is
// done on the system's stack, which never grows.
//
// A run must also be the same as in releases without this file, and depends on addresses in the program (see
// virtual_time.go). Four rules keep it so:
//
//   - Existing code only calls one of these functions in place of another one with the same signature. So its size
//     stays the same. None of them waits, because the garbage collector would see its frame.
//   - Their names begin with "virtualTrace", so virtualTraceMeasure knows how far they move the code after them.
//   - They call only functions that each program contains anyway.
//   - The compiler does not see those calls, because they lie behind virtualTraceNote and virtualTraceObey, which have
//     no body. New edges in its call graph would change what it inlines elsewhere.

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

	// Any environment with at most this many variables takes the same room on the heap.
	virtualVariables = 1024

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
	isOn     bool
	text     uintptr // where the program's code begins, plus the size of the functions that were added
	released uintptr // keeps virtualReleasedStall in the program
	places   [virtualPlaces]uintptr
}

// virtualTraceNote reports an event.
//
//go:linkname virtualTraceNote runtime.virtualTraceNoteBody
//go:noescape
func virtualTraceNote(kind int32, gp *g, key uintptr, text string)

// virtualTraceObey reads the byte before an answer.
//
//go:linkname virtualTraceObey runtime.virtualTraceObeyBody
func virtualTraceObey()

// virtualReleasedStall is never called. It is virtualStall as it was released, and takes up as much room.
func virtualReleasedStall() {
	v := &virtual
	if !virtualMayStall(v.locksPaid) {
		return
	}
	var place [1]uintptr
	callers(2, place[:])
	if chance := virtualMix(v.seed + uint64(place[0]-firstmoduledata.text)); chance%2 == 0 {
		virtualSleep(chance, virtualLockStall, &v.locksPaid)
	}
}

// virtualTraceMeasure adds up the sizes of the functions that released programs did not have.
func virtualTraceMeasure() {
	const prefix = "runtime.virtualTrace"
	program := &firstmoduledata
	virtualTrace.text = program.text
	virtualTrace.released = abi.FuncPCABIInternal(virtualReleasedStall)
	for i, next := range program.ftab[1:] {
		entry := program.ftab[i].entryoff
		name := funcname(findfunc(program.text + uintptr(entry)))
		if name == "sync.virtualStall" || len(name) >= len(prefix) && name[:len(prefix)] == prefix {
			virtualTrace.text += uintptr(next.entryoff - entry)
		}
	}
}

// The next five functions report nothing. They give each run the same heap, and are here to keep addresses unchanged.

// virtualIdleThreads is how many threads will be idle once the one that last woke a locked thread has stopped.
var virtualIdleThreads int32

// virtualTraceHandOver stands in for notewakeup where a thread gives its processor to a locked one, and then stops.
//
//go:noinline
func virtualTraceHandOver(locked *note) {
	virtualIdleThreads = sched.nmidle + 1
	notewakeup(locked)
}

// virtualTraceTakeOver stands in for acquirep in the locked thread, and waits until the other one has stopped.
//
//go:noinline
func virtualTraceTakeOver(pp *p) {
	for sched.nmidle < virtualIdleThreads {
		osyield()
	}
	acquirep(pp)
}

// virtualTraceEnvs stands in for goenvs_unix, which copies each variable to the heap. Go ignores the empty entries.
//
//go:noinline
func virtualTraceEnvs() {
	envs = make([]string, virtualVariables)
	for i := int32(0); argv_index(argv, argc+1+i) != nil; i++ {
		if i == virtualVariables {
			goenvs_unix()
			return
		}
		envs[i] = gostringnocopy(argv_index(argv, argc+1+i))
	}
}

// virtualTraceEnvIndex makes the map in which package syscall looks up variables, so large that it never grows.
//
//go:linkname virtualTraceEnvIndex
func virtualTraceEnvIndex() map[string]int {
	return make(map[string]int, 2*virtualVariables)
}

// virtualTraceMonitor stands in for unlock where sysmon starts, and holds it back until a system call seems stuck.
// Sysmon lets other goroutines run while one waits for a child process, and real time then decides their order. Only a
// child that needs those goroutines, or that keeps running, is worth that.
//
//go:noinline
func virtualTraceMonitor(held *mutex) {
	// A short command ends within the timeout on a busy machine, too. A program loses that time at most once.
	const timeoutMicros, stepMicros = 250_000, 5000
	unlock(held)
	for stuck := 0; stuck < timeoutMicros; stuck += stepMicros {
		calls := allp[0].syscalltick
		usleep(stepMicros)
		if virtual.children <= 0 || allp[0].syscalltick != calls {
			stuck = 0
		}
	}
}

// virtualTraceHear stands in for virtualHear.
//
//go:noinline
func virtualTraceHear() {
	if !virtual.isStarted || virtualTrace.isOn {
		systemstack(func() { virtualTraceObey() })
	}
	virtualHear()
}

func virtualTraceObeyBody() {
	if !virtual.isStarted {
		virtualTraceMeasure()
	}
	var command byte
	for read(0, noescape(unsafe.Pointer(&command)), 1) == -4 /* EINTR */ {
	}
	virtualTrace.isOn = command != virtualStayQuiet
	if command == virtualListGoroutines {
		virtualTraceList()
		exit(0)
	}
	virtualTraceQuietly(func() {
		for _, gp := range allgs {
			why := gp.waitreason
			mayAwaitTimer := why == waitReasonSleep || why == waitReasonChanReceive || why == waitReasonSelect
			if virtualTrace.isOn && readgstatus(gp) == _Gwaiting && mayAwaitTimer {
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
//
//go:noinline
func virtualTraceStart(pp *p, started *g, next bool) {
	if starter := getg().m.curg; virtualTrace.isOn && starter != nil {
		virtualTraceNote(virtualEventStart, starter, uintptr(started.goid), "")
	}
	runqput(pp, started, next)
}

// virtualTracePut stands in for typedmemmove, where that fills a slot in a channel's buffer.
//
//go:noinline
//go:nosplit
func virtualTracePut(t *_type, slot, value unsafe.Pointer) {
	if virtualTrace.isOn {
		virtualTraceNote(virtualEventPut, getg(), uintptr(slot), "")
	}
	typedmemmove(t, slot, value)
}

// virtualTraceTake stands in for typedmemmove, where that empties a slot.
//
//go:noinline
//go:nosplit
func virtualTraceTake(t *_type, value, slot unsafe.Pointer) {
	if virtualTrace.isOn {
		virtualTraceNote(virtualEventTake, getg(), uintptr(slot), "")
	}
	typedmemmove(t, value, slot)
}

// virtualTraceSend stands in for send, which hands a value to a waiting receiver. The channel counts as the slot.
//
//go:noinline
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
//go:noinline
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
//go:noinline
//go:nosplit
func virtualTraceWake(waiter *sudog) {
	if virtualTrace.isOn {
		virtualTraceNote(virtualEventWake, getg(), 0, "")
	}
	releaseSudog(waiter)
}

// virtualTraceSignal stands in for tracebacktrap, which prints the stack that a signal has interrupted. If a function
// begins with inlined code, the compiler puts a no-op before it, with the line of the declaration. A loop can include
// that no-op, so the stack starts at the next instruction, which has the loop's line.
//
//go:noinline
func virtualTraceSignal(pc, sp, lr uintptr, gp *g) {
	if f := findfunc(pc); f.valid() && pc == f.entry() {
		if inlined, _ := pcdatavalue2(f, abi.PCDATA_InlTreeIndex, pc+goarch.PCQuantum); inlined >= 0 {
			pc += goarch.PCQuantum
		}
	}
	tracebacktrap(pc, sp, lr, gp)
}

//go:nosplit
func virtualTraceNoteBody(kind int32, gp *g, key uintptr, text string) {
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

// virtualLines has the lines that were reported since the last answer, so that a long loop stays fast.
var virtualLines [virtualPlaces]uint64

// VirtualLine is called before each statement of a CoverageBuild, and other programs do not contain it. Such a build
// never stalls. So virtual.stalled, which each answer resets, is free to show that a new turn has begun.
//
//go:noinline
//go:nosplit
func VirtualLine(file string, line uintptr) {
	if virtual.stalled == 0 {
		virtual.stalled = 1
		clear(virtualLines[:])
	}
	name := uint64(uintptr(unsafe.Pointer(unsafe.StringData(file))))
	place := name<<32 | uint64(line)
	if known := &virtualLines[(virtualMix(name)+place)%virtualPlaces]; virtualTrace.isOn && *known != place {
		*known = place
		virtualTraceNote(virtualEventLine, getg().m.g0, line, file) // no stack is read for g0
	}
}
