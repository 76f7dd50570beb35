"use strict";

// The controls of the cluster view: play and pause, the speed, the slider, and the choice of a value.

/** At normal speed, a usual message travels for this long. */
const FLIGHT_MILLIS = 900;
/** The playback skips ahead while nothing happens. In this time, it skips about two thirds of what remains. */
const IDLE_MILLIS = 80;
/** A longer frame counts as this long, so that the playback goes on where it was after a while in a hidden tab. */
const MAX_FRAME_MILLIS = 100;

class Player {

  /** @param listener has moved(time, isPlaying) and valueChosen(value), which are called for the user's actions */
  constructor(run, knowledge, head, listener) {
    this.run = run;
    this.listener = listener;
    this.picture = new ClusterPicture(run, head.links);
    this.lacksMessages = head.omitted.length > 0;
    this.lacksBodies = run.messages.some(({client, body}) => !client && Object.hasOwn(body, "left out"));
    this.time = run.begin;
    /** Runs while the view plays, and is null otherwise. */
    this.timer = null;
    this.slider = byId("cluster-time");
    /** Turns a time into a notch of the slider. Set by `cover`. */
    this.notchOf = null;
    /** From this time on, Play starts again. A small run opens at its failure, and what led to it comes before. */
    this.failureTime = Infinity;
    this.follow(new Filter(), null);

    byId("play").addEventListener("click", () => this.isPlaying ? this.pause() : this.play());
    byId("cluster-controls").addEventListener("submit", event => event.preventDefault());
    this.slider.addEventListener("input", () => this.slide());
    this.offerValues(knowledge);
  }

  get isPlaying() {
    return this.timer !== null;
  }

  /** The first and the last time that the slider covers. */
  get range() {
    return d3.extent(this.notchOf.domain());
  }

  /** Sets up the controls that choose the value to follow. Only a set workload has them. */
  offerValues({isSet, typicalValue, slowestValue}) {
    byId("value-choice").hidden = !isSet;
    for (const [id, value] of [["typical-value", typicalValue], ["slowest-value", slowestValue]]) {
      byId(id).hidden = value === undefined;
      byId(id).addEventListener("click", () => this.listener.valueChosen(value));
    }
    byId("cluster-value").addEventListener("change", ({target}) => this.listener.valueChosen(target.value.trim()));
  }

  /**
   * Shows the messages that a filter admits. The slider then covers the whole run, or the spread of the value.
   *
   * @param spread that of the filter's value; null if no client has added such a value to a set
   */
  follow(filter, spread) {
    this.pause();
    this.filter = filter;
    this.spread = spread;
    this.traffic = new Traffic(this.run, filter, spread);
    if (spread === null) {
      this.cover(this.run.begin, this.run.end);
    } else {
      const [from, to] = spread.view(this.run);
      this.cover(from, spread.hasReachedAll ? to : this.run.end);
    }
    byId("cluster-value").value = filter.value;
    byId("value-key").hidden = spread === null;
    byId("cluster-path").textContent = spread === null ? "" : visible(this.describePath());
    this.draw();
  }

  /**
   * Lays the slider over a span of time. Half of its notches are shared out by time, and half by the moments at which
   * the picture changes. So no notch of a small run skips anything, not even a partition of 1 ms among idle seconds.
   */
  cover(from, to) {
    const half = Number(this.slider.max) / 2;
    const moments = [...new Set(this.traffic.moments.filter(time => from < time && time < to))];
    const oneIn = Math.ceil((moments.length + 1) / half);
    const times = [from, ...moments.filter((_, i) => i % oneIn === 0), to];
    const notches = times.map((time, i) => half * (time - from) / (to - from) + half * i / (times.length - 1));
    this.notchOf = d3.scaleLinear(times, notches).clamp(true);
  }

  /** Shows a moment. If the slider does not reach that far, it is extended. */
  moveTo(time) {
    this.time = time;
    const [from, to] = this.range;
    if (time < from || time > to) {
      this.cover(Math.min(from, time), Math.max(to, time));
    }
    this.draw();
  }

  /** Goes to the moment to which the user has dragged the slider. */
  slide() {
    const time = this.notchOf.invert(this.slider.valueAsNumber);
    this.pause();
    this.listener.moved(time, /* isPlaying= */ false);
  }

  /** Plays from the current moment, or from the beginning if the value has spread, or the run has failed or ended. */
  play() {
    const [from, to] = this.range;
    const hasSpread = this.spread?.hasReachedAll && this.time >= this.spread.end;
    const isOutsideRange = this.time < from || this.time >= to;
    if (hasSpread || isOutsideRange || this.time >= this.failureTime) {
      this.listener.moved(from, /* isPlaying= */ true);
    }
    let lastMillis = 0;
    this.timer = d3.timer(millis => {
      this.advance(Math.min(MAX_FRAME_MILLIS, millis - lastMillis));
      lastMillis = millis;
    });
    byId("play").textContent = "Pause";
  }

  /** Moves on by as much of the run as fits into this much real time. */
  advance(realMillis) {
    const end = this.range[1];
    this.listener.moved(Math.min(end, this.time + this.nanosIn(realMillis)), /* isPlaying= */ true);
    if (this.time >= end) {
      this.pause();
    }
  }

  /** Returns how much of the run is played in this much real time, at the speed that the user has chosen. */
  nanosIn(realMillis) {
    const speed = byId("speed").value;
    if (speed === "real") { // for a run whose messages take almost no time, and are too many to watch each of them
      return realMillis * NANOS_PER_SECOND / 1000;
    }
    const millis = realMillis * Number(speed);
    const steadyNanos = this.traffic.usualFlightNanos * millis / FLIGHT_MILLIS;
    const idleNanos = Math.min(this.traffic.idleNanosAt(this.time), this.range[1] - this.time);
    const skippedNanos = idleNanos * Math.min(1, millis / IDLE_MILLIS);
    return Math.max(steadyNanos, skippedNanos);
  }

  pause() {
    if (this.isPlaying) {
      this.timer.stop();
      this.timer = null;
      byId("play").textContent = "Play";
      this.listener.moved(this.time, /* isPlaying= */ false);
    }
  }

  draw() {
    const {time, spread, traffic} = this;
    this.picture.show({time, spread, traffic});
    this.slider.value = Math.round(this.notchOf(time));
    this.slider.setAttribute("aria-valuetext", seconds(time));
    byId("cluster-now").textContent = byId("cluster-now").title = visible(this.describeMoment());
    byId("cluster-note").textContent = this.describeOmissions();
  }

  describeMoment() {
    const facts = faultsAt(this.run, this.time).map(fault => fault.words);
    if (this.spread !== null) {
      facts.unshift(this.describeSpread());
    } else if (!this.filter.none) {
      facts.unshift(`the filter admits ${plural(this.traffic.flights.length, "message")}`);
    }
    return [`At ${seconds(Math.max(0, this.time))}`, ...facts].join(" · ");
  }

  /** Returns a text such as "value 7 is at 3 of 5 nodes after 120 ms". */
  describeSpread() {
    const {value, addedAt, hasReachedAll, end} = this.spread;
    const nodes = this.run.rows.filter(row => !row.service).length;
    const count = this.spread.spansAt(this.time).filter(({row}) => !this.run.rows[row].service).length;
    const until = hasReachedAll && count === nodes ? Math.min(this.time, end) : this.time;
    const age = until > addedAt ? ` after ${duration(until - addedAt)}` : "";
    return `value ${value} is at ${count} of ${plural(nodes, "node")}${age}`;
  }

  /** Returns a text such as "Path to the last node: n8 → n7 (101 ms) → n6 (202 ms)", or "" if there is no hop. */
  describePath() {
    const [first, ...hops] = this.spread.pathToLastNode(this.run);
    if (hops.length === 0) {
      return "";
    }
    const name = ({row}) => this.run.rows[row].name;
    const arrivals = hops.map(hop => `${name(hop)} (${duration(hop.from - this.spread.addedAt)})`);
    return `Path to the last node: ${[name(first), ...arrivals].join(" → ")}`;
  }

  /** Returns a note on what the picture does not show, or an empty string. */
  describeOmissions() {
    const {all, drawn} = this.picture.inFlight;
    const isFilterIncomplete = this.lacksBodies && this.filter.value !== ""; // it searches the bodies for the value
    if (this.lacksMessages || isFilterIncomplete) {
      return "The moving messages are only a sample, because this run is too large for one page.";
    }
    if (drawn < all) {
      return `A sample of the ${figure(all)} messages in flight is drawn.`;
    }
    return this.spread?.hasUnexplainedArrivals ? "A node without an arrow is filled once a read shows the value." : "";
  }
}
