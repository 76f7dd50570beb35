//go:build faketime && !windows

// Lets a simulator decide what time it is for a program in Go. This file stands in for runtime/time_fake.go of Go's own
// library, and go_changes.txt has the places where the rest of the library calls it.
//
// One goroutine runs at a time, and computing takes no time. When all goroutines wait, the scheduler would sleep in the
// kernel. Here it tells the simulator until when, and sleeps until the simulator answers with a new time.
//
// Both speak on the program's stdin and stdout. An answer also has what the program can read on stdin, and a question
// what it has written to stdout and stderr. So one write and one read on each side are all that a turn takes.

package runtime

import "unsafe"

// The jumps in time of Go's own playground stay off.
var faketime int64

const (
	virtualSecond = 1_000_000_000
	virtualStep   = virtualSecond / 100 // a busy loop goes on in steps of this length

	// A program that reads the clock more often than this without ever waiting is a busy loop.
	virtualReads = 1000

	// Before a lock, and in a map. There, a stall has to last until a timer of some other goroutine is due.
	virtualLockStall = virtualSecond / 1000
	virtualMapStall  = virtualSecond / 100

	// Stalls of each kind take at most a tenth of the time, and about 10 ms in a row. More would make a node too slow
	// for its messages.
	virtualStallShare = 10
	virtualStallBurst = virtualStallShare * virtualSecond / 100

	// Of about so many maps it is known when they were written last.
	virtualMaps = 1024

	// More than the simulator ever writes before the program has read some of it.
	virtualRoom = 1 << 16

	// Any environment with at most this many variables takes the same room on the heap.
	virtualVariables = 1024
)

// What the simulator writes. The bytes for stdin follow.
type virtualAnswer struct {
	now    int64 // nanoseconds since the simulation began
	seed   uint64
	size   int64
	stalls int64 // 1 if goroutines may stall, and 2 if the simulator also decides where
	wall   int64 // what the wall clock shows, less now
}

// What the program writes when all its goroutines wait.
type virtualQuestion struct {
	mark     uint32
	unread   int32 // bytes that the program has not read on stdin
	until    int64 // nanoseconds since the simulation began
	children int32 // 1 if the program has started others, and 2 if they run. They live in real time
	misfit   int32
}

// What stands before each question, and before each piece of output, with the size of the piece. No text begins so.
const (
	virtualAsks   = 0x80 << 24
	virtualSpeaks = 0x81 << 24
	virtualLogs   = 0x82 << 24
)

// Why the program does not fit into the simulation, in the order of the simulator's list.
const (
	virtualMeetsOthers = 1 + iota
	virtualIsSpokenFor
	virtualIsReplaced
)

var virtual struct {
	now, last   int64 // the time, and that of the last answer
	seed        uint64
	wall        int64
	reads       int // of the clock, since all goroutines waited
	isStarted   bool
	isAsking    bool
	hasRead     bool // on stdin
	stalls      bool
	isDirected  bool   // the simulator is asked at each step whether the goroutine stalls
	stalled     uint64 // goroutines, since the last answer
	locksPaid   int64  // when enough time will have passed for the stalls so far
	mapsPaid    int64
	linesPaid   int64
	idleThreads int32 // how many there will be once the thread that last woke a locked one has stopped
	readers     gList // goroutines that wait for stdin
	children    int
	hasChildren bool
	misfit      int32
	begin, end  int // of what is not read in the input
	written     int
	input       [virtualRoom]byte
	output      [virtualRoom]byte
	maps        [virtualMaps]struct {
		seed   uintptr
		moment int64
	}
}

// virtualStart waits for the first answer, and fills in the first random numbers.
func virtualStart(random []byte) {
	if !virtual.isStarted {
		virtualHear()
		virtual.isStarted = true
	}
	x := virtual.seed
	for i := range random {
		if i%8 == 0 {
			x = x*6364136223846793005 + 1442695040888963407
		}
		random[i] = byte(x >> (i % 8 * 8))
	}
}

// virtualHear reads an answer.
func virtualHear() {
	v := &virtual
	if !v.isStarted || virtualTrace.isOn {
		systemstack(virtualTraceObey)
	}
	var a virtualAnswer
	head := int(unsafe.Sizeof(a))
	v.end = copy(v.input[:], v.input[v.begin:v.end])
	v.stalled = 0
	v.begin = 0
	for n := 0; n < head || n < head+int(a.size); {
		part := read(0, unsafe.Pointer(&v.input[v.end+n]), int32(virtualRoom-v.end-n))
		if part > 0 {
			n += int(part)
		} else if part != -4 /* EINTR */ {
			exit(0) // the simulator has ended
		}
		if n >= head {
			memmove(unsafe.Pointer(&a), unsafe.Pointer(&v.input[v.end]), uintptr(head))
		}
	}
	if v.end == 0 {
		v.begin = head
		v.end = head
	} else {
		copy(v.input[v.end:], v.input[v.end+head:v.end+head+int(a.size)])
	}
	v.end += int(a.size)
	v.now = max(v.now, a.now)
	v.last = v.now
	if v.isStarted && v.seed != a.seed {
		virtualReseed(a.seed)
	}
	v.seed = a.seed
	v.stalls = a.stalls != 0
	v.isDirected = a.stalls == 2
	v.wall = a.wall
}

// virtualAsk lets the simulated world go on, at most until a moment.
func virtualAsk(until int64) {
	v := &virtual
	v.isAsking = true
	q := virtualQuestion{mark: virtualAsks, unread: int32(v.end - v.begin), until: until, misfit: v.misfit}
	if v.children > 0 {
		q.children = 2
	} else if v.hasChildren {
		q.children = 1
	}
	virtualPut(unsafe.Pointer(&q), int(unsafe.Sizeof(q)))
	virtualFlush()
	virtualHear()
	v.isAsking = false
}

func virtualPut(p unsafe.Pointer, size int) {
	memmove(unsafe.Pointer(&virtual.output[virtual.written]), p, uintptr(size))
	virtual.written += size
}

func virtualFlush() {
	v := &virtual
	for from := 0; from < v.written; {
		part := write1(1, unsafe.Pointer(&v.output[from]), int32(v.written-from))
		if part > 0 {
			from += int(part)
		} else if part != -4 /* EINTR */ {
			break // the simulator has ended
		}
	}
	v.written = 0
}

func virtualExit(code int32) {
	virtualFlush()
	exit(code)
}

// write takes what the program prints. The simulator gets it with the next question, or at the program's end.
func write(fd uintptr, p unsafe.Pointer, n int32) int32 {
	const (
		head = 4
		tail = int(unsafe.Sizeof(virtualQuestion{}))
	)
	v := &virtual
	if fd != 1 && fd != 2 || n <= 0 {
		return write1(fd, p, n)
	}
	for from := 0; from < int(n); {
		room := virtualRoom - tail - head - v.written
		if room <= 0 {
			if v.isAsking || panicking.Load() > 0 {
				virtualFlush()
			} else {
				virtualAsk(v.now)
			}
			continue
		}
		size := min(room, int(n)-from)
		mark := uint32(virtualSpeaks)
		if fd == 2 {
			mark = virtualLogs
		}
		mark |= uint32(size)
		virtualPut(unsafe.Pointer(&mark), head)
		virtualPut(add(p, uintptr(from)), size)
		from += size
	}
	if panicking.Load() > 0 {
		virtualFlush() // it may say no more
	}
	return n
}

// virtualWait stands where the scheduler would sleep in the kernel. It returns how long it may sleep there: not at all.
func virtualWait(delay int64) int64 {
	v := &virtual
	if delay != 0 && (v.readers.empty() || v.begin == v.end) {
		until := int64(1<<63 - 1)
		if delay > 0 {
			until = v.now + delay
		}
		if v.children > 0 {
			until = min(until, v.now+virtualStep) // they end when they like
		}
		v.reads = 0
		virtualAsk(until)
	}
	return 0
}

// virtualWake is called by the scheduler before it looks for a goroutine that can run.
func virtualWake() {
	for virtual.begin < virtual.end && !virtual.readers.empty() {
		ready(virtual.readers.pop(), 0, true)
	}
}

// virtualRead stands in for a read on stdin.
//
//go:linkname virtualRead syscall.virtualRead
func virtualRead(p []byte) int {
	v := &virtual
	if len(p) == 0 {
		return 0
	}
	for v.isAsking || v.begin == v.end {
		if netpollInited.Load() == 0 {
			netpollGenericInit() // the scheduler sleeps only then
		}
		gopark(virtualPark, nil, waitReasonIOWait, traceBlockNet, 2)
	}
	n := copy(p, v.input[v.begin:v.end])
	v.begin += n
	v.hasRead = true
	return n
}

func virtualPark(gp *g, _ unsafe.Pointer) bool {
	virtual.readers.push(gp)
	return true
}

// virtualBusy notes that the clock was read, or that a goroutine has asked for something without waiting for it. A loop
// that does so until something happens must end. So time goes on slowly, and then all others get their turn.
func virtualBusy(slow int64) {
	v := &virtual
	v.reads++
	if v.reads > virtualReads {
		v.now += slow
	} else {
		v.now += 100
	}
	gp := getg()
	if v.now <= v.last+virtualStep || v.isAsking || gp == gp.m.g0 || gp.m.locks != 0 {
		return
	}
	virtualAsk(v.now)
	mcall(gosched_m)
}

// virtualTry notes a question such as "is there something in this channel?"
func virtualTry() {
	if virtual.reads++; virtual.reads > virtualReads {
		virtualBusy(200)
	}
}

// virtualStall is called before a lock is taken. A real scheduler may stop a goroutine anywhere, and let others run. If
// locks guard all data, only these places matter.
//
// The seed chooses half of the places in the program, and a goroutine stalls there for up to 1 ms. What happened
// earlier hardly matters, so a race survives the shrinking. The program's own random numbers stay as they are.
//
// A place is known by its line number. Its address would change with this patch, and a scenario would lose its stalls.
//
//go:linkname virtualStall sync.virtualStall
func virtualStall() {
	v := &virtual
	if virtualMayStall() {
		var nanos int64
		var caller [1]uintptr
		callers(2, caller[:])
		call := caller[0] - 1 // a return address may belong to the next line
		_, line := funcline1(findfunc(call), call, false)
		if chance := virtualMix(v.seed + uint64(line)); chance%2 == 0 {
			nanos = virtualDrawStall(chance, virtualLockStall, &v.locksPaid)
		}
		virtualSleep(nanos)
	}
	if virtualTrace.isOn {
		virtualTraceNote(virtualEventLock, getg(), 0, "")
	}
}

// virtualWrite is called while a goroutine writes to the map whose hash has this seed. If a lock guards the map, others
// wait during a stall. The seed draws no stall for a map that is written at one moment only, such as a message.
//
//go:linkname virtualWrite internal/runtime/maps.virtualWrite
func virtualWrite(seed uintptr) {
	v := &virtual
	if !v.stalls {
		return
	}
	before := &v.maps[seed%virtualMaps]
	if virtualMayStall() {
		var nanos int64
		if before.seed == seed && before.moment != v.last {
			nanos = virtualDrawStall(virtualMix(v.seed+uint64(v.last)), virtualMapStall, &v.mapsPaid)
		}
		virtualSleep(nanos)
	}
	before.seed, before.moment = seed, v.last
}

// VirtualStallAtLine is called at each line that --stall-at names, and other programs do not contain it. Such a line is
// known to race, so it stalls with every seed, and as long as a write to a map.
func VirtualStallAtLine() {
	if v := &virtual; virtualMayStall() {
		virtualSleep(virtualDrawStall(virtualMix(v.seed+uint64(v.last)), virtualMapStall, &v.linesPaid))
	}
}

func virtualMayStall() bool {
	v := &virtual
	return v.stalls && v.hasRead && !v.isAsking && getg().m.locks == 0
}

// virtualDrawStall returns the length of a stall, or 0 if the stalls of its kind have used up their share of the time.
func virtualDrawStall(chance, longest uint64, paid *int64) int64 {
	v := &virtual
	if *paid > v.now+virtualStallBurst {
		return 0
	}
	v.stalled++
	nanos := int64(virtualMix(chance+v.stalled) % longest)
	*paid = max(*paid, v.now) + virtualStallShare*nanos
	return nanos
}

// virtualSleep is called at each step at which a goroutine may stall, with the length that the seed has drawn, or 0.
func virtualSleep(nanos int64) {
	if virtual.isDirected || virtualTrace.isOn && nanos > 0 {
		nanos = virtualTraceStall(nanos)
	}
	timeSleep(nanos)
	if virtualTrace.isOn && nanos > 0 {
		virtualTraceNote(virtualEventResume, getg(), 0, "")
	}
}

// virtualMix makes unlike numbers of similar ones.
func virtualMix(x uint64) uint64 {
	x *= 0x9e3779b97f4a7c15
	return (x ^ x>>32) * 0x9e3779b97f4a7c15 >> 32
}

//go:linkname virtualPid os.virtualPid
func virtualPid() int { return 5_000_000 + int(virtual.seed%1_000_000) }

//go:linkname virtualConnect syscall.virtualConnect
func virtualConnect() { virtual.misfit = virtualMeetsOthers }

//go:linkname virtualReplace syscall.virtualReplace
func virtualReplace() {
	virtual.misfit = virtualIsReplaced
	virtualAsk(virtual.now)
}

// virtualFork notes that the program has started another one. As long as that runs, both live in real time in part, and
// ours needs the thread that watches over calls that block.
//
//go:linkname virtualFork syscall.virtualFork
func virtualFork(files []uintptr) {
	v := &virtual
	for i, file := range files {
		if file == 1 || i == 0 && file == 0 {
			v.misfit = virtualIsSpokenFor
		}
	}
	if !v.hasChildren {
		v.hasChildren = true
		systemstack(func() { newm(sysmon, nil, -1) })
	}
	v.children++
}

//go:linkname virtualWaited os.virtualWaited
func virtualWaited() { virtual.children-- }

// virtualMonitor stands in for unlock where sysmon starts, and holds it back until a system call seems stuck.
// Sysmon lets other goroutines run while one waits for a child process, and real time then decides their order. Only a
// child that needs those goroutines, or that keeps running, is worth that.
func virtualMonitor(held *mutex) {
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

// virtualHandOver stands in for notewakeup where a thread gives its processor to a locked one, and then stops.
func virtualHandOver(locked *note) {
	virtual.idleThreads = sched.nmidle + 1
	notewakeup(locked)
}

// virtualTakeOver stands in for acquirep in the locked thread, and waits until the other one has stopped.
func virtualTakeOver(pp *p) {
	for sched.nmidle < virtual.idleThreads {
		osyield()
	}
	acquirep(pp)
}

// virtualEnvs stands in for goenvs_unix, which copies each variable to the heap. Go ignores the empty entries.
func virtualEnvs() {
	envs = make([]string, virtualVariables)
	for i := int32(0); argv_index(argv, argc+1+i) != nil; i++ {
		if i == virtualVariables {
			goenvs_unix()
			return
		}
		envs[i] = gostringnocopy(argv_index(argv, argc+1+i))
	}
}

// virtualEnvIndex makes the map in which package syscall looks up variables, so large that it never grows.
//
//go:linkname virtualEnvIndex
func virtualEnvIndex() map[string]int {
	return make(map[string]int, 2*virtualVariables)
}

//go:linkname nanotime
//go:nosplit
func nanotime() int64 { return virtual.now + virtualSecond }

// virtualNano is what the time package calls.
//
//go:linkname virtualNano
func virtualNano() int64 {
	virtualBusy(virtualStep / 100)
	return nanotime()
}

//go:linkname time_now time.now
func time_now() (sec int64, nsec int32, mono int64) {
	virtualBusy(virtualStep / 100)
	t := uint64(virtual.now + virtual.wall)
	return int64(t / virtualSecond), int32(t % virtualSecond), nanotime()
}

// virtualRandom fills in what the kernel would.
//
//go:linkname virtualRandom internal/syscall/unix.virtualRandom
func virtualRandom(p []byte) {
	for i := range p {
		p[i] = byte(virtualRand())
	}
}

//go:linkname overrideWrite
var overrideWrite func(fd uintptr, p unsafe.Pointer, n int32) int32

// Unlike syscall.Getenv, this allocates nothing, so the size of the environment does not shift the heap.
//
//go:linkname virtualGetenv syscall.virtualGetenv
func virtualGetenv(name string) string {
	return gogetenv(name)
}
