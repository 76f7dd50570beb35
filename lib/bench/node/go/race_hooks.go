//go:build race && faketime

// Makes Go's race detector useful in virtual time. This file joins the runtime beside virtual_time.go, in race builds
// only, and race_changes.txt has the places that call it.
//
// The detector reports two accesses that no synchronization orders. In virtual time a handler would finish before the
// next message arrives, and its reply would order it before all later handlers. So goroutines stall before they
// synchronize, and handlers overlap as they can on a real machine.

package runtime

import "unsafe"

const (
	// A node takes 0.3 ms to receive a message, so several arrive during a stall.
	virtualRaceLongestStall = 2 * virtualSecond / 1000

	// Stalls add up to a quarter of the time at most, and to about 50 ms in a row, so that the node keeps up.
	virtualRaceStallShare = 4
	virtualRaceStallBurst = virtualRaceStallShare * 50 * virtualSecond / 1000
)

var virtualRace struct {
	output, setup byte // the detector synchronizes on their addresses
	hasRead       bool
	isSetUp       bool   // the node has written init_ok
	draws         uint64 // how many stalls were considered
	paid          int64  // when enough time will have passed for the stalls so far
}

// virtualRaceRead orders a read on stdin after all writes on stdout. It orders the first read, which is that of init,
// after everything that the program did while it started.
//
//go:linkname virtualRaceRead syscall.virtualRaceRead
func virtualRaceRead() {
	r := &virtualRace
	if !r.hasRead {
		r.hasRead = true
		forEachGRace(func(gp *g) {
			if status := readgstatus(gp); status == _Gwaiting || status == _Grunnable {
				racereleasemergeg(gp, unsafe.Pointer(&r.output))
			}
		})
	}
	raceacquire(unsafe.Pointer(&r.output))
}

// virtualRaceWrite is called before a write on stdout.
//
//go:linkname virtualRaceWrite syscall.virtualRaceWrite
func virtualRaceWrite(p []byte) {
	r := &virtualRace
	virtualRaceStall()
	racereleasemerge(unsafe.Pointer(&r.output))
	if !r.isSetUp && virtualRaceContains(p, `"init_ok"`) {
		r.isSetUp = true
		racereleasemerge(unsafe.Pointer(&r.setup))
	}
}

// virtualRaceResume orders a goroutine that is about to run after the handler of init. That handler runs once, so a
// timer that later reads the node's name without a lock is not worth a report.
func virtualRaceResume(gp *g) {
	if virtualRace.isSetUp {
		raceacquireg(gp, unsafe.Pointer(&virtualRace.setup))
	}
}

// virtualRaceStall lets the goroutine sleep in half of the calls. The seed decides which, and no address does.
//
//go:linkname virtualRaceStall sync.virtualRaceStall
func virtualRaceStall() {
	r, gp := &virtualRace, getg()
	if !r.isSetUp || virtual.isAsking || r.paid > virtual.now+virtualRaceStallBurst ||
		gp.m.locks != 0 || isSystemGoroutine(gp, false) {
		return
	}
	r.draws++
	if chance := virtualMix(virtual.seed + r.draws); chance%2 == 0 {
		nanos := int64(chance % virtualRaceLongestStall)
		r.paid = max(r.paid, virtual.now) + virtualRaceStallShare*nanos
		timeSleep(nanos)
	}
}

func virtualRaceContains(text []byte, part string) bool {
	for i := 0; i+len(part) <= len(text); i++ {
		if string(text[i:i+len(part)]) == part {
			return true
		}
	}
	return false
}
