"use strict";

// The messages that the cluster view shows, and when each of them is in flight.

/** How long a cross stays where a message was lost, as a multiple of the usual time of a flight. */
const CROSS_FLIGHTS = 2;

class Traffic {

  /** @param spread the value that is followed, or null. Of the clients' messages, only those that add it are shown */
  constructor(run, filter, spread) {
    this.usualFlightNanos = Math.max(run.usualTravel, CLOSEST_NANOS);
    const isShown = message => {
      const hasRows = message.from >= 0 && message.to >= 0;
      const isOfOtherOperation = spread !== null && message.client && message.operation !== spread.addition;
      return hasRows && !isOfOtherOperation && filter.admitsMessage(message);
    };
    this.flights = d3.sort(run.messages.filter(isShown).map(message => this.flightOf(message, run)),
        flight => flight.begun);
    this.losses = this.flights.filter(({message}) => message.fate === LOST);
    this.longestFlightNanos = d3.max(this.flights, ({begun, ended}) => ended - begun) ?? 0;
    /** The times at which the picture changes, in order. */
    this.moments = Float64Array.from([
      ...this.flights.flatMap(({begun, ended}) => [begun, ended]),
      ...run.faults.flatMap(({begun, ended}) => [begun, ended ?? run.end]),
      ...run.changes.map(({time}) => time),
      ...(spread?.spans ?? []).map(({from}) => from),
    ]).sort();
  }

  /**
   * Returns when the dot of a message starts and arrives. A message from or to a client takes almost no time, so it is
   * shown for as long as one between nodes. A message that never arrives stays in flight beyond the end of the run.
   */
  flightOf(message, run) {
    const ended = message.ended ?? Math.max(run.end + 1, message.sent + this.usualFlightNanos);
    if (isClient(message.src)) {
      return {message, begun: ended - this.usualFlightNanos, ended};
    }
    return {message, begun: message.sent, ended: message.client ? message.sent + this.usualFlightNanos : ended};
  }

  /** Returns the messages in flight at a time, each with the `share` of its way that it has travelled. */
  inFlightAt(time) {
    const byBegin = d3.bisector(flight => flight.begun);
    const first = byBegin.left(this.flights, time - this.longestFlightNanos); // any earlier flight has ended
    const end = byBegin.right(this.flights, time);
    return this.flights.slice(first, end)
        .filter(({ended}) => time < ended)
        .map(({message, begun, ended}) => ({message, share: (time - begun) / (ended - begun)}));
  }

  /** Returns the messages that were lost shortly before a time, and the earlier ones for which `stays` is true. */
  lostAt(time, stays) {
    const isRecent = ended => time < ended + CROSS_FLIGHTS * this.usualFlightNanos;
    return this.losses.filter(({message, ended}) => ended <= time && (isRecent(ended) || stays(message)))
        .map(({message}) => message);
  }

  /** Returns how long nothing changes from this time on; 0 if the last change is too recent to have been seen. */
  idleNanosAt(time) {
    const next = d3.bisectRight(this.moments, time);
    const isIdle = next === 0 || time - this.moments[next - 1] > this.usualFlightNanos;
    return isIdle ? (this.moments[next] ?? Infinity) - time : 0;
  }
}
